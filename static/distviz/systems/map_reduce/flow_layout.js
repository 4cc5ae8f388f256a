// Layout of the data flow: columns for the input, the map tasks, the shuffle, the reducers and
// the output files.

/** A lower row is a bar without text. */
export const TEXT_FROM = 14;
/** A reducer shows its records as a row of dots, because a bar would read as progress. */
export const DOT_PITCH = 7;
const HEADING = 20;
const WIDE = 620; // px from which the input and the output have columns of their own
const OPEN = 17; // px for a row with text
const THIN = { least: 2, most: 7 };

/**
 * {columns: {input, map, shuffle, reduce, output}, each {x, width}; maps, reducers: a {y, height}
 * for each task}. In a narrow picture `input` and `output` are null.
 */
export function arrangeFlow({ x, y, width, height }, { job, maps, reducers }) {
  const shares =
    width >= WIDE
      ? { input: 0.2, map: 0.26, shuffle: 0.12, reduce: 0.245, output: 0.175 }
      : { map: 0.4, shuffle: 0.17, reduce: 0.43 };
  const columns = { input: null, output: null };
  let left = x;
  for (const [name, share] of Object.entries(shares)) {
    const [before, after] = [name === "output" ? 14 : 0, name === "input" ? 14 : 0];
    columns[name] = { x: left + before, width: width * share - before - after };
    left += width * share;
  }
  const area = { y: y + HEADING, height: height - HEADING };
  const [mapRows, reduceRows] = [
    rowsOf(maps, area, 64),
    rowsOf(reducers, area, job === "mean" ? 96 : 180),
  ];
  return { columns, headingY: y + HEADING / 2 - 2, maps: mapRows, reducers: reduceRows };
}

/**
 * Rows of equal height if all can have text.
 * Otherwise tasks in trouble and the first few have text, and the others are thin bars.
 */
function rowsOf(tasks, { y, height }, most) {
  const count = tasks.length;
  let heights = tasks.map(() => Math.min(most, height / count));
  if (height / count < OPEN) {
    const thin = Math.min(height / count / 2, THIN.most);
    const open = Math.floor((height - count * thin) / (OPEN - thin));
    const rank = ({ tone }) => (tone === "bad" ? 0 : tone === "warn" ? 1 : 2);
    const chosen = new Set([...tasks].sort((a, b) => rank(a) - rank(b)).slice(0, open));
    heights = tasks.map((task) =>
      chosen.has(task) ? OPEN : (height - open * OPEN) / (count - open),
    );
  }
  let top = y + (height - heights.reduce((sum, each) => sum + each, 0)) / 2;
  return heights.map((each) => {
    const gap = each > 56 ? 7 : each > 30 ? 4 : each > 2 * THIN.least ? 2 : 0.5;
    top += each;
    return { y: top - each, height: each - gap };
  });
}

/**
 * The smallest round number of records per dot with which the dots of every reducer fit its card.
 */
export function recordsPerDot({ columns }, reducers) {
  const room = Math.max(1, Math.floor((columns.reduce.width - 12) / DOT_PITCH));
  const least = Math.max(1, ...reducers.map(({ input }) => (input?.records ?? 0) / room));
  const power = 10 ** Math.floor(Math.log10(least));
  return power * [1, 2, 5, 10].find((step) => step * power >= least);
}
