// Labelled markers for the beats above the timeline, each as close to its time as space allows.

import { moment } from "../lib/format.js";
import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { useWidth } from "../lib/width.js";
import { shareOf } from "../stage/timeline_span.js";

const LEAST_PX = 24; // width of a marker without its title
const LETTER_PX = { wide: 12, other: 6.8 };
const GAP_PX = 3;

export function StoryMarks({ desk }) {
  return desk.story.beats.length ? html`<${Marks} desk=${desk} />` : null;
}

function Marks({ desk }) {
  const { story, duration_ns } = desk;
  const [row, width] = useWidth(0, innerWidth);
  const span = desk.span.value;
  const beats = story.applicable.value
    .map((beat, index) => ({ ...beat, index, share: shareOf(span, beat.at_ns) }))
    .filter(({ share }) => share >= 0 && share <= 1);
  const positions = spread(
    beats.map(({ share }) => width * share),
    width,
  );
  return html`<div class="story-marks" ref=${row}>
    ${beats.map(
      ({ at_ns, number, title, index }, nth) => html`<button
        type="button"
        key=${number}
        tabindex="-1"
        class="story-mark"
        disabled=${at_ns > desk.end_ns}
        aria-current=${index === story.current.value ? "step" : undefined}
        aria-label=${t("{title}, at {time}", { title, time: moment(at_ns, duration_ns) })}
        title=${title}
        style=${{ left: `${positions[nth]}px` }}
        onClick=${() => story.show(index)}
      >
        <b>${number}</b>
        ${
          lengthOf(title) < (positions[nth + 1] ?? width) - positions[nth] - LEAST_PX - GAP_PX &&
          html`<span>${title}</span>`
        }
      </button>`,
    )}
  </div>`;
}

/** The approximate width of a title in px. */
function lengthOf(title) {
  return [...title].reduce(
    (sum, letter) => sum + (letter > "\u2e80" ? LETTER_PX.wide : LETTER_PX.other),
    0,
  );
}

/** Spreads positions (px) so that the markers neither overlap nor leave the row. */
export function spread(ideal, width) {
  const positions = [];
  for (const left of ideal)
    positions.push(Math.max(left, positions.length ? positions.at(-1) + LEAST_PX : 0));
  let most = width - LEAST_PX;
  for (let index = positions.length - 1; index >= 0; index -= 1, most -= LEAST_PX)
    positions[index] = Math.min(positions[index], most);
  return positions;
}
