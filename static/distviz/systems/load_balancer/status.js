// The status line of a load balancer: failing or hanging requests, growing queues, and the servers
// that cause them.

import { number, span, three } from "../../lib/format.js";
import {
  DEGRADED,
  FAILED,
  HEALTHY,
  OUTAGE,
  byLane,
  cause,
  finding,
  named,
  quoted,
  sentences,
  statusOf,
} from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { progressAt } from "../../trace/progress.js";
import { isListening } from "../../trace/servers.js";
import { REQUESTS, fewFailures, serviceFindings } from "../../stage/status_line.js";
import { errorShare } from "../../stage/server_faults.js";
import { backlogFinding } from "./backlog_finding.js";
import { faultOf } from "./marks/server.js";
import { nameOf } from "../../lib/node_names.js";
import { strategyTitle } from "./marks/strategy.js";
import { approximate } from "./marks/text.js";
import { backlogOf } from "./pictures/backlog.js";
import { p99Text } from "./pictures/figures.js";
import { podFindings } from "./pod_findings.js";
import { sameRequests } from "./story.js";
import { frameAt } from "./trace/flow.js";
import { responsesUpTo } from "./trace/responses.js";

const CLEAR_RATIO = 1.2; // between two latencies, from which one is called lower
// of all requests: the difference in failures from which they matter more than latency
const CLEAR_SHARE = 0.01;

const rows = ({ tables: { samples } }) =>
  Array.from(samples.t_ns, (t_ns, row) => [
    t_ns,
    samples.ok[row],
    samples.failed[row],
    samples.in_system?.[row] ?? 0,
    1e6 * samples.mean_ms?.[row],
  ]);

/** See stage/adapters.js. */
export function statusLine(lane, t_ns) {
  const { run, store } = lane;
  const now = frameAt(store, t_ns);
  if (!now) return null;
  const progress = progressAt(lane, { rows }, t_ns);
  const byAction = ({ id }) =>
    [...(run.actions ?? []), ...(run.journal ?? [])].some(
      ({ kind, target, at_ns }) => kind === "pause" && target === id && at_ns <= t_ns,
    );
  const faults = faultsOf(now, byAction);
  const pods = podFindings(store, now);
  const isFaulty = faults.length + pods.problems.length > 0;
  const isExplained = pods.problems.some(({ level }) => level === FAILED);
  const symptoms = [
    ...unavailable(now, byAction),
    ...pods.problems,
    ...(isExplained ? [] : serviceFindings(store, t_ns, progress, isFaulty, REQUESTS)),
    backlogFinding(store, now),
    hanging(now),
  ].filter(Boolean);
  const status = statusOf([
    ...symptoms,
    ...(symptoms.length ? faultsOf(now, () => true) : faults),
    ...pods.progress,
    finding(
      HEALTHY,
      t("{rate} requests/s ({time} average), {count} queued", {
        rate: three(now.rate_per_s),
        time: span(now.rate_over_ns),
        count: number(now.queued),
      }),
      { ifHealthy: symptoms.length > 0 },
    ),
    !now.deployment && fewFailures(progress, REQUESTS),
  ]);
  return { ...status, symptoms, now };
}

function unavailable({ servers, balancers, deployment }, counts) {
  const noneUp = (nodes) =>
    !nodes.some(
      (node) =>
        node.state === "up" ||
        node.state === "draining" ||
        (node.state === "paused" && !counts(node)),
    );
  const noneReachable = noneUp(servers.filter(({ unreachable }) => !unreachable));
  return [
    noneUp(balancers) && finding(OUTAGE, t("no load balancer is running")),
    !deployment &&
      noneReachable &&
      finding(
        OUTAGE,
        noneUp(servers) ? t("no server is running") : t("no running server is reachable"),
      ),
  ];
}

/**
 * Attempts that wait for an unreachable server. They are in no queue, and fail only at a timeout.
 */
function hanging({ hanging: { counts, exact } }) {
  const count = counts.reduce((sum, there) => sum + there, 0);
  const values = { count: approximate(number(count), exact) };
  return (
    count > 0 &&
    finding(
      DEGRADED,
      tn("{count} request is hanging", "{count} requests are hanging", count, values),
    )
  );
}

const withName = (node) => ({ id: nameOf(node) });

