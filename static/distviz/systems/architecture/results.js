// Results of an architecture: whether the load was served, and tables by request type and by component.

import { number, percent, three } from "../../lib/format.js";
import { html } from "../../lib/html.js";
import { sentences } from "../../lib/status.js";
import { t } from "../../lib/text.js";
import { time } from "../../results/figures.js";
import { Objective } from "../../results/objective.js";
import { Outcome as ActorOutcome } from "../../results/outcome_actors.js";
import { Service } from "../../results/service.js";
import { FULL } from "./blocking.js";
import { Calibration } from "./calibration.js";

export function Outcome({ lane }) {
  const { run } = lane;
  return html`<${ServedLoad} run=${run} summary=${run.summary} />
    <${Calibration} calibration=${run.calibration} />
    <${ActorOutcome} lane=${lane} failureReasons=${failureReasons(run.summary)}><${BreakdownTables} summary=${run.summary} /><//>`;
}

/** Renders nothing for a run without load. */
function ServedLoad({ run, summary }) {
  if (!summary.service) return null;
  const { bottleneck_sentence: bottleneck, stable, stability } = summary;
  const caveat = summary.served && isAtCapacity(summary.bottleneck_details)
    ? t("Stable only means that no queue keeps growing. A saturated component has no spare capacity, so requests wait for it.") : "";
  return html`<${Service} summary=${summary} />
    ${bottleneck && (stable || !stability.includes(bottleneck)) && html`<p class="results-bottleneck"><b>${t("Bottleneck")}</b> ${sentences(bottleneck, caveat)}</p>`}
    ${summary.objective && html`<${Objective} run=${run} objective=${summary.objective} />`}`;
}

const isAtCapacity = (bottleneck) => bottleneck?.saturated && bottleneck.utilisation >= FULL;

const FAILURES = {
  timeout: () => t("timed out"), late: () => t("missed the deadline"), crashed: () => t("lost in a crash"), refused: () => t("sent to a crashed server"),
  no_instance: () => t("with no server available"), rejected: () => t("rejected (queue full)"), limited: () => t("throttled"), failed: () => t("returned an error"),
  circuit_open: () => t("rejected by a circuit breaker"),
};

/** Why the requests of an architecture failed, the most frequent reason first. */
function failureReasons({ outcomes = {} }) {
  return Object.entries(outcomes).filter(([name]) => name in FAILURES).sort(([, a], [, b]) => b - a)
    .map(([name, count]) => t("{count} {reason}", { count: number(count), reason: FAILURES[name]() }));
}

const REQUEST_COLUMNS = [
  { key: "ok", label: () => t("succeeded"), say: ({ ok }) => number(ok) },
  { key: "failed", label: () => t("failed"), say: ({ ok, failed }) => (failed ? `${number(failed)} (${percent(failed / (ok + failed), 1)})` : number(0)) },
];
const LATENCIES = ["mean", "p50", "p99"].map((name) => ({ key: name, label: () => (name === "mean" ? t("mean") : name), say: ({ latency_ms: latency }) => time(latency[name]) }));

const COMPONENT_COLUMNS = [
  { key: "instances", label: () => t("instances"), say: ({ instances }) => number(instances) },
  { key: "utilisation", label: () => t("utilisation"), say: ({ utilisation }) => percent(utilisation, 1) },
  { key: "share", label: () => t("share of latency"), say: ({ share }) => percent(share, 1) },
  { key: "waited", label: () => t("waiting"), say: ({ waited_ms }) => time(waited_ms) },
  { key: "worked", label: () => t("working"), say: ({ worked_ms }) => time(worked_ms) },
  { key: "travelled", label: () => t("network time"), say: ({ travelled_ms }) => time(travelled_ms) },
  { key: "in_vain", label: () => t("failed attempts"), say: ({ in_vain_ms }) => time(in_vain_ms) },
  { key: "queue", label: () => t("longest queue"), say: ({ longest_queue }) => number(longest_queue) },
];

const QUEUES = [["accepted", () => t("accepted")], ["processed", () => t("processed")], ["dead_letters", () => t("dead letters")], ["lost", () => t("lost")], ["pending", () => t("unprocessed")]]
  .map(([key, label]) => ({ key, label, say: (queue) => number(queue[key]) }));

/** Older engines, whose summaries have no `queues`, reported 0 for what they could not measure. */
function measured(component, { operations, queues }) {
  const times = operations.ok ? {} : { share: null, waited_ms: null, worked_ms: null, travelled_ms: null, in_vain_ms: null };
  return { ...component, ...times, ...(component.kind === "function" && !queues && { utilisation: null }) };
}

/** The tables by request type, component and queue. */
function BreakdownTables({ summary }) {
  const { parts, requests } = summary;
  if (!parts || !requests) return null;
  const drawn = parts.filter(({ kind }) => kind !== "clients").map((component) => measured(component, summary));
  const columns = parts.some(({ cost }) => cost > 0) ? [...COMPONENT_COLUMNS, { key: "cost", label: () => t("cost per hour"), say: ({ cost }) => three((cost / summary.span_s) * 3600) }] : COMPONENT_COLUMNS;
  return html`${requests.length > 1 && html`<${Rows} title=${t("By request type")} head=${t("request")} rows=${requests} columns=${summary.stable === false ? REQUEST_COLUMNS : [...REQUEST_COLUMNS, ...LATENCIES]} />`}
    <${Rows} title=${t("By component")} head=${t("component")} rows=${drawn} columns=${columns} note=${t("Times are averages over successful requests. Queue lengths count every attempt, including retries and attempts that have timed out.")} />
    ${summary.queues?.length > 0 && html`<${Rows} title=${t("Messages by queue")} head=${t("queue")} rows=${summary.queues} columns=${QUEUES} />`}`;
}

function Rows({ title, head, rows, columns, note }) {
  return html`<div class="servers"><h2>${title}</h2>
    <div class="table-wrap" tabindex="0" role="region" aria-label=${title}><table class="table request-classes">
      <thead><tr><th scope="col">${head}</th>${columns.map(({ key, label }) => html`<th scope="col" class="number" key=${key}>${label()}</th>`)}</tr></thead>
      <tbody>${rows.map((row, index) => html`<tr key=${index}><th scope="row">${row.name.replaceAll("_", " ")}</th>
        ${columns.map(({ key, say }) => html`<td class="number" key=${key}>${say(row)}</td>`)}</tr>`)}</tbody>
    </table></div>${note && html`<p class="quiet-text small">${note}</p>`}</div>`;
}
