// The bottleneck with its demand and capacity, and the components that are blocked on it; see readings.js.

import { drainRate, isUneven, startRate } from "./component_readings.js";
import { ratio, total } from "./figures.js";

/** The values of the column `bottleneck_resource`. */
export const RESOURCES = ["cores", "threads", "connections", "concurrency", "deliveries", "rate_limit", "scaling", "paused", "unreachable", "down", "account", "memory", "streams", "single_flight", "slow", "errors", "network", "deadlock"];
const POOLS = ["threads", "connections", "concurrency", "deliveries", "memory"];
const THROTTLES = ["rate_limit", "scaling", "streams", "account"];
export const FULL = 0.9;
/** The share of its threads that have to wait for something for a component to be blocked on that. */
const BLOCKED = 1 / 3;

/** The bottleneck, or null. Also sets `blocked_on` in `readings`, a Map by name. */
export function findBottleneck(row, components, readings) {
  const saturated = Boolean(row.diagnosis("saturated"));
  const found = row.meta && !row.window_ns ? undefined : components[row.diagnosis("bottleneck")];
  const leading = saturated && found ? callersOf(found) : new Set();
  for (const component of components) readings.get(component.name).blocked_on = blockedOn(row, component, readings, found, leading);
  if (!found) return null;
  const resource = RESOURCES[row.diagnosis("bottleneck_resource")];
  return {
    component: found.name, resource, saturated, queued_at: components[row.diagnosis("queued_at")]?.name ?? null,
    awaited: resource !== "deliveries" && [...callersOf(found)].some(({ kind }) => kind === "clients"),
    demand: row.window_ns ? demandOf(row, found, readings) : null, capacity: row.window_ns ? capacityOf(row, found, resource, readings.get(found.name)) : null,
  };
}

/** A component and those that wait for it, directly or through others. Nobody waits for what is behind a queue, except the queue. */
function callersOf(component) {
  const found = new Set([component]);
  for (const callee of found) if (callee === component || callee.kind !== "queue") for (const { source } of callee.incoming) found.add(source);
  return found;
}

function blockedOn(row, component, readings, bottleneck, leading) {
  const { index, kind, outgoing } = component;
  const { stalled, threads, function: pool } = readings.get(component.name);
  if (kind === "clients") return null;
  if (!row.meta) return leading.has(component) && component !== bottleneck && threads && threads.used >= FULL * threads.limit ? bottleneck.name : null;
  const open = (link) => row.count("link_open", link.index);
  const used = threads?.used ?? pool?.busy ?? 0;
  const isFull = used > 0 && row.value("pool_utilisation", index) >= FULL;
  const isDeadlocked = () => stalled && readings.get(bottleneck.name).stalled && callersOf(component).has(bottleneck);
  const waiting = total(outgoing.filter(({ target }) => leading.has(target) && (target.kind !== "queue" || target === bottleneck)), open);
  if (component !== bottleneck && (isFull || stalled) && waiting > 0 && waiting >= BLOCKED * used && !isDeadlocked()) return bottleneck.name;
  const [longest] = stalled ? outgoing.filter((link) => open(link) > 0 && readings.get(link.target.name).stalled).sort((a, b) => open(b) - open(a)) : [];
  return longest?.target.name ?? null;
}

/** The calls per second that would reach the bottleneck if the queues before it and the components that are blocked on it passed on
 *  all that they get. */
function demandOf(row, bottleneck, readings) {
  const factors = new Map();
  const demand = ({ incoming }, column = "link_sent") => total(incoming, ({ index, source }) => row.rate(column, index) * factor(source));
  const factor = (component) => {
    if (!factors.has(component)) {
      factors.set(component, 1); // for calls back into it
      const { kind, rate, blocked_on, queued } = readings.get(component.name);
      const passed = blocked_on === bottleneck.name || (kind === "queue" && queued > 0) ? startRate(row, component) : rate;
      if (kind !== "clients" && component !== bottleneck && passed > 0) factors.set(component, Math.max(1, demand(component) / passed));
    }
    return factors.get(component);
  };
  return demand(bottleneck) + demand(bottleneck, "link_attack");
}

/** By the utilisation law: what it completes, divided by the utilisation of the resource. Null for faults and for causes such as errors. */
function capacityOf(row, component, resource, { instances }) {
  const completed = resource === "deliveries" ? drainRate(row, component) : row.value("completed", component.index);
  if (!completed || isUneven(row, component, instances)) return null;
  if (resource === "cores" || POOLS.includes(resource)) return ratio(completed, row.value(resource === "cores" ? "utilisation" : "pool_utilisation", component.index));
  return THROTTLES.includes(resource) ? completed : null;
}
