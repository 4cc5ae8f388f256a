// The partitions of a replicated log at the foot of a picture: a row each, records from left to right by their offsets.

const SHARE = 0.42; // of the picture's height
const NODES_NEED = { wide: 300, tall: 150 }; // px of height
const ROW = { wide: [20, 40], tall: [18, 28] };
const FOOT = 18; // px: what the signs mean
const CHIP = 18; // px: one replica
const STEPS = [10, 20, 50];
const CELL_AT_MOST = 22;

/** Where `count` partitions with `replicas` each stand on a picture of width x height: {x, y, width, height, row, rows: how many there is
 *  room for, foot, label, chips, records: how wide these are, heap}; null where the nodes would have no room left. */
export function partitionArea(count, replicas, width, height) {
  const size = width < 560 ? "tall" : "wide";
  const margin = size === "tall" ? 8 : 16;
  const foot = size === "tall" ? 4 : FOOT;
  const [least, most] = ROW[size];
  const room = Math.min(height * SHARE, height - NODES_NEED[size]) - foot;
  const rows = Math.min(count, Math.floor(room / least));
  if (rows < 1) return null;
  const row = Math.min(most, Math.floor(room / rows));
  const [label, heap] = size === "tall" ? [40, 44] : [56, 118];
  const chips = replicas * CHIP + 8;
  const inner = width - 2 * margin;
  return { x: margin, y: height - rows * row - foot, width: inner, height: rows * row + foot, row, rows, foot, label, chips, heap, records: inner - label - chips - heap };
}

/** Which partitions are shown where there are too many: those in trouble and those with the longest lag, in their order. */
export function chosen(partitions, rows) {
  if (partitions.length <= rows) return partitions;
  const weight = ({ leader, isr, replicas, lag }) => (leader === null ? 1e12 : 0) + (replicas.length - isr.length) * 1e10 + lag;
  const ranked = [...partitions].sort((a, b) => weight(b) - weight(a)).slice(0, rows);
  return partitions.filter((one) => ranked.includes(one));
}

/** How many px a record takes in all rows: so many that the longest has room, in steps, so that it does not change all the time. */
export function recordWidth(partitions, records) {
  const longest = Math.max(1, ...partitions.map(({ start, end }) => end - start));
  let step = 1;
  while (STEPS.every((one) => one * step < longest)) step *= 10;
  return Math.min(CELL_AT_MOST, records / STEPS.find((one) => one * step >= longest) / step);
}
