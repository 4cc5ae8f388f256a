// Advances a playback in real time, in a loop, while it is visible.

import { effect } from "../lib/html.js";

const END_PAUSE_MS = 3000; // pause at the end
const LONGEST_FRAME_MS = 100;

/** Advances the signal `at` while `playing` is true and `root` is in the viewport. */
export function runLoop(root, { lanes, until_ns }, { at, playing }) {
  let [visible, last, paused_ms, frameId] = [false, 0, 0, 0];
  const requestFrame = () => {
    if (visible && playing.peek() && !frameId) frameId = requestAnimationFrame(step);
  };
  const step = (now) => {
    const passed_ms = Math.max(0, Math.min(now - last, LONGEST_FRAME_MS));
    [frameId, last] = [0, now];
    if (!root.isConnected || !playing.peek()) return;
    const loaded_ns = Math.min(until_ns, ...lanes.map(({ trace }) => trace.heldUntil(at.peek())));
    paused_ms = at.peek() < until_ns ? 0 : paused_ms + passed_ms;
    at.value =
      paused_ms > END_PAUSE_MS
        ? 0
        : Math.max(at.peek(), Math.min(at.peek() + passed_ms * 1e6, loaded_ns));
    requestFrame();
  };
  effect(() => {
    if (playing.value) requestFrame();
  });
  new IntersectionObserver(([{ isIntersecting }]) => {
    visible = isIntersecting;
    requestFrame();
  }).observe(root);
}
