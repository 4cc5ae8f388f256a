// The time axis of a finding's chart, with a mark for each action in view.

import { timeStep, timeTick } from "../../lib/format.js";
import { html } from "../../lib/html.js";
import { axis, multiples } from "./parts.js";
import { IN_SECONDS_NS, shorten, widthOf } from "./texts.js";

const PIXELS_PER_TICK = 80;
/** `widthOf` is for bold text of 12 px. Of an action's title, this much more fits. */
const TITLE_FIT = 1.12;
/** With no more pixels than this, a title is left to the tooltip. */
const TOO_NARROW = 70;

/** `x`: the scale of time. */
export function timeAxis({ chart, marks, series, width }, x, left, bottom) {
  const inView = marks.filter(({ at_ns }) => at_ns >= chart.from_ns && at_ns <= chart.until_ns);
  const actions = inView.map(({ at_ns, title }) => ({ at: x(at_ns), title }));
  // Several lanes would need the second line for their own titles.
  const captions = placeTitles(actions, width, series.length === 1);
  return html`
    ${axis(timeTicks(chart, x, width - left), left, width, bottom)}
    ${actions.map((action, index) => drawAction(action, captions[index], bottom))}
  `;
}

function timeTicks({ from_ns, until_ns }, x, length_px) {
  const duration_s = Math.max(1, until_ns - from_ns) / 1e9;
  const step_ns = 1e9 * timeStep(duration_s, Math.max(2.5, length_px / PIXELS_PER_TICK));
  const unitOf_ns = until_ns < IN_SECONDS_NS ? 0 : until_ns; // 0 keeps the ticks in seconds
  return multiples(from_ns, until_ns, step_ns).map((at_ns) => [
    x(at_ns),
    timeTick(at_ns, unitOf_ns),
  ]);
}

/**
 * {x, y, anchor, text} for the title of each action, or null.
 * A title goes to the right of its mark, up to the next one. The first may go to the left instead.
 * One that fits on neither side goes on a second line if that is free, and is otherwise shortened.
 */
function placeTitles(actions, width, hasSecondLine) {
  let secondLineEnd = 0;
  return actions.map(({ at, title }, index) => {
    const needed = widthOf(title);
    const before = index === 0 ? at - 10 : 0;
    const next = actions[index + 1]?.at ?? width + 6;
    const after = next - at - 16;

    const fitsBeside = needed <= TITLE_FIT * Math.max(before, after);
    const fitsBelow = hasSecondLine && at > secondLineEnd && at + needed < 0.75 * width;
    if (!fitsBeside && fitsBelow) {
      secondLineEnd = at + needed + 10;
      return { x: at + 4, y: 28, anchor: "start", text: title };
    }

    const goesLeft = needed > after && before > after;
    const room = goesLeft ? before : after;
    if (room <= TOO_NARROW) return null;
    const text = shorten(title, TITLE_FIT * room);
    if (goesLeft) return { x: at - 10, y: 13, anchor: "end", text };
    return { x: at + 10, y: 13, anchor: "start", text };
  });
}

function drawAction({ at, title }, caption, bottom) {
  return html`<g class="mark">
    <title>${title}</title>
    <path class="stem" d=${`M${at} 14V${bottom}`} />
    <path d=${`M${at} 4l5 5-5 5-5-5z`} />
    ${
      caption &&
      html`<text x=${caption.x} y=${caption.y} text-anchor=${caption.anchor}>${caption.text}</text>`
    }
  </g>`;
}
