// Preprocesses a hand-drawn digit like the UCI optical digits: scaled to 32 x 32 pixels and counted
// in blocks of 4 x 4.
//
// A stroke is a list of points [x, y] in any unit, with y pointing down.
// The constants are those of the data set's mean digit.

export const SIDE = 8;
const BLOCK = 4;
const DOTS = SIDE * BLOCK;
const INKED = 312; // inked pixels out of 1,024, the same for a 1 as for an 8
const SPINE = [17, 27]; // width and height of the stroke's centre line
const SLENDER = 0.4; // below this aspect ratio a digit is not fully widened: it may be a 1
const MIDDLE = 16.2; // x of the ink's centre of mass
const LEFTMOST = 6.5; // the first column of blocks is almost empty
const RIGHTED = 0.8; // fraction of the slant that is removed

/** The 64 block counts (0 to 16, row by row) of the strokes; null if they are only a dot. */
export function blocksOf(strokes) {
  if (!linesOf(strokes).length) return null;
  const lines = linesOf(fitted(upright(strokes)));
  const away = Array.from({ length: DOTS * DOTS }, (_, dot) =>
    nearest(lines, (dot % DOTS) + 0.5, Math.floor(dot / DOTS) + 0.5),
  );
  const reach = [...away].sort((a, b) => a - b)[INKED - 1];
  const blocks = new Array(SIDE * SIDE).fill(0);
  away.forEach((far, dot) => {
    if (far <= reach)
      blocks[Math.floor(dot / DOTS / BLOCK) * SIDE + Math.floor((dot % DOTS) / BLOCK)] += 1;
  });
  return blocks;
}

/** The line segments of non-zero length: [[x0, y0, x1, y1], ...]. */
function linesOf(strokes) {
  return strokes
    .flatMap((points) => points.slice(1).map((point, at) => [...points[at], ...point]))
    .filter(([x0, y0, x1, y1]) => x0 !== x1 || y0 !== y1);
}

/** The mean of `of(x, y)` along the strokes. */
function meanOf(strokes, of) {
  let [sum, length] = [0, 0];
  for (const [x0, y0, x1, y1] of linesOf(strokes)) {
    const long = Math.hypot(x1 - x0, y1 - y0);
    // Simpson's rule
    sum += (long * (of(x0, y0) + 4 * of((x0 + x1) / 2, (y0 + y1) / 2) + of(x1, y1))) / 6;
    length += long;
  }
  return sum / length;
}

/** Removes most of the slant. */
function upright(strokes) {
  const [midX, midY] = [meanOf(strokes, (x) => x), meanOf(strokes, (_, y) => y)];
  const slant =
    meanOf(strokes, (x, y) => (x - midX) * (y - midY)) / meanOf(strokes, (_, y) => (y - midY) ** 2);
  const shear = RIGHTED * Math.max(-1, Math.min(1, slant || 0));
  return strokes.map((points) => points.map(([x, y]) => [x - shear * y, y]));
}

/** Scales the strokes by their bounding box and centres their mass horizontally. */
function fitted(strokes) {
  const [[left, width], [top, height]] = [0, 1].map((axis) => {
    const places = strokes.flat().map((point) => point[axis]);
    return [Math.min(...places), Math.max(...places) - Math.min(...places)];
  });
  const [across, down] = [
    SPINE[0] / Math.max(width, SLENDER * height),
    SPINE[1] / Math.max(height, SLENDER * width),
  ];
  const from = Math.max(LEFTMOST, MIDDLE + (left - meanOf(strokes, (x) => x)) * across);
  return strokes.map((points) =>
    points.map(([x, y]) => [from + (x - left) * across, DOTS / 2 + (y - top - height / 2) * down]),
  );
}

/** The square of the distance from a point to the nearest line. */
function nearest(lines, x, y) {
  let least = Infinity;
  for (const [x0, y0, x1, y1] of lines) {
    const [dx, dy] = [x1 - x0, y1 - y0];
    const share = Math.max(0, Math.min(1, ((x - x0) * dx + (y - y0) * dy) / (dx * dx + dy * dy)));
    least = Math.min(least, (x - x0 - share * dx) ** 2 + (y - y0 - share * dy) ** 2);
  }
  return least;
}
