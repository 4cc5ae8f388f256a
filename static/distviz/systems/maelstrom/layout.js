// The layout of a test: a large card for each node of the program, its clients beside it, and the
// services in use at the edge.

import { ring } from "../../layouts/ring.js";
import { SERVICE, branchesOf, homeOf, serverIds, suggestedLinks } from "./cluster.js";

/** The box of a node that is not shown. */
export const HIDDEN = Object.freeze({ x: -1000, y: -1000, width: 0, height: 0 });

const MAX_IN_RING = 9;
const MAX_IN_FRAME = 40;
const MAX_CARD = { width: 300, height: 190 };
const SINGLE_CARD = { width: 520, height: 300 };
const TREE_CARD = { width: 180, height: 68 };
const MIN_TREE_CELL = 52;
const CHIP = { width: 32, height: 17, gap: 5 };
const NARROW = 560;

/** The boxes of `nodes`, in their order. `pairs`: see `talkingPairs`. */
export function arrange(nodes, config, pairs, width, height) {
  const count = serverIds(nodes).length;
  const margin = width < NARROW ? 8 : 18;
  const area = { x: margin, y: margin, width: width - 2 * margin, height: height - 2 * margin };
  const boxes = nodes.map(() => HIDDEN);
  const shown = [...new Set(pairs.flat())]
    .filter((index) => nodes[index].role === SERVICE)
    .sort((a, b) => a - b);
  const [room, serviceBoxes] = withServices(area, shown.length);
  shown.forEach((index, nth) => (boxes[index] = serviceBoxes[nth]));
  const homes = nodes.map((node) => homeOf(node, count));
  cellsOf(
    count,
    config,
    pairs.filter(([, high]) => high < count),
    room,
  ).forEach((cell, index) => {
    const clients = [...homes.keys()].filter((client) => homes[client] === index);
    const [card, strip] = split(cell);
    boxes[index] = card;
    chips(strip, clients.length, cell).forEach((chip, nth) => (boxes[clients[nth]] = chip));
  });
  return boxes;
}

/**
 * [the area that is left for the nodes, the boxes of `count` services]. They are below the nodes.
 */
function withServices(area, count) {
  if (!count) return [area, []];
  const height = Math.min(70, Math.max(22, area.height * 0.12));
  const width = Math.min(210, area.width / count - 8);
  const boxes = Array.from({ length: count }, (_, nth) => ({
    x: area.x + ((nth + 0.5) * area.width) / count - width / 2,
    y: area.y + area.height - height,
    width,
    height,
  }));
  return [{ ...area, height: area.height - height - Math.min(70, area.height * 0.1) }, boxes];
}

/**
 * A cell for each of `count` nodes, in the first arrangement that suits them: a row, a ring, a
 * frame, a tree or a grid. `links`: the pairs of nodes that exchange messages.
 * A cell holds a card and its clients: {x, y, width, height, strip: the height for the clients,
 * below, centred}.
 */
function cellsOf(count, config, links, area) {
  if (count <= 2) {
    const cells = rows([count], area, count === 1 ? SINGLE_CARD : MAX_CARD);
    return cells.map((cell) => ({ ...cell, centred: true }));
  }
  const shape = chooseShape(count, config, links);
  const isMesh = shape === "total";
  const inRing = count <= (isMesh ? MAX_IN_RING : 3) && ringCells(count, area);
  if (inRing) return inRing;
  if (isMesh && links.length && count <= MAX_IN_FRAME)
    return frameCells(count, findHub(count, links), area);
  const inTree = shape.startsWith("tree") && treeCells(count, branchesOf(shape), area);
  return inTree || gridCells(count, shape, area);
}

/** The suggested topology if the program uses no other links, and else "total": a full mesh. */
function chooseShape(count, config, links) {
  const suggested = new Set(suggestedLinks(config, count).map(String));
  const isFollowed = suggested.size > 0 && links.every((link) => suggested.has(String(link)));
  return isFollowed ? config.topology : "total";
}

/** The node in the middle if the links form a star; otherwise undefined. */
function findHub(count, links) {
  if (links.length !== count - 1) return undefined;
  return links[0].find((node) => links.every((link) => link.includes(node)));
}

/**
 * Cells row by row. The topology "grid" keeps its square; other shapes get the number of columns
 * at which a cell is about 1.3 times as wide as high.
 */
function gridCells(count, shape, area) {
  const forArea = Math.ceil(Math.sqrt((count * area.width) / (1.3 * area.height)));
  const columns = shape === "grid" ? Math.ceil(Math.sqrt(count)) : Math.min(count, forArea);
  const rowCount = Math.ceil(count / columns);
  const cells = rows(Array(rowCount).fill(columns), area, MAX_CARD);
  if (shape !== "line") return cells.slice(0, count);
  // Every other row of a line runs backwards, so that neighbours stay next to each other.
  return Array.from({ length: count }, (_, index) => {
    const [row, step] = [Math.floor(index / columns), index % columns];
    const column = row % 2 ? columns - 1 - step : step;
    return cells[row * columns + column];
  });
}

