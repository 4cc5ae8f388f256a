// Status line logic shared by both kernels: service failures, several lanes, and the worst moment of a run.

import { moment, number, span } from "../lib/format.js";
import { DEGRADED, FAILED, HEALTHY, OUTAGE, VIOLATION, finding, quoted, sentences } from "../lib/status.js";
import { t } from "../lib/text.js";
import { latched, switched } from "../trace/progress.js";

const MIN_FAILURES = 5; // fewer consecutive failures can be random
const SEARCH_POINTS = 100; // times at which a run is sampled for its worst state

const searched = new WeakMap();

/** The finding, if any, that clients are not being served. `progress`: from `progressAt`; `faulty`: whether a fault is known. The
 *  workload provides the clauses never(), stalled(values), failed(values) and, if it has no individual requests, pending(values). It
 *  may set the `tolerated` failure rate and `few`, the smallest number of failures that counts. */
export function serviceFindings(store, t_ns, progress, faulty, { tolerated = 0.01, few = 3, ...phrases }) {
  const { stall, ok, failed, streak, between, window_ns, latency_limit_ns } = progress;
  if (stall && (faulty || stall.count >= MIN_FAILURES || stall.length_ns >= 3 * latency_limit_ns)) {
    return [finding(OUTAGE, stall.since_ns === null ? phrases.never() : phrases.stalled({ time: span(t_ns - stall.since_ns) }))];
  }
  const above = (least, on, off) => latched(store, t_ns, (at_ns) => {
    const counts = between(at_ns - window_ns, at_ns);
    const share = counts.failed / Math.max(1, counts.ok + counts.failed);
    return switched(counts.failed >= least && share >= on, share < off);
  });
  const share = failed / (ok + failed);
  if (!failed || !(above(few, tolerated, tolerated / 4) || (failed >= 3 && share >= Math.min(0.75, 5 * tolerated)))) return phrases.pending ? piledUp(store, t_ns, progress, phrases) : [];
  const recovered = streak >= Math.max(2 * MIN_FAILURES, (ok + failed) / 8);
  const most = !recovered && failed >= MIN_FAILURES && ((failed >= 2 * MIN_FAILURES && share >= 0.55 + tolerated) || above(2 * MIN_FAILURES, 0.5 + tolerated, 0.3 + tolerated));
  return [finding(most ? (ok ? FAILED : OUTAGE) : DEGRADED, phrases.failed(recentValues(progress)))];
}

/** By Little's law, if more requests are pending than complete within the latency limit, requests hang or take far too long. */
function piledUp(store, t_ns, { pending, pendingAt, between, window_ns, latency_limit_ns }, phrases) {
  const excess = (at_ns) => pendingAt(at_ns) / Math.max(4 * MIN_FAILURES, (between(at_ns - window_ns, at_ns).ok * latency_limit_ns) / window_ns);
  const piled = pending > 1 && latched(store, t_ns, (at_ns) => switched(excess(at_ns) >= 1.5, excess(at_ns) < 0.75));
  return piled ? [finding(DEGRADED, phrases.pending({ count: number(pending) }), { isSlowness: true })] : [];
}

/** Mentions failures that are too few to degrade the status. */
export function fewFailures(progress, { failed }) {
  return progress.failed > 0 && finding(HEALTHY, failed(recentValues(progress)), { ifHealthy: true });
}

const recentValues = ({ ok, failed, window_ns }) => ({ count: number(failed), all: number(ok + failed), time: span(window_ns) });

/** The clauses of a `workload` of requests. */
export const REQUESTS = {
  never: () => t("no request has succeeded yet"),
  stalled: (values) => t("no request has succeeded for {time}", values),
  failed: (values) => t("{count} of {all} requests failed in the last {time}", values),
};

/** The status line of the lanes on the stage. It depends on the past, so there is no verdict while earlier segments are still loading. */
export function statusAt(lanes, t_ns, desk) {
  const status = lanes.length === 1 ? desk.kernel.standing(lanes[0], t_ns, desk) : comparisonStatus(lanes, t_ns, desk);
  const loading = lanes.some(({ store }) => store.contiguous < store.shownAt(t_ns));
  return status && loading ? { tone: "", words: t("Loading the run up to this moment…"), loading } : status;
}

