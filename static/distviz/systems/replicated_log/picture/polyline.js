// A line through any number of points.

const CURVE_STEPS = 12;

export class Polyline {
  /** `points`: [x, y, x, y, ...]. */
  constructor(points) {
    this.points = points;
    this.pieces = Array.from({ length: points.length / 2 - 1 }, (_, nth) => {
      const [x, y, x1, y1] = points.slice(2 * nth, 2 * nth + 4);
      return { x, y, dx: x1 - x, dy: y1 - y, length: Math.hypot(x1 - x, y1 - y) };
    }).filter(({ length }) => length > 0);
    this.length = this.pieces.reduce((sum, { length }) => sum + length, 0);
  }

  /** The points of an S-curve that leaves and arrives horizontally. */
  static curve(x0, y0, x1, y1) {
    return Array.from({ length: CURVE_STEPS + 1 }, (_, step) => step / CURVE_STEPS).flatMap((s) => [
      x0 + (x1 - x0) * (1.5 * s * (1 - s) + s ** 3),
      y0 + (y1 - y0) * s * s * (3 - 2 * s),
    ]);
  }

  /** The point at `share` of the length. */
  at(share) {
    let left = Math.max(0, share) * this.length;
    for (const { x, y, dx, dy, length } of this.pieces) {
      if (left <= length) return [x + (dx * left) / length, y + (dy * left) / length];
      left -= length;
    }
    return this.points.slice(-2);
  }

  distance(px, py) {
    return Math.min(
      ...this.pieces.map(({ x, y, dx, dy, length }) => {
        const share = Math.max(0, Math.min(1, ((px - x) * dx + (py - y) * dy) / length ** 2));
        return Math.hypot(px - x - dx * share, py - y - dy * share);
      }),
    );
  }

  /** Whether the straight line from (x0, y0) to (x1, y1) crosses it. */
  crosses(x0, y0, x1, y1) {
    return this.pieces.some(({ x, y, dx, dy }) => {
      const determinant = dx * (y1 - y0) - dy * (x1 - x0);
      const shares = [
        (x0 - x) * (y1 - y0) - (y0 - y) * (x1 - x0),
        (x0 - x) * dy - (y0 - y) * dx,
      ].map((product) => product / determinant);
      return shares.every((share) => share >= 0 && share <= 1);
    });
  }
}
