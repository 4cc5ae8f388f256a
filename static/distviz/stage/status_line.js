// Status line logic shared by both kernels: service failures, several lanes, and the
// verdict at the end.

import { number, span } from "../lib/format.js";
import { DEGRADED, FAILED, HEALTHY, OUTAGE, finding, quoted, sentences } from "../lib/status.js";
import { t } from "../lib/text.js";
import { MIN_FAILURES, SERIOUS_REQUESTS } from "../lib/thresholds.js";
import { latched, switched } from "../trace/progress.js";

// consecutive results that change the status during playback, so that it does not flap
const STREAK = 5;
const LEADING_GROUPS = 2;
const TONES = { violation: "failed", failure: "failed", warning: "unknown", ok: "ok" };

/**
 * The finding, if any, that clients are not being served. `progress`: from `progressAt`; `faulty`:
 * whether a fault is known. The workload provides the clauses never(), stalled(values),
 * failed(values) and, if it has no individual requests, pending(values). It may set the `tolerated`
 * failure rate and `few`, the smallest number of failures that counts.
 */
export function serviceFindings(
  store,
  t_ns,
  progress,
  faulty,
  { tolerated = SERIOUS_REQUESTS, few = MIN_FAILURES, ...phrases },
) {
  if (isOutage(progress, faulty)) {
    const { since_ns } = progress.stall;
    if (since_ns === null) return [finding(OUTAGE, phrases.never())];
    return [finding(OUTAGE, phrases.stalled({ time: span(t_ns - since_ns) }))];
  }
  if (areTooManyFailing(store, t_ns, progress, tolerated, few)) {
    const fact = phrases.failed(recentValues(progress));
    if (!areMostFailing(store, t_ns, progress, tolerated)) return [finding(DEGRADED, fact)];
    return [finding(progress.ok ? FAILED : OUTAGE, fact)];
  }
  return phrases.pending ? piledUp(store, t_ns, progress, phrases) : [];
}

/** Without a known fault, a short stall of a few requests may be random. */
function isOutage({ stall, latency_limit_ns }, faulty) {
  if (!stall) return false;
  return faulty || stall.count >= STREAK || stall.length_ns >= 3 * latency_limit_ns;
}

function areTooManyFailing(store, t_ns, progress, tolerated, few) {
  const { ok, failed } = progress;
  if (!failed) return false;
  // The latch looks only every quarter of a window. A clear case does not wait for that.
  const isClear = failed >= MIN_FAILURES && failed / (ok + failed) >= Math.min(0.75, 5 * tolerated);
  const thresholds = { least: few, on: tolerated, off: tolerated / 4 };
  return isClear || latchFailures(store, t_ns, progress, thresholds);
}

function areMostFailing(store, t_ns, progress, tolerated) {
  const { ok, failed, streak } = progress;
  // The window still holds the failures for a while after the requests succeed again.
  const hasRecovered = streak >= Math.max(2 * STREAK, (ok + failed) / 8);
  if (hasRecovered || failed < STREAK) return false;
  const least = 2 * STREAK;
  const isClear = failed >= least && failed / (ok + failed) >= 0.55 + tolerated;
  const thresholds = { least, on: 0.5 + tolerated, off: 0.3 + tolerated };
  return isClear || latchFailures(store, t_ns, progress, thresholds);
}

/**
 * True from when a window has `least` failures or more and their share reaches `on`, until the
 * share is below `off`.
 */
function latchFailures(store, t_ns, { between, window_ns }, { least, on, off }) {
  return latched(store, t_ns, (at_ns) => {
    const { ok, failed } = between(at_ns - window_ns, at_ns);
    const share = failed / Math.max(1, ok + failed);
    return switched(failed >= least && share >= on, share < off);
  });
}

/**
 * By Little's law, if more requests are pending than complete within the latency limit, requests
 * hang or take far too long.
 */
function piledUp(
  store,
  t_ns,
  { pending, pendingAt, between, window_ns, latency_limit_ns },
  phrases,
) {
  const excess = (at_ns) =>
    pendingAt(at_ns) /
    Math.max(4 * STREAK, (between(at_ns - window_ns, at_ns).ok * latency_limit_ns) / window_ns);
  const piled =
    pending > 1 &&
    latched(store, t_ns, (at_ns) => switched(excess(at_ns) >= 1.5, excess(at_ns) < 0.75));
  return piled
    ? [finding(DEGRADED, phrases.pending({ count: number(pending) }), { isSlowness: true })]
    : [];
}

