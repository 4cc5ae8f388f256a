// A grid of cells that shows how a limited resource is used: execution environments, connections,
// queued requests.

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
 * Draws groups [[cells, style]] row by row into `box`.
 * A style is that of Pen.paint, and may be `round` or `hatched`.
 */
export function drawCells(pen, box, { columns, rows }, groups) {
  const { context } = pen;
  const step = box.width / (columns - 0.15);
  const down = Math.min(step * 1.08, box.height / (rows - 0.15));
  const size = Math.min(step, down) * (groups[0][1].round ? 0.74 : 0.84);
  let first = 0;
  for (const [count, style] of groups) {
    const corners = Array.from(
      { length: Math.max(0, Math.min(count, columns * rows - first)) },
      (_, index) => [
        box.x + ((first + index) % columns) * step,
        box.y + Math.floor((first + index) / columns) * down,
      ],
    );
    first += corners.length;
    const inset = style.stroke ? 0.6 : 0;
    context.beginPath();
    for (const [x, y] of corners)
      context.roundRect(
        x + inset,
        y + inset,
        size - 2 * inset,
        size - 2 * inset,
        style.round ? size / 2 : size / 4.5,
      );
    pen.paint(style);
    if (!style.hatched) continue;
    context.beginPath();
    for (const [x, y] of corners)
      for (const [a, b] of [
        [0.1, 0.55],
        [0.14, 0.86],
        [0.45, 0.9],
      ])
        pen.trace([
          [x + a * size, y + b * size],
          [x + b * size, y + a * size],
        ]);
    pen.paint({ stroke: style.stroke, weight: size / 9 });
  }
}

/** One cell, as the key to a grid, on the baseline `y`. */
export function drawSwatch(pen, x, y, style) {
  drawCells(pen, { x, y: y - 10, width: 11, height: 11 }, { columns: 1, rows: 1 }, [[1, style]]);
}
