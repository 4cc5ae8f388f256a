// Automatic positions of cards: name -> [x, y] of the top left corner.
// Dagre assigns ranks and minimises crossings.

import { Graph, layout } from "../../../../vendor/dagre.js";
import { arrowsOf } from "./arrows_of.js";
import { depthsOf, groupLinks, shortened, thinned } from "./folding.js";
import { boundsOf, encloses, middleOf, overlap, padded } from "./geometry.js";

export const CARD = { width: 176, height: 112 };
/** The cards of functions, which also show their execution environments. */
export const FUNCTION_CARDS = {
  large: { width: 400, height: 300 },
  medium: { width: 176, height: 208 },
};

// room for a label between columns, and for a footer and a badge between rows
const GAP = { across: 72, down: 64 };
// for small diagrams, if the canvas has room to spare
const WIDE_GAPS = { LR: [176, 124], TB: [100] };
const ROOM = { width: 1040, height: 560 };
const MOST_FOLDED = 30; // components; larger diagrams are not folded
const MOST_ROUNDS = 8;
const MARGIN = { width: 28, height: 54 };
const READABLE = 0.88;
const LAYERS = {
  clients: 0,
  service: 0,
  function: 0,
  gateway: 1,
  balancer: 1,
  cache: 1,
  queue: 1,
  store: 2,
};

/**
 * The size that the layout reserves for a component.
 * `roomy`: whether the only function of a small diagram may be large.
 */
export function plannedSize(part, parts, roomy = true) {
  if (part.kind !== "function" || parts.length > MOST_FOLDED) return CARD;
  return roomy && parts.length <= 4 && parts.filter(({ kind }) => kind === "function").length === 1
    ? FUNCTION_CARDS.large
    : FUNCTION_CARDS.medium;
}

/**
 * Positions for all components. `direction`: "LR" (left to right) or "TB" (top to bottom).
 * `room`: the size to aim for.
 */
export function tidy(parts, { direction = "LR", room = ROOM, arrows = arrowsOf(parts) } = {}) {
  return new Layouts(parts, arrows, direction).best(room).positions;
}

/** The zoom at which something of this size fits into `room`. */
export function zoomOf({ width, height }, room) {
  return Math.min(1, (room.width - MARGIN.width) / width, (room.height - MARGIN.height) / height);
}

/**
 * The layouts {positions, width, height} of one diagram in one direction. Each is computed once.
 */
export class Layouts {
  #known = new Map();

  constructor(parts, arrows, direction) {
    Object.assign(this, {
      parts,
      direction,
      links: arrows.filter(({ source, target }) => source !== target),
    });
  }

  /**
   * The plainest layout that is readable in `room`. A denser one must be clearly larger to win.
   * Each round tries closer spacings, and then folds the diagram in the direction that overflows.
   */
  best(room) {
    const { parts } = this;
    let groups = parts.map(({ name }) => [name]);
    for (const gap of parts.length <= 6 ? WIDE_GAPS[this.direction] : []) {
      const wide = this.#layout(groups, { gap, roomy: true });
      if (zoomOf({ width: 1.1 * wide.width, height: wide.height }, room) === 1) return wide;
    }
    const isLarge = parts.length > MOST_FOLDED;
    const spacings = isLarge
      ? [{ tight: true }]
      : [{}, { tight: true }, { tight: true, align: "UL" }];
    let best = this.#layout(groups, { roomy: true });
    for (let round = 0; round < MOST_ROUNDS && zoomOf(best, room) < READABLE; round += 1) {
      const variants = spacings.map((options) => this.#layout(groups, options));
      for (const variant of variants)
        if (zoomOf(variant, room) > 1.05 * zoomOf(best, room)) best = variant;
      groups = isLarge ? null : this.#fold(groups, variants.at(-1), room);
      if (!groups) break;
    }
    return best;
  }

  /** The groups for a layout that overflows `room` less than this one; see folding.js. */
  #fold(groups, { width, height }, room) {
    const isTooWide = (room.width - MARGIN.width) / width < (room.height - MARGIN.height) / height;
    const isTooLong = this.direction === "TB" ? !isTooWide : isTooWide;
    return isTooLong ? shortened(groups, this.links) : thinned(groups, this.links);
  }

  #layout(groups, options) {
    const key = JSON.stringify([groups, options]);
    if (!this.#known.has(key)) this.#known.set(key, this.#ranked(groups, options));
    return this.#known.get(key);
  }

  /**
   * Lays out groups of names. The members of a group are placed next to each other within one rank.
   */
  #ranked(groups, { gap, tight, align, roomy = false }) {
    const down = this.direction === "TB";
    const sizes = new Map(
      this.parts.map((part) => [part.name, plannedSize(part, this.parts, roomy)]),
    );
    const nodesep = down ? (tight ? 20 : 40) : tight ? 42 : GAP.down;
    const graph = new Graph().setGraph({
      rankdir: this.direction,
      ranksep: gap ?? (down ? GAP.down : GAP.across),
      nodesep,
      edgesep: 8,
      align,
    });
    const members = groups.map((names) => {
      let offset = 0;
      return names.map((name) => {
        const box = { name, x: down ? offset : 0, y: down ? 0 : offset, ...sizes.get(name) };
        offset += down
          ? box.width + (tight ? 56 : GAP.across)
          : box.height + (tight ? 54 : GAP.down);
        return box;
      });
    });
    members.forEach((boxes, index) => graph.setNode(`n${index}`, boundsOf(boxes)));
    // dagre puts the last callee first
    for (const [from, to] of groupLinks(groups, this.links).reverse())
      graph.setEdge(`n${from}`, `n${to}`, {});
    if (groups.length) layout(graph);
    const placed = members.map((group, index) => {
      const { x, y, width, height } = graph.node(`n${index}`);
      return group.map((box) => ({ ...box, x: box.x + x - width / 2, y: box.y + y - height / 2 }));
    });
    straighten(placed, this.links, down ? "x" : "y", nodesep);
    const boxes = placed.flat();
    for (const { name } of this.parts.filter(({ kind }) => kind === "cache"))
      faceCaller(name, boxes, this.links, down ? ["x", "y"] : ["y", "x"]);
    const { x, y, width, height } = boundsOf(boxes);
    return {
      positions: Object.fromEntries(
        boxes.map((box) => [box.name, [Math.round(box.x - x), Math.round(box.y - y)]]),
      ),
      width,
      height,
    };
  }
}

