// Rectangles {x, y, width, height} and polylines [[x, y], ...].

export const middleOf = ({ x, y, width, height }) => [x + width / 2, y + height / 2];

export const padded = ({ x, y, width, height }, across, down = across) => ({
  x: x - across,
  y: y - down,
  width: width + 2 * across,
  height: height + 2 * down,
});

export const overlap = (a, b) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

export const holds = (box, x, y) =>
  x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height;

export const encloses = (outer, inner) =>
  holds(outer, inner.x, inner.y) && holds(outer, inner.x + inner.width, inner.y + inner.height);

export const clamp = (value, least, most) => Math.max(least, Math.min(most, value));

/** A box on the screen in world coordinates, where screen = world * zoom + (x, y). */
export function inWorld(box, { x, y, zoom }) {
  return {
    x: (box.x - x) / zoom,
    y: (box.y - y) / zoom,
    width: box.width / zoom,
    height: box.height / zoom,
  };
}

/** The smallest rectangle around `boxes`. */
export function boundsOf(boxes) {
  let [left, top, right, bottom] = boxes.length
    ? [Infinity, Infinity, -Infinity, -Infinity]
    : [0, 0, 0, 0];
  for (const { x, y, width, height } of boxes) {
    left = Math.min(left, x);
    top = Math.min(top, y);
    right = Math.max(right, x + width);
    bottom = Math.max(bottom, y + height);
  }
  return { x: left, y: top, width: right - left, height: bottom - top };
}

/**
 * Whether the polyline passes through the rectangle. Touching it does not count.
 *
 * By the separating axis theorem, a segment misses a rectangle only if it lies beyond one of the
 * four edges, or if the whole rectangle lies on one side of the segment's line.
 */
export function passesThrough(points, box) {
  for (let at = 1; at < points.length; at += 1) {
    const a = points[at - 1];
    const b = points[at];
    if (!isBeyondAnEdge(a, b, box) && lineCuts(a, b, box)) return true;
  }
  return false;
}

function isBeyondAnEdge(a, b, { x, y, width, height }) {
  if (a[0] <= x && b[0] <= x) return true;
  if (a[1] <= y && b[1] <= y) return true;
  const right = x + width;
  if (a[0] >= right && b[0] >= right) return true;
  const bottom = y + height;
  return a[1] >= bottom && b[1] >= bottom;
}

/** Whether the infinite line through `a` and `b` cuts the rectangle. */
function lineCuts(a, b, { x, y, width, height }) {
  const dx = b[0] - a[0];
  const dy = b[1] - a[1];
  const toMiddleX = x + width / 2 - a[0];
  const toMiddleY = y + height / 2 - a[1];
  // Both are measured at right angles to the line, and multiplied by the distance from a to b.
  const lineToMiddle = Math.abs(dx * toMiddleY - dy * toMiddleX);
  const middleToCorner = (Math.abs(dx) * height + Math.abs(dy) * width) / 2;
  return lineToMiddle < middleToCorner;
}

/**
 * Whether the polyline crosses the segment from `p` to `q`.
 * Two segments cross if the ends of each lie on different sides of the other.
 */
export function crosses(points, p, q) {
  for (let at = 1; at < points.length; at += 1) {
    const a = points[at - 1];
    const b = points[at];
    if (sideOf(p, q, a) !== sideOf(p, q, b) && sideOf(a, b, p) !== sideOf(a, b, q)) return true;
  }
  return false;
}

/** 1 or -1 for the two sides of a line, and 0 on it: the sign of the cross product. */
function sideOf([fromX, fromY], [toX, toY], [x, y]) {
  return Math.sign((toX - fromX) * (y - fromY) - (toY - fromY) * (x - fromX));
}

/** The distance of a point from the polyline. */
export function distanceTo(points, x, y) {
  let least = Infinity;
  for (let at = 1; at < points.length; at += 1)
    least = Math.min(least, distanceToSegment(points[at - 1], points[at], x, y));
  return least;
}

