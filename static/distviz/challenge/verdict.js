// Requests the verdict once the run on the stage is done.

import { useEffect, useState } from "../lib/html.js";
import { ask } from "../lib/rest.js";

/**
 * {verdict, refused} for the run on the stage and `answer`.
 * Until the response arrives, it is {isChecking}.
 */
export function useVerdict(desk, challenge, answer) {
  const { run } = desk.lanes.value[0];
  const [result, setResult] = useState({});
  const requestKey = `${run.id} ${answer}`;
  const done = run.state === "done";
  useEffect(() => {
    if (!done) return undefined;
    const controller = new AbortController();
    ask(
      "POST",
      `/api/challenges/${challenge.key}/judge/`,
      { run: run.id, answer },
      { signal: controller.signal },
    )
      .then((verdict) => setResult({ requestKey, verdict }))
      .catch((error) => {
        if (error.name === "AbortError") return;
        if (error.field === undefined) throw error;
        setResult({ requestKey, refused: error.message });
      });
    return () => controller.abort();
  }, [requestKey, done]);
  return result.requestKey === requestKey ? result : { isChecking: done };
}
