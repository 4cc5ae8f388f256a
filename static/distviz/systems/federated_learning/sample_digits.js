// Sample handwriting of the ten digits: strokes through points on a 100 x 100 canvas.

const SAMPLES = [
  "50,12 31,24 25,54 34,82 52,88 69,73 74,43 64,18 47,13",
  "40,26 54,12|54,12 53,50 52,88",
  "28,30 39,14 60,13 69,30 56,55 26,85|26,85 50,84 77,85",
  "29,21 48,12 66,22 61,40 44,48|44,48 66,55 71,73 52,88 28,80",
  "58,12 23,64|23,64 79,64|61,13 61,88",
  "71,13 34,14|34,14 31,45|31,45 52,40 69,53 68,77 48,88 28,80",
  "63,13 42,25 29,55 34,82 53,88 69,72 61,53 43,53 31,65",
  "25,15 76,15|76,15 58,50 43,88",
  "64,21 48,12 32,25 42,43 64,60 68,78 48,88 31,77 39,57 60,40 64,21",
  "68,24 52,12 32,21 32,42 52,47 70,33|69,22 70,58 58,84 33,86",
];
const BETWEEN = 6; // interpolated points per control point

/** The strokes of a digit, in the format of handwriting.js. */
export function sampleOf(digit) {
  return strokesOf(SAMPLES[digit]);
}

/** Parses "x,y x,y ...|x,y ..." into one smooth stroke per list of points. */
export function strokesOf(text) {
  return text
    .split("|")
    .map((stroke) => smooth(stroke.split(" ").map((point) => point.split(",").map(Number))));
}

/** A Catmull-Rom spline through `points`. The first and last stand in for missing neighbours. */
function smooth(points) {
  const last = points.length - 1;
  const pointAt = (index) => points[Math.max(0, Math.min(last, index))];
  return Array.from({ length: last * BETWEEN + 1 }, (_, step) => {
    const index = Math.floor(step / BETWEEN);
    const share = (step % BETWEEN) / BETWEEN;
    const nearest = [index - 1, index, index + 1, index + 2].map(pointAt);
    const xs = nearest.map(([x]) => x);
    const ys = nearest.map(([, y]) => y);
    return [interpolate(xs, share), interpolate(ys, share)];
  });
}

/** The cubic from `from` to `to` whose slope at each is that of the line between its neighbours. */
function interpolate([before, from, to, after], share) {
  const linear = to - before;
  const quadratic = 2 * before - 5 * from + 4 * to - after;
  const cubic = 3 * (from - to) + after - before;
  const change = share * (linear + share * (quadratic + share * cubic));
  return from + change / 2;
}
