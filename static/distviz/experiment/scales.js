// The scales and ticks of a chart of an Experiment: plain numbers in, places in the picture out.

import { roundStep } from "../lib/format.js";
import { logTicks } from "../results/distribution.js";

const NARROW = 1.6;
const A_NAME = 52; // pixels

/** {x, y, xs, ys, top, bottom, left, right}: places, and the round values that the axes name.
 *  `points`: [{x, y, low, high}] with y null where there is no number; `box`: {width, height, left, right, top, bottom}; `zero`: whether a linear y axis takes it in;
 *  `choices`: x counts them, and each has a band of its own. */
export function scaleOf(points, box, { log, zero = true, choices = false }) {
  const xs = [...new Set(points.map(({ x }) => x))].sort((a, b) => a - b);
  const [first, last] = choices ? [xs[0] - 0.5, xs.at(-1) + 0.5] : xs.length > 1 ? [xs[0], xs.at(-1)] : [xs[0] - Math.abs(xs[0] || 1) / 2, xs[0] + Math.abs(xs[0] || 1) / 2];
  const [low, high] = log ? logRange(points) : zero ? linearRange(points) : closeRange(points);
  const [left, right] = [box.left + 18, box.width - box.right - 10];
  const [top, bottom] = [box.top, box.height - box.bottom];
  const share = log ? (y) => Math.log(Math.max(y, low) / low) / Math.log(high / low) : (y) => (y - low) / (high - low);
  return {
    left, right, top, bottom, stops: xs,
    x: (x) => left + ((right - left) * (x - first)) / (last - first),
    y: (y) => bottom - (bottom - top) * Math.min(Math.max(share(y), 0), 1),
    xTicks: choices ? xs : placesOf(xs, (right - left) / (last - first)) ?? linearTicks(first, last, Math.max(2, (right - left) / 84)),
    yTicks: log ? logTicks(low, high) : linearTicks(low, high, 6),
  };
}

/** The values that were tried, where there is room to name each of them; `scale`: pixels for one. */
function placesOf(xs, scale) {
  const gaps = xs.slice(1).map((x, place) => (x - xs[place]) * scale);
  return gaps.every((gap) => gap >= A_NAME) ? xs : null;
}

function logRange(points) {
  const values = points.flatMap(({ y, low, high }) => (y > 0 ? [y, low > 0 ? low : y, high] : [])).filter(Number.isFinite);
  if (values.length === 0) return [1, 10];
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const slack = high / low < NARROW ? Math.sqrt(NARROW / (high / low)) : 1.06;
  return [low / slack, high * slack];
}

function linearRange(points) {
  const values = points.flatMap(({ y, low, high }) => (y === null ? [] : [y, low ?? y, high ?? y])).filter(Number.isFinite);
  const high = Math.max(0, ...values);
  const low = Math.min(0, ...values);
  return [low < 0 ? low * 1.06 : 0, high > 0 ? high * 1.06 : low < 0 ? 0 : 1];
}

/** Just around the intervals; what is never negative is not drawn so. */
function closeRange(points) {
  const known = points.filter(({ y }) => y !== null);
  const values = known.flatMap(({ y, low, high }) => [low ?? y, high ?? y]);
  const [low, high] = [Math.min(...values), Math.max(...values)];
  if (!(high - low > 1e-9 * Math.abs(high))) return linearRange(points);
  const slack = 0.06 * (high - low);
  return [known.some(({ y }) => y < 0) ? low - slack : Math.max(0, low - slack), high + slack];
}

function linearTicks(low, high, wanted) {
  const step = roundStep(high - low, wanted);
  const from = Math.ceil(low / step - 1e-9);
  return Array.from({ length: Math.max(0, Math.floor(high / step + 1e-9) - from + 1) }, (ignored, index) => Number(((from + index) * step).toPrecision(12)));
}
