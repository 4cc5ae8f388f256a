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

/** STEPS + 1 points at about equal distances, with every corner among them, as x, y, x, y, ... */
function pointsAlong(corners) {
  const legs = corners.slice(1).map(([x1, y1], index) => {
    const [x0, y0] = corners[index];
    return { x0, y0, dx: x1 - x0, dy: y1 - y0 };
  });
  const steps = divideSteps(legs.map(({ dx, dy }) => Math.hypot(dx, dy)));
  const points = [];
  legs.forEach(({ x0, y0, dx, dy }, leg) => {
    const count = steps[leg];
    for (let step = 0; step < count; step += 1)
      points.push(x0 + (dx * step) / count, y0 + (dy * step) / count);
  });
  return Float32Array.from([...points, ...corners.at(-1)]);
}

/**
 * Divides STEPS among legs of these `lengths`: one for each, and the others in proportion to their
 * lengths. The longest leg gets those that rounding leaves over.
 */
function divideSteps(lengths) {
  const total = sum(lengths) || 1;
  const spare = STEPS - lengths.length;
  const steps = lengths.map((length) => 1 + Math.floor((spare * length) / total));
  const longest = lengths.indexOf(Math.max(...lengths));
  steps[longest] += STEPS - sum(steps);
  return steps;
}

const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);
