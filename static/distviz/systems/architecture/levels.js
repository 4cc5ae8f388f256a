// Reads an architecture's samples: the current levels of its instances.

import { lastSample } from "../../trace/gauges.js";

// node -> its copy with the latest levels; an identical object is not redrawn
const latest = new WeakMap();

/**
 * `nodes` with the levels of the last sample up to `t_ns`, which is the sample that the gauges use.
 */
export function withLevels(nodes, trace, t_ns) {
  const { samples, levels, row } = lastSample(trace, t_ns) ?? {};
  if (!levels?.busy.length) return nodes;
  const width = levels.busy.length / samples.t_ns.length;
  return nodes.map((node, index) => {
    const at = (name) => levels[name]?.[row * width + index];
    const now = [
      ["waiting", at("waiting") + at("outside")],
      ["idle", at("environments") - at("busy")],
      ...["busy", "taken", "environments", "dead_letters", "pending"].map((name) => [
        name,
        at(name),
      ]),
    ].filter(([name, level]) => name in node.fields && Number.isFinite(level));
    const before = latest.get(node) ?? node;
    if (now.some(([name, level]) => before.fields[name] !== level))
      latest.set(node, { ...node, fields: { ...node.fields, ...Object.fromEntries(now) } });
    return latest.get(node) ?? node;
  });
}
