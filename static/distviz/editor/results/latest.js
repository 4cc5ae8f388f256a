// Keeps what the previous edit showed while the next one is computed, so that nothing jumps.

import { useRef } from "../../lib/html.js";

/** `value`, or while it is missing the last one that was not. */
export function useLatest(value) {
  const latest = useRef(null);
  if (value) latest.current = value;
  return latest.current;
}
