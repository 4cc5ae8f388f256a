// Where the requests that hang on an unreachable server are drawn: in a line before the break in
// its wire. Responses that cannot leave wait behind the break.

import { along } from "../layouts/fan.js";
import { BREAK_AT } from "../marks/faults.js";

const STEP = 0.002; // of the way from the clients to the server
const LINE_FROM = 0.6; // nearer to the balancer, the wires are too close to tell apart

/** [{k, x, y, sign, trail}] for `hanging` (see `hangingAt`), as many dots of radius `size` as fit.
 *  The request `chosen` is always among them. */
export function hangingDots(layout, { connecting, held }, size, chosen) {
  const dots = [];
  for (const [attempts, sign, end] of [
    [connecting, "out", LINE_FROM],
    [held, "home", 1],
  ]) {
    for (const server of new Set(attempts.map((attempt) => attempt.server))) {
      if (server >= layout.count) continue; // added after the frame that is shown
      const numbers = attempts.filter((attempt) => attempt.server === server).map(({ k }) => k);
      const places = placesOn(layout, server, end, size);
      const shown = numbers.slice(0, places.length);
      if (numbers.includes(chosen) && !shown.includes(chosen)) shown[shown.length - 1] = chosen;
      dots.push(...shown.map((k, at) => ({ k, sign, trail: 0, ...places[at] })));
    }
  }
  return dots;
}

/**
 * The points on a server's wire from its break to `end` at which dots do not touch; at least one.
 */
function placesOn(layout, server, end, size) {
  const step = Math.sign(end - BREAK_AT) * STEP;
  const places = [];
  let last = along(layout, 0, server, BREAK_AT);
  for (let progress = BREAK_AT; (end - progress) / step > 0; progress += step) {
    const point = along(layout, 0, server, progress);
    if (Math.hypot(point.x - last.x, point.y - last.y) < (places.length ? 2.2 : 2.8) * size)
      continue;
    places.push(point);
    last = point;
  }
  return places.length ? places : [along(layout, 0, server, end)];
}