/** The cause for the servers that return errors, if there are any. */
function errors(servers) {
  const failing = servers.filter((server) => faultOf(server) === "errors");
  if (!failing.length) return null;
  const [first] = failing;
  const isAll =
    failing.length > 1 && servers.every((server) => server.errors || server.state === "removed");
  const isAlike = failing.every(
    (server) => server.errors === first.errors && server.status === first.status,
  );
  const values = {
    nodes: isAll ? t("all servers") : named(failing.map(withName)),
    share: errorShare(first.errors),
    status: first.status,
  };
  const fact = isAlike
    ? tn(
        "{nodes} returns HTTP {status} for {share} of requests",
        "{nodes} return HTTP {status} for {share} of requests",
        failing.length,
        values,
      )
    : t("{nodes} return errors", values);
  const target = failing.length > 1 ? "" : first.id;
  const title = t("Stop errors on {node}", { node: target ? nameOf(first) : t("all servers") });
  return cause(fact, { title, action: { kind: "errors", target, params: { share: 0 } } });
}

/**
 * `counts(node)`: whether its pause should be reported.
 * Garbage collection pauses are transient and matter only if requests suffer.
 */
function faultsOf({ servers: everyServer, balancers }, counts) {
  // The phases of pods are in pod_findings.js.
  const servers = everyServer.filter((server) => !server.pod || isListening(server));
  const some = (nodes, fits, words, remedy) => {
    const affected = nodes.filter(fits);
    return (
      affected.length > 0 &&
      cause(words(affected.length, { nodes: named(affected.map(withName)) }), remedy?.(affected[0]))
    );
  };
  const restart = (node) => ({
    title: t("Restart {node}", { node: nameOf(node) }),
    action: { kind: "restart", target: node.id },
  });
  const all = [...balancers, ...servers];
  const unnoticed = ({ state, known_down: known }) => state === "down" && known === false;
  const reconnect = (node) => ({
    title: t("Make {node} reachable", { node: nameOf(node) }),
    action: { kind: "reachable", target: node.id },
  });
  const isCut = (server) => faultOf(server) === "unreachable";
  return [
    some(
      servers,
      (server) => isCut(server) && !server.known_down && server.state !== "draining",
      (count, values) =>
        tn(
          "{nodes} is unreachable but still in rotation",
          "{nodes} are unreachable but still in rotation",
          count,
          values,
        ),
      reconnect,
    ),
    some(
      servers,
      (server) => isCut(server) && (server.known_down || server.state === "draining"),
      (count, values) => tn("{nodes} is unreachable", "{nodes} are unreachable", count, values),
      reconnect,
    ),
    errors(servers),
    some(
      servers,
      unnoticed,
      (count, values) =>
        tn(
          "{nodes} is down but still in rotation",
          "{nodes} are down but still in rotation",
          count,
          values,
        ),
      restart,
    ),
    some(
      all,
      (node) => node.state === "down" && !unnoticed(node),
      (count, values) => tn("{nodes} is down", "{nodes} are down", count, values),
      restart,
    ),
    some(
      all,
      (node) => node.state === "paused" && counts(node),
      (count, values) => tn("{nodes} is paused", "{nodes} are paused", count, values),
    ),
    some(
      servers,
      ({ state, slow }) => state === "up" && slow > 1,
      (count, values) => tn("{nodes} is slow", "{nodes} are slow", count, values),
    ),
    some(
      servers,
      ({ state, pod, known_down: out }) => state === "up" && out && !pod,
      (count, values) =>
        tn("{nodes} is out of rotation", "{nodes} are out of rotation", count, values),
    ),
  ].filter(Boolean);
}

/** See stage/adapters.js: the failed requests if the lanes differ in them, else the queued ones. */
export function figures(lanes, t_ns) {
  const frames = lanes.map(({ store }) => frameAt(store, t_ns));
  const differ = frames.some(({ totals }) => totals.failed !== frames[0].totals.failed);
  return byLane(differ ? t("Failed requests so far") : t("Queued requests"), lanes, (_, index) =>
    number(differ ? frames[index].totals.failed : frames[index].queued),
  );
}

/**
 * See stage/adapters.js. One sentence on the two lanes that differ most, in overload, else
 * failures, else latency. It uses the figures that the lanes show. null during an outage, and until
 * every lane has a p99.
 */
export function contrast(lanes, states, t_ns) {
  const all = lanes.map((lane, index) => ({
    ...states[index],
    lane,
    responses: responsesUpTo(lane.store, t_ns),
  }));
  if (all.some(({ level, responses }) => level >= OUTAGE || !responses?.count)) return null;
  const sides = all
    .map((side) => ({
      ...side,
      name: lanes.every(({ title, run }) => title === strategyTitle(run))
        ? side.lane.title
        : quoted([side.lane]),
      overloaded: side.symptoms.some(({ isOverload }) => isOverload),
    }))
    .sort((a, b) => a.responses.p99 - b.responses.p99);
  const { impact, evidence, subject } =
    overloadContrast(sides) ?? failureContrast(sides) ?? latencyContrast(sides);
  const facts = sameRequests(lanes)
    ? t("{facts} on the same requests", { facts: evidence })
    : evidence;
  const lead = t("{impact}:", { impact });
  return {
    impact: lead,
    words: sentences(lead, t("{sentence}.", { sentence: facts })),
    more: remark(sides, subject),
  };
}

