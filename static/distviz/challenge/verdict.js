// Requests the verdict once the run on the stage is done.

import { ask } from "../lib/rest.js";
import { useResult } from "../lib/results.js";

/**
 * {verdict, refused} for the run on the stage and `answer`.
 * Until the response arrives, it is {isChecking}.
 */
export function useVerdict(desk, challenge, answer) {
  const { run } = desk.lanes.value[0];
  const isDone = run.state === "done";
  const url = `/api/challenges/${challenge.key}/judge/`;
  const check = (signal) => ask("POST", url, { run: run.id, answer }, { signal });
  const { value, isOutdated, error } = useResult(`${run.id} ${answer}`, isDone ? check : null);
  if (error) return { refused: error.message };
  return isOutdated ? { isChecking: isDone } : { verdict: value };
}
