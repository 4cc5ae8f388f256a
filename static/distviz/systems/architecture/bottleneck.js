// Finds an architecture's bottleneck at a given time, and the queue in front of it.

import { number } from "../../lib/format.js";
import { DEGRADED, FAILED, cause, finding } from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { lastSample } from "../../trace/gauges.js";
import { latched, sampled, switched, windowOf } from "../../trace/progress.js";

/** The values of the column `bottleneck_resource`. */
const RESOURCES = ["cores", "threads", "connections", "concurrency", "deliveries", "rate_limit", "scaling", "paused", "unreachable", "down", "account", "memory", "streams", "single_flight", "slow", "errors", "network"];
/** Causes that are not a lack of capacity. */
const FAILING = ["slow", "errors", "network"];
const LONG = 20; // queued requests, and at least three for each core
const BUSY = 0.9;
/** Linux drops a half-open connection after this many seconds. A gateway with this timeout models the SYN backlog. */
const SYN_TIMEOUT_S = 63;

/** A component's display name. */
export const displayName = (name) => name.replaceAll("_", " ");

/** [{name, kind, asks, places: instance indices, cores}] in diagram order. */
export function componentsOf(nodes) {
  const found = new Map();
  nodes.forEach(({ role, fields: { kind, asks, cores } }, index) => {
    if (!found.has(role)) found.set(role, { name: role, kind, asks, places: [], cores: 0 });
    found.get(role).places.push(index);
    found.get(role).cores += kind === "function" || kind === "queue" ? 0 : cores ?? 0;
  });
  return [...found.values()];
}

/** The sum of the columns `names` of `levels` over a component's instances, in one sample. */
function levelOf({ samples, levels, row }, { places }, ...names) {
  const width = levels.busy.length / samples.t_ns.length;
  return places.reduce((sum, index) => names.reduce((all, name) => all + levels[name][row * width + index], sum), 0);
}

/** {at: the component with the longest queue, count, depth: its length relative to the threshold for a long queue}. */
function longestQueue(sample, components) {
  const queues = components.filter(({ kind }) => kind !== "clients").map((at) => ({ at, count: sample ? levelOf(sample, at, "waiting", "outside") : 0 }));
  return queues.map((queue) => ({ ...queue, depth: queue.count / Math.max(LONG, 3 * queue.at.cores) })).sort((a, b) => b.depth - a.depth)[0];
}

/** The saturated {component, resource, refused: rejection rate, queuedAt: where requests queue for it}, or null. Older engines did not
 *  record it; for them it is the last component downstream of the queue whose cores were busy in all recent samples. */
function saturatedAt(store, t_ns, components, queue) {
  const { levels, row } = lastSample(store, t_ns) ?? {};
  if (levels?.saturated) {
    return levels.saturated[row] ? { component: components[levels.bottleneck[row]], resource: RESOURCES[levels.bottleneck_resource[row]], refused: levels.refused_share[row],
      queuedAt: components[levels.queued_at[row]] } : null;
  }
  const recent = Array.from({ length: 10 }, (_, back) => lastSample(store, t_ns - (back * windowOf(store)) / 20)).filter(Boolean);
  const behind = new Set([queue.at]);
  for (const { asks } of behind) for (const component of components) if (asks.includes(component.name)) behind.add(component);
  const component = [...behind].findLast((candidate) => candidate.cores > 0 && recent.length > 0 && recent.reduce((sum, sample) => sum + levelOf(sample, candidate, "busy"), 0) >= BUSY * candidate.cores * recent.length);
  return component ? { component, resource: "cores", refused: 0, queuedAt: queue.at } : null;
}

