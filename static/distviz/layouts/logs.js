// Layout of the nodes' logs at the bottom of a picture: one row each, aligned by index.
// Long logs are elided.

const SHARE = 0.34; // fraction of the picture's height
const NODES_NEED = 112; // px of height
// a small picture gives logs more than their share, up to `wanted`
const ROW = { least: 14, wanted: 19, wide: 46, tall: 28 };
const HEAD = 0.75; // height of the index header, in rows
const FOOT = 2;
const MIN_FITTING = 10;
const GAP_CELLS = 2;
const STEP = 4;
// the columns of a run with few entries, and how much wider they may get
const SHORT = { least: 3, widening: 2 };

/**
 * The area for `count` logs in a picture of width x height, or null if it would leave no space
 * for the nodes.
 * {x, y, width, height, row, head: heights of a row and the index header, label, cell: widths of a
 * name and an entry, fitting: entries per row}.
 */
export function logArea(count, width, height) {
  const size = width < 560 ? "tall" : "wide";
  const margin = size === "tall" ? 8 : 16;
  const rowIn = (space) => Math.floor((space - FOOT) / (count + HEAD));
  const row = Math.min(
    ROW[size],
    Math.max(rowIn(height * SHARE), Math.min(ROW.wanted, rowIn(height - NODES_NEED))),
  );
  const head = Math.max(14, Math.round(row * HEAD));
  const needed = head + count * row + FOOT;
  if (!count || row < ROW.least) return null;
  const label = size === "tall" ? 78 : Math.max(84, Math.round(row * 3));
  const inner = width - 2 * margin;
  const cell = Math.min(
    Math.max(26, Math.round(row * 1.5)),
    Math.floor((inner - label) / MIN_FITTING),
  );
  return {
    x: margin,
    y: height - needed,
    width: inner,
    height: needed,
    row,
    head,
    label,
    cell,
    fitting: Math.floor((inner - label) / cell),
  };
}

/**
 * `area` for logs that never grow beyond `longest` entries: no spare columns, wider
 * cells, and centred.
 */
export function narrowed(area, longest) {
  const fitting = Math.max(SHORT.least, longest);
  if (fitting >= area.fitting) return area;
  const cell = Math.min(
    SHORT.widening * area.cell,
    Math.floor((area.width - area.label) / fitting),
  );
  const width = area.label + fitting * cell;
  return { ...area, x: area.x + Math.floor((area.width - width) / 2), width, cell, fitting };
}

/**
 * Columns for the entries `first` to `last` when `fitting` of them fit. A column is {index}, or
 * {from, until} for an elided range, which is two cells wide. The newest entries are always shown,
 * and so are those in `parting`: [from, until] where the logs diverge, or null. New entries fill
 * the columns on the right; then all columns shift by several at once.
 */
export function columnsOf({ first, last, parting }, fitting) {
  const before = first > 1 ? GAP_CELLS : 0;
  if (last - first + 1 + before <= fitting)
    return [...gap(1, first - 1), ...row(first, first + fitting - before - 1)];
  const end = roundedUp(last, STEP);
  const newest = end - (fitting - GAP_CELLS) + 1;
  if (parting === null || parting[0] >= newest) return [...gap(1, newest - 1), ...row(newest, end)];
  const from = Math.max(first, parting[0] - 1);
  const lead = from > 1 ? GAP_CELLS : 0;
  const around = Math.min(parting[1] - from + 2, Math.floor((fitting - GAP_CELLS - lead) / 2));
  const tail = fitting - GAP_CELLS - lead - around;
  // a larger step would leave a short tail without entries
  const until = roundedUp(last, Math.min(STEP, Math.ceil(tail / 2)));
  const rest = Math.max(from + around, until - tail + 1);
  return [
    ...gap(1, from - 1),
    ...row(from, from + around - 1),
    ...gap(from + around, rest - 1),
    ...row(rest, until),
  ];
}

function roundedUp(index, step) {
  return Math.ceil(index / step) * step;
}

/** Elides a range unless it is no wider than the gap that would replace it. */
function gap(from, until) {
  return until - from < GAP_CELLS ? row(from, until) : [{ from, until }];
}

function row(from, until) {
  return Array.from({ length: Math.max(0, until - from + 1) }, (_, nth) => ({ index: from + nth }));
}

/** Adds `x` and `width` to each column. */
export function placed(columns, { x, label, cell }) {
  let from = x + label;
  return columns.map((column) => {
    const width = column.index === undefined ? GAP_CELLS * cell : cell;
    from += width;
    return { ...column, x: from - width, width };
  });
}
