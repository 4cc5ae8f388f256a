// A grid of cells that shows how a limited resource is used: execution environments, connections,
// queued requests.

/** Roughly the share of a column or row that is the gap after its cell. The last one needs none. */
const GAP = 0.15;
/** Each [a, b] is a line from (a, b) to (b, a), in shares of a cell's size. */
const HATCHES = [
  [0.1, 0.55],
  [0.14, 0.86],
  [0.45, 0.9],
];

/** The smallest round number of things per cell at which `count` things fit into `cells`. */
export function perCell(count, cells) {
  for (let power = 1; ; power *= 10)
    for (const step of [1, 2, 3, 4, 5, 6, 8])
      if (count <= step * power * Math.max(1, cells)) return step * power;
}

/**
 * `counts` as whole numbers of cells that add up to their rounded total.
 * A count above zero keeps at least one cell.
 */
export function inCells(counts, each) {
  const cells = counts.map((count) => (count > 0 ? Math.max(1, Math.round(count / each)) : 0));
  const largest = cells.indexOf(Math.max(...cells));
  const sum = (values) => values.reduce((all, value) => all + value, 0);
  if (cells[largest] > 1)
    cells[largest] = Math.max(1, cells[largest] + Math.ceil(sum(counts) / each) - sum(cells));
  return cells;
}

/**
 * Draws groups [[cells, style]] row by row into `box`. Cells that do not fit are left out.
 * A style is that of Pen.paint, and may be `round` or `hatched`.
 */
export function drawCells(pen, box, { columns, rows }, groups) {
  const across = box.width / (columns - GAP);
  const down = Math.min(across * 1.08, box.height / (rows - GAP));
  const [, firstStyle] = groups[0];
  const size = Math.min(across, down) * (firstStyle.round ? 0.74 : 0.84);
  const cornerOf = (index) => [
    box.x + (index % columns) * across,
    box.y + Math.floor(index / columns) * down,
  ];
  let used = 0;
  for (const [count, style] of groups) {
    const length = Math.max(0, Math.min(count, columns * rows - used));
    const corners = Array.from({ length }, (_, index) => cornerOf(used + index));
    used += corners.length;
    paintCells(pen, corners, size, style);
    if (style.hatched) hatchCells(pen, corners, size, style.stroke);
  }
}

function paintCells(pen, corners, size, style) {
  const inset = style.stroke ? 0.6 : 0; // half of an outline is outside its path
  const side = size - 2 * inset;
  const radius = style.round ? size / 2 : size / 4.5;
  pen.context.beginPath();
  for (const [x, y] of corners) pen.context.roundRect(x + inset, y + inset, side, side, radius);
  pen.paint(style);
}

function hatchCells(pen, corners, size, stroke) {
  pen.context.beginPath();
  for (const [x, y] of corners) {
    for (const [a, b] of HATCHES) {
      const from = [x + a * size, y + b * size];
      const to = [x + b * size, y + a * size];
      pen.trace([from, to]);
    }
  }
  pen.paint({ stroke, weight: size / 9 });
}

/** One cell, as the key to a grid, on the baseline `y`. */
export function drawSwatch(pen, x, y, style) {
  drawCells(pen, { x, y: y - 10, width: 11, height: 11 }, { columns: 1, rows: 1 }, [[1, style]]);
}
