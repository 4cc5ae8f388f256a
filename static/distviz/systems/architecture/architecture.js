// The stage of an architecture: components in layers, each with its instances, and the bottleneck.

import { moment, percent } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { LazyModule } from "../../controls/lazy.js";
import { refinements } from "../../trace/cluster.js";
import { latencySharesAt, saturatedAt, withLevels } from "./levels.js";
import { progressAt } from "../../trace/progress.js";
import { workload } from "./clients.js";
import { findings } from "./status.js";
import { Waterfall } from "./waterfall.js";

export { Picture } from "./picture/picture.js";

const RECENT_NS = 2e9;
const NEGLIGIBLE_FAILURES = 0.01;

// Requests are sampled and fields are recorded only at the start of a window, so the levels of the last sample substitute for both.
refinements.set("architecture", ({ t_ns, nodes }, trace) => {
  const sampled = withLevels(nodes, trace, t_ns);
  const time = () => moment(trace.shownAt(t_ns) * trace.window_ns, trace.duration_ns);
  return {
    nodes: () => sampled,
    in_progress: () => sampled.reduce((sum, { fields }) => sum + (fields.kind === "clients" ? fields.waiting : 0), 0),
    fields_note: () => t("The figures for cores, threads, execution environments and queues come from the latest sample. All other fields show the state at {time}.", { time: time() }),
  };
});

function componentNames(nodes) {
  return [...new Set(nodes.map(({ role }) => role))];
}

/** The recent failure rate, the bottleneck and the largest share of latency; see stage/adapters.js. */
export function headline({ nodes, t_ns }, store) {
  const names = componentNames(nodes);
  const [first] = latencySharesAt(store, t_ns, RECENT_NS);
  const { ok, failed } = progressAt({ store, run: { config: store.config } }, workload, t_ns); // the same counts as in the status line
  const saturated = names[saturatedAt(store, t_ns)];
  const lines = [
    failed / (ok + failed) > NEGLIGIBLE_FAILURES && { key: "failing", title: t("failed requests"), value: percent(failed / (ok + failed)), tone: "bad" },
    saturated && { key: "bottleneck", title: t("bottleneck"), value: saturated.replaceAll("_", " "), tone: "warn", hint: t("The component that limits throughput.") },
  ].filter(Boolean);
  if (!first) return lines;
  const why = [t("queueing"), t("working"), t("network time"), t("failed attempts")][first.most];
  return [...lines, { key: "slowest", title: t("largest share of latency"), value: `${names[first.part].replaceAll("_", " ")}, ${percent(first.share)}`, tone: first.most === 0 || first.most === 3 ? "warn" : "", hint: why }];
}

const Outcome = new LazyModule(() => import("./results.js")).component("Outcome");

/** See stage/adapters.js. */
export function adapt() {
  return { findings, workload, Outcome, OperationDetails: Waterfall };
}

export const fieldLabels = () => ({
  asks: t("downstream"), busy: t("busy cores"), calls: t("calls in flight"), cores: t("cores"), dead_letters: t("dead letters"),
  environments: t("environments"), hits: t("cache hits"), kept: t("cached keys"), leads: t("primary"), limit: t("concurrency limit"),
  misses: t("cache misses"), slower: t("slowdown"), taken: t("in use"), threads: t("threads"),
});
