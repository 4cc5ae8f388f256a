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
  const beats = story.told.value.map((beat, index) => ({ ...beat, index, share: shareOf(span, beat.at_ns) })).filter(({ share }) => share >= 0 && share <= 1);
  const places = spread(beats.map(({ share }) => width * share), width);
  return html`<div class="story-marks" ref=${row}>${beats.map(({ at_ns, number, title, index }, nth) => html`<button type="button" key=${number} tabindex="-1" class="story-mark"
    aria-current=${index === story.place.value ? "step" : undefined} aria-label=${t("{title}, at {time}", { title, time: moment(at_ns, duration_ns) })} title=${title}
    style=${{ left: `${places[nth]}px` }} onClick=${() => story.show(index)}>
    <b>${number}</b>${lengthOf(title) < (places[nth + 1] ?? width) - places[nth] - LEAST_PX - GAP_PX && html`<span>${title}</span>`}</button>`)}</div>`;
}

/** The approximate width of a title in px. */
function lengthOf(title) {
  return [...title].reduce((sum, letter) => sum + (letter > "\u2e80" ? LETTER_PX.wide : LETTER_PX.other), 0);
}

/** Spreads positions (px) so that the markers neither overlap nor leave the row. */
export function spread(wanted, width) {
  const places = [];
  for (const left of wanted) places.push(Math.max(left, places.length ? places.at(-1) + LEAST_PX : 0));
  let most = width - LEAST_PX;
  for (let index = places.length - 1; index >= 0; index -= 1, most -= LEAST_PX) places[index] = Math.min(places[index], most);
  return places;
}
