// What the kinds of a finding's chart share: scales, axes, labels and rows.

import { roundStep } from "../../lib/format.js";
import { html } from "../../lib/html.js";
import { shorten, valueText, widthOf } from "./texts.js";

export const HEIGHT = 154;
export const [TOP, BOTTOM, RIGHT] = [34, 24, 14];

/** The scale that maps `low` to the pixel `from` and `high` to `to`, rounded to a tenth. */
export function linear(low, high, from, to) {
  return (value) => {
    const position = from + ((to - from) * (value - low)) / (high - low || 1);
    return Math.round(10 * position) / 10;
  };
}

/** The multiples of `step` from `low` to `high`, even if a rounding error puts one just outside. */
export function multiples(low, high, step) {
  const first = Math.ceil(low / step - 1e-9);
  const last = Math.floor(high / step + 1e-9);
  // `|| 0` replaces a negative zero.
  return Array.from({ length: last - first + 1 }, (_, index) => (first + index) * step || 0);
}

/** About `wanted` round values. Counts get no fractions. */
export function ticksOf(low, high, wanted, values) {
  const leastStep = values.every(Number.isInteger) ? 1 : 0;
  return multiples(low, high, Math.max(leastStep, roundStep(high - low, wanted)));
}

/** The `ticks` for `axis` at these values of the scale `x`. */
export function labelTicks(values, x, unit) {
  return values.map((value) => [x(value), valueText(value, unit)]);
}

/** A horizontal axis. ticks: [[x, text]]. */
export function axis(ticks, left, width, y) {
  return html`
    <path
      class="axis"
      d=${`M${left} ${y}H${width - RIGHT}${ticks.map(([x]) => `M${x} ${y}v4`).join("")}`}
    />
    ${ticks.map(
      ([x, text]) =>
        html`<text class="tick" x=${keepInside(x, text, width)} y=${y + 19} text-anchor="middle">
          ${text}
        </text>`,
    )}
  `;
}

/** The x nearest to `x` at which a centred text is within the chart's `width`. */
export function keepInside(x, text, width) {
  const half = widthOf(text) / 2.2; // these texts are narrower than the estimate
  return Math.max(half, Math.min(width - half, x));
}

export function label(x, y, text, colour, anchor = "start") {
  return html`<text class="label" x=${x} y=${y} fill=${colour} text-anchor=${anchor}>${text}</text>`;
}

/** The symbol of a lane. */
export function marker({ shape, colour }, x, y) {
  return html`<path d=${shape} fill=${colour} transform=${`translate(${x} ${y}) scale(0.85)`} />`;
}

/** Shades the period between two x. */
export function band(from, to, bottom) {
  return html`<rect
    class="band"
    x=${from}
    y=${TOP}
    width=${Math.max(0, to - from)}
    height=${bottom - TOP}
  />`;
}

/**
 * A row for each series, from `top` down and together at least `leastHeight` high. Its title is on
 * the left, or above if that would leave too little room.
 * Returns {left, bottom, y(index): the middle of a row's marks, thickness: of a bar, titles}.
 */
export function rowsOf({ series, width }, top, leastHeight) {
  const longest = Math.max(...series.map(({ title }) => widthOf(title)));
  const isAbove = longest > 0.36 * width;
  const pitch = Math.max(isAbove ? 38 : 24, leastHeight / series.length);
  const y = (index) => top + (index + 0.5) * pitch + (isAbove ? 7 : 0);
  const thickness = Math.min(28, pitch - (isAbove ? 22 : 8));
  const [titleX, titleOffset] = isAbove ? [12, -thickness / 2 - 5] : [0, 4];
  const drawTitle = ({ title, colour }, index) =>
    title && label(titleX, y(index) + titleOffset, shorten(title, width - 12), colour);
  return {
    left: isAbove || !longest ? 8 : longest + 16,
    bottom: top + pitch * series.length,
    y,
    thickness,
    titles: series.map(drawTitle),
  };
}
