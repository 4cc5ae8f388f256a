// The findings of the status line about an architecture's bottleneck, its queues, and attacks on
// its resources.

import { number, three } from "../../lib/format.js";
import { DEGRADED, FAILED, cause, finding } from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { LONG_AT_COMPONENT, LONG_PER_CORE } from "../../lib/thresholds.js";
import { lastSample } from "../../trace/gauges.js";
import { isDraining, latched, sampled, switched, trendOf, windowOf } from "../../trace/progress.js";
import { RESOURCES } from "./blocking.js";

/** Causes that are not a lack of capacity. */
const FAILING = ["slow", "errors", "network"];
/** Causes with which a component does not work at its capacity, so its queue is no overload. */
const NOT_WORKING = ["paused", "unreachable", "down", "deadlock", ...FAILING];
/** A queue of this depth (see `longestQueue`) is long at once, and a failure if it grows. */
const DEEP = 3;
/** The depths below which that ends. They are lower, so that the status does not flap. */
const ENDS_BELOW = { long: 0.4, growing: 1.5 };
/** These fill up however many cores there are, as in guess_note.py. */
const POOLS = ["threads", "connection_pool", "max_connections"];
const BUSY = 0.9;
/**
 * Below this share of the capacity, demand cannot be called an overload, however long the
 * queue still is.
 */
const EASED = 0.85;
/** The share of a function's calls from which its throttling is worth a clause of its own. */
const THROTTLED = 0.01;

/** A rate as the status line shows it: 0.25, 12.5, 1,200. */
export const rateText = (rate) => (rate >= 10 ? number(rate) : three(rate));

/** [{name, kind, asks, places: instance indices, cores}] in diagram order. */
export function componentsOf(nodes) {
  const found = new Map();
  nodes.forEach(({ role, fields: { kind, asks, cores } }, index) => {
    if (!found.has(role)) found.set(role, { name: role, kind, asks, places: [], cores: 0 });
    found.get(role).places.push(index);
    found.get(role).cores += kind === "function" || kind === "queue" ? 0 : (cores ?? 0);
  });
  return [...found.values()];
}

/** The sum of the columns `names` of `levels` over a component's instances, in one sample. */
function levelOf({ samples, levels, row }, { places }, ...names) {
  const width = levels.busy.length / samples.t_ns.length;
  return places.reduce(
    (sum, index) => names.reduce((all, name) => all + levels[name][row * width + index], sum),
    0,
  );
}

/**
 * {at: the component with the longest queue, count, depth: its length relative to the threshold for
 * a long queue}.
 */
function longestQueue(sample, components) {
  const queues = components
    .filter(({ kind }) => kind !== "clients")
    .map((at) => ({ at, count: sample ? levelOf(sample, at, "waiting", "outside") : 0 }));
  return queues
    .map((queue) => ({
      ...queue,
      depth: queue.count / Math.max(LONG_AT_COMPONENT, LONG_PER_CORE * queue.at.cores),
    }))
    .sort((a, b) => b.depth - a.depth)[0];
}

/**
 * The saturated {component, resource, refused: rejection rate, queuedAt: where requests queue for
 * it, target: of a pool}, or null.
 */
function saturatedAt(store, t_ns, components, queue) {
  const { levels, row } = lastSample(store, t_ns) ?? {};
  if (!levels?.saturated) return inferSaturated(store, t_ns, components, queue);
  if (!levels.saturated[row]) return null;
  return {
    component: components[levels.bottleneck[row]],
    resource: RESOURCES[levels.bottleneck_resource[row]],
    refused: levels.refused_share[row],
    queuedAt: components[levels.queued_at[row]],
    target: components[levels.bottleneck_target?.[row]],
  };
}

/**
 * The same for older engines, which did not record it: the last component downstream of the queue
 * whose cores were busy over the last half window.
 */
function inferSaturated(store, t_ns, components, queue) {
  const times = Array.from({ length: 10 }, (_, back) => t_ns - (back * windowOf(store)) / 20);
  const samples = times.map((at_ns) => lastSample(store, at_ns)).filter(Boolean);
  if (!samples.length) return null;
  const isBusy = (component) => {
    const busy = samples.reduce((sum, sample) => sum + levelOf(sample, component, "busy"), 0);
    return component.cores > 0 && busy >= BUSY * component.cores * samples.length;
  };
  const downstream = new Set([queue.at]);
  // The loop also visits what it adds to the set.
  for (const { asks } of downstream)
    for (const component of components)
      if (asks.includes(component.name)) downstream.add(component);
  const component = [...downstream].findLast(isBusy);
  return component ? { component, resource: "cores", refused: 0, queuedAt: queue.at } : null;
}

