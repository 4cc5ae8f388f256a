// The route of each arrow: which sides of its cards it uses, where on them, and how it
// avoids other cards.
//
// There are three passes:
//   1. Each arrow by itself takes the pair of sides between which its way costs least.
//   2. The arrows that share a side are spread along it.
//   3. One after the other, they take their best way between those ports. A way that would pass
//      behind a card makes a detour along a *lane*: a straight line that runs past the card.
//      A lane that an earlier arrow has taken is shifted aside.
//
// Costs are in pixels of length, so a cost of 100 is worth avoiding by a way that is 100 px longer.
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
const LANE_GAP = 12; // between the lanes of two arrows
const MOST_LANES = 10;
const BLOCKED = 2000; // the cost of passing behind a card
const U_TURN = 320;
/** The cost of an elbow, by how it arrives: in the direction of the diagram or across it. */
const ELBOW = { along: 110, across: 170 };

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

/**
 * The cost of the way between two ports if no card is in it; Infinity if they cannot be joined.
 * `main`: the axis in which the diagram flows.
 */
function leastCost(from, to, main) {
  const [[fromX, fromY], [toX, toY]] = [from.point, to.point];
  const length = Math.abs(fromX - toX) + Math.abs(fromY - toY) + from.cost + to.cost;
  if (from.axis !== to.axis) {
    const hasRoom = ahead(from, to) >= 24 && ahead(to, from) >= 32;
    if (!hasRoom) return Infinity;
    return length + (to.axis === main ? ELBOW.along : ELBOW.across);
  }
  if (from.sign === to.sign) return length + U_TURN;

  // The ports face each other, and the way is an S.
  const gap = ahead(from, to);
  if (gap < 4) return Infinity;
  const offset = Math.abs(from.point[1 - from.axis] - to.point[1 - from.axis]);
  const steepness = gap < 40 ? offset * 2 : Math.max(0, offset - 2.2 * gap) * 0.9;
  if (from.axis === main) return length + steepness;
  // It leaves across the flow, which is worse if it then runs mostly along it.
  return length + 90 + steepness + (offset > gap ? 60 : 0);
}

/** How far `other` is in front of `port`; negative if it is behind. */
function ahead(port, other) {
  return (other.point[port.axis] - port.point[port.axis]) * port.sign;
}

/**
 * Spreads the ports on each side in the order of their other ends, and straightens routes that are
 * nearly straight.
 */
function spreadPorts(plans) {
  const between = plans.filter(({ loop }) => !loop);
  const byBox = new Map(); // box -> for each of its sides, [{port, order}]
  const add = (port, other) => {
    if (!byBox.has(port.box)) byBox.set(port.box, [[], [], [], []]);
    const side = 2 * port.axis + (port.sign > 0 ? 1 : 0);
    byBox.get(port.box)[side].push({ port, order: orderOnSide(port, other) });
  };
  for (const { from, to } of between) {
    add(from, to);
    add(to, from);
  }
  for (const side of [...byBox.values()].flat()) {
    side.sort((a, b) => a.order - b.order);
    if (side.length) spread(side.map(({ port }) => port));
  }
  for (const { from, to } of between)
    if (from.axis === to.axis && from.sign !== to.sign) straighten(from, to);
}

/** Sorts the ports of a side by where their `other` ends are, so that their arrows do not cross. */
function orderOnSide({ axis, point }, other) {
  const towards = other.point[1 - axis];
  const distance = Math.abs(other.point[axis] - point[axis]);
  // of two elbows, the longer goes around the shorter
  const tieBreak = (Math.sign(towards - point[1 - axis]) * distance) / 1000;
  return towards - tieBreak;
}

/** Moves one of two facing ports level with the other, if it has its side to itself. */
function straighten(from, to) {
  const across = 1 - from.axis;
  const canMoveTo = ({ alone, box }, at) =>
    alone && at === clamp(at, low(box, across) + 22, high(box, across) - 22);
  if (canMoveTo(to, from.point[across])) to.point[across] = from.point[across];
  else if (canMoveTo(from, to.point[across])) from.point[across] = to.point[across];
}

/**
 * Moves ports apart on their side, as little as possible.
 *
 * Ports are `step` apart or more exactly if their positions, less `step` for each port before, do
 * not decrease. The nearest such sequence is found by pooling adjacent violators: neighbours that
 * are out of order are replaced by their mean.
 */
