// A digit drawn by hand, prepared as the optical digits of UCI were: scaled into 32 x 32 dots, counted in blocks of 4 x 4.
//
// A stroke is a list of points [x, y], y downwards, in any unit. The measures are those of the data set's mean digit.

export const SIDE = 8;
const BLOCK = 4;
const DOTS = SIDE * BLOCK;
const INKED = 312; // of the 1,024 dots, whatever the digit: a 1 is as heavy as an 8
const SPINE = [17, 27]; // how wide and how high the middle of the line runs
const SLENDER = 0.4; // a drawing with less width to its height is not widened in full: it may be a 1
const MIDDLE = 16.2; // of the ink, from the left
const LEFTMOST = 6.5; // the first column of blocks is all but empty
const RIGHTED = 0.8; // how much of a slant is taken away

/** The 64 counts, 0 to 16 and row by row, of a drawing; null where nothing is drawn but a dot. */
export function blocksOf(strokes) {
  if (!linesOf(strokes).length) return null;
  const lines = linesOf(fitted(upright(strokes)));
  const away = Array.from({ length: DOTS * DOTS }, (_, dot) => nearest(lines, (dot % DOTS) + 0.5, Math.floor(dot / DOTS) + 0.5));
  const reach = [...away].sort((a, b) => a - b)[INKED - 1];
  const blocks = new Array(SIDE * SIDE).fill(0);
  away.forEach((far, dot) => {
    if (far <= reach) blocks[Math.floor(dot / DOTS / BLOCK) * SIDE + Math.floor((dot % DOTS) / BLOCK)] += 1;
  });
  return blocks;
}

/** [[x0, y0, x1, y1], ...] of all that has a length. */
function linesOf(strokes) {
  return strokes.flatMap((points) => points.slice(1).map((point, at) => [...points[at], ...point])).filter(([x0, y0, x1, y1]) => x0 !== x1 || y0 !== y1);
}

/** The mean of `of(x, y)` over the ink of a drawing. */
function meanOf(strokes, of) {
  let [sum, length] = [0, 0];
  for (const [x0, y0, x1, y1] of linesOf(strokes)) {
    const long = Math.hypot(x1 - x0, y1 - y0);
    sum += (long * (of(x0, y0) + 4 * of((x0 + x1) / 2, (y0 + y1) / 2) + of(x1, y1))) / 6; // Simpson's rule
    length += long;
  }
  return sum / length;
}

/** The drawing with less of the slant of the hand that drew it. */
function upright(strokes) {
  const [midX, midY] = [meanOf(strokes, (x) => x), meanOf(strokes, (_, y) => y)];
  const slant = meanOf(strokes, (x, y) => (x - midX) * (y - midY)) / meanOf(strokes, (_, y) => (y - midY) ** 2);
  const shear = RIGHTED * Math.max(-1, Math.min(1, slant || 0));
  return strokes.map((points) => points.map(([x, y]) => [x - shear * y, y]));
}

/** The drawing scaled by its bounding box, with as much ink to the left of the middle as to the right. */
function fitted(strokes) {
  const [[left, width], [top, height]] = [0, 1].map((axis) => {
    const places = strokes.flat().map((point) => point[axis]);
    return [Math.min(...places), Math.max(...places) - Math.min(...places)];
  });
  const [across, down] = [SPINE[0] / Math.max(width, SLENDER * height), SPINE[1] / Math.max(height, SLENDER * width)];
  const from = Math.max(LEFTMOST, MIDDLE + (left - meanOf(strokes, (x) => x)) * across);
  return strokes.map((points) => points.map(([x, y]) => [from + (x - left) * across, DOTS / 2 + (y - top - height / 2) * down]));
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
