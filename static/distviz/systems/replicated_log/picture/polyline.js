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

  /**
   * The points of an S-curve that leaves and arrives horizontally: a cubic Bézier curve whose
   * control points are halfway across, at the heights of its ends.
   */
  static curve(x0, y0, x1, y1) {
    const [dx, dy] = [x1 - x0, y1 - y0];
    const points = [];
    for (let step = 0; step <= CURVE_STEPS; step += 1) {
      const s = step / CURVE_STEPS;
      const across = dx * (1.5 * s * (1 - s) + s ** 3);
      const down = dy * s * s * (3 - 2 * s);
      points.push(x0 + across, y0 + down);
    }
    return points;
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
    return Math.min(...this.pieces.map((piece) => distanceToPiece(piece, px, py)));
  }

  /**
   * Whether the straight line from (x0, y0) to (x1, y1) crosses it. Cramer's rule gives the share
   * of a piece, and that of the line, at which their extensions meet. If they are parallel, the
   * shares are not finite.
   */
  crosses(x0, y0, x1, y1) {
    const [lineDx, lineDy] = [x1 - x0, y1 - y0];
    const isWithin = (share) => share >= 0 && share <= 1;
    return this.pieces.some(({ x, y, dx, dy }) => {
      const determinant = dx * lineDy - dy * lineDx;
      const ofPiece = ((x0 - x) * lineDy - (y0 - y) * lineDx) / determinant;
      const ofLine = ((x0 - x) * dy - (y0 - y) * dx) / determinant;
      return isWithin(ofPiece) && isWithin(ofLine);
    });
  }
}

/** The nearest point of a piece is the projection of (px, py) on it, or else one of its ends. */
function distanceToPiece({ x, y, dx, dy, length }, px, py) {
  const projected = ((px - x) * dx + (py - y) * dy) / length ** 2;
  const share = Math.max(0, Math.min(1, projected));
  return Math.hypot(px - x - dx * share, py - y - dy * share);
}
