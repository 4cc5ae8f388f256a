// The route of each arrow: which sides of its cards it uses, where on them, and how it
// avoids other cards.
//
// A side is {axis: 0 for left and right, 1 for top and bottom; sign: the direction in which it
// faces}. A port is a side with a `point`.

import { CARD } from "./auto_layout.js";
import {
  boundsOf,
  clamp,
  curve,
  holds,
  measured,
  middleOf,
  overlap,
  padded,
  passesThrough,
  rounded,
} from "./geometry.js";

const [RIGHT, LEFT, BOTTOM, TOP] = [
  { axis: 0, sign: 1 },
  { axis: 0, sign: -1 },
  { axis: 1, sign: 1 },
  { axis: 1, sign: -1 },
];
const SIDES = [RIGHT, LEFT, BOTTOM, TOP];
const HEAD = 16; // the straight end of a route
const CLEARANCE = 22; // between a detour and the card that it passes
const BLOCKED = 2000; // the cost of passing behind a card, in pixels of length
const MOST_LANES = 10;

const low = (box, axis) => (axis ? box.y : box.x);
const high = (box, axis) => (axis ? box.y + box.height : box.x + box.width);
const pointOf = (axis, along, across) => (axis ? [across, along] : [along, across]);

/**
 * One measured polyline for each arrow (see geometry.js).
 * `shapes`: Map(name -> [the card's box, ...its panels]).
 */
export function routesOf(arrows, shapes, direction) {
  const obstacles = [...shapes.values()]
    .flat()
    .map((box) => ({ box, wide: padded(box, 7), inner: padded(box, -2) }));
  const plans = arrows.map(({ source, target }) => {
    const area = padded(boundsOf([...shapes.get(source), ...shapes.get(target)]), 200);
    const near = obstacles.filter(({ box }) => overlap(box, area));
    return {
      near,
      ...(source === target
        ? loopOf(shapes.get(source)[0])
        : chooseSides(shapes.get(source), shapes.get(target), near, direction)),
    };
  });
  spreadPorts(plans);
  const lanes = [];
  return plans.map(({ from, to, near, loop }) => {
    const { points, lane } = loop
      ? { points: loopPoints(from, to) }
      : bestWay(from, to, near, lanes);
    if (lane) lanes.push(lane);
    return measured(points);
  });
}

/**
 * A port in the middle of a side.
 * On a long side, or if that makes the route straight, it moves towards the box `other`.
 */
function portOf(box, side, other) {
  const across = 1 - side.axis;
  const [middle, towards] = [middleOf(box)[across], middleOf(other)[across]];
  const [half, otherHalf] = [box, other].map(
    (some) => (high(some, across) - low(some, across)) / 2,
  );
  const straight = half > otherHalf && Math.abs(towards - middle) <= half - 22;
  const play = Math.max(0, half - (across ? CARD.height : CARD.width) / 2);
  const at = straight ? towards : clamp(towards, middle - play, middle + play);
  return {
    box,
    ...side,
    point: pointOf(side.axis, side.sign > 0 ? high(box, side.axis) : low(box, side.axis), at),
  };
}

/** The ports of a card and its panels that no other of them covers. */
function portsOf(boxes, other) {
  return boxes
    .flatMap((box, index) =>
      SIDES.map((side) => ({ ...portOf(box, side, other), cost: index ? 40 : 0 })),
    )
    .filter(({ box, axis, sign, point }) => {
      const [x, y] = pointOf(axis, point[axis] + 4 * sign, point[1 - axis]);
      return !boxes.some((cover) => cover !== box && holds(padded(cover, 8), x, y));
    });
}

/**
 * The cheapest pair of ports.
 * Pairs are tried in the order of a lower bound of their cost, so that most need no search.
 */
function chooseSides(sources, targets, near, direction) {
  const main = direction === "TB" ? 1 : 0;
  const targetPorts = portsOf(targets, sources[0]);
  const pairs = portsOf(sources, targets[0])
    .flatMap((from) => targetPorts.map((to) => ({ from, to, least: leastCost(from, to, main) })))
    .filter(({ least }) => least < Infinity)
    .sort((a, b) => a.least - b.least);
  let best = {
    from: portOf(sources[0], RIGHT, targets[0]),
    to: portOf(targets[0], LEFT, sources[0]),
    cost: Infinity,
  };
  for (const { from, to, least } of pairs) {
    if (least >= best.cost) break;
    const cost = least + bestWay(from, to, near, []).cost;
    if (cost < best.cost) best = { from, to, cost };
  }
  return { from: best.from, to: best.to };
}

