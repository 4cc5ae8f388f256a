// Layout of the partitions at the bottom of the picture: one row each, with records from left to right by offset.

const SHARE = 0.42; // fraction of the picture's height
const NODES_NEED = { wide: 300, tall: 150 }; // px of height
const ROW = { wide: [20, 40], tall: [18, 28] };
const FOOT = 18; // px for the legend
const CHIP = 18; // px per replica
const STEPS = [10, 20, 50];
const MAX_CELL = 22;

/** The area for `count` partitions with `replicas` each in a picture of width x height, or null if it would leave no space for the
 *  nodes.
 *  {x, y, width, height, row, foot: heights, rows: how many fit, label, chips, records, heap: column widths}. */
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

/** Selects the partitions to show if not all fit: offline, under-replicated and most lagging first. They keep their order. */
export function visiblePartitions(partitions, rows) {
  if (partitions.length <= rows) return partitions;
  const weight = ({ leader, isr, replicas, lag }) => (leader === null ? 1e12 : 0) + (replicas.length - isr.length) * 1e10 + lag;
  const ranked = [...partitions].sort((a, b) => weight(b) - weight(a)).slice(0, rows);
  return partitions.filter((partition) => ranked.includes(partition));
}

/** The width of a record in px, the same in all rows. The longest log fits, and the scale changes in steps to stay stable. */
export function recordWidth(partitions, records) {
  const longest = Math.max(1, ...partitions.map(({ start, end }) => end - start));
  let step = 1;
  while (STEPS.every((factor) => factor * step < longest)) step *= 10;
  return Math.min(MAX_CELL, records / STEPS.find((factor) => factor * step >= longest) / step);
}
