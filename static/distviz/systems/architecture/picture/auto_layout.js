// Automatic positions of cards: name -> [x, y] of the top left corner. Dagre assigns ranks and minimises crossings.

import { Graph, layout } from "../../../../vendor/dagre.js";
import { arrowsOf } from "./arrows_of.js";
import { boundsOf, overlap, padded } from "./geometry.js";

export const CARD = { width: 176, height: 112 };
/** The cards of functions, which also show their execution environments. */
export const FUNCTION_CARDS = { large: { width: 400, height: 300 }, medium: { width: 176, height: 208 } };

const GAP = { across: 72, down: 64 }; // room for a label between columns, and for a footer and a badge between rows
const ROOM = { width: 1040, height: 560 };
const MOST_FOLDED = 30; // components; larger diagrams are laid out only once
const READABLE = 0.92;
const LAYERS = { clients: 0, service: 0, function: 0, gateway: 1, balancer: 1, cache: 1, queue: 1, store: 2 };

/** The size that the layout reserves for a component. `roomy`: whether the only function of a small diagram may be large. */
export function plannedSize(part, parts, roomy = true) {
  if (part.kind !== "function" || parts.length > MOST_FOLDED) return CARD;
  return roomy && parts.length <= 4 && parts.filter(({ kind }) => kind === "function").length === 1 ? FUNCTION_CARDS.large : FUNCTION_CARDS.medium;
}

/** Positions for all components. `direction`: "LR" (left to right) or "TB" (top to bottom). `room`: the size to aim for. */
export function tidy(parts, { direction = "LR", room = ROOM, arrows = arrowsOf(parts) } = {}) {
  return bestLayout(layoutsOf(parts, arrows, direction), room).positions;
}

/** The zoom at which a layout fits into `room`. */
export function zoomOf({ width, height }, room) {
  return Math.min(1, (room.width - 32) / width, (room.height - 72) / height);
}

/** The first layout that is readable in `room`. A later one must be clearly larger to win. */
export function bestLayout(layouts, room) {
  return layouts.reduce((best, next) => (zoomOf(best, room) < READABLE && zoomOf(next, room) > 1.06 * zoomOf(best, room) ? next : best));
}

/** Alternatives [{positions, width, height}], from the plain layout to ever shorter ones in which callees share their caller's rank. */
export function layoutsOf(parts, arrows, direction) {
  const layouts = [];
  const links = arrows.filter(({ source, target }) => source !== target);
  for (const roomy of parts.some((part) => plannedSize(part, parts) === FUNCTION_CARDS.large) ? [true, false] : [false]) {
    const sizes = new Map(parts.map((part) => [part.name, plannedSize(part, parts, roomy)]));
    let groups = parts.map(({ name }) => [name]);
    for (let round = 0; groups && round < 6; round += 1) {
      layouts.push(ranked(groups, links, sizes, direction));
      groups = parts.length <= MOST_FOLDED ? folded(groups, links) : null;
    }
  }
  return layouts;
}

/** Lays out groups of names. The members of a group are placed next to each other within one rank. */
function ranked(groups, links, sizes, direction) {
  const down = direction === "TB";
  const graph = new Graph().setGraph({ rankdir: direction, ranksep: down ? GAP.down : GAP.across, nodesep: down ? 40 : GAP.down, edgesep: 12 });
  const members = groups.map((names) => {
    let offset = 0;
    return names.map((name) => {
      const box = { name, x: down ? offset : 0, y: down ? 0 : offset, ...sizes.get(name) };
      offset += down ? box.width + GAP.across : box.height + GAP.down;
      return box;
    });
  });
  members.forEach((boxes, index) => graph.setNode(`n${index}`, boundsOf(boxes)));
  for (const [from, to] of groupLinks(groups, links).reverse()) graph.setEdge(`n${from}`, `n${to}`, {}); // dagre puts the last callee first
  if (groups.length) layout(graph);
  const boxes = members.flatMap((group, index) => {
    const { x, y, width, height } = graph.node(`n${index}`);
    return group.map((box) => ({ ...box, x: box.x + x - width / 2, y: box.y + y - height / 2 }));
  });
  const { x, y, width, height } = boundsOf(boxes);
  return { positions: Object.fromEntries(boxes.map((box) => [box.name, [Math.round(box.x - x), Math.round(box.y - y)]])), width, height };
}