function leastCost(from, to, main) {
  const ahead = (a, b) => (b.point[a.axis] - a.point[a.axis]) * a.sign;
  const length =
    Math.abs(from.point[0] - to.point[0]) +
    Math.abs(from.point[1] - to.point[1]) +
    from.cost +
    to.cost;
  if (from.axis !== to.axis)
    return ahead(from, to) >= 24 && ahead(to, from) >= 32
      ? length + (to.axis === main ? 110 : 170)
      : Infinity;
  if (from.sign === to.sign) return length + 320;
  const [gap, offset] = [
    ahead(from, to),
    Math.abs(from.point[1 - from.axis] - to.point[1 - from.axis]),
  ];
  if (gap < 4) return Infinity;
  return (
    length +
    (from.axis === main ? 0 : 90) +
    (gap < 40 ? offset * 2 : Math.max(0, offset - 2.2 * gap) * 0.9) +
    (from.axis !== main && offset > gap ? 60 : 0)
  );
}

/**
 * Spreads the ports on each side in the order of their other ends, and straightens routes that are
 * nearly straight.
 */
function spreadPorts(plans) {
  const sides = new Map();
  for (const { from, to, loop } of plans) {
    for (const [port, other] of loop
      ? []
      : [
          [from, to],
          [to, from],
        ]) {
      if (!sides.has(port.box)) sides.set(port.box, [[], [], [], []]);
      const [towards, distance] = [
        other.point[1 - port.axis],
        Math.abs(other.point[port.axis] - port.point[port.axis]),
      ];
      // of two elbows, the longer goes around the shorter
      const nested = (Math.sign(towards - port.point[1 - port.axis]) * distance) / 1000;
      sides
        .get(port.box)
        [2 * port.axis + (port.sign > 0 ? 1 : 0)].push({ port, towards: towards - nested });
    }
  }
  for (const ports of [...sides.values()].flat().filter(({ length }) => length))
    spread(ports.sort((a, b) => a.towards - b.towards).map(({ port }) => port));
  for (const { from, to } of plans.filter(
    (plan) => !plan.loop && plan.from.axis === plan.to.axis && plan.from.sign !== plan.to.sign,
  )) {
    const across = 1 - from.axis;
    const fits = (port, at) =>
      port.alone && at === clamp(at, low(port.box, across) + 22, high(port.box, across) - 22);
    if (fits(to, from.point[across])) to.point[across] = from.point[across];
    else if (fits(from, to.point[across])) from.point[across] = to.point[across];
  }
}

/**
 * Moves ports apart on their side, as little as possible: neighbours that are too close are pooled
 * around their mean.
 */
function spread(ports) {
  const [{ box, axis }] = ports;
  const [first, last] = [low(box, 1 - axis) + 14, high(box, 1 - axis) - 14];
  const step = Math.min(30, (last - first) / Math.max(1, ports.length - 1));
  const pools = [];
  ports.forEach(({ point }, index) => {
    let pool = { sum: point[1 - axis] - index * step, count: 1 };
    while (pools.length && pools.at(-1).sum / pools.at(-1).count > pool.sum / pool.count)
      pool = { sum: pool.sum + pools.at(-1).sum, count: pool.count + pools.pop().count };
    pools.push(pool);
  });
  pools
    .flatMap(({ sum, count }) => Array(count).fill(sum / count))
    .forEach((start, index) => {
      ports[index].point[1 - axis] =
        clamp(start, first, last - (ports.length - 1) * step) + index * step;
      ports[index].alone = ports.length === 1;
    });
}

/**
 * {points, cost: beyond the direct way, lane} of the best way between two ports.
 * `lanes`: the detours that others have taken.
 */
