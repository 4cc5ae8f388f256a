// Reads an architecture's samples: the current levels of its instances and the recent latency breakdown.

import { lastSample } from "../../trace/gauges.js";

export const SPENT = 4; // columns per component: queueing, service, network, wasted work

const latest = new WeakMap(); // node -> its copy with the latest levels; an identical object is not redrawn

/** `nodes` with the levels of the last sample up to `t_ns`, which is the sample that the gauges use. */
export function withLevels(nodes, trace, t_ns) {
  const { samples, levels, row } = lastSample(trace, t_ns) ?? {};
  if (!levels?.busy.length) return nodes;
  const width = levels.busy.length / samples.t_ns.length;
  return nodes.map((node, index) => {
    const at = (name) => levels[name]?.[row * width + index];
    const now = [
      ["waiting", at("waiting") + at("outside")], ["idle", at("environments") - at("busy")],
      ...["busy", "taken", "environments", "dead_letters", "pending"].map((name) => [name, at(name)]),
    ].filter(([name, level]) => name in node.fields && Number.isFinite(level));
    const before = latest.get(node) ?? node;
    if (now.some(([name, level]) => before.fields[name] !== level)) latest.set(node, { ...node, fields: { ...node.fields, ...Object.fromEntries(now) } });
    return latest.get(node) ?? node;
  });
}

function sampleRow(samples, t_ns) {
  let row = -1;
  while (row + 1 < (samples?.t_ns.length ?? 0) && samples.t_ns[row + 1] <= t_ns) row += 1;
  return row;
}

/** The index of the bottleneck component at the last sample up to `t_ns`; null if there is none, undefined if the run does not record
 *  it. */
export function saturatedAt(trace, t_ns) {
  const { levels, row } = lastSample(trace, t_ns) ?? {};
  if (!levels?.saturated) return undefined;
  return levels.saturated[row] ? levels.bottleneck[row] : null;
}

/** Each component's share of request latency in the `span_ns` before `t_ns`, largest first: [{part: its index, share, most: its largest
 *  column}]. */
export function latencySharesAt(trace, t_ns, span_ns) {
  const [now, before] = [t_ns, Math.max(0, t_ns - span_ns)].map((at) => latencyUpTo(trace, at));
  if (!now) return [];
  const spent = (component, column) => now[component * SPENT + column] - (before?.[component * SPENT + column] ?? 0);
  const components = [];
  for (let component = 0; component < now.length / SPENT; component += 1) {
    const own = { part: component, sum: 0, most: 0 };
    for (let column = 0; column < SPENT; column += 1) {
      own.sum += spent(component, column);
      if (spent(component, column) > spent(component, own.most)) own.most = column;
    }
    components.push(own);
  }
  const whole = components.reduce((all, { sum }) => all + sum, 0);
  if (!(whole > 0)) return [];
  return components.map(({ part: component, sum, most }) => ({ part: component, share: sum / whole, most })).sort((a, b) => b.share - a.share);
}

function latencyUpTo(trace, t_ns) {
  const number = trace.shownAt(t_ns);
  const row = sampleRow(trace.segment(number)?.tables.samples, t_ns);
  const { samples, levels } = trace.segment(row < 0 ? number - 1 : number)?.tables ?? {}; // a segment has no sample at its very start
  if (!levels?.blame_ms.length) return null;
  const each = levels.blame_ms.length / samples.t_ns.length;
  const at = row < 0 ? samples.t_ns.length - 1 : row;
  return levels.blame_ms.subarray(at * each, (at + 1) * each);
}
