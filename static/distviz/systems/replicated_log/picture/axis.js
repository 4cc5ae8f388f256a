// The offset axis of a partition. A short log has a cell for every record. In a longer one the axis is broken: older records to scale,
// then cells for the latest ones.

const BREAK = 12; // px
const HISTORY = 0.4; // of the width

/** {start, split: the offset of the first cell, end, cell: its width, left, cells: the x of the first cell, right, broken, at(offset): x}. */
export function axisOf({ copies, mark }, left, width, cell) {
  const start = Math.min(mark, ...copies.map((copy) => copy.start));
  const end = Math.max(mark, ...copies.map((copy) => copy.end));
  const broken = end - start > Math.floor(width / cell);
  const count = broken ? Math.max(1, Math.floor((width * (1 - HISTORY) - BREAK) / cell)) : end - start;
  const split = end - count;
  const cells = broken ? left + width - count * cell : left;
  const at = (offset) => (offset >= split ? cells + (Math.min(offset, end) - split) * cell
    : left + (broken ? (Math.max(0, offset - start) / (split - start)) * (cells - BREAK - left) : 0));
  return { start, split, end, cell, left, cells, right: left + width, broken, at, historyEnd: cells - BREAK };
}
