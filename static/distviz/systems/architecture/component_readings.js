// The readings of each link and each component by itself; see readings.js.
// What needs several of them is in blocking.js and attacks.js.

import { ratio, total } from "./figures.js";

/** With fewer unfinished calls, a window without a response can be chance. */
const STALLED_FROM = 5;
const CONDITIONS = [null, "cold", "unready", "restarting"]; // Condition in kernel/enums.py
const STATES = { removed: "off" };
/** The kernel's BreakerState. */
const BREAKER_STATES = [null, "closed", "open", "half_open"];

/**
 * The diagram of a segment: components [{name, index, part: its options, nodes: [{node, place}],
 * incoming, outgoing}] and links [{index, source, target}]. `incoming` and `outgoing` are links;
 * their ends are components.
 */
export function diagramOf({ keyframe, meta }, config) {
  const byName = new Map();
  keyframe.nodes.forEach((node, place) => {
    if (!byName.has(node.role)) {
      const part = config?.parts.find(({ name }) => name === node.role) ?? {};
      byName.set(node.role, {
        name: node.role,
        index: byName.size,
        kind: node.fields.kind,
        part,
        nodes: [],
        incoming: [],
        outgoing: [],
      });
    }
    byName.get(node.role).nodes.push({ node, place });
  });
  const components = [...byName.values()];
  const ends =
    meta.figures?.links ??
    components.flatMap(({ name, nodes }) =>
      nodes[0].node.fields.asks.map((target) => [name, target]),
    );
  const links = ends.map(([source, target], index) => ({
    index,
    source: byName.get(source),
    target: byName.get(target),
  }));
  for (const link of links) {
    link.source.outgoing.push(link);
    link.target.incoming.push(link);
  }
  return { components, links };
}

export function linkReading(row, link) {
  const { index, source, target } = link;
  return {
    source: source.name,
    target: target.name,
    rate: row.rate("link_sent", index),
    retries: row.rate("link_retries", index),
    errors: ratio(row.count("link_failed", index), row.count("link_ended", index)),
    rejected: row.rate("link_rejected", index),
    attack_rate: row.rate("link_attack", index),
    breaker: BREAKER_STATES[row.count("link_breaker", index) ?? 0],
    pool: poolOf(row, link),
  };
}

export function poolOf(row, { index }) {
  const count = (name) => row.count(`link_pool_${name}`, index);
  if (!count("limit")) return null;
  return {
    size: count("size"),
    per_instance: count("limit"),
    open: count("open"),
    used: count("used"),
    queued: count("queued"),
    starved: count("starved"),
    utilisation: count("utilisation"),
    wait_ms: count("acquired") + count("timeouts") > 0 ? count("wait_ms") : null,
    timeouts: row.rate("link_pool_timeouts", index),
    sent_errors: ratio(
      ...["link_failed", "link_ended"].map((name) =>
        Math.max(0, row.count(name, index) - count("timeouts")),
      ),
    ),
  };
}

/** `changes`: Map(instance id -> {state, slow, error_share}) since the start of the segment. */
export function componentReading(row, component, changes, stalled) {
  const { index, kind } = component;
  const traffic =
    kind === "clients" ? clientTraffic(row, component) : serverTraffic(row, component);
  const hits = row.count("hits", index);
  const instances = instancesOf(row, component, changes, stalled);
  return {
    kind,
    ...traffic,
    p99_ms: row.value("p99_ms", index),
    ...resources(row, component, instances),
    blocked_on: null,
    stalled,
    instances,
    latency: latencyOf(row, component),
    hit_share: kind === "cache" ? ratio(hits, hits + row.count("misses", index)) : null,
    backlog:
      kind === "queue" ? (row.count("backlog", index) ?? levelOf(row, component, "pending")) : null,
    dead_letters:
      kind === "queue"
        ? (row.count("dead_letters", index) ?? levelOf(row, component, "dead_letters"))
        : null,
    function: kind === "function" ? functionOf(row, component, traffic) : null,
    attack: null,
    exhausted: null,
  };
}

const levelOf = (row, { nodes }, ...names) =>
  total(nodes, ({ place }) => total(names, (name) => row.level(name, place)));
const over = (links, read, name) => total(links, ({ index }) => read(name, index));

