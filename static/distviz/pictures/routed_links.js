// Links that follow the wiring of a picture instead of straight lines, so that messages never cross text.

import { along } from "../layouts/ways.js";
import { Wires } from "./link_layer.js";

const STEPS = 24; // as in layouts/ways.js
const CACHED_AT_MOST = 20_000;

/** `route(a, b)` returns the corners [[x, y], ...] of the path between the nodes a < b. A link is drawn only if it has a fault. */
export class RoutedLinks extends Wires {
  constructor(route, boxes, nodes, talk, area) {
    super(boxes, nodes, talk, area, { quiet: true });
    this.route = route;
  }

  between(a, b) {
    const [low, high] = a < b ? [a, b] : [b, a];
    const key = `${low}/${high}`;
    if (this.ways.size >= CACHED_AT_MOST) this.ways.clear();
    if (!this.ways.has(key)) this.ways.set(key, { a: low, b: high, points: pointsAlong(this.route(low, high)) });
    return this.ways.get(key);
  }

  point(a, b, share, out) {
    return along(this.between(a, b), share, a > b, out, 0);
  }
}

/** STEPS + 1 points at about equal distances, with every corner among them. */
function pointsAlong(corners) {
  const lengths = corners.slice(1).map(([x, y], leg) => Math.hypot(x - corners[leg][0], y - corners[leg][1]));
  const total = lengths.reduce((sum, length) => sum + length, 0) || 1;
  const steps = lengths.map((length) => 1 + Math.floor(((STEPS - lengths.length) * length) / total));
  steps[lengths.indexOf(Math.max(...lengths))] += STEPS - steps.reduce((sum, count) => sum + count, 0);
  const points = steps.flatMap((count, leg) => {
    const [[x0, y0], [x1, y1]] = [corners[leg], corners[leg + 1]];
    return Array.from({ length: count }, (_, step) => [x0 + ((x1 - x0) * step) / count, y0 + ((y1 - y0) * step) / count]).flat();
  });
  return Float32Array.from([...points, ...corners.at(-1)]);
}
