// The key metric of a run, drawn behind the timeline and shown as a value at the cursor.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { courseOf } from "../trace/events.js";

const HEADROOM = 0.92; // fraction of the height that the maximum reaches

/** The first series of a chart as a `keyMeasure` (see stage/adapters.js). */
export function keyOf({ title, choices: [{ key }], say, read = (frame) => frame[key] }) {
  return { name: key, title: title(), say, read };
}

/** The metric's name and its value at the cursor in each lane. */
export function KeyValue({ desk }) {
  const lanes = desk.lanes.value;
  desk.readout.value;
  for (const { store } of lanes) store.revision.value;
  const { title, say, read } = desk.kernel.keyMeasure(lanes[0].store, desk.system);
  const values = desk.frames().map((frame, lane) => say(frame && read(frame, lanes[lane].store)));
  return html`<p
    class="transport-key"
    id="transport-key"
    title=${t("Metric shown on the timeline: {title}", { title })}
  >
    <span>${title}</span>${" "}
    ${values.map(
      (value, lane) => html`<b
        key=${lane}
        title=${lanes.length > 1 ? lanes[lane].title : undefined}
      >
        ${
          lanes.length > 1 &&
          html`<i class=${`lane-swatch lane-${lane + 1}`} aria-hidden="true"></i>`
        }
        ${value}
      </b>`,
    )}
  </p>`;
}

/**
 * Draws the metric of each lane between `top` and `foot`. `x(t_ns)` maps time to pixels.
 * One scale serves all lanes and the whole run.
 */
export function drawKey(context, lanes, x, [top, foot], theme, { kernel, system, span }) {
  const { name, objective } = kernel.keyMeasure(lanes[0].store, system);
  const courses = lanes.map(({ store }) => courseOf(store, name));
  const maximum = courses.reduce(
    (found, { values }) =>
      values.reduce((larger, value) => (value > larger ? value : larger), found),
    objective?.value ?? 1e-9,
  );
  const y = (value) => foot - 1 - (HEADROOM * (foot - top) * value) / maximum;
  courses.forEach((course, lane) => {
    const steps = stepsOf(course, span.peek(), x, y);
    const colour = lanes.length > 1 ? theme.lanes[lanes[lane].colour] : theme.accent;
    if (lanes.length === 1) fill(context, steps, foot, colour);
    line(context, steps, colour);
  });
  if (objective)
    threshold(
      context,
      objective.title,
      [x(span.peek().from_ns), x(span.peek().until_ns)],
      y(objective.value),
      top,
      theme,
    );
}

/** A dashed line at height `y`, with its title above it, or below where there is no room. */
function threshold(context, title, [from, until], y, top, theme) {
  context.save();
  context.strokeStyle = context.fillStyle = theme.ink3;
  context.lineWidth = 1;
  context.setLineDash([4, 3]);
  context.beginPath();
  context.moveTo(from, y);
  context.lineTo(until, y);
  context.stroke();
  context.font = `11px ${theme.font}`;
  context.textAlign = "left";
  context.textBaseline = "middle";
  context.fillText(title, from + 6, y - top >= 14 ? y - 7 : y + 8);
  context.restore();
}

/**
 * [[from x, until x, y], ...] for the visible samples, each extending to the next.
 * Unknown values are skipped.
 */
function stepsOf({ t_ns: times, values }, { from_ns, until_ns }, x, y) {
  const steps = [];
  for (let index = 0; index < times.length; index += 1) {
    const next_ns = times[index + 1] ?? times[index];
    if (next_ns >= from_ns && times[index] <= until_ns && !Number.isNaN(values[index]))
      steps.push([x(times[index]), x(next_ns), y(values[index])]);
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
  steps.forEach(([from, until, y], index) => {
    if (from === steps[index - 1]?.[1]) context.lineTo(from, y);
    else context.moveTo(from, y); // a line across unknown values would show an outage as a trend
    context.lineTo(until, y);
  });
  context.stroke();
  context.globalAlpha = 1;
}
