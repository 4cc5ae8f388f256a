// Advances a playback in real time, in a loop, while it is visible.

import { effect } from "../lib/html.js";

const REST_MS = 3000; // pause at the end
const LONGEST_FRAME_MS = 100;

/** Advances the signal `at` while `playing` is true and `root` is in the viewport. */
export function keepGoing(root, { lanes, until_ns }, { at, playing }) {
  let [seen, last, rested_ms, asked] = [false, 0, 0, 0];
  const ask = () => {
    if (seen && playing.peek() && !asked) asked = requestAnimationFrame(step);
  };
  const step = (now) => {
    const passed_ms = Math.max(0, Math.min(now - last, LONGEST_FRAME_MS));
    [asked, last] = [0, now];
    if (!root.isConnected) return;
    const held_ns = Math.min(until_ns, ...lanes.map(({ trace }) => trace.heldUntil(at.peek())));
    rested_ms = at.peek() < until_ns ? 0 : rested_ms + passed_ms;
    at.value = rested_ms > REST_MS ? 0 : Math.max(at.peek(), Math.min(at.peek() + passed_ms * 1e6, held_ns));
    ask();
  };
  effect(() => {
    if (playing.value) ask();
  });
  new IntersectionObserver(([{ isIntersecting }]) => {
    seen = isIntersecting;
    ask();
  }).observe(root);
}
