// Tracks the width of an element.

import { useEffect, useRef, useState } from "./html.js";

/**
 * [ref for the element, its width in pixels].
 * `minimum`: the smallest width reported; `initial`: the width before the first measurement.
 */
export function useWidth(minimum, initial) {
  const element = useRef(null);
  const [width, setWidth] = useState(initial);
  useEffect(() => {
    const observer = new ResizeObserver(([entry]) =>
      setWidth(Math.max(minimum, Math.floor(entry.contentRect.width))),
    );
    observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  return [element, width];
}
