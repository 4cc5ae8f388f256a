// The figures of a comparison as CSV (RFC 4180).
// Users' scripts read it, so its keys are those of the first release and not the report's.

import { t } from "../lib/text.js";

// Text that a spreadsheet could evaluate, as in simulator/rendering/spreadsheet.py.
const FORMULA =
  /^'*(?:[\t\r\n]|[\s\p{Cc}\u200b-\u200f\u2060]*[=+\-@\uff1d\uff0b\uff0d\uff20\ufe66\ufe62\ufe63\ufe6b])/u;
const NEGATIVE_NUMBER = /^-(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d+)?$/;

/** lanes: [{title, run}], each with a summary. */
export function tableCsv(lanes, system) {
  const summaries = lanes.map(({ run }) => run.summary);
  const columns = summaries.map((summary) =>
    summary.operations ? ofActors(summary, summaries, system) : ofTraffic(summary, summaries),
  );
  const keys = [...new Set(columns.flatMap((column) => [...column.keys()]))];
  const rows = [
    ["measure", ...lanes.map(({ title }) => title)],
    ...keys.map((key) => [
      key.replace("metric ", ""),
      ...columns.map((column) => column.get(key) ?? ""),
    ]),
    ["digest", ...summaries.map(({ digest }) => digest)],
  ];
  return rows.map((row) => `${row.map(field).join(",")}\r\n`).join("");
}

const picked = (source, ...keys) => keys.map((key) => [key, source?.[key]]);

function latencies({ stable, latency_ms: latency }, ...names) {
  return names.map((name) => [
    `${name}_ms`,
    stable === false ? t("unstable") : latency?.count === 0 ? null : latency?.[name],
  ]);
}

/** The first release stored no `served`. */
function ofTraffic(summary, all) {
  const { served, stable, ok, failed, sent, objective } = summary;
  const slo = [
    ["objective", objective && Number(objective.met)],
    ...picked(objective, "timely_share", "late_budget", "failure_budget"),
  ];
  return new Map([
    ["served", Number(served ?? (stable && ok !== 0 && failed <= sent / 1000))],
    ["failed", failed],
    ...(all.some((one) => one.objective) ? slo : []),
    ...latencies(summary, "mean", "p50", "p90", "p99", "p99_9", "max"),
    ...picked(summary, "throughput_per_s", "utilisation", "fairness"),
  ]);
}

/**
 * A metric of the system may have the key of a general figure.
 * Those that count wrong results come first.
 */
function ofActors(summary, all, { wrong = [] }) {
  const { breaches, operations, messages, metrics = [] } = summary;
  const own = (isWrong) =>
    metrics
      .filter(({ key }) => wrong.includes(key.replace(/_share$/, "")) === isWrong)
      .map(({ key, value }) => [`metric ${key}`, value]);
  const hasClients = all.some(
    ({ operations: { ok, fail, info, open } }) => ok + fail + info + open > 0,
  );
  const clients = [
    ...picked(operations, "ok", "fail", "info", "open"),
    ...latencies(summary, "mean", "p50", "p99"),
    ...picked(summary, "throughput_per_s"),
  ];
  return new Map([
    ["breaches", breaches.length],
    ...own(true),
    ...(all.some((one) => one.bottleneck) ? picked(summary, "bottleneck") : []),
    ...(hasClients ? clients : []),
    ["messages_sent", messages.sent],
    ["messages_lost", messages.lost + messages.cut + messages.down + messages.dropped],
    ...own(false),
  ]);
}

function field(value) {
  let text = String(value);
  if (typeof value === "string" && FORMULA.test(text) && !NEGATIVE_NUMBER.test(text))
    text = `'${text}`;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
