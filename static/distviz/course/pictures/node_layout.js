// Places columns of cards and routes the wires between them.
// Where columns do not fit side by side, they become rows:
// the same layout is computed with x and y exchanged.

import { cardSize, leastCardWidth } from "./cards.js";
import {
  arc,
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
  const shownIds = idsByColumn.flat();
  const pairs = pairsOf(wired).filter((pair) => pair.every((id) => shownIds.includes(id)));
  const columns = idsByColumn.map((ids) => measureColumn(ids, pairs, siblings));
  const { plan, isStacked } = choosePlan(columns, siblings, width);
  if (!pairs.length) plan.gap = Math.min(plan.gap, MIN_GAP);
  const cuts = siblings.flatMap((other) => other.cuts);
  const isDivided = cuts.some((cut) => sidesOf(cut.links));
  const placed = place(plan, isDivided);

  const turn = isStacked ? transposed : (item) => item;
  const cards = [...placed.values()];
  const route = (a, b) => routeOf(placed.get(a), placed.get(b), cards, plan).map(turn);
  const boxes = new Map([...placed].map(([id, box]) => [id, turn(box)]));
  const wirePoints = pairs.flatMap((pair) => route(...pair));
  return { boxes, route, extent: bounds([...boxes.values(), ...wirePoints]) };
}

/**
 * {ids, nodes: theirs in all siblings, least: width of a card, linked: whether a wire joins
 * neighbours in the column, arcs: px beside it for the wires that skip cards}.
 */
function measureColumn(ids, pairs, siblings) {
  const within = pairs.filter((pair) => pair.every((id) => ids.includes(id)));
  const steps = within.map(([a, b]) => Math.abs(ids.indexOf(a) - ids.indexOf(b)));
  const nodes = siblings.flatMap((other) => other.nodes).filter((node) => ids.includes(node.id));
  const arcs = bulge(largest(steps) - 1);
  return { ids, nodes, least: leastCardWidth(nodes), linked: steps.includes(1), arcs };
}

/**
 * In order of preference: columns with gaps for the messages' labels, columns with the least gaps,
 * and rows. If the columns are too tight either way, the better fit wins.
 */
function choosePlan(columns, siblings, width) {
  const room = width - 2 * marginFor(width);
  const labels = siblings.flatMap((other) => other.messages.map((message) => message.label));
  const forWord = widestWord(labels, TAG) + 14;
  const forLabel = Math.min(widest(labels, TAG) + 16, room / 6);
  const roomy = sideBySide(columns, room, Math.max(60, forWord, forLabel));
  if (roomy.fit >= 1.25) return { plan: roomy, isStacked: false };
  const tight = sideBySide(columns, width - 24, MIN_GAP);
  const rows = stacked(columns, room);
  if (tight.fit >= 1.05 || tight.fit >= rows.fit) return { plan: tight, isStacked: false };
  return { plan: rows, isStacked: true };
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

/** The path from card `a` to card `b`, among all `boxes`. */
function routeOf(a, b, boxes, plan) {
  const isBackwards = a.column === b.column ? a.row > b.row : a.column > b.column;
  if (isBackwards) return routeOf(b, a, boxes, plan).toReversed();
  if (a.column === b.column) return routeWithinColumn(a, b);
  const skipped = boxes.filter((box) => a.column < box.column && box.column < b.column);
  return routeAcrossColumns(a, b, skipped, plan.limit ?? Infinity);
}

/**
 * Straight down to the next card, or an arc past those in between. Arcs are to the left of the
 * first column, and to the right of the others.
 */
function routeWithinColumn(upper, lower) {
  const skipped = lower.row - upper.row - 1;
  const [from, to] = [centre(upper), centre(lower)];
  if (!skipped) return straight({ x: from.x, y: upper.y + upper.h }, { x: from.x, y: lower.y });
  const onLeft = upper.column === 0;
  const x = onLeft ? upper.x : upper.x + upper.w;
  const depth = onLeft ? -bulge(skipped) : bulge(skipped);
  return arc({ x, y: from.y }, { x, y: to.y }, depth);
}

/**
 * An S-curve from `a` rightwards to `b`. If that comes too near one of the `skipped` cards, the
 * wire instead curves to a free level, crosses their columns there, and curves on to `b`.
 */
function routeAcrossColumns(a, b, skipped, limit) {
  const from = port(a, a.x + a.w, centre(b).y);
  const to = port(b, b.x, centre(a).y);
  const direct = curve(from, to);
  if (!skipped.length || isClear(direct, skipped, 24)) return direct;
  const { x: left, w } = bounds(skipped);
  const right = left + w;
  const y = findFreeLevel(skipped, { left, right, limit }, (from.y + to.y) / 2);
  const approach = curve(port(a, from.x, y), { x: left, y });
  const departure = curve({ x: right, y }, port(b, to.x, y));
  return [...approach, ...departure];
}

/**
 * The y nearest to `wanted` at which a wire passes just above or below one of `boxes` and touches
 * none. It is within ±`limit`, the edges of the picture.
 */
function findFreeLevel(boxes, { left, right, limit }, wanted) {
  const edges = boxes.flatMap((box) => [box.y - CLEARANCE, box.y + box.h + CLEARANCE]);
  const levels = edges.map((y) => clamp(y, -limit, limit));
  const isFree = (y) => isClear(straight({ x: left, y }, { x: right, y }), boxes, 8);
  const detour = (y) => Math.abs(y - wanted);
  const [nearest] = levels.filter(isFree).sort((p, q) => detour(p) - detour(q));
  return nearest ?? limit;
}

/**
 * Where a wire meets the side of `box` at `x`. It leans towards the wire's other end, so that the
 * wires of one card fan out, but stays 10 px from the corners.
 */
function port(box, x, towardsY) {
  const middle = centre(box).y;
  const most = box.h / 2 - 10;
  return { x, y: middle + clamp((towardsY - middle) / 8, -most, most) };
}

/** Whether a square of `size` px can follow the points of `path` without touching `boxes`. */
function isClear(path, boxes, size) {
  return !path.some((point) => boxes.some((box) => overlap(around(point, size), box)));
}
