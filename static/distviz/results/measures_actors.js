// The numbers that end a run of an actor system, for comparisons. See differences.js.

import { number, percent, span, three } from "../lib/format.js";
import { t } from "../lib/text.js";

const latency = (key, label) => ({
  key: `${key}_ms`, label, better: -1, read: (summary) => (summary.latency_ms?.count ? summary.latency_ms[key] : null), say: (value) => span(value * 1e6),
  instead: ({ stable }) => (stable === false ? t("unstable") : ""),
});
const counted = (key, label, better, read) => ({ key, label, better, read, say: (value) => number(value) });

const USUAL = [
  counted("breaches", () => t("invariants violated"), -1, ({ breaches }) => breaches.length),
  counted("ok", () => t("successful operations"), 1, ({ operations }) => operations.ok),
  counted("fail", () => t("failed operations"), -1, ({ operations }) => operations.fail),
  counted("info", () => t("operations with unknown outcome"), -1, ({ operations }) => operations.info),
  counted("open", () => t("still pending at the end"), -1, ({ operations }) => operations.open),
  latency("mean", () => t("mean latency")),
  latency("p50", () => t("p50 latency")),
  latency("p99", () => t("p99 latency")),
  { key: "throughput_per_s", label: () => t("throughput"), better: 1, read: (summary) => summary.throughput_per_s, say: (value) => t("{rate}/s", { rate: three(value) }) },
  counted("messages_sent", () => t("messages sent"), 0, ({ messages }) => messages.sent),
  counted("messages_lost", () => t("messages lost"), 0, ({ messages }) => messages.lost + messages.cut + messages.down + messages.dropped),
];

const BOTTLENECK = { key: "bottleneck", label: () => t("bottleneck"), better: 0, plain: true, read: ({ bottleneck }) => bottleneck, say: String };

/** The usual measures, and those of the system: every one that some lane has. What was answered wrongly comes first. */
export function measures(summaries, system) {
  const metrics = new Map(summaries.flatMap((summary) => summary?.metrics ?? []).map((metric) => [metric.key, metric]));
  const own = [...metrics.values()].map(({ key, title, unit }) => ({
    key, label: () => title, better: isWrong(system, key) ? -1 : 0,
    read: (summary) => summary.metrics?.find((metric) => metric.key === key)?.value, say: (value) => said(value, unit),
  }));
  const unasked = summaries.every((summary) => summary && !hasOperations(summary));
  const [broken, ...usual] = USUAL.filter(({ key }) => !unasked || key === "breaches" || key.startsWith("messages_"));
  if (summaries.some((summary) => summary?.bottleneck)) usual.unshift(BOTTLENECK);
  return [broken, ...own.filter(({ key }) => isWrong(system, key)), ...usual, ...own.filter(({ key }) => !isWrong(system, key))];
}

/** Whether any client asked for anything in the run. */
export function hasOperations({ operations: { ok, fail, info, open } }) {
  return ok + fail + info + open > 0;
}

/** Whether the metric counts wrong answers, or is their share. */
function isWrong(system, key) {
  return (system?.wrong ?? []).includes(key.replace(/_share$/, ""));
}

/** A metric's value with its unit. */
export function said(value, unit) {
  if (value === null || value === undefined) return "–";
  if (typeof value !== "number") return String(value);
  if (unit === "share") return percent(value, 1);
  return unit === "ms" ? span(value * 1e6) : `${Number.isInteger(value) ? number(value) : three(value)}${unit ? ` ${unit}` : ""}`;
}
