// The network of the racks: a bus below the clients and the metadata servers, and a riser beside
// each column of racks.

import { drawWire } from "../../marks/wire.js";

/** The corners from a node to the bus. `plan`: see racks.js. */
function cableOf({ boxes, cabinets, bus, level }, place) {
  const { x, y, width, height } = boxes[place];
  const cabinet = cabinets.find(({ places }) => places.includes(place));
  if (!cabinet)
    return [
      [x + width / 2, y + height],
      [x + width / 2, bus],
    ];
  const { riser, places } = cabinet;
  if (x === boxes[places[0]].x)
    return [
      [x, y + height / 2],
      [riser, y + height / 2],
      [riser, bus],
    ];
  const below = y + height + (level === "cell" ? 0.5 : 2.5);
  return [
    [x + width / 2, y + height],
    [x + width / 2, below],
    [riser, below],
    [riser, bus],
  ];
}

/** The corners of the path between two nodes. Nodes on the same riser do not need the bus. */
export function routeBetween(plan, a, b) {
  const [from, to] = [cableOf(plan, a), cableOf(plan, b).reverse()];
  return from.length > 2 && to.length > 2 && from.at(-1)[0] === to[0][0]
    ? [...from.slice(0, -1), ...to.slice(1)]
    : [...from, ...to];
}

export function drawCabling(context, plan, theme) {
  const places =
    plan.level === "cell"
      ? plan.cabinets.map((cabinet) => cabinet.places.at(-1))
      : plan.cabinets.flatMap((cabinet) => cabinet.places);
  const racked = new Set(plan.cabinets.flatMap((cabinet) => cabinet.places));
  const cables = [...places, ...[...plan.boxes.keys()].filter((place) => !racked.has(place))].map(
    (place) => cableOf(plan, place),
  );
  for (const cable of cables)
    drawWire(context, (plan.level === "cell" ? cable.slice(-2) : cable).flat(), theme.line2);
  const ends = cables.map((cable) => cable.at(-1)[0]);
  drawWire(context, [Math.min(...ends), plan.bus, Math.max(...ends), plan.bus], theme.line2);
}
