// A finding's chart of a mean with its confidence interval for each lane.
// The values of a series are [mean, low, high].

import { fixed, quantity } from "../../lib/format.js";
import { html } from "../../lib/html.js";
import {
  BOTTOM,
  RIGHT,
  axis,
  label,
  labelTicks,
  linear,
  marker,
  rowsOf,
  ticksOf,
} from "./parts.js";
import { isConverted, valueText, widthOf, withTitle } from "./texts.js";

/** The axis is at least this many times as long as the widest interval. */
const AXIS_PER_INTERVAL = 3.5;

/** See ../finding_chart.js. */
export function drawIntervals(given) {
  const { chart, series, width } = given;
  const { left, bottom, y, titles } = rowsOf(given, 0, 26 * series.length);
  const values = series.flatMap((lane) => lane.values).filter(Number.isFinite);
  const [low, high] = axisRange(series, values);
  const x = linear(low, high, left + 6, width - RIGHT);
  const wantedTicks = Math.max(2.5, (width - left) / 70);
  const ticks = labelTicks(ticksOf(low, high, wantedTicks, values), x, chart.unit);
  const texts = series.map((lane) => intervalText(lane.values, chart.unit));
  const rows = series.map((lane, index) =>
    drawInterval(lane, texts[index], y(index), { x, left, width }),
  );
  return {
    height: bottom + 4 + BOTTOM,
    content: html`${axis(ticks, left, width, bottom + 4)}${rows}${titles}`,
    labels: series.map(({ title }, index) => withTitle(title, texts[index])),
  };
}

/**
 * [low, high] of the axis: the `values`, and room for the labels. That room is on both sides, but
 * what would be below zero is added on the right.
 */
function axisRange(series, values) {
  const [least, most] = values.length ? [Math.min(...values), Math.max(...values)] : [0, 0];
  const spread = most - least;
  const widths = series.map(({ values: [, from, to] }) => to - from || 0);
  const widest = Math.max(0, ...widths);
  const leastMargin = 0.12 * (spread || Math.abs(most) || 8);
  const margin = Math.max(leastMargin, (AXIS_PER_INTERVAL * widest - spread) / 2);
  const low = least >= 0 ? Math.max(0, least - margin) : least;
  return [low, low + most - least + 2 * margin];
}

/** A plain mean has as many decimals as its margin. */
function intervalText([mean, low, high], unit) {
  const margin = (high - low) / 2;
  if (!(margin > 0)) return valueText(mean, unit);
  if (isConverted(unit) || mean >= 1e6)
    return `${valueText(mean, unit)} ± ${valueText(Number(margin.toPrecision(2)), unit)}`;
  const firstDigit = -Math.floor(Math.log10(margin)); // 2 for 0.05
  const decimals = margin >= 10 ? 0 : Math.min(6, Math.max(1, firstDigit));
  return quantity(`${fixed(mean, decimals)} ± ${fixed(margin, decimals)}`, unit);
}

function drawInterval(lane, text, y, { x, left, width }) {
  const [mean, low, high] = lane.values;
  if (!Number.isFinite(mean)) return label(left + 6, y + 4, text, lane.colour);
  const [from, to] = [x(low ?? mean), x(high ?? mean)];

  // The label goes on the side with more room, or above the mean if it fits on neither.
  const [before, after] = [from - left, width - to];
  let caption;
  if (Math.max(before, after) < widthOf(text) + 4)
    caption = label(x(mean), y - 6, text, lane.colour, "middle");
  else if (before > after) caption = label(from - 9, y + 4, text, lane.colour, "end");
  else caption = label(to + 9, y + 4, text, lane.colour);

  const whiskers = `M${from} ${y}H${to}m0-5v10M${from} ${y - 5}v10`;
  return html`
    <path class="interval" stroke=${lane.colour} d=${whiskers} />
    ${caption}
    ${marker(lane, x(mean), y)}
  `;
}
