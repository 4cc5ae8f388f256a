// Places columns of cards and routes the wires between them.
// Where columns do not fit side by side, they become rows:
// the same layout is computed with x and y exchanged.

import { cardSize, leastCardWidth } from "./cards.js";
import {
  around,
  bounds,
  centre,
  clamp,
  curve,
  largest,
  marginFor,
  overlap,
  straight,
  sum,
} from "./geometry.js";
import { TAG, widest, widestWord } from "./labels.js";
import { pairsOf } from "./messages.js";
import { sidesOf } from "./partition.js";

const MAX_CARD = 220,
  MIN_GAP = 52,
  MAX_GAP = 300,
  ROW_GAP = 62,
  CLEARANCE = 22;
const bulge = (skipped) => (skipped > 0 ? 16 + 12 * skipped : 0);
const transposed = (item) => ({ ...item, x: item.y, y: item.x, w: item.h, h: item.w });

/**
 * {boxes, route, extent}, in a frame whose origin is arbitrary.
 * Cards have the same size in all `siblings`.
 */
export function layOut(idsByColumn, { siblings, pairs: wired, width }) {
  const pairs = pairsOf(wired).filter((pair) =>
    pair.every((id) => idsByColumn.flat().includes(id)),
  );
  const room = width - 2 * marginFor(width);
  const columns = idsByColumn.map((ids) => {
    const steps = pairs
      .filter((pair) => pair.every((id) => ids.includes(id)))
      .map(([a, b]) => Math.abs(ids.indexOf(a) - ids.indexOf(b)));
    const nodes = siblings.flatMap((other) => other.nodes).filter((node) => ids.includes(node.id));
    return {
      ids,
      nodes,
      least: leastCardWidth(nodes),
      linked: steps.includes(1),
      arcs: bulge(largest(steps) - 1),
    };
  });
  const labels = siblings.flatMap((other) => other.messages.map((message) => message.label));
  const labelGap = largest([
    60,
    widestWord(labels, TAG) + 14,
    Math.min(widest(labels, TAG) + 16, room / 6),
  ]);
  const roomy = sideBySide(columns, room, labelGap),
    across = roomy.fit >= 1.25 ? roomy : sideBySide(columns, width - 24, MIN_GAP);
  const down = stacked(columns, room);
  const plan = across.fit >= 1.05 || across.fit >= down.fit ? across : down,
    turn = plan === down ? transposed : (item) => item;
  if (!pairs.length) plan.gap = Math.min(plan.gap, MIN_GAP);
  const placed = place(
    plan,
    siblings.some((other) => other.cuts.some((cut) => sidesOf(cut.links))),
  );
  const route = (a, b) =>
    routeOf(placed.get(a), placed.get(b), [...placed.values()], plan).map(turn);
  const boxes = new Map([...placed].map(([id, box]) => [id, turn(box)]));
  return {
    boxes,
    route,
    extent: bounds([...boxes.values(), ...pairs.flatMap((pair) => route(...pair))]),
  };
}

/** `fit` is the room for cards, relative to the least that they need. */
function sideBySide(columns, room, wantedGap) {
  const gaps = columns.length - 1,
    inner = room - columns[0].arcs - (gaps ? columns.at(-1).arcs : 0);
  const arcs = largest(columns.slice(1, -1).map((column) => column.arcs));
  const leastGap = Math.max(wantedGap, arcs + 16);
  const fit = (inner - gaps * leastGap) / sum(columns.map((column) => column.least));
  const first = columns.map(
    (column) => cardSize(column.nodes, clamp(Math.floor(column.least * fit), 40, MAX_CARD)).w,
  );
  const spare = Math.max(0, inner - gaps * leastGap - sum(first)) / columns.length;
  const sized = columns.map((column, index) => {
    const size = cardSize(column.nodes, Math.min(MAX_CARD, Math.floor(first[index] + spare)));
    return { ...column, size, spacing: column.linked ? (column.ids.length > 3 ? 40 : 58) : 18 };
  });
  return {
    fit,
    columns: sized,
    gap: Math.min(MAX_GAP, (inner - sum(sized.map((column) => column.size.w))) / (gaps || 1)),
  };
}

function stacked(columns, room) {
  const sized = columns.map((column) => {
    const count = column.ids.length,
      share = Math.floor((room - (count - 1) * (column.linked ? 28 : 6)) / count);
    const size = cardSize(column.nodes, clamp(share, 24, MAX_CARD));
    const spacing = Math.min(column.linked ? 110 : 40, (room - count * size.w) / (count - 1 || 1));
    return { ...column, size: transposed(size), spacing, fit: share / column.least };
  });
  return {
    fit: Math.min(...sized.map((column) => column.fit)),
    columns: sized,
    gap: ROW_GAP,
    limit: room / 2 + 5,
  };
}

/**
 * If the network gets `divided`, all columns have the same length, which leaves room for a line
 * between their cards.
 */
function place({ columns, gap, limit }, divided) {
  const placed = new Map();
  let x = 0;
  columns.forEach(({ ids, size }, column) => {
    const peers = columns.filter((other) =>
      limit ? other.ids === ids : other.ids.length >= ids.length,
    );
    const stretch = (other) =>
      divided && ids.length > 1 ? (other.ids.length - 1) / (ids.length - 1) : 1;
    const extra = divided && !limit && columns.some((other) => other.ids.length === 1) ? 20 : 0;
    const pitch = largest(
      peers.map((other) => (other.size.h + other.spacing + extra) * stretch(other)),
    );
    const top = -((ids.length - 1) * pitch + size.h) / 2;
    ids.forEach((id, row) => placed.set(id, { ...size, x, y: top + row * pitch, column, row }));
    x += size.w + gap;
  });
  return placed;
}

function routeOf(a, b, boxes, plan) {
  if (a.column > b.column || (a.column === b.column && a.row > b.row))
    return routeOf(b, a, boxes, plan).toReversed();
  const port = (box, x, towards) => ({
    x,
    y: centre(box).y + clamp((towards - centre(box).y) / 8, 10 - box.h / 2, box.h / 2 - 10),
  });
  if (a.column === b.column) {
    if (b.row === a.row + 1)
      return straight({ x: centre(a).x, y: a.y + a.h }, { x: centre(a).x, y: b.y });
    const [x, outwards] = a.column === 0 ? [a.x, -1] : [a.x + a.w, 1];
    return curve(
      { x, y: centre(a).y },
      { x, y: centre(b).y },
      x + (outwards * bulge(b.row - a.row - 1)) / 0.75,
    );
  }
  const from = port(a, a.x + a.w, centre(b).y),
    to = port(b, b.x, centre(a).y);
  const skipped = boxes.filter((box) => a.column < box.column && box.column < b.column);
  if (!skipped.length) return curve(from, to);
  const isClear = (path, room) =>
    !path.some((point) => skipped.some((box) => overlap(around(point, room), box)));
  if (isClear(curve(from, to), 24)) return curve(from, to);
  const { x, w } = bounds(skipped),
    limit = plan.limit ?? Infinity,
    detour = (y) => Math.abs(y - (from.y + to.y) / 2);
  const [y] = skipped
    .flatMap((box) => [box.y - CLEARANCE, box.y + box.h + CLEARANCE])
    .map((level) => clamp(level, -limit, limit))
    .filter((level) => isClear(straight({ x, y: level }, { x: x + w, y: level }), 8))
    .sort((p, q) => detour(p) - detour(q))
    .concat(limit);
  return [...curve(port(a, from.x, y), { x, y }), ...curve({ x: x + w, y }, port(b, to.x, y))];
}
