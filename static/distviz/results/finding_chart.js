// The small chart of a finding: a line, bars, events or confidence intervals, with a series for
// each lane and direct labels.
//
// Each kind has a module in finding_charts/. Its function takes {chart, series, width, finding,
// marks}, and returns {height, content: the SVG elements, labels: the texts for screen readers}.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { useWidth } from "../lib/width.js";
import { drawBars } from "./finding_charts/bars.js";
import { drawEvents } from "./finding_charts/events.js";
import { drawIntervals } from "./finding_charts/intervals.js";
import { drawLine } from "./finding_charts/line.js";
import { timeText, valueText } from "./finding_charts/texts.js";

export { timeText };

const KINDS = { line: drawLine, bars: drawBars, events: drawEvents, intervals: drawIntervals };

/**
 * lanes: from `lanesOfReport`; marks: those of the report; finding: optional, for its time
 * window. `bare`: without the caption and the titles of the lanes. `width`: in pixels, instead of
 * its container's.
 */
export function FindingChart(props) {
  return html`<${isLoneFigure(props.chart) ? LoneFigure : Drawing} ...${props} />`;
}

/** A single bar would compare nothing, so it is shown as a number. */
export function isLoneFigure({ kind, series, limit }) {
  return kind === "bars" && series.length === 1 && limit === null;
}

function Drawing({ chart, lanes, marks = [], finding = {}, bare = false, width: fixedWidth }) {
  const [box, available] = useWidth(160, 400);
  const width = fixedWidth ?? available;
  const hasTitles = !bare && lanes.length > 1;
  const series = chart.series.map((data) => ({
    ...data,
    ...lanes[data.lane],
    ...(!hasTitles && { title: "" }),
  }));
  const { height, content, labels } = KINDS[chart.kind]({ chart, series, width, finding, marks });
  return html`<figure class="report-chart" ref=${box}>
    ${!bare && chart.title !== finding.title && html`<figcaption>${chart.title}</figcaption>`}
    <svg
      width=${width}
      height=${height}
      role="img"
      aria-label=${t("{what}: {counts}.", { what: chart.title, counts: labels.join(t("; ")) })}
    >
      ${content}
    </svg>
  </figure>`;
}

function LoneFigure({ chart: { title, unit, series } }) {
  const [value] = series[0].values;
  if (!value) return false;
  return html`<figure class="report-chart">
    <figcaption>${title}</figcaption>
    <p class="report-figure">${valueText(value, unit)}</p>
  </figure>`;
}
