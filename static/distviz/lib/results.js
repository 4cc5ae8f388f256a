// Hooks that keep a result together with the input that produced it.

import { useEffect, useState } from "./html.js";
import { Refusal } from "./rest.js";
import { retryUntilReached } from "./retry.js";
import { isRunning } from "./study_stream.js";

/**
 * Requests the result for `input`, which is compared by identity, and again whenever it changes.
 * Returns {value, isOutdated, error}: the latest result, whether it belongs to another input, and
 * the Refusal of the current one. request(signal): null while there is nothing to ask.
 * first: {input, value}, if a result came with the page. delay_ms: lets the user finish typing.
 */
export function useResult(input, request, { first = null, delay_ms = 0 } = {}) {
  const [result, setResult] = useState(first);
  const [failure, setFailure] = useState(null);
  const isOutdated = !result || result.input !== input;
  const isWanted = isOutdated && Boolean(request);
  useEffect(() => {
    if (!isWanted) return undefined;
    const controller = new AbortController();
    const { signal } = controller;
    const load = async () => {
      try {
        const value = await retryUntilReached(() => request(signal), signal);
        if (!signal.aborted) setResult({ input, value });
      } catch (error) {
        if (signal.aborted) return;
        if (!(error instanceof Refusal)) throw error;
        setFailure({ input, error });
      }
    };
    const timer = setTimeout(load, delay_ms);
    return () => {
      clearTimeout(timer);
      controller.abort();
      setFailure(null);
    };
  }, [input, isWanted]);
  const error = failure && failure.input === input ? failure.error : null;
  return { value: result?.value, isOutdated, error };
}

/**
 * [the latest state of a study, a function that replaces it].
 * follow(study, show): like `followStudy`. If it rejects, the study counts as failed.
 */
export function useFollowed(first, follow) {
  const [study, setStudy] = useState(first);
  // An update that was sent before the study ended may arrive after it.
  const show = (next) => setStudy((now) => (isRunning(next) && !isRunning(now) ? now : next));
  useEffect(() => {
    follow(first, show).catch((error) => {
      if (!(error instanceof Refusal)) throw error;
      setStudy((now) => ({ ...now, state: "failed", error: error.message }));
    });
  }, []);
  return [study, show];
}