/** The `sides` of this and the next two functions are in order of p99. */
function overloadContrast(sides) {
  const worst = sides.findLast(({ overloaded }) => overloaded);
  if (!worst) return null;
  const copes = sides.find(
    ({ symptoms, now }) => !symptoms.length && backlogOf(now).kind === "none",
  );
  const best =
    copes ??
    sides.filter(({ overloaded }) => !overloaded).sort((a, b) => a.now.queued - b.now.queued)[0];
  const queued = ({ now }) => approximate(number(now.queued), now.steady);
  if (!best) {
    const counts = sides.toSorted((a, b) => a.now.queued - b.now.queued).map(queued);
    const [low, high] = [counts[0], counts.at(-1)];
    const evidence =
      low === high
        ? t("total queue length is {count}", { count: low })
        : t("total queue length is {low} to {high}", { low, high });
    return { impact: t("No lane can keep up"), evidence, subject: worst };
  }
  const names = { worst: worst.name, best: best.name };
  // not if the queued requests have had no response yet
  const slower = worst.responses.p99 >= CLEAR_RATIO * best.responses.p99;
  if (!slower && worst.now.queued < 2 * best.now.queued) return null;
  const [high, low] = [worst, best].map(slower ? ({ responses }) => p99Text(responses) : queued);
  const values = {
    high,
    low: copes ? low : t("{value} in {lanes}", { value: low, lanes: best.name }),
  };
  return {
    impact: copes
      ? t("{worst} cannot keep up, {best} can", names)
      : t("{worst} cannot keep up", names),
    subject: worst,
    evidence: slower
      ? t("p99 latency is {high} against {low}", values)
      : t("{high} requests are queued against {low}", values),
  };
}

function failureContrast(sides) {
  const byFailures = sides.toSorted((a, b) => a.now.totals.failed - b.now.totals.failed);
  const [best, worst] = [byFailures[0], byFailures.at(-1)];
  // A rollout must not drop a single request.
  const isRollout = worst.now.deployment?.version > 0 && !best.now.totals.failed;
  const clear = isRollout ? 1 : Math.max(3, CLEAR_SHARE * worst.now.totals.sent);
  if (worst.now.totals.failed - best.now.totals.failed < clear) return null;
  const [high, low] = [worst, best].map(({ now }) =>
    approximate(number(now.totals.failed), now.exact),
  );
  return {
    impact: t("{worst} has more failures than {best}", { worst: worst.name, best: best.name }),
    evidence: t("{high} against {low}", { high, low }),
  };
}

function latencyContrast(sides) {
  const [best, worst] = [sides[0], sides.at(-1)];
  if (worst.responses.p99 < CLEAR_RATIO * best.responses.p99)
    return { impact: t("Similar tail latency"), evidence: latencyRange(sides) };
  return {
    impact: t("{worst} has a longer tail than {best}", { worst: worst.name, best: best.name }),
    evidence: t("p99 latency is {high} against {low}", {
      high: p99Text(worst.responses),
      low: p99Text(best.responses),
    }),
  };
}

function latencyRange(sides) {
  const [low, high] = [sides[0], sides.at(-1)].map(({ responses }) => p99Text(responses));
  return low === high
    ? t("p99 latency is {time}", { time: low })
    : t("p99 latency is {low} to {high}", { low, high });
}

/**
 * The worst problem that the sentence about the overloaded lane `subject` leaves out, or "".
 * Without a subject, a fault counts too.
 */
function remark(sides, subject) {
  if (sides.every(({ overloaded }) => overloaded)) return "";
  const troubled = sides.filter(
    (side) => side !== subject && (subject ? side.symptoms.length : side.level > HEALTHY),
  );
  const [worst] = troubled.sort(
    (a, b) =>
      b.level - a.level ||
      b.symptoms.length - a.symptoms.length ||
      b.now.totals.failed - a.now.totals.failed,
  );
  if (!worst) return "";
  if (worst.overloaded)
    return t("{label} in {lanes}.", {
      label: t("Overload"),
      lanes: quoted(troubled.filter(({ overloaded }) => overloaded).map(({ lane }) => lane)),
    });
  const values = {
    label: worst.label,
    facts: worst.clauses[0],
    lanes: quoted(
      troubled.filter(({ clauses }) => clauses[0] === worst.clauses[0]).map(({ lane }) => lane),
    ),
  };
  return sides.every(({ clauses }) => clauses[0] === values.facts)
    ? t("{label}: {facts}.", values)
    : t("{label} in {lanes}: {facts}.", values);
}
