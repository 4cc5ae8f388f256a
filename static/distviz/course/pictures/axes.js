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

/**
 * Labelled instants: {height, draw(t_ms, bottom), describe(t_ms)}. Their labels take the `height`
 * above the plot, which is enough for any of the `siblings`.
 */
export function markers(scene, { width, time, siblings }, xOf) {
  const place = (other) => placeMarkers(other.markers, { width, time, xOf });
  const placed = place(scene);
  const height = 12 + LINE * trackCount(siblings.flatMap(place));
  const past = (t_ms) => placed.filter((marker) => marker.at_ms <= t_ms);
  const yOf = (marker) => height - 10 - marker.track * LINE;

  function draw(t_ms, bottom) {
    const shown = past(t_ms);
    const lines = shown.map((marker) => {
      const x = xOf(marker.at_ms);
      return rule(x, yOf(marker) + 8, x, bottom, "lp-marker", marker.tone);
    });
    const labels = shown.map((marker) =>
      text(marker.words, marker.left, yOf(marker), { font: TAG, tone: marker.tone, look: "halo" }),
    );
    return [lines, labels];
  }

  function describe(t_ms) {
    return past(t_ms).map(({ at_ms, label }) => detailed(timeText(at_ms, time), [label]));
  }

  return { height, draw, describe };
}

/**
 * The markers in order of time, with their labels' {words, left, right, track}. A label is centred
 * on its instant as far as the picture's edges allow.
 */
function placeMarkers(all, { width, time, xOf }) {
  const [margin, gap] = [8, 10];
  const shown = all.filter(({ at_ms }) => at_ms >= time.from_ms);
  shown.sort((a, b) => a.at_ms - b.at_ms);
  const labelled = shown.map((marker) => {
    const words = shortened(marker.label, width - 2 * margin, TAG);
    const w = widthOf(words, TAG);
    const left = clamp(xOf(marker.at_ms) - w / 2, margin, width - margin - w);
    return { ...marker, words, left, right: left + w + gap };
  });
  return onTracks(labelled);
}