function serverTraffic(row, { incoming }) {
  const rate = (name) => (row.window_ns ? over(incoming, row.rate, name) : null);
  return {
    rate: rate("link_sent"),
    rejected: rate("link_rejected"),
    attack_rate: rate("link_attack"),
    pending: null,
    served: null,
    failed: null,
    errors: ratio(
      over(incoming, row.count, "link_failed"),
      over(incoming, row.count, "link_ended"),
    ),
  };
}

function clientTraffic(row, component) {
  const {
    index,
    part: { hostile },
  } = component;
  const [sent, failed] = [row.rate("requests", index), row.count("requests_failed", index)];
  const none = sent === null ? null : 0;
  return {
    rate: hostile ? none : sent,
    attack_rate: hostile ? sent : none,
    rejected: none,
    errors: hostile ? null : ratio(failed, failed + row.count("served", index)),
    pending: row.count("outstanding", index) ?? levelOf(row, component, "waiting"),
    served: row.rate("served", index),
    failed: hostile ? none : row.rate("requests_failed", index),
  };
}

/**
 * Where the queue for threads has a limit, `queued` is that queue and those of the pools: calls
 * that wait for a core already hold a thread.
 */
function resources(row, component, instances) {
  const { index, kind, nodes, incoming, outgoing } = component;
  if (kind === "clients")
    return {
      utilisation: null,
      resource: null,
      queued: 0,
      queue_limit: null,
      uneven: false,
      wait_ms: null,
      threads: null,
      queued_for_connection: 0,
      connections: null,
    };
  const connections =
    row.count("connection_limit", index) > 0
      ? {
          open: row.count("connections", index),
          limit: row.count("connection_limit", index),
          wanted: over(incoming, row.count, "link_pool_size"),
        }
      : null;
  const queue_limit = row.count("queue_limit", index) || null;
  const [for_thread, queued_for_connection] = [
    queue_limit && row.count("queued_for_thread", index),
    over(outgoing, row.count, "link_pool_queued") ?? 0,
  ];
  const queued = for_thread
    ? for_thread + queued_for_connection
    : (row.count("queued", index) ?? levelOf(row, component, "waiting", "outside"));
  const limit =
    row.count("thread_limit", index) ?? total(nodes, ({ node }) => node.fields.threads ?? 0);
  const recorded = row.level("utilisation", index);
  const uneven = isUneven(row, component, instances);
  const hasNoRate = uneven || instances.some(({ state }) => state === "paused");
  const wait_ms = hasNoRate ? null : ratio(1000 * queued, drainRate(row, component));
  return {
    utilisation: row.meta
      ? row.value("utilisation", index)
      : recorded !== null && recorded >= 0
        ? recorded
        : null,
    of_busiest: row.count("of_busiest", index) > 0,
    resource: kind === "function" ? "concurrency" : "cores",
    queued,
    queue_limit,
    uneven,
    wait_ms: queued === 0 ? 0 : wait_ms,
    queued_for_connection,
    connections,
    threads: connections
      ? { used: connections.open, limit: connections.limit }
      : limit
        ? { used: row.count("threads", index) ?? levelOf(row, component, "taken"), limit }
        : null,
  };
}

/**
 * Whether nearly all of a service's queue is at one of its running instances.
 * Its total rate then gives neither a wait nor a capacity.
 */
export function isUneven(row, { kind, nodes }, instances) {
  if (kind !== "service") return false;
  const running = nodes.filter((_, at) => instances[at].state === "up");
  if (running.length < 2) return false;
  const queues = running.map((node) => levelOf(row, { nodes: [node] }, "waiting", "outside"));
  return Math.max(...queues) > 0.8 * total(queues, (queued) => queued);
}

/**
 * The rate at which calls leave a component's queues, attack traffic included: a message when it is
 * first delivered, a call when it ends.
 */
export function drainRate(row, component) {
  return component.kind === "queue"
    ? startRate(row, component) + over(component.outgoing, row.rate, "link_attack")
    : row.rate("ended", component.index);
}

/**
 * The rate at which a component starts to handle legitimate calls, or a queue to deliver messages.
 */
export function startRate(row, { index, kind, outgoing }) {
  return kind === "queue"
    ? over(outgoing, row.rate, "link_sent") - over(outgoing, row.rate, "link_retries")
    : row.rate("begun", index);
}

