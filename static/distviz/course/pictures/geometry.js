// Points {x, y}, boxes {x, y, w, h} and paths, which are lists of points.

export const clamp = (value, low, high) => Math.max(low, Math.min(high, value));
export const largest = (values, least = 0) => values.reduce((a, b) => Math.max(a, b), least);
export const sum = (values) => values.reduce((a, b) => a + b, 0);
export const between = (a, b, share) => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
});
export const distance = (a, b) => Math.hypot(a.x - b.x, a.y - b.y);
export const centre = (box) => ({ x: box.x + box.w / 2, y: box.y + box.h / 2 });
export const around = ({ x, y }, w, h = w) => ({ x: x - w / 2, y: y - h / 2, w, h });
export const overlap = (a, b) =>
  a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h;
export const pathData = (path) =>
  path.map(({ x, y }, index) => `${index ? "L" : "M"}${x.toFixed(1)} ${y.toFixed(1)}`).join("");
/** Whether a picture of this width is laid out for a phone. */
export const isNarrow = (width) => width < 480;
export const marginFor = (width) => (isNarrow(width) ? 12 : 24);

const SEGMENTS = 32;
const sampled = (pointAt) =>
  Array.from({ length: SEGMENTS + 1 }, (_, index) => pointAt(index / SEGMENTS));

export const straight = (a, b) => sampled((share) => between(a, b, share));

/**
 * A cubic Bézier curve that leaves `a` and reaches `b` horizontally, with both control points at
 * `controlX`. By default it is an S.
 */
export function curve(a, b, controlX = (a.x + b.x) / 2) {
  return sampled((s) => {
    const weightOfA = (1 - s) ** 3;
    const weightOfControls = 3 * s * (1 - s);
    const weightOfB = s ** 3;
    const x = weightOfA * a.x + weightOfControls * controlX + weightOfB * b.x;
    const y = a.y + (b.y - a.y) * s * s * (3 - 2 * s);
    return { x, y };
  });
}

/** A curve between two points with the same x that bulges `depth` px, to the left if negative. */
export function arc(a, b, depth) {
  // In the middle of a curve, the control points have three quarters of the weight.
  return curve(a, b, a.x + depth / 0.75);
}

/**
 * The point at a share of a path's length, with the direction there in degrees.
 * The insets keep it from the two ends.
 */
export function along(path, share, endInset = 0, startInset = endInset) {
  const lengths = path.slice(1).map((point, index) => distance(path[index], point));
  const total = sum(lengths),
    start = Math.min(startInset, total / 2.5),
    end = total - Math.min(endInset, total / 2);
  let left = start + clamp(share, 0, 1) * (end - start),
    index = 0;
  while (index < lengths.length - 1 && left > lengths[index]) left -= lengths[index++];
  const [a, b] = [path[index], path[index + 1]];
  return {
    ...between(a, b, left / (lengths[index] || 1)),
    angle: (Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI,
  };
}

/** The smallest box that contains the boxes and points. */
export function bounds(items) {
  const x = Math.min(...items.map((item) => item.x)),
    y = Math.min(...items.map((item) => item.y));
  return {
    x,
    y,
    w: largest(items.map((item) => item.x + (item.w ?? 0) - x)),
    h: largest(items.map((item) => item.y + (item.h ?? 0) - y)),
  };
}

/** Increasing positions, moved until they are `gap` apart between `low` and `high`. */
export function spread(positions, gap, low, high) {
  const moved = [];
  for (const position of positions)
    moved.push(Math.max(position, moved.length ? moved.at(-1) + gap : low));
  return moved.map((position, index) =>
    Math.min(position, high - (moved.length - 1 - index) * gap),
  );
}
