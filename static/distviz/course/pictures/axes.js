// Value and time axes, and the markers on a time axis.

import { number, quantity, roundStep } from "../../lib/format.js";
import { clamp, largest } from "./geometry.js";
import { LINE, shortened, SMALL, TAG, text, widthOf } from "./labels.js";
import { rule } from "./shapes.js";
import { detailed } from "./states.js";

export function valueText(value, unit = "") {
  const digits = number(value, value >= 100 ? 0 : value >= 1 ? 1 : 3);
  return unit.startsWith("/") ? digits + unit : quantity(digits, unit);
}

export function timeText(t_ms, time) {
  return time.until_ms >= 2000
    ? quantity(number(t_ms / 1000, 3), "s")
    : quantity(number(t_ms, 2), "ms");
}

export const scale = (from, until, start, end) => (value) =>
  start + clamp((value - from) / (until - from || 1), 0, 1) * (end - start);

/** Round values in a range: at most about `wanted`. */
export function ticks(from, until, wanted) {
  const step = roundStep(until - from || 1, wanted),
    first = Math.ceil(from / step);
  return Array.from(
    { length: Math.floor(until / step + 1e-9) - first + 1 },
    (_, index) => (first + index) * step,
  );
}

export function horizontalAxis({ from, until, xOf, y, width }, nameOf) {
  const wanted = clamp(
    (xOf(until) - xOf(from)) / (widthOf(nameOf(Number(until.toPrecision(3))), SMALL) + 12),
    2,
    9,
  );
  return [
    rule(xOf(from), y, xOf(until), y, "lp-axis"),
    ticks(from, until, wanted).map((value) => {
      const x = xOf(value),
        half = widthOf(nameOf(value), SMALL) / 2 + 6;
      return [
        rule(x, y, x, y + 4, "lp-axis"),
        text(nameOf(value), clamp(x, half, width - half), y + 14, {
          font: SMALL,
          anchor: "middle",
        }),
      ];
    }),
  ];
}

export function timeAxis(time, xOf, y, width) {
  return horizontalAxis({ from: time.from_ms, until: time.until_ms, xOf, y, width }, (t_ms) =>
    timeText(t_ms, time),
  );
}

/** Gives each of the items {left, right} the first `track` on which it follows all earlier ones. */
export function onTracks(items) {
  const ends = [];
  return items.map((item) => {
    const free = ends.findIndex((end) => end <= item.left + 0.01),
      track = free < 0 ? ends.length : free;
    ends[track] = item.right;
    return { ...item, track };
  });
}

export const trackCount = (items) => largest(items.map((item) => item.track + 1));

/** Labelled instants. Their labels take the `height` above the plot. */
export function markers(scene, { width, time, siblings }, xOf) {
  const inOrder = (other) =>
    other.markers.filter(({ at_ms }) => at_ms >= time.from_ms).sort((a, b) => a.at_ms - b.at_ms);
  const place = (other) =>
    onTracks(
      inOrder(other).map((one) => {
        const words = shortened(one.label, width - 16, TAG),
          w = widthOf(words, TAG),
          left = clamp(xOf(one.at_ms) - w / 2, 8, width - 8 - w);
        return { ...one, words, left, right: left + w + 10 };
      }),
    );
  const placed = place(scene),
    height = 12 + LINE * trackCount(siblings.flatMap(place));
  const past = (t_ms) => placed.filter((marker) => marker.at_ms <= t_ms),
    yOf = (marker) => height - 10 - marker.track * LINE;
  return {
    height,
    draw: (t_ms, bottom) => [
      past(t_ms).map((one) =>
        rule(xOf(one.at_ms), yOf(one) + 8, xOf(one.at_ms), bottom, "lp-marker", one.tone),
      ),
      past(t_ms).map((one) =>
        text(one.words, one.left, yOf(one), { font: TAG, tone: one.tone, look: "halo" }),
      ),
    ],
    describe: (t_ms) =>
      past(t_ms).map((marker) => detailed(timeText(marker.at_ms, time), [marker.label])),
  };
}
