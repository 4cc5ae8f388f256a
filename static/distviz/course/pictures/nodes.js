// Cards in columns, and the messages between them.

import { card } from "./cards.js";
import { largest } from "./geometry.js";
import { network, wiredPairs } from "./network.js";
import { layOut } from "./node_layout.js";
import { presentAt, stateAt } from "./states.js";

const MARGIN = 20;

export function nodes(scene, { width, time, siblings }) {
  const arrangement = (other) => JSON.stringify(other.columns);
  const pairs = siblings.flatMap(wiredPairs),
    distinct = new Map(siblings.map((other) => [arrangement(other), other.columns]));
  const layouts = new Map(
    [...distinct].map(([key, columns]) => [key, layOut(columns, { siblings, pairs, width })]),
  );
  const layout = layouts.get(arrangement(scene)),
    { extent } = layout;
  const height = largest([...layouts.values()].map((other) => other.extent.h)) + 2 * MARGIN;
  const moved = (item) => ({
    ...item,
    x: item.x - extent.x + (width - extent.w) / 2,
    y: item.y - extent.y + (height - extent.h) / 2,
  });
  const boxes = new Map([...layout.boxes].map(([id, box]) => [id, moved(box)]));
  const route = (a, b) => layout.route(a, b).map(moved);
  const { draw, describe } = network(scene, {
    boxes,
    route,
    time,
    area: { x: 2, y: 0, w: width - 4, h: height },
  });
  const cards = (t_ms) =>
    presentAt(scene.nodes, t_ms).map((node) => card(node, stateAt(node, t_ms), boxes.get(node.id)));
  return { height, describe, draw: (t_ms) => [draw(t_ms), cards(t_ms)] };
}
