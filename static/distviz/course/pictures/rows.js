// A row for each node, with the cells aligned for comparison. Messages travel on arcs at the left.

import { html } from "../../lib/html.js";
import { card, cardSize } from "./cards.js";
import { cellGrid } from "./cells.js";
import { arc, centre, clamp, largest, marginFor } from "./geometry.js";
import { SMALL, TAG, text, widest } from "./labels.js";
import { network, wiredPairs } from "./network.js";
import { rectangle } from "./shapes.js";
import { presentAt, stateAt } from "./states.js";

const GAP = 16; // px between rows
const PADDING = 10; // px on each side of a row's cells

const roleOf = (node) => node.id.replace(/\d+$/, "");
const withoutCells = (state) => ({ ...state, cells: [] });

export function rows(scene, { width, time, siblings }) {
  const { x, w, arcRoom, size, grid, cellsX } = layOutColumns(siblings, width);
  const { top, h, height } = layOutRows(scene, siblings, size, grid);
  const yOf = (row) => top + row * (h + GAP);
  const boxes = new Map(scene.nodes.map(({ id }, row) => [id, { x, y: yOf(row), w, h, row }]));
  const mostRows = largest(siblings.map((other) => other.nodes.length));
  const trackedRoles = rolesWithCells(siblings);
  const hasTrack = (node) => trackedRoles.has(roleOf(node));
  const numbersY = yOf(scene.nodes.findIndex(hasTrack)) - 9;

  /** Rows that are further apart get a deeper arc, which passes around the shorter ones. */
  function route(a, b) {
    const [from, to] = [boxes.get(a), boxes.get(b)];
    const apart = Math.abs(from.row - to.row);
    const share = 0.25 + (0.65 * apart) / Math.max(2, mostRows - 1);
    return arc({ x, y: centre(from).y }, { x, y: centre(to).y }, -arcRoom * share);
  }

  function drawRow(node, state) {
    const box = boxes.get(node.id);
    const cellsY = box.y + (h - grid.heightFor(state.cells.length)) / 2;
    return html`<g data-row=${node.id}>
      ${hasTrack(node) && rectangle(box, "lp-track", "muted")}
      ${card(node, withoutCells(state), { ...size, x, y: box.y, h })}
      ${grid.draw(state.cells, cellsX, cellsY)}
    </g>`;
  }

  /** A number above each column that has a cell so far. */
  function drawNumbers(t_ms) {
    const counts = scene.nodes.map((node) => stateAt(node, t_ms).cells.length);
    const length = Math.min(grid.columns, largest(counts));
    return Array.from({ length }, (_, index) => {
      const middle = centre(grid.box(index, cellsX, 0)).x;
      return text(String(index + 1), middle, numbersY, { font: SMALL, anchor: "middle" });
    });
  }

  const area = { x: 2, y: 0, w: width - 4, h: height };
  const messages = network(scene, { boxes, route, time, area });

  function draw(t_ms) {
    const present = presentAt(scene.nodes, t_ms);
    const drawnRows = present.map((node) => drawRow(node, stateAt(node, t_ms)));
    return [messages.draw(t_ms), drawnRows, scene.numbered && drawNumbers(t_ms)];
  }

  return { height, describe: messages.describe, draw };
}

/**
 * From left to right: `arcRoom` px for messages, then at `x` a row that is `w` px wide. The row
 * holds a card of `size`, and from `cellsX` the `grid` of cells.
 */
function layOutColumns(siblings, width) {
  const nodes = siblings.flatMap((other) => other.nodes);
  const states = nodes.flatMap((node) => node.states);
  const room = width - 2 * marginFor(width);
  const arcRoom = roomForArcs(siblings, room);

  // The card may grow into what the cells do not need. The cells then wrap in what it leaves.
  const spare = room - arcRoom - cellGrid(states, room).w - 2 * PADDING;
  const cardRoom = Math.floor(Math.max(104, room * 0.3, Math.min(spare, 220)));
  const cards = nodes.map((node) => ({ ...node, states: node.states.map(withoutCells) }));
  const size = cardSize(cards, cardRoom);
  const afterCard = room - arcRoom - size.w;
  const grid = cellGrid(states, afterCard - 2 * PADDING);

  const wantedTrack = Math.max(220, grid.w + 2 * PADDING);
  const w = size.w + (grid.w ? Math.min(afterCard, wantedTrack) : 0);
  const x = (width - w + arcRoom) / 2;
  return { x, w, arcRoom, size, grid, cellsX: x + size.w + PADDING };
}

function roomForArcs(siblings, room) {
  if (!siblings.some((other) => wiredPairs(other).length)) return 0;
  const labels = siblings.flatMap((other) => other.messages.map((message) => message.label));
  return clamp(widest(labels, TAG) + 10, room * 0.14, room * 0.2);
}

/**
 * {top: the y of the first row, h: the height of a row, height: that of the picture}.
 * The picture is as high as its tallest sibling needs, and the rows are centred in it.
 */
function layOutRows(scene, siblings, size, grid) {
  // A run with few rows may have many cells in each, which should not make the rows of the
  // other runs tall. So only runs with equally many rows share a height.
  function rowHeightIn({ nodes }) {
    const alike = siblings.filter((other) => other.nodes.length === nodes.length);
    const states = alike.flatMap((other) => other.nodes).flatMap((node) => node.states);
    const needed = states.map((state) => grid.heightFor(state.cells.length) + 12);
    return largest(needed, size.h);
  }

  const extentOf = (other) => other.nodes.length * (rowHeightIn(other) + GAP);
  const tallest = largest(siblings.map(extentOf));
  const margin = scene.numbered ? 28 : 18;
  const top = margin + (tallest - extentOf(scene)) / 2;
  return { top, h: rowHeightIn(scene), height: margin + tallest + 2 };
}

/**
 * The roles whose rows get a track. Clients have no log, so they get none. A server keeps its own
 * even if it stays empty, which would otherwise be given away.
 */
function rolesWithCells(siblings) {
  const nodes = siblings.flatMap((other) => other.nodes);
  const everHasCells = (node) => node.states.some((state) => state.cells.length);
  return new Set(nodes.filter(everHasCells).map(roleOf));
}
