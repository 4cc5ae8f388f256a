// The status line of an architecture: failing or hanging requests, dead letters, and the component that causes them.

import { number } from "../../lib/format.js";
import { DEGRADED, FAILED, HEALTHY, cause, finding, named } from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { latched, sampled, switched, windowOf } from "../../trace/progress.js";
import { componentsOf, bottleneckFindings, displayName } from "./bottleneck.js";

const SEVERAL = 5;
/** The share of requests that a load may lose and still count as served. */
const NEGLIGIBLE = 0.001;

export function findings(context) {
  const failing = context.service.some(({ isSlowness }) => !isSlowness);
  const limits = bottleneckFindings(context, failing).filter(Boolean);
  const service = failing || !limits.length ? context.service : []; // a queue is more informative than the number of pending requests
  const causes = [...limits, ...context.faults];
  const dead = deadLetters(context);
  const unexplained = !causes.length && (failing || dead?.level === FAILED);
  return [...service, dead, ...causes, unexplained && origin(context), slowed(context)];
}

/** The nodes at the start of the window that contains `t_ns`; counters are recorded only there. */
const countersAt = (store, t_ns) => store.segment(store.shownAt(Math.max(0, t_ns)))?.keyframe.nodes ?? [];

/** Dead letters are a failure while they accumulate and a degradation afterwards. Runs of older engines have no gauge for them. */
function deadLetters({ frame: { t_ns, nodes, gauges }, store, progress }) {
  const exact = gauges.dead_letters >= 0;
  const countAt = (at_ns) => (exact ? sampled(store, "dead_letters", at_ns) || 0 : countersAt(store, at_ns).reduce((sum, { fields }) => sum + (fields.dead_letters ?? 0), 0));
  const count = exact ? gauges.dead_letters : countAt(t_ns);
  if (!count) return null;
  const span_ns = Math.max(windowOf(store), store.window_ns);
  const piling = latched(store, t_ns, (at_ns) => switched(countAt(at_ns) - countAt(at_ns - span_ns) >= SEVERAL, countAt(at_ns) === countAt(at_ns - span_ns)));
  const queues = componentsOf(nodes).filter(({ kind }) => kind === "queue");
  const values = { count: exact ? number(count) : t("at least {count}", { count: number(count) }), queue: queues.length === 1 ? displayName(queues[0].name) : t("the queues") };
  const fact = tn("{count} message from {queue} has been dead-lettered", "{count} messages from {queue} have been dead-lettered", count, values);
  if (count <= NEGLIGIBLE * progress.succeeded) return finding(HEALTHY, fact);
  return piling ? finding(FAILED, fact, { label: t("Dead letters") }) : finding(DEGRADED, fact);
}

function slowed({ frame: { t_ns, nodes }, store }) {
  const actions = store.segments().flatMap(({ tables }) => tables.actions).filter(({ kind, at_ns, refused }) => kind === "slower" && at_ns <= t_ns && !refused);
  const factors = new Map(actions.map(({ target, params }) => [target, params.factor]));
  const slow = nodes.filter(({ id, state }) => state === "up" && factors.get(id) > 1);
  return slow.length > 0 && cause(tn("{nodes} is slow", "{nodes} are slow", slow.length, { nodes: named(slow) }));
}

/** The cause if there is no fault or queue: the most downstream component whose failures have risen, or else the client timeout. */
function origin({ frame: { t_ns, nodes, number: segment }, store }) {
  const [now, before] = [t_ns, t_ns - Math.max(windowOf(store), store.window_ns)].map((at_ns) => countersAt(store, at_ns));
  const rose = ({ places }, name) => places.some((place) => now[place]?.fields[name] > before[place]?.fields[name]);
  const failing = componentsOf(nodes).filter((component) => rose(component, "failed"));
  const last = failing.find(({ asks }) => !failing.some(({ name }) => asks.includes(name)));
  if (last) return cause(rose(last, "refused") ? t("{component} is throttling calls", { component: displayName(last.name) }) : t("calls fail at {component}", { component: displayName(last.name) }));
  const failed = [segment - 1, segment].flatMap((at) => store.segment(at)?.tables.operations ?? []).filter(({ outcome, completed_ns }) => outcome === "fail" && completed_ns <= t_ns);
  return failed.length > 0 && failed.every(({ result }) => result === "timeout") && cause(t("clients are timing out"));
}
