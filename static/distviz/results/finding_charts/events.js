// A finding's chart of single events, as crosses on a row for each lane.

import { number } from "../../lib/format.js";
import { html } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { BOTTOM, TOP, band, label, linear, rowsOf } from "./parts.js";
import { widthOf, withTitle } from "./texts.js";
import { timeAxis } from "./time_axis.js";

const MAX_EVENTS = 60; // a report lists no more of them

/** See ../finding_chart.js. */
export function drawEvents(given) {
  const { chart, series, width, finding } = given;
  const { left, bottom, y, titles } = rowsOf(given, TOP, Math.min(2, series.length) * 48);
  const texts = series.map(({ t_ns }) => countText(t_ns.length, finding));
  const right = width - 16 - Math.max(...texts.map(widthOf));
  const x = linear(chart.from_ns, chart.until_ns, left, right);
  const times = series.flatMap(({ t_ns }) => t_ns);
  const first = x(Math.max(chart.from_ns, Math.min(finding.from_ns ?? Infinity, ...times)));
  const last = x(Math.max(chart.from_ns, ...times));
  // A violation is one of the crosses. Other findings are about the period of all of them.
  const emphasis =
    finding.severity === "violation"
      ? html`<circle class="ring" cx=${x(finding.at_ns)} cy=${y(finding.lanes[0] ?? 0)} r="10" />`
      : times.length > 1 && band(first, last + 6, bottom);
  const crosses = series.map(({ t_ns }, index) => crossesPath(t_ns, x, y(index)));
  const content = html`
    <g class="is-failure">${emphasis}</g>
    ${timeAxis(given, x, left, bottom)}
    <path class="crosses" d=${crosses.join("")} />
    ${series.map(({ colour }, index) =>
      label(last + 16, y(index) + 4, texts[index], series.length > 1 ? colour : "var(--ink-2)"),
    )}
    ${titles}
  `;
  const labels = series.map(({ title }, index) => withTitle(title, texts[index]));
  return { height: bottom + BOTTOM, content, labels };
}

function countText(listed, { evidence }) {
  const count = `${listed < MAX_EVENTS ? "" : "≥ "}${number(listed)}`;
  const haveAllFailed = evidence?.failed && !evidence.unknown;
  return haveAllFailed ? t("{count} failed", { count }) : t("{count} in total", { count });
}

/** SVG path data for a cross at each of the sorted `times`. Simultaneous ones are stacked. */
function crossesPath(times, x, middle) {
  const crosses = times.map((at_ns, index) => {
    const count = times.filter((other) => other === at_ns).length;
    const placeInStack = index - times.indexOf(at_ns);
    const offset = (placeInStack - (count - 1) / 2) * Math.min(9, 36 / count);
    return `M${(x(at_ns) - 3.5).toFixed(1)} ${middle + offset - 3.5}l7 7m0-7l-7 7`;
  });
  return crosses.join("");
}
