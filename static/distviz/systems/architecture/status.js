// The status line of an architecture: severity and impact, then the cause.
// Its figures are those of readings.js.

import { listed, number, span } from "../../lib/format.js";
import {
  DEGRADED,
  FAILED,
  HEALTHY,
  OUTAGE,
  VIOLATION,
  cause,
  finding,
  named,
  sentences,
} from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { latched, sampled, switched, windowOf } from "../../trace/progress.js";
import { componentsOf, bottleneckFindings, rateText } from "./bottleneck.js";
import { shareText } from "./picture/figures.js";
import { readingsAt } from "./readings.js";

const SEVERAL = 5;
/** The share of requests that a load may lose and still count as served. */
const NEGLIGIBLE = 0.001;
/** The share of all failures that one request type must have to be named. */
const MOST = 0.9;

export function findings(context) {
  const readings = readingsAt(context.store, context.frame.t_ns);
  const failing = context.service.some(({ isSlowness }) => !isSlowness);
  const {
    backlog,
    limits,
    unexplained: isElsewhere,
  } = bottleneckFindings(context, readings, failing);
  const stuck = deadlock(readings);
  const dead = deadLetters(context);
  const unexplained =
    !stuck &&
    !limits.length &&
    !context.faults.length &&
    !backlog &&
    (failing || dead?.level === FAILED);
  const causes = [
    isElsewhere && !context.faults.length && origin(context, readings),
    ...(stuck ? [stuck] : limits),
    ...withProbes(context.faults, readings),
    unexplained && origin(context, readings),
    slowed(readings),
  ];
  const found = failing
    ? [impact(context, readings, backlog), dead, ...causes, backlog && cause(backlog.fact)]
    : [...(backlog ? [backlog] : context.service), dead, ...causes]; // a queue is more informative than the number of pending requests
  return [...found, served(readings)];
}

/**
 * `standing` of stage/adapters.js for the adapter `kernel`.
 * `words` is two sentences, which are also given as `impact` and `cause`.
 * `footnote` says that no invariant is violated.
 * `caveat`, the summary's note on unknown limits, ends `words` unless something has failed.
 */
export const standingOf = (kernel) => (lane, t_ns, desk) => {
  const status = kernel.standing(lane, t_ns, desk);
  if (!status) return status;
  const names = [...readingsAt(lane.store, t_ns).components.keys()];
  if (status.level !== VIOLATION)
    return {
      ...withCaveat(inSentences(status, names), lane.run.summary?.limit_note),
      footnote: t("No invariant violated"),
    };
  const besides = inSentences(status.besides, names);
  return { ...status, besides, more: status.more && besides.words };
};

function withCaveat(status, caveat) {
  return caveat && status.level <= DEGRADED
    ? { ...status, caveat, tone: "unknown", words: sentences(status.words, caveat) }
    : status;
}

function inSentences(status, names) {
  const [first, ...others] = status.clauses.filter(
    (clause, index) => index === 0 || clause !== t("no invariant violated"),
  );
  const rest = others.join(t("; "));
  const isName = names.some((name) => rest.startsWith(`${name} `) || rest.startsWith(`${name}-`));
  const impact = t("{label}: {facts}.", { label: status.label, facts: first });
  const explanation =
    rest && t("{clause}.", { clause: isName ? rest : rest[0].toUpperCase() + rest.slice(1) });
  return {
    ...status,
    impact,
    cause: explanation,
    words: sentences(impact, explanation),
    facts: [first, ...others].join(t("; ")),
  };
}

/** The finding that requests fail, with their share. A growing queue makes it an overload. */
function impact({ service: [failure], progress, store }, { goodput, window_ns }, backlog) {
  const severity =
    backlog?.level > failure.level ? { level: backlog.level, label: backlog.label } : {};
  if (!goodput.failed || (failure.level === OUTAGE && progress.stall))
    return { ...failure, ...severity };
  const shareOf = ({ served, failed }) => failed / (served + failed);
  const worst =
    goodput.requests.length > 1 &&
    goodput.requests.find(({ failed }) => failed >= MOST * goodput.failed);
  const values = {
    share: shareText(shareOf(worst || goodput)),
    type: worst?.name,
    time: span(window_ns),
  };
  const fact = worst
    ? t("{share} of {type} requests failed in the last {time}", values)
    : store.config.parts.some(({ hostile }) => hostile)
      ? t("{share} of user requests failed in the last {time}", values)
      : t("{share} of requests failed in the last {time}", values);
  return { ...failure, ...severity, fact };
}

function served({ goodput: { served: rate, p99_ms }, window_ns }) {
  return (
    rate > 0 &&
    finding(
      HEALTHY,
      t("{rate} req/s succeeded in the last {time}, p99 {latency}", {
        rate: rateText(rate),
        time: span(window_ns),
        latency: span(1e6 * p99_ms),
      }),
      { ifHealthy: true },
    )
  );
}

/** Components that complete nothing because each waits for the next, in a cycle. */
function deadlock({ components, bottleneck }) {
  if (bottleneck?.resource === "deadlock" && bottleneck.target)
    return cause(t("the connection pool from {component} to {target} is deadlocked", bottleneck));
  const isStuck = (name) =>
    components.get(name)?.stalled &&
    components.get(name).instances.every(({ state }) => state !== "paused");
  for (const start of components.keys()) {
    const chain = [];
    let name = start;
    for (; isStuck(name) && !chain.includes(name); name = components.get(name).blocked_on)
      chain.push(name);
    if (chain.length && name === start)
      return cause(
        t("there is a thread pool deadlock in {components}", { components: listed(chain) }),
      );
  }
  return null;
}

