// The numbers that end a Run, one entry each: how it is read from a summary, written, and which way is better.

import { number, percent, span, three } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";
import { isServed, used } from "../../../results/service.js";

const latency = (key, label) => ({
  key: `${key}_ms`,
  label,
  better: -1,
  read: (summary) => summary.latency_ms[key],
  say: (value) => span(value * 1e6),
  instead: (summary) => (summary.stable ? "" : t("unstable")), // a latency would only say when one stopped looking
  races: isServed, // fast answers to fewer requests are no better
});

const yes = (key, label, read) => ({ key, label, better: 1, read, say: (value) => (value ? t("yes") : t("no")), plain: true });

/** See differences.js. What was not answered comes first. */
const ANSWERED = [
  yes("served", () => t("load sustained"), (summary) => Number(isServed(summary))),
  { key: "failed", label: () => t("failed"), better: -1, read: (summary) => summary.failed, say: (value) => number(value) },
];

const budget = (key, label) => ({ key, label, better: -1, read: (summary) => summary.objective?.[key], say: used, plain: true });

/** Of runs that have an objective. */
const PROMISED = [
  yes("objective", () => t("SLO met"), (summary) => summary.objective && Number(summary.objective.met)),
  { key: "timely_share", label: () => t("served on time"), better: 1, read: (summary) => summary.objective?.timely_share, say: (value) => percent(value, 2), plain: true },
  budget("late_budget", () => t("error budget: latency")),
  budget("failure_budget", () => t("error budget: errors")),
];

const OTHERS = [
  latency("mean", () => t("mean latency")),
  latency("p50", () => t("p50 latency")),
  latency("p90", () => t("p90 latency")),
  latency("p99", () => t("p99 latency")),
  latency("p99_9", () => t("p99.9 latency")),
  latency("max", () => t("maximum latency")),
  {
    key: "throughput_per_s",
    label: () => t("throughput"),
    better: 1,
    read: (summary) => summary.throughput_per_s,
    say: (value) => t("{rate}/s", { rate: three(value) }),
  },
  { key: "utilisation", label: () => t("utilisation"), better: 0, read: (summary) => summary.utilisation, say: (value) => percent(value, 1) },
  { key: "fairness", label: () => t("fairness (Jain)"), better: 1, read: (summary) => summary.fairness, say: (value) => number(value, 3) },
];

/** The measures of some summaries, null where one is not there yet. */
export function measuresOf(summaries = []) {
  return [...ANSWERED, ...(summaries.some((summary) => summary?.objective) ? PROMISED : []), ...OTHERS];
}

const OUTCOMES = {
  timeout: () => t("timed out at the client"),
  crashed: () => t("lost in a crash"),
  refused: () => t("sent to a crashed server"),
  rejected: () => t("rejected (queue full)"),
  no_server: () => t("with no server available"),
  overflow: () => t("over the concurrency limit"),
  limited: () => t("over the rate limit"),
  shed: () => t("shed by a server"),
  cancelled: () => t("cancelled for another attempt"),
  dropped: () => t("dropped by a balancer"),
  lost: () => t("lost in a balancer crash"),
};

/** How a request failed, in words. */
export function outcomeTitle(outcome) {
  return OUTCOMES[outcome]?.() ?? outcome.replaceAll("_", " ");
}

/** [{key, label, count}] of the ways in which requests failed, most first. */
export function failures(summary) {
  return Object.entries(summary.outcomes)
    .filter(([key, count]) => count > 0 && key in OUTCOMES)
    .map(([key, count]) => ({ key, label: OUTCOMES[key](), count }))
    .sort((a, b) => b.count - a.count);
}