/**
 * `failing`: whether clients' requests fail. Returns:
 *
 *   backlog       the finding about a long queue, or null
 *   limits        the causes: an attack, the bottleneck, a throttled function
 *   unexplained   there is a cause, but none that makes requests fail
 */
export function bottleneckFindings({ frame: { t_ns, nodes }, store }, readings, failing) {
  const components = componentsOf(nodes);
  const queue = longestQueue(lastSample(store, t_ns), components);
  if (!queue) return { backlog: null, limits: [] };
  const depthAt = (at_ns) => longestQueue(lastSample(store, at_ns), components).depth;
  const isLong = queue.count > 0 && (queue.depth >= DEEP || hasBeenLong(store, t_ns, depthAt));
  // A saturated resource is not worth a clause while nobody suffers from it.
  if (!failing && !isLong) return { unexplained: false, backlog: null, limits: [] };

  const saturated = saturatedAt(store, t_ns, components, queue);
  const { facts, unexplained } = findLimits(saturated, readings, failing, store.config.parts);
  let backlog = null;
  if (isLong) {
    const isGrowing = hasBeenGrowing(store, t_ns, depthAt);
    backlog = describeBacklog(queue.at, isGrowing, saturated, readings);
  }
  return { unexplained, backlog, limits: facts.map((fact) => cause(fact)) };
}

/** {facts: the clauses of `limits`, unexplained}. An attack replaces its victim's other clause. */
function findLimits(saturated, readings, failing, parts) {
  const components = [...readings.components];
  const facts = [];

  const attacked = components.find(([, { exhausted }]) => exhausted?.full);
  if (attacked) facts.push(attack(...attacked));

  const bottleneck = saturated?.component.name;
  const clause = saturated && bottleneck !== attacked?.[0] && limit(saturated, readings, failing);
  // Clients do not wait for what is behind a queue, so it cannot be why their requests fail.
  const isAside = Boolean(failing && clause && readings.bottleneck?.awaited === false);
  if (clause) {
    const fact = isAside ? t("behind a queue, {fact}", { fact: clause }) : clause;
    facts.push(withGuesses(fact, saturated, parts));
  }

  const hasClause = (name) => clause && name === bottleneck;
  const throttled =
    failing && components.find(([name, reading]) => isThrottled(reading) && !hasClause(name));
  if (throttled) facts.push(t("{component} is throttling calls", { component: throttled[0] }));

  return { facts, unexplained: isAside && !attacked && !throttled };
}

/**
 * The clause about a bottleneck, which says so if its capacity or the load is a guess of an import.
 */
function withGuesses(fact, { component: { name }, resource }, parts) {
  const isGuessed = (part) =>
    part.guessed?.some((option) => option !== "cores" || !POOLS.includes(resource));
  if (resource === "errors") return fact;
  if (parts.some((part) => part.name === name && isGuessed(part)))
    return t("{fact} (based on guessed values for {component})", { fact, component: name });
  return parts.some((part) => part.kind === "clients" && isGuessed(part))
    ? t("{fact} (at a guessed load)", { fact })
    : fact;
}

const isThrottled = ({ kind, rate, rejected }) =>
  kind === "function" && rejected > 0 && rejected >= THROTTLED * rate;

/** A queue that is not deep must also have been long half a window ago, so a burst is ignored. */
function hasBeenLong(store, t_ns, depthAt) {
  const half_ns = windowOf(store) / 2;
  return latched(store, t_ns, (at_ns) => {
    const depth = depthAt(at_ns);
    const hasLasted = depth >= 1 && depthAt(at_ns - half_ns) >= 1;
    return switched(hasLasted || depth >= DEEP, depth < ENDS_BELOW.long);
  });
}

/** True from when the queues have grown for two windows in a row until they drain. */
function hasBeenGrowing(store, t_ns, depthAt) {
  const queuedAt = (at_ns) => sampled(store, "waiting", at_ns) || 0;
  return latched(store, t_ns, (at_ns) => {
    const depth = depthAt(at_ns);
    const trend = trendOf(store, at_ns, queuedAt);
    const { now, before, earlier, earliest } = trend;
    const grows = now > before && before > earlier && now > 1.1 * earliest;
    return switched(depth >= DEEP && grows, depth < ENDS_BELOW.growing || isDraining(trend));
  });
}

