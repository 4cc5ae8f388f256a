// Cells: log entries, keys and blocks, in a grid that wraps.

import { html } from "../../lib/html.js";
import { clamp, largest } from "./geometry.js";
import { LINE, mostLines, paragraphs, SMALL, STRONG, widest } from "./labels.js";
import { rectangle } from "./shapes.js";

const GAP = 4,
  PADDING = 10;

/** One size for all of `cells`, at most `room` wide. */
export function cellSize(cells, room) {
  const labels = cells.map((one) => one.label),
    notes = cells.map((one) => one.note);
  const content = Math.max(widest(labels, STRONG), widest(notes, SMALL));
  if (!content) return { w: 16, h: 16 };
  const w = clamp(content + PADDING, 24, room);
  return {
    w,
    h: 8 + LINE * (mostLines(labels, w - PADDING, STRONG) + mostLines(notes, w - PADDING, SMALL)),
  };
}

/** A grid, at most `room` wide, that holds the cells of any of `states`. */
export function cellGrid(states, room) {
  const count = largest(states.map((state) => state.cells.length)),
    size = cellSize(
      states.flatMap((state) => state.cells),
      room,
    );
  const columns = clamp(Math.floor((room + GAP) / (size.w + GAP)), 1, count);
  const extent = (cells, length) => Math.max(0, cells * (length + GAP) - GAP);
  const widthFor = (cells) => extent(Math.min(cells, columns), size.w),
    heightFor = (cells) => extent(Math.ceil(cells / columns), size.h);
  const box = (index, x, y) => ({
    x: x + (index % columns) * (size.w + GAP),
    y: y + Math.floor(index / columns) * (size.h + GAP),
    ...size,
  });
  const draw = (cells, x, y) => cells.map((one, index) => cell(one, box(index, x, y)));
  return { w: widthFor(count), h: heightFor(count), columns, widthFor, heightFor, box, draw };
}

export function cell({ label, note, tone, filled }, box) {
  const style = { tone, anchor: "middle", look: filled ? "inverse" : "plain" };
  return html`<g class="lp-cell">
    ${rectangle(box, filled ? "lp-solid" : "lp-outline", tone, 4)}
    ${paragraphs(
      [
        [label, { font: STRONG }],
        [note, { font: SMALL }],
      ],
      box.x + box.w / 2,
      box.y + box.h / 2,
      box.w - PADDING,
      style,
    )}
  </g>`;
}