function bestWay(from, to, near, lanes) {
  const { axis } = from;
  const inTheWay = (points) => {
    const area = padded(measured(points).bounds, 8);
    return near.filter(
      ({ box, wide, inner }) =>
        overlap(box, area) &&
        passesThrough(points, box === from.box || box === to.box ? inner : wide),
    );
  };
  const turning = from.axis === to.axis && from.sign === to.sign;
  const direct = turning
    ? turn(from, to, outermost(from, to) + from.sign * (CLEARANCE + 10))
    : directWay(from, to);
  const blocking = inTheWay(direct);
  let best = { points: direct, cost: BLOCKED * blocking.length };
  if (from.axis !== to.axis || (!blocking.length && !turning)) return best;
  const [start, end] = [from, to]
    .map(({ point }) => point[turning ? 1 - axis : axis])
    .sort((a, b) => a - b);
  const along = turning ? 1 - axis : axis;
  const between = near
    .map(({ box }) => box)
    .filter((box) => high(box, along) > start + 1 && low(box, along) < end - 1);
  if (turning) best.cost += 100;
  for (const { at, extra } of lanesBetween(from, to, between, 1 - along, turning)) {
    if (extra >= best.cost) break;
    const lane = { along, at, start, end };
    while (
      lanes.some(
        (other) =>
          other.along === along &&
          Math.abs(other.at - lane.at) < 11 &&
          other.start < end &&
          start < other.end,
      )
    ) {
      lane.at += at > (from.point[1 - along] + to.point[1 - along]) / 2 ? 12 : -12;
    }
    const points = turning ? turn(from, to, lane.at) : detour(from, to, lane.at);
    const cost = extra + Math.abs(lane.at - at) + BLOCKED * inTheWay(points).length;
    if (cost < best.cost) best = { points, cost, lane };
  }
  return best;
}

const outermost = (from, to) =>
  from.sign * Math.max(from.sign * from.point[from.axis], from.sign * to.point[from.axis]);

/** Lines along the edges of `boxes` that a detour may follow, the shortest detour first. */
function lanesBetween(from, to, boxes, across, turning) {
  const [a, b] = [from.point[across], to.point[across]];
  const edges = boxes.flatMap((box) => [
    low(box, across) - CLEARANCE,
    high(box, across) + CLEARANCE,
  ]);
  const free = turning
    ? [outermost(from, to) + from.sign * (CLEARANCE + 10), ...edges].filter(
        (at) => (at - outermost(from, to)) * from.sign > CLEARANCE - 1,
      )
    : [b, a, ...edges];
  return [...new Set(free)]
    .map((at) => ({
      at,
      extra:
        Math.abs(at - a) + Math.abs(at - b) - Math.abs(a - b) + (at === a || at === b ? 10 : 40),
    }))
    .sort((p, q) => p.extra - q.extra)
    .slice(0, MOST_LANES);
}

function directWay(from, to) {
  const { axis, sign, point } = from;
  if (axis !== to.axis)
    return rounded([point, pointOf(axis, to.point[axis], point[1 - axis]), to.point], 28);
  const gap = Math.abs(to.point[axis] - point[axis]);
  return [
    ...sway(
      axis,
      point,
      pointOf(axis, to.point[axis] - sign * Math.min(HEAD, gap / 2), to.point[1 - axis]),
    ),
    to.point,
  ];
}

/** An S-shaped curve that starts and ends along `axis`. */
function sway(axis, from, to) {
  if (Math.abs(from[1 - axis] - to[1 - axis]) < 0.5) return [from, to];
  const middle = (from[axis] + to[axis]) / 2;
  return curve(
    from,
    pointOf(axis, middle, from[1 - axis]),
    pointOf(axis, middle, to[1 - axis]),
    to,
    20,
  );
}

function detour({ axis, sign, point }, to, lane) {
  const reach = Math.min(50, (Math.abs(to.point[axis] - point[axis]) - HEAD) / 2);
  const last = to.point[axis] - sign * HEAD;
  return [
    ...sway(axis, point, pointOf(axis, point[axis] + sign * reach, lane)),
    ...sway(
      axis,
      pointOf(axis, last - sign * Math.min(reach, 42), lane),
      pointOf(axis, last, to.point[1 - axis]),
    ),
    to.point,
  ];
}

/** A U-turn between two ports that face the same way. */
function turn({ axis, point }, to, lane) {
  return rounded(
    [
      point,
      pointOf(axis, lane, point[1 - axis]),
      pointOf(axis, lane, to.point[1 - axis]),
      to.point,
    ],
    20,
  );
}

function loopOf(box) {
  return {
    loop: true,
    from: { point: [box.x + box.width, box.y + 24] },
    to: { point: [box.x + box.width - 24, box.y] },
  };
}

function loopPoints({ point: [x0, y0] }, { point: [x1, y1] }) {
  return rounded(
    [
      [x0, y0],
      [x0 + 26, y0],
      [x0 + 26, y1 - 36],
      [x1, y1 - 36],
      [x1, y1],
    ],
    20,
  );
}
