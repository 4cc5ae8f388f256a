// The links of a protocol's picture, and the nodes that a network partition cuts off.

import { Wires } from "../../pictures/link_layer.js";
import { tierWay } from "./layout.js";

/** Links that follow the tiers of a `plan` (see layout.js). */
export class TierWires extends Wires {
  aside = 0;

  constructor(plan, ...more) {
    super(plan.boxes, ...more);
    this.plan = plan;
  }

  findWay(a, b) {
    return tierWay(this.plan, a, b, this.area);
  }
}

/**
 * The Set of the ids of those `nodes` that have no path to the largest connected group of `core`
 * nodes. A link counts as long as one of its directions works, and a path leads only through core
 * nodes. `cut`: [[src, dst]].
 */
export function cutOff(nodes, core, cut) {
  if (!cut.length) return new Set();
  const down = new Set(cut.map(([src, dst]) => `${src} ${dst}`));
  const linked = (a, b) => !down.has(`${a} ${b}`) || !down.has(`${b} ${a}`);
  const left = new Set(core.map(({ id }) => id));
  let largest = [];
  for (const first of left) {
    const group = [first];
    left.delete(first);
    for (const member of group)
      for (const other of left) if (linked(member, other) && left.delete(other)) group.push(other);
    if (group.length > largest.length) largest = group;
  }
  return new Set(
    nodes
      .map(({ id }) => id)
      .filter((id) => !largest.some((member) => member === id || linked(id, member))),
  );
}
