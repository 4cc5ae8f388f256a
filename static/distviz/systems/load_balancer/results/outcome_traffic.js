// What a run of a load balancer came to: its numbers, the distribution, the servers one by one.

import { number, percent, span, three } from "../../../lib/format.js";
import { html } from "../../../lib/html.js";
import { FAILED, OUTAGE } from "../../../lib/status.js";
import { t } from "../../../lib/text.js";
import { ClassTable, ClosedBalance } from "./request_classes.js";
import { ReadingNote, Warnings } from "../../../recordings/reading_note.js";
import { worstOf, worstWords } from "../../../stage/status_line.js";
import { Digest } from "../../../results/digest.js";
import { Figure, time } from "../../../results/figures.js";
import { Histogram } from "../../../results/histogram.js";
import { failures } from "./measures_traffic.js";
import { Objective } from "../../../results/objective.js";
import { Predictions } from "../../../results/prediction.js";
import { ProxyChanges } from "../../../results/proxy_changes.js";
import { isStandby } from "../../../trace/servers.js";
import { ServerTable } from "./server_table.js";
import { Service, isServed } from "../../../results/service.js";

/** An outage, or an overload that the verdict on the whole run does not show. */
export function Verdict({ lane, kernel, system }) {
  lane.store.revision.value;
  const { summary } = lane.run;
  const worst = worstOf(lane, { kernel, system });
  return worst?.level >= (summary && !isServed(summary) ? OUTAGE : FAILED) && html`<p class="note error">${worstWords(worst)}</p>`;
}

/** `alone`: no other lane stands beside it. */
export function Outcome({ lane, alone }) {
  const { run } = lane;
  const { summary } = run;
  return html`<${Service} summary=${summary} />
    ${alone && html`<${Warnings} warnings=${summary.warnings} />`}
    ${summary.objective && html`<${Objective} run=${run} objective=${summary.objective} />`}
    <${ReadingNote} reading=${summary.recording} />
    <${Numbers} summary=${summary} />
    ${alone && html`<${Predictions} lanes=${[lane]} />`}
    ${alone && summary.stable && html`<${Histogram} lanes=${[{ title: lane.title, colour: lane.colour, histogram: summary.histogram }]} />`}
    <${ClassTable} summary=${summary} />
    <${ServerTable} servers=${summary.servers} />
    ${alone && summary.changes?.edits.length > 0 && html`<${ProxyChanges} choices=${[summary.changes]} />`}
    <${Proof} run=${run} summary=${summary} />`;
}

function Numbers({ summary }) {
  const latency = summary.latency_ms;
  const share = (count) => percent(summary.sent > 0 ? count / summary.sent : null, 2);
  return html`<div class="figures-groups">
    <dl class="figures" aria-label=${t("Requests")}>
      <${Figure} name=${t("sent")} value=${number(summary.sent)} />
      <${Figure} name=${t("succeeded")} value=${number(summary.ok)} more=${[share(summary.ok)]} />
      <${Figure} name=${t("failed")} value=${number(summary.failed)} tone=${summary.failed > 0 ? "failed" : ""}
        more=${[share(summary.failed), ...failures(summary).map((one) => t("{count} {reason}", { count: number(one.count), reason: one.label }))]} />
      <${Figure} name=${t("still in flight")} value=${number(summary.in_system)} />
    </dl>
    ${summary.stable ? html`<dl class="figures" aria-label=${t("Latency")}>
      <${Figure} name=${t("mean")} value=${time(latency.mean)} />
      <${Figure} name="p50" value=${time(latency.p50)} more=${[t("median")]} />
      <${Figure} name="p90" value=${time(latency.p90)} more=${[t("90th percentile")]} />
      <${Figure} name="p99" value=${time(latency.p99)} more=${[t("99th percentile")]} strong />
      <${Figure} name="p99.9" value=${time(latency.p99_9)} more=${[t("99.9th percentile")]} />
      <${Figure} name=${t("maximum")} value=${time(latency.max)} />
    </dl>` : html`<dl class="figures" aria-label=${t("Latency")}>
      <${Figure} name=${t("latency")} value=${t("unstable")} tone="unknown"
        more=${[t("no percentiles: the queues grow without bound")]} strong />
    </dl>`}
    <dl class="figures" aria-label=${t("Servers")}>
      <${Figure} name=${t("throughput")} value=${t("{rate}/s", { rate: three(summary.throughput_per_s) })} />
      <${Figure} name=${t("utilisation")} value=${percent(summary.utilisation, 1)} more=${[summary.servers.some((server) => isStandby(server) && !server.sent) ? t("without idle backup and disabled servers") : t("mean across all slots")]} />
      <${Figure} name=${t("fairness (Jain)")} value=${number(summary.fairness, 3)} more=${[t("1 means a perfectly even load")]} />
    </dl>
  </div>`;
}

/** The law is shown as an equation only if the run is in a steady state, where both sides agree. */
export function littlesLaw({ little: { l, lambda_per_s, w_s, error }, stable }) {
  const values = { l: three(l), rate: three(lambda_per_s), wait: span(w_s * 1e9), error: percent(error, 2) };
  if (stable !== false && error <= 0.05) {
    return t("Little's law: {l} requests in the system = {rate}/s × {wait}; the two sides of the equation differ by {error}.", values);
  }
  return t("Little's law needs a steady state: the mean number of requests in the system ({l}) differs from {rate}/s × {wait} by {error}.",
    values);
}

function Proof({ run, summary }) {
  const { little } = summary;
  const values = { span: span(summary.span_s * 1e9), warm_up: span(summary.warm_up_s * 1e9), count: number(summary.latency_ms.count) };
  const measured = summary.warm_up_s ? t("Based on {count} responses, measured over {span} after a warm-up of {warm_up}.", values) : t("Based on {count} responses, measured over {span}.", values);
  const balance = little?.lambda_per_s > 0 ? littlesLaw(summary) : "";
  return html`<div class="results-proof">
    <p>${measured}</p>
    <p>${balance}</p>
    <${ClosedBalance} summary=${summary} />
    <${Digest} run=${run} summary=${summary} />
  </div>`;
}
