// The live figures of an architecture at one instant, for the picture, the inspector and the status line.
//
// `readingsAt(store, t_ns)` returns the figures of the last sample up to `t_ns`, or null if its segment is missing. It returns the same
// object until the sample changes; do not modify it. Rates are per second over the last `window_ns`, shares are 0..1, and counts
// (queued, threads, environments) are those at `at_ns`. Any number is null if it is unknown: a p99 without responses, or a figure that an
// older run did not record. Attack traffic appears only in `attack_rate`, `exhausted` and the use of resources.
//
// { at_ns, window_ns,
//   goodput: {offered, served, failed, share, p99_ms,          real users only; offered = served + failed
//     reasons: [{reason: "throttled" | "rejected" | "dropped" | "timeout" | "error" | "down", component, rate}]}    largest first
//   cost_per_h,
//   bottleneck: null | {component, resource, saturated, demand, capacity},     mark it only if `saturated`
//   components: Map(name -> {                                  in diagram order
//     kind, rate, p99_ms,
//     errors,                  the SHARE of its calls that fail, rejections included
//     rejected,                the RATE of calls that it rejects or throttles itself
//     attack_rate, utilisation, resource: "cores" | "concurrency" | null, queued, queue_limit, wait_ms,
//     threads: null | {used, limit}, blocked_on: name | null,
//     stalled,                 it holds calls and completes none (paused, deadlocked): never draw it as healthy
//     instances: [{id, state: "up" | "paused" | "down" | "starting" | "draining" | "off", slow, primary, stalled}],
//     latency: null | {mean_ms, queue_ms, work_ms, downstream: [{component, ms}]},
//     hit_share (cache), backlog, dead_letters (queue),
//     function: null | {limit, busy, starting, idle, cold_starts, cold_per_s, warm_per_s, throttled_per_s, cost, cost_per_h, needed},
//                              busy excludes starting; cold_starts and cost are totals so far
//     attack: null | {type: "syn_flood" | "slowloris" | "rapid_reset" | "credential_stuffing" | "flood"},     on hostile clients
//     exhausted: null | {resource: "syn_backlog" | "connections" | "threads" | "cpu", limit, attacker, users, dropped_share,
//       dropped_per_s}         on the component under attack; attacker, users: how much of `limit` each holds
//   }),
//   links: [{source, target, rate: legitimate attempts, retries: RATE, errors: SHARE, rejected: RATE, attack_rate,
//     breaker: null | "closed" | "open" | "half_open"}],
//   threats: [{type: "spoofing" | "tampering" | "replay" | "byzantine" | "stolen_tokens", link: null | {source, target},
//     component: null | name, active}] }

import { lastSample } from "../../trace/gauges.js";

let cached = {};

export function readingsAt(store, t_ns) {
  const segment = store.segment(store.shownAt(t_ns));
  if (!segment) return null;
  const sample = lastSample(store, t_ns);
  const at_ns = sample?.samples.t_ns[sample.row] ?? segment.from_ns;
  if (cached.store !== store || cached.at_ns !== at_ns) cached = { store, at_ns, readings: read(segment, sample, at_ns) };
  return cached.readings;
}

function read({ keyframe: { nodes } }, sample, at_ns) {
  const components = new Map();
  const links = [];
  nodes.forEach(({ id, role, state, fields }, index) => {
    if (!components.has(role)) {
      const utilisation = sample?.levels.utilisation?.[(sample.row * sample.levels.utilisation.length) / sample.samples.t_ns.length + components.size];
      components.set(role, {
        kind: fields.kind, rate: null, p99_ms: null, errors: null, rejected: null, attack_rate: null, utilisation: utilisation >= 0 ? utilisation : null, resource: "cores", queued: 0,
        queue_limit: null, wait_ms: null, threads: null, blocked_on: null, stalled: false, instances: [], latency: null, hit_share: null, backlog: null, dead_letters: null, function: null,
        attack: null, exhausted: null,
      });
      links.push(...fields.asks.map((target) => ({ source: role, target, rate: null, retries: null, errors: null, rejected: null, attack_rate: null, breaker: null })));
    }
    const at = (name) => sample?.levels[name][sample.row * nodes.length + index] ?? 0;
    components.get(role).queued += at("waiting") + at("outside");
    components.get(role).instances.push({ id, state, slow: fields.slower > 1, primary: fields.leads === true, stalled: false });
  });
  const goodput = { offered: null, served: null, failed: null, share: null, p99_ms: null, reasons: [] };
  return { at_ns, window_ns: 2e9, goodput, cost_per_h: null, bottleneck: null, components, links, threats: [] };
}
