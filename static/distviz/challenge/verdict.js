// Requests the verdict from the server's checkers once the run on the stage is done.

import { useEffect, useState } from "../lib/html.js";
import { ask } from "../lib/rest.js";

/** {verdict, refused} for the run on the stage and `answer`. Both are undefined until the server responds. */
export function useVerdict(desk, challenge, answer) {
  const { run } = desk.lanes.value[0];
  const [found, setFound] = useState({});
  const about = `${run.id} ${answer}`;
  const done = run.state === "done";
  useEffect(() => {
    if (!done) return undefined;
    const waiting = new AbortController();
    ask("POST", `/api/challenges/${challenge.key}/judge/`, { run: run.id, answer }, { signal: waiting.signal })
      .then((verdict) => setFound({ about, verdict }))
      .catch((error) => {
        if (error.name === "AbortError") return;
        if (error.field === undefined) throw error;
        setFound({ about, refused: error.message });
      });
    return () => waiting.abort();
  }, [about, done]);
  return found.about === about ? found : {};
}