/** The findings about queues and limits. `failing`: whether clients' requests fail. */
export function bottleneckFindings({ frame: { t_ns, nodes }, run, store }, failing) {
  const components = componentsOf(nodes);
  const queue = longestQueue(lastSample(store, t_ns), components);
  if (!queue) return [];
  const saturated = saturatedAt(store, t_ns, components, queue);
  const window_ns = windowOf(store);
  const depth = (at_ns) => longestQueue(lastSample(store, at_ns), components).depth;
  const long = queue.count > 0 && (queue.depth >= 3 || latched(store, t_ns, (at_ns) => switched(Math.min(depth(at_ns), depth(at_ns - window_ns / 2)) >= 1 || depth(at_ns) >= 3, depth(at_ns) < 0.4)));
  const full = failing && fullGateway(nodes, run);
  const named = FAILING.includes(saturated?.resource) && (failing || long);
  const refusing = failing && saturated?.refused > 0 && !(long && saturated.resource === "cores"); // reported as a backlog instead
  return [full || ((named || refusing) && limit(saturated)), long && backlog(store, t_ns, queue, saturated, depth)];
}

/** A long queue. It counts as an overload from when it grows until it drains. */
function backlog(store, t_ns, { at, count }, saturated, depth) {
  const growing = latched(store, t_ns, (at_ns) => {
    const [now, before, earlier, earliest] = [0, 1, 2, 3].map((windows) => sampled(store, "waiting", at_ns - windows * windowOf(store)) || 0);
    const draining = now < 0.6 * earlier || (now < before && before < earlier && earlier < earliest);
    return switched(depth(at_ns) >= 3 && now > before && before > earlier && now > 1.1 * earliest, depth(at_ns) < 1.5 || draining);
  });
  const working = [saturated?.component, saturated?.queuedAt].includes(at) && !["paused", "unreachable", "down", ...FAILING].includes(saturated.resource);
  const values = { count: number(count), at: displayName(at.name), component: saturated && displayName(saturated.component.name) };
  const queued = saturated?.resource === "unreachable" && saturated.component === at ? tn("{count} request to {at} is hanging", "{count} requests to {at} are hanging", count, values)
    : at.kind === "queue" ? tn("{count} message is queued in {at}", "{count} messages are queued in {at}", count, values)
    : tn("{count} request is queued at {at}", "{count} requests are queued at {at}", count, values);
  const fact = !working ? queued
    : saturated.component === at && at.kind !== "queue" ? tn("{at} is saturated, with {count} request queued", "{at} is saturated, with {count} requests queued", count, values)
      : [t("{component} is saturated", values), at.kind === "service" ? t("{queued}, whose threads are blocked on downstream calls", { queued }) : queued].join(t("; "));
  return finding(growing ? FAILED : DEGRADED, fact, { isCause: true, label: growing ? (working ? t("Overload") : t("Growing backlog")) : undefined });
}

function limit({ component, resource }) {
  const values = { component: displayName(component.name) };
  const facts = {
    concurrency: () => t("{component} is at its concurrency limit and is throttling calls", values),
    account: () => t("the account concurrency limit has been reached, with {component} using the largest share, and invocations are being throttled", values),
    scaling: () => t("{component} cannot scale fast enough and is throttling invocations", values),
    rate_limit: () => t("{component} has hit a rate limit and is throttling calls", values),
    connections: () => t("{component} is out of connections and is rejecting calls", values),
    threads: () => t("{component} is out of threads and is rejecting calls", values),
    memory: () => t("{component} is out of memory and is rejecting calls", values),
    streams: () => t("{component} is at its stream limit and is rejecting calls", values),
    slow: () => t("{component} is too slow, so calls time out", values),
    network: () => t("calls are timing out because of network delay to {component}", values),
    errors: () => t("calls fail at {component}", values),
    cores: () => t("{component} is saturated and is rejecting calls", values),
  };
  return resource in facts && cause(facts[resource]());
}

function fullGateway(nodes, { config }) {
  const full = nodes.find(({ state, fields }) => fields.kind === "gateway" && state === "up" && fields.taken >= BUSY * fields.threads);
  if (!full) return null;
  const { header_s, cookies } = config.parts.find(({ name }) => name === full.role);
  const values = { component: displayName(full.role), count: number(full.fields.taken), all: number(full.fields.threads) };
  if (cookies) return null;
  return cause(header_s === SYN_TIMEOUT_S && config.parts.some(({ stalls }) => stalls) ? t("the SYN backlog of {component} is full ({count} of {all})", values)
    : t("{component} is out of connections ({count} of {all} in use)", values));
}
