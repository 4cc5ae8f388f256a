// Throttles a signal that changes on every frame to a rate at which a panel can re-render.

import { signal, useEffect, useMemo } from "./html.js";

/**
 * A signal that follows `source` but changes at most once per `every_ms`.
 * The last value always arrives.
 */
export function useCalm(source, every_ms) {
  const throttled = useMemo(() => signal(source.peek()), [source]);
  useEffect(() => {
    let timer = null;
    const stop = source.subscribe(() => {
      timer ??= setTimeout(() => {
        timer = null;
        throttled.value = source.peek();
      }, every_ms);
    });
    return () => {
      clearTimeout(timer);
      stop();
    };
  }, [source]);
  return throttled;
}
