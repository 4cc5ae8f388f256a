// A row for each node, with the cells aligned for comparison. Messages travel on arcs at the left.

import { html } from "../../lib/html.js";
import { card, cardSize } from "./cards.js";
import { cellGrid } from "./cells.js";
import { centre, clamp, curve, largest, marginFor } from "./geometry.js";
import { SMALL, TAG, text, widest } from "./labels.js";
import { network, wiredPairs } from "./network.js";
import { rectangle } from "./shapes.js";
import { presentAt, stateAt } from "./states.js";

const GAP = 16,
  PADDING = 10;
const roleOf = (node) => node.id.replace(/\d+$/, "");

export function rows(scene, { width, time, siblings }) {
  const all = siblings.flatMap((other) => other.nodes),
    count = largest(siblings.map((other) => other.nodes.length));
  const room = width - 2 * marginFor(width),
    labels = siblings.flatMap((other) => other.messages.map((message) => message.label));
  const arcs = siblings.some((other) => wiredPairs(other).length)
    ? clamp(widest(labels, TAG) + 10, room * 0.14, room * 0.2)
    : 0;
  const withoutCells = (state) => ({ ...state, cells: [] });
  const spare =
    room -
    arcs -
    cellGrid(
      all.flatMap((node) => node.states),
      room,
    ).w -
    2 * PADDING;
  const cardRoom = Math.floor(largest([104, room * 0.3, Math.min(spare, 220)]));
  const size = cardSize(
    all.map((node) => ({ ...node, states: node.states.map(withoutCells) })),
    cardRoom,
  );
  const grid = cellGrid(
    all.flatMap((node) => node.states),
    room - arcs - size.w - 2 * PADDING,
  );
  const w =
    size.w + (grid.w && Math.min(room - arcs - size.w, Math.max(220, grid.w + 2 * PADDING)));
  // A run with few rows may have many cells in each, which should not make the rows of the
  // other runs tall.
  const rowHeight = ({ nodes }) =>
    largest(
      siblings
        .filter((other) => other.nodes.length === nodes.length)
        .flatMap((other) => other.nodes)
        .flatMap((node) => node.states.map((state) => grid.heightFor(state.cells.length) + 12)),
      size.h,
    );
  const h = rowHeight(scene),
    total = largest(siblings.map((other) => other.nodes.length * (rowHeight(other) + GAP)));
  const x = (width - w + arcs) / 2,
    cellsX = x + size.w + PADDING,
    top = scene.numbered ? 28 : 18,
    height = top + total + 2;
  const first = top + (total - scene.nodes.length * (h + GAP)) / 2;
  const boxes = new Map(
    scene.nodes.map((node, row) => [node.id, { x, y: first + row * (h + GAP), w, h, row }]),
  );

  // Clients have no log, so they get no track.
  // A server keeps its own even if it stays empty, which would otherwise be given away.
  const roles = new Set(
    all.filter((node) => node.states.some((state) => state.cells.length)).map(roleOf),
  );
  const hasTrack = (node) => roles.has(roleOf(node)),
    numbersY = first + scene.nodes.findIndex(hasTrack) * (h + GAP) - 9;

  function route(a, b) {
    const [from, to] = [boxes.get(a), boxes.get(b)],
      reach = arcs * (0.25 + (0.65 * Math.abs(from.row - to.row)) / Math.max(2, count - 1));
    return curve({ x, y: centre(from).y }, { x, y: centre(to).y }, x - reach / 0.75);
  }

  function drawRow(node, state) {
    const box = boxes.get(node.id);
    return html`<g data-row=${node.id}>
      ${hasTrack(node) && rectangle(box, "lp-track", "muted")}
      ${card(node, withoutCells(state), { ...size, x, y: box.y, h })}
      ${grid.draw(state.cells, cellsX, box.y + (h - grid.heightFor(state.cells.length)) / 2)}
    </g>`;
  }

  function numbers(t_ms) {
    const length = Math.min(
      grid.columns,
      largest(scene.nodes.map((node) => stateAt(node, t_ms).cells.length)),
    );
    const style = { font: SMALL, anchor: "middle" };
    return Array.from({ length }, (_, index) =>
      text(String(index + 1), centre(grid.box(index, cellsX, 0)).x, numbersY, style),
    );
  }

  const { draw, describe } = network(scene, {
    boxes,
    route,
    time,
    area: { x: 2, y: 0, w: width - 4, h: height },
  });
  const drawRows = (t_ms) =>
    presentAt(scene.nodes, t_ms).map((node) => drawRow(node, stateAt(node, t_ms)));
  return {
    height,
    describe,
    draw: (t_ms) => [draw(t_ms), drawRows(t_ms), scene.numbered && numbers(t_ms)],
  };
}
