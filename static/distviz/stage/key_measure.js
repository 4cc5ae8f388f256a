// The one number that matters most in a run, as a curve behind the time line and as its value at the cursor.

import { useCalm } from "../lib/calm.js";
import { computed, html, useMemo } from "../lib/html.js";
import { t } from "../lib/text.js";
import { courseOf } from "../trace/events.js";
import { valueAt } from "../trace/series.js";

const SPOKEN_MS = 120;
const ROOM = 0.92; // of the height, for the largest value

/** What a chart's first line shows, as stage/adapters.js has `keyMeasure`. */
export function keyOf({ title, choices: [{ key }], say }) {
  return { name: key, title: title(), say };
}

/** Its name and its value at the cursor, of each lane. */
export function KeyValue({ desk }) {
  const lanes = desk.lanes.value;
  const now = useCalm(desk.cursor, SPOKEN_MS).value;
  const stores = lanes.map(({ store }) => store);
  const received = useCalm(useMemo(() => computed(() => stores.map(({ revision }) => revision.value).join()), stores), SPOKEN_MS).value;
  const { title, say, courses } = useMemo(() => {
    const measure = desk.kernel.keyMeasure(stores[0], desk.system);
    return { ...measure, courses: stores.map((store) => courseOf(store, measure.name)) };
  }, [received, ...stores]);
  const values = courses.map(({ t_ns, values: known }) => valueAt(t_ns, known, now)).map((value) => say(Number.isFinite(value) ? value : null));
  return html`<p class="transport-key" id="transport-key" title=${t("The curve behind the time line: {title}", { title })}>
    <span>${title}</span> ${values.map((value, lane) => html`<b key=${lane} title=${lanes.length > 1 ? lanes[lane].title : undefined}>
      ${lanes.length > 1 && html`<i class=${`lane-swatch lane-${lane + 1}`} aria-hidden="true"></i>`}${value}</b>`)}</p>`;
}

/** Draw it for each lane between `top` and `foot`; x: the place of a moment. All lanes, and all parts of the run, have one scale. */
export function drawKey(context, lanes, x, [top, foot], theme, { kernel, system, span }) {
  const { name } = kernel.keyMeasure(lanes[0].store, system);
  const courses = lanes.map(({ store }) => courseOf(store, name));
  const most = courses.reduce((found, { values }) => values.reduce((larger, value) => (value > larger ? value : larger), found), 1e-9);
  const y = (value) => foot - 1 - (ROOM * (foot - top) * value) / most;
  courses.forEach((course, lane) => {
    const steps = stepsOf(course, span.peek(), x, y);
    const colour = lanes.length > 1 ? theme[`lane${lane + 1}`] : theme.accent;
    if (lanes.length === 1) fill(context, steps, foot, colour);
    line(context, steps, colour);
  });
}

/** [[from x, until x, y], ...] of the samples that are seen; what is not known has none. */
function stepsOf({ t_ns: times, values }, { from_ns, until_ns }, x, y) {
  const steps = [];
  for (let place = 0; place < times.length; place += 1) {
    const begun = place ? times[place - 1] : 0;
    if (times[place] >= from_ns && begun <= until_ns && !Number.isNaN(values[place])) steps.push([x(begun), x(times[place]), y(values[place])]);
  }
  return steps;
}

function fill(context, steps, foot, colour) {
  context.fillStyle = colour;
  context.globalAlpha = 0.13;
  for (const [from, until, y] of steps) context.fillRect(from, y, until - from, foot - y);
  context.globalAlpha = 1;
}

function line(context, steps, colour) {
  context.strokeStyle = colour;
  context.globalAlpha = 0.6;
  context.lineWidth = 1.5;
  context.lineJoin = "round";
  context.beginPath();
  for (const [from, until, y] of steps) {
    context.lineTo(from, y);
    context.lineTo(until, y);
  }
  context.stroke();
  context.globalAlpha = 1;
}
