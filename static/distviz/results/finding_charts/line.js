// A finding's chart of a value over time: a curve for each lane, labelled with its last value.

import { brief } from "../../lib/format.js";
import { html } from "../../lib/html.js";
import {
  BOTTOM,
  HEIGHT,
  RIGHT,
  TOP,
  band,
  label,
  linear,
  marker,
  multiples,
  ticksOf,
} from "./parts.js";
import { isConverted, shorten, valueText, widthOf, withTitle } from "./texts.js";
import { timeAxis } from "./time_axis.js";

const LINE_HEIGHT = 15;
/** What a place for a label costs besides its distance from the curve's end, in pixels. */
const COSTS = { below: 6, covering: 40 };

/** See ../finding_chart.js. */
export function drawLine(given) {
  const { chart, series, width, finding } = given;
  const { unit, limit, limit_title, from_ns, until_ns } = chart;
  const values = series.flatMap((lane) => lane.values).filter(Number.isFinite);
  const low = Math.min(0, ...values);
  const high = Math.max(limit ?? 0, ...values) || 1;
  const ticks = ticksOf(low, high, 3.5, values).map((value) => [value, tickText(value, unit)]);
  const left = 6 + Math.max(...ticks.map(([, text]) => widthOf(text)));
  const bottom = HEIGHT - BOTTOM;
  const x = linear(from_ns, until_ns, left, width - RIGHT);
  const y = linear(low, high, bottom, TOP + 4);
  const lineAt = (value) => `M${left} ${y(value)}H${width - RIGHT}`;

  const allCurves = series.map((lane) => curveOf(lane, x, y, unit, width - left - 40));
  const curves = allCurves.filter(({ end }) => end);
  // Either the finding's period is shaded, or the area under its lane's curve.
  const hasBand = isEpisode(finding, chart);
  const filled = !hasBand && curves.find(({ lane }) => lane === (finding.lanes?.[0] ?? 0));
  const content = html`
    ${hasBand && band(x(finding.from_ns), x(finding.until_ns), bottom)}
    ${ticks.map(
      ([value, text]) => html`
        <path class="grid" d=${lineAt(value)} />
        <text class="tick" x=${left - 7} y=${y(value) + 4} text-anchor="end">${text}</text>
      `,
    )}
    ${timeAxis(given, x, left, bottom)}
    ${filled && drawArea(filled, y(0))}
    ${curves.map(drawCurve)}
    ${
      limit !== null &&
      html`
        <path class="limit" d=${lineAt(limit)} />
        <text class="limit-title" x=${left + 4} y=${y(limit) - 5}>${limit_title}</text>
      `
    }
    ${drawEndLabels(curves, bottom)}
  `;
  return { height: HEIGHT, content, labels: curves.map(({ fullText }) => fullText) };
}

function tickText(value, unit) {
  return isConverted(unit) || value < 1e4 ? valueText(value, unit) : brief(value);
}

/**
 * A series with `points`: [x, y] of its known values, `end`: the last of them if there is one, and
 * its label: `text`, which fits into `room` pixels, and `fullText`.
 */
function curveOf(lane, x, y, unit, room) {
  const points = lane.t_ns.flatMap((at_ns, index) =>
    lane.values[index] === null ? [] : [[x(at_ns), y(lane.values[index])]],
  );
  const last = valueText(lane.values.findLast(Number.isFinite), unit);
  const text = withTitle(shorten(lane.title, room - widthOf(last)), last);
  return { ...lane, points, end: points.at(-1), text, fullText: withTitle(lane.title, last) };
}

/** Whether the finding is about trouble that is confined to a part of the chart's time. */
function isEpisode(finding, chart) {
  if (finding.severity === "note" || finding.kind === "growing") return false;
  return finding.until_ns - finding.from_ns < 0.8 * (chart.until_ns - chart.from_ns);
}

function drawArea({ colour, points }, baseline) {
  const [[firstX]] = points;
  const outline = `M${firstX},${baseline}L${points.join("L")}V${baseline}z`;
  return html`<path class="area" fill=${colour} d=${outline} />`;
}

function drawCurve(curve) {
  return html`
    <path class="curve" stroke=${curve.colour} d=${`M${curve.points.join("L")}`} />
    ${marker(curve, ...curve.end)}
  `;
}

/**
 * Places the labels from top to bottom, in the order of the curves' ends. Each takes the cheapest
 * baseline that is below the previous label and leaves a line for each of the remaining ones.
 */
function drawEndLabels(curves, bottom) {
  const allPoints = curves.flatMap(({ points }) => points);
  const fromTop = curves.toSorted((a, b) => a.end[1] - b.end[1]);
  let highest = TOP - 6;
  return fromTop.map(({ end: [endX, endY], text, colour }, index) => {
    const textWidth = widthOf(text);
    const right = Math.max(endX - 8, textWidth);
    const inColumn = allPoints.filter(([x]) => x > right - textWidth && x < right + 4);
    const lowest = bottom - 5 - LINE_HEIGHT * (curves.length - 1 - index);
    const cost = (baseline) => costOfLabel(baseline, endY, inColumn);
    let best = highest;
    for (const baseline of multiples(highest, lowest, 1))
      if (cost(baseline) < cost(best)) best = baseline;
    highest = best + LINE_HEIGHT;
    return label(right, best, text, colour, "end");
  });
}

/** `points`: those of all curves within the label's width. */
function costOfLabel(baseline, endY, points) {
  const distance = Math.abs(baseline - 4 - endY); // the middle of the text is 4 px above it
  const covers = points.some(([, y]) => y > baseline - 13 && y < baseline + 6);
  return distance + (baseline > endY ? COSTS.below : 0) + (covers ? COSTS.covering : 0);
}