/** The status of several lanes: the worst with its facts, then the state of the others, then the figures in which they differ. */
export function comparisonStatus(lanes, t_ns, desk) {
  const states = lanes.map((lane) => desk.kernel.standing(lane, t_ns, desk));
  if (states.includes(null)) return null;
  const worst = states.reduce((found, state) => (state.level > found.level ? state : found));
  const own = desk.kernel.contrast?.(lanes, states, t_ns);
  if (own) return { tone: worst.tone, ...own };
  const figures = desk.kernel.figures(lanes, t_ns);
  if (worst.level === HEALTHY) return { tone: worst.tone, words: sentences(t("All runs are healthy."), figures) };
  const where = (fits) => lanes.filter((_, index) => fits(states[index]));
  const others = states.filter(({ words }) => words !== worst.words);
  const rest = [...new Set(others.map(({ label }) => label))].map((label) =>
    t("{label} in {lanes}.", { label, lanes: quoted(where((state) => others.includes(state) && state.label === label)) }));
  const first = t("{label} in {lanes}: {facts}.", { ...worst, lanes: others.length ? quoted(where((state) => !others.includes(state))) : t("all runs") });
  return { tone: worst.tone, words: first, more: sentences(...rest, figures) };
}

/** The status during the longest of a run's worst periods, ignoring invariants, with `time` and `recovered`; null without a trace. */
export function worstOf({ run, store }, { kernel, system }) {
  if (searched.get(store)?.done !== Boolean(run.summary)) searched.set(store, { done: Boolean(run.summary), cache: new Map() });
  const { cache } = searched.get(store);
  const { duration_ns } = store;
  const withoutRequests = Object.create(store, { requests: { value: () => null } }); // the search must not unpack every segment again
  const faults = store.segments().flatMap(({ tables }) => tables.actions ?? []).slice(0, SEARCH_POINTS).map(({ at_ns }) => at_ns + 1);
  const times = [...Array.from({ length: SEARCH_POINTS }, (_, step) => ((step + 1) * duration_ns) / SEARCH_POINTS), ...faults].sort((a, b) => a - b);
  const periods = [];
  for (const at_ns of times.filter((time) => time <= duration_ns)) {
    if (store.numberAt(at_ns) > store.contiguous) break; // results are cached, so all earlier segments must be loaded
    if (!cache.has(at_ns)) cache.set(at_ns, kernel.standing({ run, store: withoutRequests }, at_ns, { kernel, system, duration_ns: Infinity }));
    const status = cache.get(at_ns);
    const state = { ...(status.level === VIOLATION ? status.besides : status), at_ns };
    if (periods.at(-1)?.[0].level === state.level) periods.at(-1).push(state);
    else periods.push([state]);
  }
  const length = (states) => states.at(-1).at_ns - states[0].at_ns;
  const [longest] = periods.toSorted((a, b) => b[0].level - a[0].level || length(b) - length(a));
  const state = longest?.at(longest[0].level > DEGRADED ? -1 : longest.length >> 1);
  return state ? { ...state, time: moment(state.at_ns, duration_ns), recovered: periods.at(-1)[0].level === HEALTHY } : null;
}

/** The conclusion about several lanes, {tone, words}; null until all are done. It leads with a violation, else the worst failure, else
 *  the ranking. */
export function concluded(lanes, { kernel, system }) {
  const verdict = kernel.verdict(lanes.map(({ title, run }) => ({ title, summary: run.summary })), system);
  if (!verdict) return null;
  if (lanes.some(({ run }) => run.summary.breaches?.length)) return { tone: "failed", words: verdict };
  const unserved = lanes.some(({ run: { summary } }) => (summary.served ?? summary.stable) === false);
  const [worst] = lanes.map((lane) => ({ level: HEALTHY, ...worstOf(lane, { kernel, system }), lanes: quoted([lane]) })).sort((a, b) => b.level - a.level);
  const lead = worst.level >= (unserved ? OUTAGE : FAILED) ? t("{label} in {lanes} at {time}: {facts}.", worst) : "";
  return { tone: unserved ? "failed" : worst.tone ?? "ok", words: sentences(lead, verdict) };
}

/** Formats a result of `worstOf` as the opening of the results; "" for a run that was healthy throughout. */
export function worstWords(worst) {
  return worst?.level ? sentences(t("{label} at {time}: {facts}.", worst), worst.recovered && t("The system recovered.")) : "";
}