/** The finding about the long queue `at` a component. */
function describeBacklog(at, isGrowing, saturated, readings) {
  const isForBottleneck = at === saturated?.component || at === saturated?.queuedAt;
  const lacksCapacity = isForBottleneck && !NOT_WORKING.includes(saturated.resource);
  const { demand, capacity } = readings.bottleneck ?? {};
  const hasEased = lacksCapacity && demand < EASED * capacity;
  const fact = queueClause(at, readings.components.get(at.name).queued, saturated);
  if (!isGrowing || hasEased) return finding(DEGRADED, fact);
  return finding(FAILED, fact, { label: lacksCapacity ? t("Overload") : t("Growing backlog") });
}

function queueClause(at, count, saturated) {
  const values = { count: number(count), at: at.name };
  if (saturated?.resource === "unreachable" && saturated.component === at)
    return tn(
      "{count} request to {at} is hanging",
      "{count} requests to {at} are hanging",
      count,
      values,
    );
  if (at.kind === "queue")
    return tn(
      "{count} message is queued in {at}",
      "{count} messages are queued in {at}",
      count,
      values,
    );
  return tn(
    "{count} request is queued at {at}",
    "{count} requests are queued at {at}",
    count,
    values,
  );
}

/** The clause about the bottleneck; none for a fault, which has its own. */
function limit(
  { component: { name }, resource, refused, target },
  { bottleneck, components },
  failing,
) {
  const isKnown = bottleneck?.component === name && bottleneck.capacity !== null;
  const values = {
    component: name,
    demand: isKnown && rateText(bottleneck.demand),
    capacity: isKnown && rateText(bottleneck.capacity),
  };
  const short = (what) =>
    isKnown
      ? t("the bottleneck is {component}: demand {demand} req/s, capacity {capacity} req/s", {
          ...values,
          component: what,
        })
      : t("the bottleneck is {component}", { component: what });
  const refusing = failing && refused > 0;
  const facts = {
    cores: () => short(name),
    threads: () => short(t("the thread pool of {component}", values)),
    connections: () => short(t("the connection limit of {component}", values)),
    connection_pool: () =>
      short(
        t("the connection pool from {component} to {target}", { ...values, target: target.name }),
      ),
    max_connections: () => {
      const { wanted, limit: allowed } = components.get(name).connections;
      return t(
        "{component} is out of connections: the pools want {wanted}, and max_connections is {limit}",
        { ...values, wanted: number(wanted), limit: number(allowed) },
      );
    },
    memory: () => short(t("the memory of {component}", values)),
    deliveries: () => short(t("the delivery concurrency of {component}", values)),
    concurrency: () =>
      refusing
        ? t("{component} is at its concurrency limit and is throttling calls", values)
        : short(t("the concurrency limit of {component}", values)),
    account: () =>
      refusing
        ? t(
            "the account concurrency limit has been reached, with {component} using the largest share, and invocations are being throttled",
            values,
          )
        : short(name),
    scaling: () =>
      refusing
        ? t("{component} cannot scale fast enough and is throttling invocations", values)
        : short(name),
    rate_limit: () =>
      refusing
        ? t("{component} has hit a rate limit and is throttling calls", values)
        : short(name),
    streams: () => t("{component} is at its stream limit and is rejecting calls", values),
    single_flight: () => short(name),
    slow: () => t("{component} is too slow, so calls time out", values),
    network: () => t("calls are timing out because of network delay to {component}", values),
    errors: () => t("calls fail at {component}", values),
  };
  return facts[resource]?.();
}

function attack(component, { exhausted: { type, resource, limit: all }, threads }) {
  const names = {
    syn_flood: t("a SYN flood"),
    slowloris: t("a Slowloris attack"),
    rapid_reset: t("an HTTP/2 Rapid Reset attack"),
    credential_stuffing: t("credential stuffing"),
    flood: t("attack traffic"),
  };
  const values = { attack: names[type], component, count: number(threads?.used), all: number(all) };
  return {
    syn_backlog: () => t("{attack} fills the backlog of {component} ({count} of {all})", values),
    connections: () =>
      t("{attack} exhausts the connections of {component} ({count} of {all})", values),
    threads: () => t("{attack} exhausts the threads of {component} ({count} of {all})", values),
    cpu: () => t("{attack} saturates the CPU of {component}", values),
  }[resource]();
}
