// The bottleneck with its demand and capacity, and the components that are blocked on it;
// see readings.js.

import { drainRate, startRate } from "./component_readings.js";
import { ratio, total } from "./figures.js";

/** The values of the column `bottleneck_resource`. */
export const RESOURCES = [
  "cores",
  "threads",
  "connections",
  "concurrency",
  "deliveries",
  "rate_limit",
  "scaling",
  "paused",
  "unreachable",
  "down",
  "account",
  "memory",
  "streams",
  "single_flight",
  "slow",
  "errors",
  "network",
  "deadlock",
  "connection_pool",
  "max_connections",
];
const POOLS = ["threads", "connections", "concurrency", "deliveries", "memory"];
const THROTTLES = ["rate_limit", "scaling", "streams", "account"];
export const FULL = 0.9;
/**
 * The share of its threads that have to wait for something for a component to be blocked on that.
 */
const BLOCKED = 1 / 3;

/** The bottleneck, or null. Also sets `blocked_on` in `readings`, a Map by name. */
export function findBottleneck(row, components, readings) {
  const saturated = Boolean(row.diagnosis("saturated"));
  const found = row.meta && !row.window_ns ? undefined : components[row.diagnosis("bottleneck")];
  const upstream = saturated && found ? callersOf(found) : new Set();
  for (const component of components)
    readings.get(component.name).blocked_on = blockedOn(row, component, readings, found, upstream);
  if (!found) return null;
  const resource = RESOURCES[row.diagnosis("bottleneck_resource")];
  const target = components[row.diagnosis("bottleneck_target") ?? -1];
  const link =
    row.meta &&
    found.outgoing.find(
      (outgoing) => outgoing.target === target && row.count("link_pool_limit", outgoing.index) > 0,
    );
  const capacity = () =>
    link
      ? poolCapacity(row, link, resource, readings)
      : capacityOf(row, found, resource, readings.get(found.name));
  return {
    component: found.name,
    resource,
    saturated,
    target: link ? target.name : null,
    queued_at: components[row.diagnosis("queued_at")]?.name ?? null,
    awaited:
      resource !== "deliveries" && [...callersOf(found)].some(({ kind }) => kind === "clients"),
    demand: row.window_ns ? demandOf(row, found, link, readings) : null,
    capacity: row.window_ns ? capacity() : null,
  };
}

/**
 * A component and those that wait for it, directly or through others.
 * Nobody waits for what is behind a queue, except the queue.
 */
function callersOf(component) {
  const found = new Set([component]);
  for (const callee of found)
    if (callee === component || callee.kind !== "queue")
      for (const { source } of callee.incoming) found.add(source);
  return found;
}

/**
 * The name of the component for which `component` waits, or null.
 * `upstream`: the bottleneck and its callers if it is saturated, and otherwise empty.
 */
function blockedOn(row, component, readings, bottleneck, upstream) {
  if (component.kind === "clients") return null;
  const reading = readings.get(component.name);
  if (!row.meta) {
    // A run without figures does not record for what the threads wait.
    const isCaller = upstream.has(component) && component !== bottleneck;
    const isFull = reading.threads && reading.threads.used >= FULL * reading.threads.limit;
    return isCaller && isFull ? bottleneck.name : null;
  }
  const isBlocked =
    component !== bottleneck && waitsForBottleneck(row, component, reading, bottleneck, upstream);
  // In a deadlock each names the next, so that the status line can follow the cycle.
  if (isBlocked && !isDeadlockedWith(bottleneck, component, readings)) return bottleneck.name;
  return reading.stalled ? mostAwaitedStalled(row, component, readings) : null;
}