/**
 * The components that have held calls for the whole window and completed none. A few such calls
 * count only if they wait for a thread that is never released, or for a component that is stalled
 * itself. A queue acknowledges at once, so its deliveries count.
 */
export function stalledComponents(row, components) {
  const held = ({ kind, incoming, outgoing }) =>
    over(kind === "clients" || kind === "queue" ? outgoing : incoming, row.count, "link_waiting");
  const completed = ({ index, kind, outgoing }) =>
    kind === "queue" ? over(outgoing, row.count, "link_ended") : row.count("ended", index);
  const silent = components.filter(
    (component) => row.window_ns && completed(component) === 0 && held(component) > 0,
  );
  const hangs = ({ index, nodes }) =>
    row.count("queued", index) > 0 && nodes.some(({ place }) => row.count("node_hangs", place));
  const stalled = new Set(
    silent.filter((component) => held(component) >= STALLED_FROM || hangs(component)),
  );
  for (const { incoming } of stalled)
    for (const { index, source } of incoming)
      if (silent.includes(source) && row.count("link_waiting", index) > 0) stalled.add(source);
  return stalled;
}

function instancesOf(row, { index, kind, part, nodes }, changes, stalled) {
  return nodes.map(({ node: { id, state: initial, fields }, place }) => {
    const {
      state = initial,
      slow = (fields.slower ?? 1) > Math.max(1, 1 / (part.speed ?? 1)) * (1 + 1e-9),
    } = changes.get(id) ?? {};
    const error_share = changes.get(id)?.error_share ?? fields.error_share ?? 0;
    const condition = CONDITIONS[row.count("node_condition", place)] ?? null;
    const primary =
      kind === "store" &&
      state !== "down" &&
      (row.meta ? row.count("primary", index) === place + 1 : fields.leads === true);
    const hangs = stalled || (row.count("node_hangs", place) > 0 && row.count("queued", index) > 0);
    const drains = state === "up" && row.count("node_draining", place) > 0;
    return {
      id,
      state: drains ? "draining" : (STATES[state] ?? state),
      slow,
      primary,
      full: row.count("node_full", place) > 0,
      stalled: state === "paused" || (state === "up" && hangs),
      error_share,
      condition,
      // the keyframe, before the first sample
      queued: levelOf(row, { nodes: [{ place }] }, "waiting", "outside") ?? fields.waiting ?? null,
    };
  });
}

function latencyOf(row, { index, outgoing }) {
  const [mean_ms, queue_ms] = [row.value("mean_ms", index), row.value("queue_ms", index)];
  if (!mean_ms) return null;
  const [downstream, pools] = ["link_wait_ms", "link_connection_ms"].map((name) =>
    outgoing
      .map((link) => ({ component: link.target.name, ms: row.value(name, link.index) }))
      .filter(({ ms }) => ms > 0)
      .sort((a, b) => b.ms - a.ms),
  );
  return {
    mean_ms,
    queue_ms,
    work_ms: Math.max(0, mean_ms - queue_ms - total([...downstream, ...pools], ({ ms }) => ms)),
    downstream,
    pools,
  };
}

/** By Little's law, it needs its arrival rate times the duration of an invocation. */
function functionOf(row, component, { rate, attack_rate }) {
  const {
    index,
    part,
    nodes: [{ node }],
  } = component;
  const duration_ms = row.value("mean_ms", index)
    ? Math.max(0, row.value("mean_ms", index) - row.value("queue_ms", index))
    : null;
  const busy = row.count("busy", index) ?? levelOf(row, component, "busy");
  const environments = levelOf(row, component, "environments");
  return {
    limit: node.fields.limit ?? null,
    busy,
    starting: row.count("starting", index),
    idle: row.count("idle", index) ?? (environments === null ? null : environments - busy),
    cold_starts: row.count("cold_starts", index),
    cold_per_s: row.rate("cold", index),
    waited_per_s: row.rate("waited", index),
    warm_per_s: row.rate("warm", index),
    throttled_per_s: row.rate("refused", index),
    cost: row.value("cost", index),
    cost_per_h: row.value("cost_per_h", index),
    duration_ms,
    needed_for: rate === null ? null : rate + attack_rate,
    needed:
      duration_ms === null || rate === null
        ? null
        : Math.ceil(((rate + attack_rate) * duration_ms) / 1000 / (part.concurrency ?? 1) - 1e-6),
  };
}