function ringCells(count, area) {
  const strip = area.height < 420 ? 36 : 52;
  const most = [
    Math.min(MAX_CARD.width, area.width * (area.width < NARROW ? 0.42 : 0.29)),
    Math.min(MAX_CARD.height + strip, area.height * 0.4),
  ];
  const middle = area.y + area.height / 2;
  return ring(count, area, most, [64, strip + 34])?.map((box) => ({
    ...box,
    strip,
    centred: true,
    below: box.y + box.height / 2 > middle + 1,
  }));
}

/**
 * Cells along the edges of `area`, clockwise, which leaves the middle to the links.
 * The node `hub`, if any, is in the middle.
 */
function frameCells(count, hub, area) {
  const around = hub === undefined ? count : count - 1;
  const half = Math.ceil(around / 2) + 2;
  const columns = Math.max(
    3,
    Math.min(half - 3, Math.round((half * area.width) / (area.width + 1.4 * area.height))),
  );
  const height = Math.max(3, half - columns);
  const grid = rows(Array(height).fill(columns), area, MAX_CARD);
  // The last row has its clients below it, so the rows at the sides move up to keep the
  // cards evenly apart.
  const lift = Math.min(grid[0].strip / (height - 1), area.height / height - grid[0].height - 1);
  const side = (row, column) => ({
    ...grid[row * columns + column],
    y: grid[row * columns].y - lift * row,
  });
  const range = (length) => [...Array(length).keys()];
  const cells = [
    ...range(columns - 1).map((column) => grid[column]),
    ...range(height - 1).map((row) => side(row, columns - 1)),
    ...range(columns).map((column) => ({ ...grid.at(-1 - column), below: true })),
    ...range(height - 2).map((row) => side(height - 2 - row, 0)),
  ].slice(0, around);
  if (hub === undefined) return cells;
  const scale = Math.min(1.7, columns - 2, height - 2);
  const size = { width: scale * grid[0].width, height: scale * grid[0].height };
  return cells.toSpliced(hub, 0, {
    ...grid[0],
    ...size,
    x: area.x + (area.width - size.width) / 2,
    y: area.y + (area.height - size.height - lift * (height - 1)) / 2,
  });
}

/**
 * One row for each level, with parents above their children; null if the widest level does not fit.
 */
function treeCells(count, branches, area) {
  const levels = [];
  for (let left = count, size = 1; left > 0; left -= size, size *= branches)
    levels.push(Math.min(left, size));
  if (area.width / Math.max(...levels) < MIN_TREE_CELL) return null;
  const cells = rows(levels, area, TREE_CARD);
  const [last, widest] = [levels.at(-1), Math.max(...levels)];
  // A last level that is partly filled belongs to the first parents, so it starts on the left.
  const leftmost = rows(
    levels.map(() => widest),
    area,
    TREE_CARD,
  ).slice(-widest);
  return [...cells.slice(0, count - last), ...leftmost.slice(0, last)];
}

/** Rows of cells, `counts[row]` in each, spread evenly over `area`. */
function rows(counts, area, most) {
  const pitchY = area.height / counts.length;
  const strip = Math.max(9, Math.min(52, pitchY * (pitchY < 80 ? 0.28 : 0.3)));
  return counts.flatMap((count, row) => {
    const pitchX = area.width / count;
    const width = Math.min(most.width, count === 1 ? pitchX : pitchX * (pitchX < 90 ? 0.78 : 0.68));
    const height = Math.min(
      Math.min(most.height, width) + strip,
      pitchY - Math.min(30, pitchY * 0.06),
    );
    return Array.from({ length: count }, (_, column) => ({
      x: area.x + (column + 0.5) * pitchX - width / 2,
      y: area.y + (row + 0.5) * pitchY - height / 2,
      width,
      height,
      strip,
    }));
  });
}

/** [the card, the strip of the clients] */
function split({ x, y, width, height, strip, below }) {
  const card = { x, y: below ? y : y + strip, width, height: height - strip };
  return [card, { x, y: below ? y + height - strip : y, width, height: strip }];
}

/**
 * Labelled chips at the far side of the strip, or dots if there is no room.
 * Unless centred, they leave the middle free for a link.
 */
function chips(strip, count, { below, centred }) {
  const width = centred ? strip.width : strip.width / 2 - 2;
  const isLabelled = strip.height >= 30 && count * (CHIP.width + CHIP.gap) - CHIP.gap <= width;
  const depth = Math.max(4, strip.height * 0.55);
  let pitch = Math.min(11, depth + 2);
  while (pitch > 2 && Math.floor(width / pitch) * Math.max(1, Math.floor(depth / pitch)) < count)
    pitch -= 0.5;
  const size = isLabelled ? CHIP : { width: pitch * 0.7, height: pitch * 0.7, gap: pitch * 0.3 };
  const columns = isLabelled ? count : Math.max(1, Math.min(count, Math.floor(width / pitch)));
  const left = centred
    ? strip.x + (strip.width - columns * (size.width + size.gap) + size.gap) / 2
    : strip.x + Math.min(4, width / 8);
  return Array.from({ length: count }, (_, nth) => {
    const inset = Math.floor(nth / columns) * (size.height + size.gap);
    return {
      x: left + (nth % columns) * (size.width + size.gap),
      y: below ? strip.y + strip.height - size.height - inset : strip.y + inset,
      width: size.width,
      height: size.height,
    };
  });
}
