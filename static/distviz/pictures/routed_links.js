// Links that follow the wiring of a picture instead of straight lines, so that messages
// never cross text.

import { STEPS } from "../layouts/ways.js";
import { Wires } from "./link_layer.js";

/**
 * `route(a, b)` returns the corners [[x, y], ...] of the path between the nodes a < b.
 * A link is drawn only if it has a fault.
 */
export class RoutedLinks extends Wires {
  aside = 0;

  constructor(route, boxes, nodes, talk, area) {
    super(boxes, nodes, talk, area, { quiet: true });
    this.route = route;
  }

  findWay(a, b) {
    return { a, b, points: pointsAlong(this.route(a, b)) };
  }
}

/** STEPS + 1 points at about equal distances, with every corner among them. */
function pointsAlong(corners) {
  const lengths = corners
    .slice(1)
    .map(([x, y], leg) => Math.hypot(x - corners[leg][0], y - corners[leg][1]));
  const total = lengths.reduce((sum, length) => sum + length, 0) || 1;
  const steps = lengths.map(
    (length) => 1 + Math.floor(((STEPS - lengths.length) * length) / total),
  );
  steps[lengths.indexOf(Math.max(...lengths))] +=
    STEPS - steps.reduce((sum, count) => sum + count, 0);
  const points = steps.flatMap((count, leg) => {
    const [[x0, y0], [x1, y1]] = [corners[leg], corners[leg + 1]];
    return Array.from({ length: count }, (_, step) => [
      x0 + ((x1 - x0) * step) / count,
      y0 + ((y1 - y0) * step) / count,
    ]).flat();
  });
  return Float32Array.from([...points, ...corners.at(-1)]);
}
