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

/** Whether the polyline passes through the rectangle. */
export function passesThrough(points, { x, y, width, height }) {
  const [right, bottom] = [x + width, y + height];
  for (let at = 1; at < points.length; at += 1) {
    const a = points[at - 1];
    const b = points[at];
    if (
      (a[0] <= x && b[0] <= x) ||
      (a[0] >= right && b[0] >= right) ||
      (a[1] <= y && b[1] <= y) ||
      (a[1] >= bottom && b[1] >= bottom)
    )
      continue;
    const [dx, dy] = [b[0] - a[0], b[1] - a[1]];
    const distance = dx * (y + height / 2 - a[1]) - dy * (x + width / 2 - a[0]);
    if (Math.abs(distance) < (Math.abs(dx) * height + Math.abs(dy) * width) / 2) return true;
  }
  return false;
}

/** Whether the polyline crosses the segment from `p` to `q`. */
export function crosses(points, p, q) {
  const side = (a, b, c) =>
    Math.sign((b[0] - a[0]) * (c[1] - a[1]) - (b[1] - a[1]) * (c[0] - a[0]));
  return points.some(
    (b, at) =>
      at > 0 &&
      side(p, q, points[at - 1]) !== side(p, q, b) &&
      side(points[at - 1], b, p) !== side(points[at - 1], b, q),
  );
}

/** The distance of a point from the polyline. */
export function distanceTo(points, x, y) {
  let least = Infinity;
  for (let at = 1; at < points.length; at += 1) {
    const [[x0, y0], [x1, y1]] = [points[at - 1], points[at]];
    const share = clamp(
      ((x - x0) * (x1 - x0) + (y - y0) * (y1 - y0)) / ((x1 - x0) ** 2 + (y1 - y0) ** 2 || 1),
      0,
      1,
    );
    least = Math.min(least, Math.hypot(x0 + share * (x1 - x0) - x, y0 + share * (y1 - y0) - y));
  }
  return least;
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

/** The points of a cubic Bézier curve. */
export function curve(a, b, c, d, steps = 16) {
  const points = [];
  for (let step = 0; step <= steps; step += 1) {
    const s = step / steps;
    const r = 1 - s;
    const along = (axis) =>
      r * r * r * a[axis] + 3 * r * r * s * b[axis] + 3 * r * s * s * c[axis] + s * s * s * d[axis];
    points.push([along(0), along(1)]);
  }
  return points;
}

/** The polyline with round corners. */
export function rounded(corners, radius) {
  const towards = (from, to, length) =>
    from.map(
      (value, axis) =>
        value + ((to[axis] - value) * length) / (Math.hypot(to[0] - from[0], to[1] - from[1]) || 1),
    );
  return corners.flatMap((corner, at) => {
    if (at === 0 || at === corners.length - 1) return [corner];
    const ends = [corners[at - 1], corners[at + 1]];
    const reach = Math.min(
      radius,
      ...ends.map((end) => Math.hypot(end[0] - corner[0], end[1] - corner[1]) / 2),
    );
    const [before, after] = ends.map((end) => towards(corner, end, reach));
    return curve(
      before,
      towards(corner, before, reach * 0.45),
      towards(corner, after, reach * 0.45),
      after,
      8,
    );
  });
}
