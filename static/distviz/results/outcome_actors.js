// What a run of a protocol came to: the promises, the operations, the messages, and the numbers of the system itself.

import { number, span, three } from "../lib/format.js";
import { html } from "../lib/html.js";
import { sentences } from "../lib/status.js";
import { t } from "../lib/text.js";
import { Warnings } from "../recordings/reading_note.js";
import { worstOf, worstWords } from "../stage/status_line.js";
import { Digest } from "./digest.js";
import { Figure, time } from "./figures.js";
import { hasOperations, said } from "./measures_actors.js";
import { Properties, verdictWords } from "./properties.js";

/** The worst fact first, then the invariants; also while the run goes on. */
export function Verdict({ lane, kernel, system, open }) {
  lane.store.revision.value;
  const { summary } = lane.run;
  const broken = (summary?.breaches ?? lane.store.segments().flatMap(({ tables }) => tables.breaches ?? [])).length > 0;
  const worst = worstOf(lane, { kernel, system });
  const failed = worst?.tone === "failed";
  const unserved = summary?.served === false && t("Load not sustained.");
  const trouble = failed || !unserved ? worstWords(worst) : unserved;
  const words = broken ? sentences(verdictWords(lane, system), failed && trouble) : sentences(trouble, verdictWords(lane, system));
  return html`<section class="verdict" aria-label=${t("Verdict")}>
    <p class=${`note ${broken || failed || unserved ? "error" : trouble ? "warning" : "success"}`}>${words}</p>
    <${Properties} lane=${lane} system=${system} open=${open} /></section>`;
}

/** `failureReasons`: texts shown beside the count of failed operations; `children`: tables shown below the figures.
 * `alone`: no other lane stands beside it; a comparison lists the warnings of its lanes itself. */
export function Outcome({ lane, alone, failureReasons = [], children }) {
  const { run } = lane;
  const { summary } = run;
  const { messages, operations, latency_ms: latency } = summary;
  const lost = messages.lost + messages.cut + messages.down + messages.dropped;
  return html`${alone && html`<${Warnings} warnings=${summary.warnings} />`}<div class="figures-groups">
    ${summary.metrics?.length > 0 && html`<dl class="figures" aria-label=${t("System metrics")}>
      ${summary.metrics.map(({ key, title, value, unit }) => html`<${Figure} key=${key} name=${title} value=${said(value, unit)} />`)}</dl>`}
    ${hasOperations(summary) && html`<dl class="figures" aria-label=${t("Operations")}>
      <${Figure} name=${t("succeeded")} value=${number(operations.ok)} />
      <${Figure} name=${t("failed")} value=${number(operations.fail)} tone=${operations.fail > 0 ? "failed" : ""} more=${failureReasons} />
      <${Figure} name=${t("outcome unknown")} value=${number(operations.info)} tone=${operations.info > 0 ? "unknown" : ""} more=${[t("may have taken effect")]} />
      <${Figure} name=${t("still pending")} value=${number(operations.open)} tone=${operations.open > 0 ? "unknown" : ""}
        more=${summary.overdue > 0 ? [t("{count} overdue, counted as unsuccessful", { count: number(summary.overdue) })] : []} />
      <${Figure} name=${t("throughput")} value=${t("{rate}/s", { rate: three(summary.throughput_per_s) })} />
    </dl>`}
    ${summary.stable === false && html`<dl class="figures" aria-label=${t("Latency")}>
      <${Figure} name=${t("latency")} value=${t("unstable")} tone="unknown" more=${[t("no percentiles: the queues grow without bound")]} strong /></dl>`}
    ${summary.stable !== false && latency?.count > 0 && html`<dl class="figures" aria-label=${t("Latency")}>
      <${Figure} name=${t("mean")} value=${time(latency.mean)} /><${Figure} name="p50" value=${time(latency.p50)} more=${[t("median")]} />
      <${Figure} name="p90" value=${time(latency.p90)} more=${[t("90th percentile")]} /><${Figure} name="p99" value=${time(latency.p99)} more=${[t("99th percentile")]} strong />
      <${Figure} name=${t("maximum")} value=${time(latency.max)} /></dl>`}
    <dl class="figures" aria-label=${t("Messages")}>
      <${Figure} name=${t("sent")} value=${number(messages.sent)} /><${Figure} name=${t("delivered")} value=${number(messages.delivered)} />
      <${Figure} name=${t("lost in transit")} value=${number(lost)} more=${losses(messages)} /></dl></div>
    ${children}
    <div class="results-proof"><p>${t("Simulated: {span}.", { span: span(summary.span_s * 1e9) })}</p><${Digest} run=${run} summary=${summary} /></div>`;
}

/** How messages were lost, most first. */
function losses(messages) {
  const ways = [["lost", t("lost in the network")], ["cut", t("on failed links")], ["down", t("sent to crashed nodes")], ["dropped", t("dropped manually")]];
  return ways.filter(([key]) => messages[key] > 0).sort(([a], [b]) => messages[b] - messages[a]).map(([key, words]) => t("{count} {reason}", { count: number(messages[key]), reason: words }));
}
