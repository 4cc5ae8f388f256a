// Tracks the width of an element.

import { useEffect, useRef, useState } from "./html.js";

/** [ref for the element, its width in pixels]. `minimum`: the smallest width reported; `initial`: the width before the first
 *  measurement. */
export function useWidth(least, first) {
  const place = useRef(null);
  const [width, setWidth] = useState(first);
  useEffect(() => {
    const observer = new ResizeObserver(([entry]) => setWidth(Math.max(least, Math.floor(entry.contentRect.width))));
    observer.observe(place.current);
    return () => observer.disconnect();
  }, []);
  return [place, width];
}
