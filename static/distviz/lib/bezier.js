// Cubic Bézier curves, as the four points [start, first control, second control, end], each {x, y}.

/** An S-shaped curve that leaves `from` and reaches `to` horizontally. */
export function sCurve(from, to) {
  const halfway = (from.x + to.x) / 2;
  return [from, { x: halfway, y: from.y }, { x: halfway, y: to.y }, to];
}

/** The point of a curve at `s`, which runs from 0 at its start to 1 at its end. */
export function pointOn([a, b, c, d], s) {
  const rest = 1 - s;
  // The point is a weighted mean of the four, with the Bernstein polynomials as weights.
  const weightA = rest ** 3;
  const weightB = 3 * rest ** 2 * s;
  const weightC = 3 * rest * s ** 2;
  const weightD = s ** 3;
  const mean = (axis) =>
    weightA * a[axis] + weightB * b[axis] + weightC * c[axis] + weightD * d[axis];
  return { x: mean("x"), y: mean("y") };
}
