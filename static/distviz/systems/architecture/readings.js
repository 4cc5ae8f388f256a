// The live figures of an architecture at one instant, for the picture, the inspector and
// the status line.
//
// `readingsAt(store, t_ns)` returns the figures of the last sample up to `t_ns`, or null if its
// segment is missing. It returns the same object until the sample changes; do not modify it. Rates
// are per second over the last `window_ns`, shares are 0..1, and counts (queued, threads,
// environments) are those at `at_ns`. Any number is null if it is unknown: a p99 without responses,
// or a figure that an older run did not record. Attack traffic appears only in `attack_rate`,
// `exhausted` and the use of resources.
//
// { at_ns, window_ns,
//   goodput: {offered, served, failed, share, p99_ms,
//                              real users only; offered = served + failed: the requests that ended
//     sent,                    the requests that began; more than `offered` while a queue grows.
//                              `share` is 0 while all of them hang
//     requests: [{name, served, failed}],     by request type
//     reasons: [{reason: "throttled" | "rejected" | "dropped" | "timeout" | "error" | "down" |
//       "circuit_open" | "pool_timeout", component, rate}]}     largest first
//   cost_per_h,
//   bottleneck: null | {component, resource, saturated, demand, capacity, queued_at: name | null,
//                              mark it only if `saturated`
//     target,                  of the link, if `resource` is "connection_pool", or null;
//                              demand and capacity are then that link's
//     awaited},                false if it is behind a queue, so that it cannot be
//                              why requests fail
//   components: Map(name -> {  in diagram order
//     kind, rate: of the calls sent to it, p99_ms: of its successful calls,
//     served, failed, pending (clients):
//                              the rates of its outcomes, and its requests without a response,
//     errors,                  the SHARE of its calls that fail, rejections included
//     rejected,                the RATE of calls that it rejects or throttles itself
//     attack_rate, utilisation, resource: "cores" | "concurrency" | null,
//     queued, queue_limit, wait_ms,
//     uneven,                  nearly all of a service's queue is at one of its running instances
//     of_busiest,              `utilisation` is that of the busiest instance, not the mean
//     threads: null | {used, limit}, blocked_on: name | null,
//     queued_for_connection,   the part of `queued` that waits for a connection of one of its pools
//     connections: null | {open, limit, wanted},
//                              a database with max_connections and pools; idle connections count
//     stalled,                 it holds calls and completes none (paused, deadlocked):
//                              never draw it as healthy
//     instances: [{id, state: "up" | "paused" | "down" | "starting" | "draining" | "off",
//       slow, primary, full, stalled, queued, error_share: of the action `errors`,
//       condition: null | "cold" | "unready" | "restarting"}],
//     latency: null | {mean_ms, queue_ms, work_ms, downstream: [{component, ms}],
//       pools: the same, for waits for a connection},
//     hit_share (cache), dead_letters (queue),
//     backlog (queue): its unfinished messages, queued or in progress,
//     function: null | {limit, busy, starting, idle, cold_starts, cold_per_s, warm_per_s,
//       throttled_per_s, cost, cost_per_h, needed, needed_for: the rate that needs it,
//       duration_ms, waited_per_s},
//                              busy excludes starting; cold_starts and cost are totals so far;
//                              waited: for another call's environment
//     attack: null | {type: "syn_flood" | "slowloris" | "rapid_reset" | "credential_stuffing" |
//       "flood"},              on hostile clients
//     exhausted: null | {resource: "syn_backlog" | "connections" | "threads" | "cpu", limit,
//       attacker, users, dropped_share, dropped_per_s, full, type}
//                              on the component under attack;
//                              attacker, users: how much of `limit` each holds
//     harm: null | {forgeries, forged_reads, stolen_requests, duplicates}
//                              totals so far: forged messages that it accepted, forged values that
//                              it got accepted, its requests that a stolen token let in, and side
//                              effects that it repeated
//   }),
//   links: [{source, target, rate: legitimate attempts, retries: RATE, errors: SHARE,
//     rejected: RATE, attack_rate,
//     breaker: null | "closed" | "open" | "half_open",
//     pool: null | {size, per_instance, open, used, queued, utilisation, wait_ms, timeouts: RATE,
//                              all running instances together
//       sent_errors,           the SHARE that fails of the attempts that got a connection
//       starved}}],            instances to which the database refuses connections
//   threats: [{type: "spoofing" | "tampering" | "replay" | "byzantine" | "stolen_tokens",
//     link: null | {source, target}, component: null | name, active}] }

import { markAttacks, markHarm, threatsAt } from "./attacks.js";
import { findBottleneck } from "./blocking.js";
import {
  componentReading,
  diagramOf,
  linkReading,
  stalledComponents,
} from "./component_readings.js";
import { figuresAt, sampleTime, total } from "./figures.js";
import { goodputOf } from "./goodput.js";

const diagrams = new WeakMap(); // segment -> diagramOf(it)
const latest = new WeakMap(); // store -> {segment, key, readings}

export function readingsAt(store, t_ns) {
  const segment = store.segment(store.shownAt(t_ns));
  if (!segment) return null;
  const [health, actions] = [segment.tables.health, segment.tables.actions].map((rows = []) =>
    rows.filter(({ at_ns }) => at_ns <= t_ns),
  );
  const key = `${sampleTime(store, segment, t_ns)} ${health.length} ${actions.length}`;
  const last = latest.get(store);
  if (last?.segment !== segment || last.key !== key)
    latest.set(store, {
      segment,
      key,
      readings: read(store, segment, t_ns, changesOf(health, actions, segment.keyframe.nodes)),
    });
  return latest.get(store).readings;
}

/**
 * Map(instance id -> {state, slow, error_share}).
 * A fault shows at once, and not only at the next sample.
 */
function changesOf(health, actions, nodes) {
  const changes = new Map();
  for (const { node, state } of health) changes.set(node, { state });
  for (const { kind, target, params, refused } of actions) {
    const change =
      !refused &&
      (kind === "slower"
        ? { slow: params.factor > 1 }
        : kind === "errors" && { error_share: params.share });
    if (change)
      for (const { id, role } of nodes)
        if (target === id || target === role) changes.set(id, { ...changes.get(id), ...change });
  }
  return changes;
}

function read(store, segment, t_ns, changes) {
  if (!diagrams.has(segment)) diagrams.set(segment, diagramOf(segment, store.config));
  const diagram = diagrams.get(segment);
  const row = figuresAt(store, segment, t_ns);
  const stalled = stalledComponents(row, diagram.components);
  const components = new Map(
    diagram.components.map((component) => [
      component.name,
      componentReading(row, component, changes, stalled.has(component)),
    ]),
  );
  const links = diagram.links.map((link) => linkReading(row, link));
  markAttacks(row, diagram.components, components);
  markHarm(row, store.config, diagram.components, components);
  return {
    at_ns: row.at_ns,
    window_ns: row.window_ns,
    goodput: goodputOf(row, diagram.components, components),
    cost_per_h: total(diagram.components, ({ name, part }) =>
      costPerHour(part, components.get(name)),
    ),
    bottleneck: findBottleneck(row, diagram.components, components),
    components,
    links,
    threats: threatsAt(store.config, links, row.at_ns),
  };
}

/** An instance is paid for unless it is switched off. */
function costPerHour({ price = 0 }, reading) {
  return reading.function
    ? reading.function.cost_per_h
    : price * reading.instances.filter(({ state }) => state !== "off").length;
}