/**
 * Shifts groups of boxes along `axis` so that the arrows of a chain are straight, where there is
 * room within the same bounds.
 */
function straighten(groups, links, axis, gap) {
  const boxes = new Map(groups.flatMap((group) => group.map((box) => [box.name, { box, group }])));
  const bounds = padded(boundsOf(groups.flat()), 1);
  const between = links
    .map(({ source, target }) => [boxes.get(source), boxes.get(target)])
    .filter(([from, to]) => from.group !== to.group);
  const count = (end, { group }) => between.filter((ends) => ends[end].group === group).length;
  const align = ({ box, group }, other) => {
    const shift = middleOn(axis, other.box) - middleOn(axis, box);
    const moved = boundsOf(group.map((member) => ({ ...member, [axis]: member[axis] + shift })));
    if (
      !encloses(bounds, moved) ||
      groups.some((rest) => rest !== group && overlap(padded(boundsOf(rest), gap - 1), moved))
    )
      return;
    for (const member of group) member[axis] += shift;
  };
  const along = axis === "x" ? "y" : "x";
  for (const [from, to] of between.sort(([a], [b]) => a.box[along] - b.box[along])) {
    if (count(1, to) > 1 || between.filter(([other]) => other === from).length > 1) continue;
    if (count(1, from) === 0 && count(0, from) === 1) align(from, to);
    if (count(0, to) <= 1) align(to, from);
  }
}

/**
 * If the card straight before `name` does not call it, shifts all earlier ranks along `axis` so
 * that its nearest caller is there. `along`: the axis in which the ranks follow each other.
 */
function faceCaller(name, boxes, links, [axis, along]) {
  const box = boxes.find((other) => other.name === name);
  const ahead = (other) => middleOn(along, other) - middleOn(along, box);
  const aside = (other) => middleOn(axis, other) - middleOn(axis, box);
  const calls = (other) =>
    links.some(({ source, target }) => source === other.name && target === name);

  // The middles of one rank are taken to agree within a pixel.
  const earlier = boxes.filter((other) => ahead(other) < -1);
  const previousRank = Math.max(...earlier.map(ahead));
  const previous = earlier.filter((other) => ahead(other) > previousRank - 1);
  previous.sort((a, b) => Math.abs(aside(a)) - Math.abs(aside(b)));

  const caller = previous.find(calls);
  if (!caller) return;
  const shift = aside(caller);
  const isNearestAlready = Math.abs(shift) <= Math.abs(aside(previous[0])) + 1;
  if (isNearestAlready) return;
  for (const other of earlier) other[axis] -= shift;
}

/** The middle of a box on the axis "x" or "y". */
function middleOn(axis, box) {
  return middleOf(box)[axis === "x" ? 0 : 1];
}

/**
 * `known` positions, with each remaining component in the nearest free place beside one that it
 * is connected to.
 */
export function completed(parts, arrows, known) {
  const boxes = new Map();
  const put = (part, [x, y]) => boxes.set(part.name, { x, y, ...plannedSize(part, parts, false) });
  for (const part of parts) if (Object.hasOwn(known, part.name)) put(part, known[part.name]);
  for (const part of parts.filter(({ name }) => !boxes.has(name))) {
    const caller = boxes.get(
      arrows.find(({ source, target }) => target === part.name && boxes.has(source))?.source,
    );
    const callee = boxes.get(
      arrows.find(({ source, target }) => source === part.name && boxes.has(target))?.target,
    );
    const all = boundsOf([...boxes.values()]);
    const x = caller
      ? caller.x + caller.width + GAP.across
      : callee
        ? callee.x - CARD.width - GAP.across
        : all.x;
    const y = (caller ?? callee)?.y ?? all.y + all.height + GAP.down;
    const free = (top) =>
      ![...boxes.values()].some((box) =>
        overlap(padded(box, 40, GAP.down - 1), { x, y: top, ...plannedSize(part, parts, false) }),
      );
    let shift = 0;
    while (!free(y + shift)) shift = shift > 0 ? -shift : 16 - shift;
    put(part, [x, y + shift]);
  }
  return Object.fromEntries([...boxes].map(([name, { x, y }]) => [name, [x, y]]));
}

/**
 * {positions, bands: [{layer, y, height}]} with one band each for application, middleware and
 * infrastructure.
 */
export function layered(parts, arrows) {
  const depths = depthsOf(
    parts.map(({ name }) => [name]),
    arrows,
  );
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