function groupLinks(groups, links) {
  const groupOf = new Map(groups.flatMap((names, index) => names.map((name) => [name, index])));
  return links.map(({ source, target }) => [groupOf.get(source), groupOf.get(target)]).filter(([from, to]) => from !== to);
}

/** The groups with one rank fewer: on each longest path, one component joins its only caller. Null if that is impossible. */
function folded(groups, links) {
  const length = (some) => Math.max(0, ...depthsOf(some, links));
  const before = length(groups);
  let now = groups;
  while (length(now) === before) {
    const [depths, heights] = [depthsOf(now, links), depthsOf(now, links.map(({ source, target }) => ({ source: target, target: source })))];
    const between = groupLinks(now, links);
    const crowd = (index) => now.reduce((sum, names, other) => sum + (depths[other] === depths[index] ? names.length : 0), 0);
    const [pair] = between.filter(([from, to]) => depths[from] + 1 + heights[to] === before && between.every(([a, b]) => b !== to || a === from)
      && links.some(({ source, target }) => source === now[from].at(-1) && target === now[to][0]))
      .sort((a, b) => crowd(a[0]) + now[a[1]].length - crowd(b[0]) - now[b[1]].length || depths[a[0]] - depths[b[0]]);
    if (!pair) return null;
    now = now.map((names, index) => (index === pair[0] ? [...names, ...now[pair[1]]] : names)).filter((_, index) => index !== pair[1]);
  }
  return now;
}

/** The length of the longest chain of callers of each group. An arrow that closes a cycle does not count. */
function depthsOf(groups, links) {
  const between = groupLinks(groups, links);
  const depths = [];
  const visit = (index) => {
    if (depths[index] !== undefined) return depths[index];
    depths[index] = -1;
    depths[index] = Math.max(-1, ...between.filter(([, to]) => to === index).map(([from]) => visit(from))) + 1;
    return depths[index];
  };
  return groups.map((_, index) => visit(index));
}

/** `known` positions, with each remaining component in the nearest free place beside one that it is connected to. */
export function completed(parts, arrows, known) {
  const boxes = new Map();
  const put = (part, [x, y]) => boxes.set(part.name, { x, y, ...plannedSize(part, parts, false) });
  for (const part of parts) if (Object.hasOwn(known, part.name)) put(part, known[part.name]);
  for (const part of parts.filter(({ name }) => !boxes.has(name))) {
    const caller = boxes.get(arrows.find(({ source, target }) => target === part.name && boxes.has(source))?.source);
    const callee = boxes.get(arrows.find(({ source, target }) => source === part.name && boxes.has(target))?.target);
    const all = boundsOf([...boxes.values()]);
    const x = caller ? caller.x + caller.width + GAP.across : callee ? callee.x - CARD.width - GAP.across : all.x;
    const y = (caller ?? callee)?.y ?? all.y + all.height + GAP.down;
    const free = (top) => ![...boxes.values()].some((box) => overlap(padded(box, 40, GAP.down - 1), { x, y: top, ...plannedSize(part, parts, false) }));
    let shift = 0;
    while (!free(y + shift)) shift = shift > 0 ? -shift : 16 - shift;
    put(part, [x, y + shift]);
  }
  return Object.fromEntries([...boxes].map(([name, { x, y }]) => [name, [x, y]]));
}

/** {positions, bands: [{layer, y, height}]} with one band each for application, middleware and infrastructure. */
export function layered(parts, arrows) {
  const depths = depthsOf(parts.map(({ name }) => [name]), arrows);
  const [entries, bands] = [[], []];
  let top = 0;
  for (const layer of [0, 1, 2]) {
    const filled = new Map(); // depth -> the height that its column has used
    parts.forEach((part, index) => {
      if (LAYERS[part.kind] !== layer) return;
      const used = filled.get(depths[index]) ?? 0;
      entries.push([part.name, [depths[index] * (CARD.width + GAP.across), top + used]]);
      filled.set(depths[index], used + plannedSize(part, parts, false).height + GAP.down);
    });
    if (!filled.size) continue;
    const height = Math.max(...filled.values()) + 12;
    bands.push({ layer, y: top - 44, height });
    top += height + 8;
  }
  return { positions: Object.fromEntries(entries), bands };
}