/** Whether the calls that lead to the bottleneck have used up a connection pool or the threads. */
function waitsForBottleneck(row, { index, outgoing }, reading, bottleneck, upstream) {
  const towards = outgoing.filter(({ target }) => upstream.has(target));
  if (towards.some((link) => lacksConnections(row, link))) return true;

  const used = reading.threads?.used ?? reading.function?.busy ?? 0;
  const isFull = used > 0 && row.value("pool_utilisation", index) >= FULL;
  if (!isFull && !reading.stalled) return false;
  // A queue responds at once, whatever happens behind it.
  const awaited = towards.filter(({ target }) => target.kind !== "queue" || target === bottleneck);
  const waiting = total(awaited, (link) => unfinishedCalls(row, link));
  return waiting > 0 && waiting >= BLOCKED * used;
}

function lacksConnections(row, { index }) {
  return (
    row.count("link_pool_queued", index) > 0 && row.value("link_pool_utilisation", index) >= FULL
  );
}

/** The calls on a link that are under way or wait for a connection. */
function unfinishedCalls(row, { index }) {
  return row.count("link_open", index) + row.count("link_pool_queued", index);
}

/** Whether both are stalled, and the bottleneck in turn waits for `component`. */
function isDeadlockedWith(bottleneck, component, readings) {
  const areStalled = [component, bottleneck].every(({ name }) => readings.get(name).stalled);
  return areStalled && callersOf(component).has(bottleneck);
}

/** The name of the stalled callee to which a component has most unfinished calls, or null. */
function mostAwaitedStalled(row, { outgoing }, readings) {
  const calls = (link) => unfinishedCalls(row, link);
  const stuck = outgoing.filter(
    (link) => calls(link) > 0 && readings.get(link.target.name).stalled,
  );
  const [worst] = stuck.sort((a, b) => calls(b) - calls(a));
  return worst?.target.name ?? null;
}

/**
 * The calls per second that would reach the bottleneck if the queues before it and the
 * components that are blocked on it passed on all that they get. `link`: the one whose
 * connection pool it is, if any.
 */
function demandOf(row, bottleneck, link, readings) {
  const factors = new Map();
  // The growth of a pool's queue and the factor of its caller both estimate the calls that
  // are held back.
  const wanted = (column, index, times) =>
    Math.max(
      row.rate(column, index) * times,
      column === "link_sent" ? row.rate(column, index) + row.rate("link_pool_growth", index) : 0,
    );
  const demand = ({ incoming }, column = "link_sent") =>
    total(incoming, ({ index, source }) => wanted(column, index, factor(source)));
  const factor = (component) => {
    if (!factors.has(component)) {
      factors.set(component, 1); // for calls back into it
      const { kind, rate, blocked_on, queued } = readings.get(component.name);
      const passed =
        blocked_on === bottleneck.name || (kind === "queue" && queued > 0)
          ? startRate(row, component)
          : rate;
      if (kind !== "clients" && component !== bottleneck && passed > 0)
        factors.set(component, Math.max(1, demand(component) / passed));
    }
    return factors.get(component);
  };
  if (!link) return demand(bottleneck) + demand(bottleneck, "link_attack");
  const times = Math.max(1, ratio(demand(bottleneck), startRate(row, bottleneck)) ?? 1);
  return wanted("link_sent", link.index, times) + wanted("link_attack", link.index, times);
}

function poolCapacity(row, { index, source }, resource, readings) {
  if (resource !== "connection_pool" || readings.get(source.name).uneven) return null;
  const acquired = row.rate("link_pool_acquired", index) || null;
  return ratio(acquired, row.value("link_pool_utilisation", index));
}

/**
 * By the utilisation law: what it completes, divided by the utilisation of the resource.
 * Null for faults and for causes such as errors.
 */
function capacityOf(row, component, resource, { uneven }) {
  const completed =
    resource === "deliveries" ? drainRate(row, component) : row.value("completed", component.index);
  if (!completed || uneven) return null;
  if (resource === "cores" || POOLS.includes(resource))
    return ratio(
      completed,
      row.value(resource === "cores" ? "utilisation" : "pool_utilisation", component.index),
    );
  return THROTTLES.includes(resource) ? completed : null;
}