/** The nearest point of a segment is the projection onto its line, or else one of its ends. */
function distanceToSegment([x0, y0], [x1, y1], x, y) {
  const dx = x1 - x0;
  const dy = y1 - y0;
  const squaredLength = dx ** 2 + dy ** 2 || 1; // a polyline may repeat a point
  const projection = ((x - x0) * dx + (y - y0) * dy) / squaredLength;
  const share = clamp(projection, 0, 1);
  return Math.hypot(x0 + share * dx - x, y0 + share * dy - y);
}

/**
 * A polyline with its measurements: {points, reached: the length up to each point, length, bounds}.
 */
export function measured(points) {
  const reached = [0];
  for (let at = 1; at < points.length; at += 1)
    reached.push(
      reached[at - 1] +
        Math.hypot(points[at][0] - points[at - 1][0], points[at][1] - points[at - 1][1]),
    );
  return {
    points,
    reached,
    length: reached.at(-1),
    bounds: padded(boundsOf(points.map(([x, y]) => ({ x, y, width: 0, height: 0 }))), 1),
  };
}

/** {x, y, dx, dy: the unit direction} at a distance along a measured polyline. */
export function pointAt({ points, reached }, distance) {
  let at = 1;
  while (at < points.length - 1 && (reached[at] < distance || reached[at] === reached[at - 1]))
    at += 1;
  const span = reached[at] - reached[at - 1] || 1;
  const from = points[at - 1];
  const dx = (points[at][0] - from[0]) / span;
  const dy = (points[at][1] - from[1]) / span;
  return {
    x: from[0] + dx * (distance - reached[at - 1]),
    y: from[1] + dy * (distance - reached[at - 1]),
    dx,
    dy,
  };
}

/**
 * {box, distance} of the first box of this size that is centred on a measured polyline and clear of
 * the boxes `taken`, or null.
 */
export function firstFreeBox(route, width, height, taken) {
  const near = taken.filter((other) => overlap(padded(route.bounds, width, height), other));
  for (let distance = 0; distance < route.length; distance += 2) {
    const { x, y } = pointAt(route, distance);
    const box = { x: x - width / 2, y: y - height / 2, width, height };
    if (!near.some((other) => overlap(padded(box, 1), other))) return { box, distance };
  }
  return null;
}

/** The first `length` of a measured polyline, as points. */
export function shortenedTo(route, length) {
  const { x, y } = pointAt(route, Math.max(0, length));
  return [...route.points.filter((_, at) => at === 0 || route.reached[at] < length), [x, y]];
}

/** The points of the cubic Bézier curve from `a` to `d` with the control points `b` and `c`. */
export function curve(a, b, c, d, steps = 16) {
  const points = [];
  for (let step = 0; step <= steps; step += 1) {
    const s = step / steps;
    const rest = 1 - s;
    // Each point is a weighted mean of the four, with the Bernstein polynomials as weights.
    const weightA = rest * rest * rest;
    const weightB = 3 * rest * rest * s;
    const weightC = 3 * rest * s * s;
    const weightD = s * s * s;
    const mean = (axis) =>
      weightA * a[axis] + weightB * b[axis] + weightC * c[axis] + weightD * d[axis];
    points.push([mean(0), mean(1)]);
  }
  return points;
}

/** The polyline with round corners. */
export function rounded(corners, radius) {
  return corners.flatMap((corner, at) => {
    if (at === 0 || at === corners.length - 1) return [corner];
    return roundCorner(corners[at - 1], corner, corners[at + 1], radius);
  });
}

function roundCorner(previous, corner, next, radius) {
  // Half of each segment is left for the corner at its other end.
  const reach = Math.min(radius, lengthOf(corner, previous) / 2, lengthOf(corner, next) / 2);
  const start = towards(corner, previous, reach);
  const end = towards(corner, next, reach);
  // With its control points here, the curve around a right angle is nearly a quarter circle.
  const control = reach * 0.45;
  return curve(start, towards(corner, start, control), towards(corner, end, control), end, 8);
}

const lengthOf = (from, to) => Math.hypot(to[0] - from[0], to[1] - from[1]);

/** The point at `distance` from `from` in the direction of `to`. */
function towards(from, to, distance) {
  const length = lengthOf(from, to) || 1;
  return from.map((value, axis) => value + ((to[axis] - value) * distance) / length);
}