/** The nodes at the start of the window that contains `t_ns`; counters are recorded only there. */
const countersAt = (store, t_ns) =>
  store.segment(store.shownAt(Math.max(0, t_ns)))?.keyframe.nodes ?? [];

/** Dead letters are a failure while they accumulate and a degradation afterwards. */
function deadLetters({ frame: { t_ns, nodes, gauges }, store, progress }) {
  // Runs of older engines have no gauge, and their counters lag by up to a window.
  const hasGauge = gauges.dead_letters >= 0;
  const countAt = (at_ns) => (hasGauge ? sampledDeadLetters : countedDeadLetters)(store, at_ns);
  const count = hasGauge ? gauges.dead_letters : countAt(t_ns);
  if (!count) return null;

  const queues = componentsOf(nodes).filter(({ kind }) => kind === "queue");
  const values = {
    count: hasGauge ? number(count) : t("at least {count}", { count: number(count) }),
    queue: queues.length === 1 ? queues[0].name : t("the queues"),
  };
  const fact = tn(
    "{count} message from {queue} has been dead-lettered",
    "{count} messages from {queue} have been dead-lettered",
    count,
    values,
  );
  if (count <= NEGLIGIBLE * progress.succeeded) return finding(HEALTHY, fact);
  if (!isAccumulating(store, t_ns, countAt)) return finding(DEGRADED, fact);
  return finding(FAILED, fact, { label: t("Dead letters") });
}

function sampledDeadLetters(store, t_ns) {
  return sampled(store, "dead_letters", t_ns) || 0;
}

function countedDeadLetters(store, t_ns) {
  return countersAt(store, t_ns).reduce((sum, { fields }) => sum + (fields.dead_letters ?? 0), 0);
}

/** True from when `countAt(time)` has recently risen by several until it has stopped rising. */
function isAccumulating(store, t_ns, countAt) {
  // At least a segment, because counters do not change within one.
  const span_ns = Math.max(windowOf(store), store.window_ns);
  return latched(store, t_ns, (at_ns) => {
    const rise = countAt(at_ns) - countAt(at_ns - span_ns);
    return switched(rise >= SEVERAL, rise === 0);
  });
}

function slowed({ components }) {
  const slow = [...components.values()]
    .flatMap(({ instances }) => instances)
    .filter((instance) => instance.state === "up" && instance.slow);
  return (
    slow.length > 0 &&
    cause(tn("{nodes} is slow", "{nodes} are slow", slow.length, { nodes: named(slow) }))
  );
}

/**
 * `faults` after the instances that a probe has killed or taken out of rotation.
 * If all that are down were killed, that says it already.
 */
function withProbes(faults, { components }) {
  const instances = [...components.values()].flatMap((component) => component.instances);
  const down = instances.filter(({ state }) => state === "down");
  const killed = down.filter(({ condition }) => condition === "restarting");
  const unready = instances.filter(
    ({ state, condition }) => state === "up" && condition === "unready",
  );
  return [
    killed.length > 0 &&
      cause(
        tn(
          "{nodes} failed its liveness probe",
          "{nodes} failed their liveness probes",
          killed.length,
          { nodes: named(killed) },
        ),
      ),
    unready.length > 0 &&
      cause(
        tn("{nodes} is not ready", "{nodes} are not ready", unready.length, {
          nodes: named(unready),
        }),
      ),
    ...faults.filter(
      ({ kind }) => kind !== "down" || !killed.length || killed.length < down.length,
    ),
  ];
}

/** The cause if there is no fault or queue: the origin of most failed requests. */
function origin(
  context,
  {
    goodput: {
      reasons: [main],
    },
  },
) {
  if (!main?.component) return originByCounters(context);
  if (main.reason === "timeout") return cause(t("calls to {component} time out", main));
  if (main.reason === "circuit_open")
    return cause(t("the circuit breaker for {component} is open", main));
  if (main.reason === "pool_timeout")
    return cause(t("calls get no connection to {component} in time", main));
  if (main.reason === "throttled") return cause(t("{component} is throttling calls", main));
  return cause(
    main.reason === "rejected"
      ? t("{component} is rejecting calls", main)
      : t("calls fail at {component}", main),
  );
}

/**
 * For dead letters and older runs: the most downstream component whose failures have risen, or else
 * the client timeout.
 */
function originByCounters({ frame: { t_ns, nodes, number: segment }, store }) {
  const [now, before] = [t_ns, t_ns - Math.max(windowOf(store), store.window_ns)].map((at_ns) =>
    countersAt(store, at_ns),
  );
  const rose = ({ places }, name) =>
    places.some((place) => now[place]?.fields[name] > before[place]?.fields[name]);
  const failing = componentsOf(nodes).filter((component) => rose(component, "failed"));
  const last = failing.find(({ asks }) => !failing.some(({ name }) => asks.includes(name)));
  if (last)
    return cause(
      rose(last, "refused")
        ? t("{component} is throttling calls", { component: last.name })
        : t("calls fail at {component}", { component: last.name }),
    );
  const failed = [segment - 1, segment]
    .flatMap((at) => store.segment(at)?.tables.operations ?? [])
    .filter(({ outcome, completed_ns }) => outcome === "fail" && completed_ns <= t_ns);
  return (
    failed.length > 0 &&
    failed.every(({ result }) => result === "timeout") &&
    cause(t("clients are timing out"))
  );
}