function spread(ports) {
  const [{ box, axis }] = ports;
  const across = 1 - axis;
  const first = low(box, across) + 14;
  const last = high(box, across) - 14;
  const step = Math.min(30, (last - first) / Math.max(1, ports.length - 1));
  const mean = ({ sum, count }) => sum / count;
  const pools = [];
  ports.forEach(({ point }, index) => {
    let pool = { sum: point[across] - index * step, count: 1 };
    while (pools.length && mean(pools.at(-1)) > mean(pool)) {
      const previous = pools.pop();
      pool = { sum: pool.sum + previous.sum, count: pool.count + previous.count };
    }
    pools.push(pool);
  });
  const starts = pools.flatMap((pool) => Array(pool.count).fill(mean(pool)));
  const lastStart = last - (ports.length - 1) * step;
  ports.forEach((port, index) => {
    port.point[across] = clamp(starts[index], first, lastStart) + index * step;
    port.alone = ports.length === 1;
  });
}

/**
 * {points, cost: beyond the direct way, lane} of the best way between two ports.
 * `near`: the obstacles. `lanes`: the detours that others have taken.
 *
 * A lane is {along: its axis, at: its position on the other axis, start, end}.
 */
function bestWay(from, to, near, lanes) {
  const blockingCost = (points) => BLOCKED * countInTheWay(points, from, to, near);
  const turning = from.axis === to.axis && from.sign === to.sign;
  const direct = turning ? turn(from, to, turningLane(from, to)) : directWay(from, to);
  let best = { points: direct, cost: blockingCost(direct) };
  const isElbow = from.axis !== to.axis;
  if (isElbow || (best.cost === 0 && !turning)) return best;
  // Only lanes keep two U-turns apart, so a lane close to the cards must win over the direct way.
  if (turning) best.cost += 100;

  const along = turning ? 1 - from.axis : from.axis;
  const start = Math.min(from.point[along], to.point[along]);
  const end = Math.max(from.point[along], to.point[along]);
  const isBetween = (box) => high(box, along) > start + 1 && low(box, along) < end - 1;
  const boxes = near.map(({ box }) => box).filter(isBetween);
  const middle = (from.point[1 - along] + to.point[1 - along]) / 2;
  for (const { at, extra } of lanesBetween(from, to, boxes, 1 - along, turning)) {
    if (extra >= best.cost) break; // the remaining ones are longer still
    const lane = shiftUntilFree({ along, at, start, end }, lanes, middle);
    const points = turning ? turn(from, to, lane.at) : detour(from, to, lane.at);
    const cost = extra + Math.abs(lane.at - at) + blockingCost(points);
    if (cost < best.cost) best = { points, cost, lane };
  }
  return best;
}

/** How many obstacles a way passes behind. It may touch the two boxes that it connects. */
function countInTheWay(points, from, to, near) {
  const area = padded(measured(points).bounds, 8);
  const blocks = ({ box, wide, inner }) => {
    const isOwn = box === from.box || box === to.box;
    return overlap(box, area) && passesThrough(points, isOwn ? inner : wide);
  };
  return near.filter(blocks).length;
}

/** `lane`, moved away from `middle` until it runs along none of the lanes `taken`. */
function shiftUntilFree(lane, taken, middle) {
  const alongside = taken.filter(
    ({ along, start, end }) => along === lane.along && start < lane.end && lane.start < end,
  );
  const step = lane.at > middle ? LANE_GAP : -LANE_GAP;
  let { at } = lane;
  while (alongside.some((other) => Math.abs(other.at - at) < LANE_GAP - 1)) at += step;
  return { ...lane, at };
}

/** Of two ports that face the same way, the position of the one that is further out. */
const outermost = (from, to) =>
  from.sign * Math.max(from.sign * from.point[from.axis], from.sign * to.point[from.axis]);

/** Where a U-turn runs if nothing is in its way. */
const turningLane = (from, to) => outermost(from, to) + from.sign * (CLEARANCE + 10);

/**
 * The lanes that a detour may follow, the shortest detour first:
 * [{at: the position on the axis `across`, extra: what the detour costs}].
 */
function lanesBetween(from, to, boxes, across, turning) {
  const a = from.point[across];
  const b = to.point[across];
  const pastBoxes = boxes.flatMap((box) => [
    low(box, across) - CLEARANCE,
    high(box, across) + CLEARANCE,
  ]);
  const clearsBothPorts = (at) => (at - outermost(from, to)) * from.sign > CLEARANCE - 1;
  const positions = turning
    ? [turningLane(from, to), ...pastBoxes].filter(clearsBothPorts)
    : [b, a, ...pastBoxes];
  const lanes = [...new Set(positions)].map((at) => {
    const addedLength = Math.abs(at - a) + Math.abs(at - b) - Math.abs(a - b);
    // A lane that is level with a port needs one bend instead of two.
    const bends = at === a || at === b ? 10 : 40;
    return { at, extra: addedLength + bends };
  });
  return lanes.sort((p, q) => p.extra - q.extra).slice(0, MOST_LANES);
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
