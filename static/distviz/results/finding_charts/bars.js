// A finding's chart of one value for each lane, as bars. The part beyond a limit is set off.

import { html } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import {
  BOTTOM,
  HEIGHT,
  TOP,
  axis,
  keepInside,
  label,
  labelTicks,
  linear,
  rowsOf,
  ticksOf,
} from "./parts.js";
import { valueText, widthOf, withTitle } from "./texts.js";

/** See ../finding_chart.js. */
export function drawBars(given) {
  const { chart, series, width } = given;
  const { unit, limit, limit_title } = chart;
  const { left, bottom, y, thickness, titles } = rowsOf(given, TOP, HEIGHT - TOP - BOTTOM);
  const bars = series.map(({ title, colour, values: [value] }, index) => ({
    title,
    colour,
    value: value ?? 0,
    text: valueText(value, unit),
    middle: y(index),
  }));
  const values = bars.map(({ value }) => value);
  const high = Math.max(limit ?? 0, ...values) || 1;
  const widestText = Math.max(...bars.map(({ text }) => widthOf(text)));
  const x = linear(0, high, left, width - 12 - widestText);
  const wantedTicks = Math.max(2, (x(high) - left) / 70);
  const ticks = labelTicks(ticksOf(0, high, wantedTicks, values), x, unit);
  const content = html`
    <path class="grid" d=${ticks.map(([at]) => `M${at} ${TOP}V${bottom}`).join("")} />
    ${axis(ticks, left, width, bottom)}
    ${bars.map((bar) => drawBar(bar, chart, { x, left, thickness }))}
    ${limit !== null && drawLimit(x(limit), limit_title, width, bottom)}
    ${titles}
  `;
  const labels = [...bars.map(({ title, text }) => withTitle(title, text)), limit_title];
  return { height: bottom + BOTTOM, content, labels: labels.filter(Boolean) };
}

function drawBar(bar, { unit, limit }, { x, left, thickness }) {
  const { value, text, colour, middle } = bar;
  const end = x(Math.max(0, value));
  const solidEnd = x(Math.max(0, Math.min(value, limit ?? value)));
  // A text that the limit's line would cross goes behind that line.
  const wouldBeCrossed = limit !== null && end <= x(limit) && end + 8 + widthOf(text) > x(limit);
  const textX = (wouldBeCrossed ? x(limit) : end) + 8;
  return html`
    <rect
      x=${left}
      y=${middle - thickness / 2}
      width=${Math.max(0, solidEnd - left)}
      height=${thickness}
      fill=${colour}
    />
    ${end > solidEnd && drawExcess(bar, valueText(value - limit, unit), solidEnd, end, thickness)}
    ${label(textX, middle + 4, text, colour)}
  `;
}

/** The part of a bar from the limit on, with its `amount` inside if that fits. */
function drawExcess({ colour, middle }, amount, from, to, thickness) {
  const text = t("{value} above the limit", { value: amount });
  return html`
    <rect
      class="excess"
      x=${from}
      y=${middle - thickness / 2 + 0.5}
      width=${to - from}
      height=${thickness - 1}
      fill=${colour}
      stroke=${colour}
    />
    ${
      widthOf(text) + 8 < to - from &&
      html`<text
        class="excess-title"
        x=${(from + to) / 2}
        y=${middle + 4}
        fill=${colour}
        text-anchor="middle"
      >
        ${text}
      </text>`
    }
  `;
}

function drawLimit(at, title, width, bottom) {
  return html`
    <path class="limit" d=${`M${at} ${TOP - 4}V${bottom}`} />
    <text class="limit-title" x=${keepInside(at, title, width)} y=${TOP - 12} text-anchor="middle">
      ${title}
    </text>
  `;
}
