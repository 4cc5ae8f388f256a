// The cursor of the playback. It asks for frames only while it plays and can be seen.

import { computed, signal, useEffect, useMemo, useState } from "../../lib/html.js";

export const STEPS = 60;
const STEPS_PER_S = 2;
const MAX_FRAME_S = 0.1; // a hidden tab gets no frames, and must not skip ahead on its return

/**
 * {position, step, isPlaying}, all signals. The position is counted in steps.
 * element: a ref of what shows it. isHeld: it stands still for now.
 */
export function useClock(element, isHeld) {
  const clock = useMemo(createClock, []);
  const isRunning = useIsOnScreen(element) && clock.isPlaying.value && !isHeld;
  useEffect(() => (isRunning ? run(clock.position) : undefined), [isRunning]);
  return clock;
}

function createClock() {
  const position = signal(0);
  return {
    position,
    step: computed(() => Math.floor(position.value)),
    isPlaying: signal(!matchMedia("(prefers-reduced-motion: reduce)").matches),
  };
}

/** Returns the function that stops it. */
function run(position) {
  let last_ms = null;
  let frame = requestAnimationFrame(function advance(now_ms) {
    const elapsed_s = Math.min(MAX_FRAME_S, (now_ms - (last_ms ?? now_ms)) / 1000);
    last_ms = now_ms;
    position.value = (position.peek() + elapsed_s * STEPS_PER_S) % STEPS;
    frame = requestAnimationFrame(advance);
  });
  return () => cancelAnimationFrame(frame);
}

function useIsOnScreen(element) {
  const [isOnScreen, setIsOnScreen] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) =>
      setIsOnScreen(entries.at(-1).isIntersecting),
    );
    observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  return isOnScreen;
}

/** The time at which a step begins. */
export function findTime({ from_ns, until_ns }, step) {
  return from_ns + Math.floor(((until_ns - from_ns) * step) / STEPS);
}

/** The position of a time. */
export function findPosition({ from_ns, until_ns }, at_ns) {
  return Math.max(0, Math.min(STEPS, ((at_ns - from_ns) / (until_ns - from_ns)) * STEPS));
}