/** Mentions failures that are too few to degrade the status. */
export function fewFailures(progress, { failed }) {
  return (
    progress.failed > 0 && finding(HEALTHY, failed(recentValues(progress)), { ifHealthy: true })
  );
}

const recentValues = ({ ok, failed, window_ns }) => ({
  count: number(failed),
  all: number(ok + failed),
  time: span(window_ns),
});

/** The clauses of a `workload` of requests. */
export const REQUESTS = {
  never: () => t("no request has succeeded yet"),
  stalled: (values) => t("no request has succeeded for {time}", values),
  failed: (values) => t("{count} of {all} requests failed in the last {time}", values),
};

/**
 * The status line of the lanes on the stage.
 * It depends on the past, so there is none while earlier segments are still loading.
 * At the end it is the report's headline and assumptions, and the next step is to view the results.
 */
export function statusAt(lanes, t_ns, desk) {
  const status =
    lanes.length === 1
      ? desk.kernel.standing(lanes[0], t_ns, desk)
      : comparisonStatus(lanes, t_ns, desk);
  // A link can open the stage at a late moment, whose segment arrives before the earlier ones.
  const loading = lanes.some(({ store }) => store.contiguous < store.shownAt(t_ns));
  if (status && (t_ns >= desk.duration_ns || status.hasEnded)) {
    const { report, loading: request } = desk.report(lanes);
    if (report)
      return {
        ...status,
        tone: TONES[report.severity] ?? "",
        words: report.headline,
        more: report.conditions,
        impact: "",
        level: DEGRADED,
        remedy: null,
        report,
      };
    if (request) return { tone: "", words: t("Loading the results…"), loading: request };
  }
  return status && loading
    ? { tone: "", words: t("Loading the run up to this moment…"), loading }
    : status;
}

/**
 * The status of several lanes: the problem that sets each apart, worst first, then the problems
 * that all have, then the figures in which they differ.
 */
export function comparisonStatus(lanes, t_ns, desk) {
  const states = lanes.map((lane) => desk.kernel.standing(lane, t_ns, desk));
  if (states.includes(null)) return null;
  const worst = states.reduce((found, state) => (state.level > found.level ? state : found));
  const own = desk.kernel.contrast?.(lanes, states, t_ns);
  if (own) return { tone: worst.tone, ...own };
  const figures = desk.kernel.figures(lanes, t_ns);
  const { caveat, tone } = states.find((state) => state.caveat) ?? worst;
  if (worst.level === HEALTHY)
    return { tone, words: sentences(t("All runs are healthy."), caveat, figures) };
  const shared = worst.problems.filter((problem) =>
    states.every(({ problems }) => problems.includes(problem)),
  );
  const facts = shared.join(t("; "));
  if (states.every(({ problems }) => shared.includes(problems[0]))) {
    const values = { label: worst.label, lanes: t("all lanes"), facts };
    return { tone: worst.tone, words: t("{label} in {lanes}: {facts}.", values), more: figures };
  }
  const described = groupLanes(lanes, states, shared).map(describeGroup);
  return {
    tone: worst.tone,
    words: sentences(...described.slice(0, LEADING_GROUPS)),
    more: sentences(
      ...described.slice(LEADING_GROUPS),
      facts && t("In all lanes: {facts}.", { facts }),
      figures,
    ),
  };
}

/** [{level, label, problem, lanes}], worst first. `problem`: their worst that is not `shared`. */
function groupLanes(lanes, states, shared) {
  const groups = new Map();
  for (const [index, { level, label, problems }] of states.entries()) {
    // A lesser problem would not explain a failure.
    const problem = problems.find((fact) => level > DEGRADED || !shared.includes(fact));
    const key = JSON.stringify([level, label, problem]);
    if (!groups.has(key)) groups.set(key, { level, label, problem, lanes: [] });
    groups.get(key).lanes.push(lanes[index]);
  }
  return [...groups.values()].sort((a, b) => b.level - a.level || !a.problem - !b.problem);
}

function describeGroup({ level, label, problem, lanes }) {
  const values = { label, lanes: quoted(lanes), facts: problem };
  if (problem) return t("{label} in {lanes}: {facts}.", values);
  return level === HEALTHY ? t("{label} in {lanes}.", values) : t("Not in {lanes}.", values);
}
