// The results of a test: the verdict with its checks, then operations, messages, stable latencies and the lag of the host.

import { number, percent, span } from "../../lib/format.js";
import { html } from "../../lib/html.js";
import { t, tn } from "../../lib/text.js";
import { Figure, time } from "../../results/figures.js";
import { isGoing } from "../../stage/run_progress.js";
import { Checks, Provenance } from "./checks.js";
import { decidingCheck, verdictOf } from "./phases.js";
import { sentenceText } from "./program_text.js";
import { stderrLines } from "./stderr.js";

const STDERR_LINES = 20;

/** See stage/adapters.js. */
export function Verdict({ lane, kernel }) {
  const { run, store } = lane;
  store.revision.value;
  const output = run.summary?.output;
  if (!output) return !isGoing(run) && html`<p class="note warning">${t("No verdict: the run ended before the test did.")}</p>`;
  const check = decidingCheck(run);
  const node = check?.group === "protocol" && check.values.node;
  const stderr = node && (check.values.stderr
    || stderrLines(store, node, store.duration_ns, STDERR_LINES).map(({ text }) => text).join("\n"));
  return html`<section class="verdict" aria-label=${t("Verdict")}>
    <p class=${`note ${{ yes: "success", no: "error" }[verdictOf(run)] ?? "warning"}`}>${verdictText(check, output.operations.count)}</p>
    <${Checks} desk=${kernel.desk} run=${run} />
    ${stderr && html`<div class="test-figures"><h2>${t("Last lines of {node} on standard error", { node })}</h2>
      <pre class="program-text">${stderr}</pre></div>`}
    ${output.warnings.map((warning, index) => html`<p key=${index} class="note warning">${sentenceText(warning)}</p>`)}</section>`;
}

/** See stage/adapters.js. */
export function Outcome({ lane: { run } }) {
  const { output, latency_ms: latency } = run.summary;
  if (!output) return null;
  const { operations, net, stable_latency_ms: stable, host_lag_ms: lag } = output;
  const perOperation = ({ msg_count, msgs_per_op }) =>
    ({ value: number(msgs_per_op, 2), more: [tn("{count} message", "{count} messages", msg_count, { count: number(msg_count) })] });
  return html`${operations.count > 0 && html`<${Operations} operations=${operations} />
      <${Figures} title=${t("Messages per operation")} figures=${[
        { name: t("between nodes and services"), ...perOperation(net.servers), strong: true },
        { name: t("with clients"), ...perOperation(net.clients) },
        { name: t("all"), ...perOperation(net.all) }]} />`}
    ${stable && html`<${Figures} title=${t("Stable latency")}
      about=${t("From when an element is first acknowledged or read to the start of the last read that missed it.")}
      figures=${times([[t("minimum"), stable["0"]], [t("median"), stable["0.5"], true], ["p95", stable["0.95"]], ["p99", stable["0.99"]],
        [t("maximum"), stable["1"], true]])} />`}
    ${latency?.count > 0 && html`<${Figures} title=${t("Operation latency")}
      figures=${times([[t("mean"), latency.mean], [t("median"), latency.p50], ["p99", latency.p99], [t("maximum"), latency.max]])} />`}
    ${lag && operations.count > 0 && html`<${Figures} title=${t("Host lag")}
      about=${t("How much later than planned distviz delivered messages. It adds to the measured latencies.")}
      figures=${times([[t("mean"), lag.mean], ["p99", lag.p99], [t("maximum"), lag.max]])} />`}
    <div class="results-proof provenance"><p>${t("Seed {seed}; the test took {span}.", { seed: run.seed, span: span(run.duration_ns) })}</p>
      <${Provenance} run=${run} /></div>`;
}

function verdictText(check, count) {
  if (!check) {
    return tn("Valid: every check passed on {count} operation.", "Valid: every check passed on {count} operations.", count,
      { count: number(count) });
  }
  const values = { title: check.title };
  return check.verdict === "no" ? t("Invalid: the check “{title}” failed.", values)
    : t("No verdict: the check “{title}” is undecided.", values);
}

function times(rows) {
  return rows.map(([name, ms, strong]) => ({ name, value: ms === 0 ? "0 ms" : time(ms), strong }));
}

function Figures({ title, about, figures }) {
  return html`<section class="test-figures"><h2>${title}</h2>${about && html`<p class="results-quiet">${about}</p>`}
    <dl class="figures">${figures.map((figure) => html`<${Figure} key=${figure.name} ...${figure} />`)}</dl></section>`;
}

function Operations({ operations: { count, ok_fraction, by_f } }) {
  const figures = Object.entries(by_f).map(([f, { ok, fail, info }]) => ({
    name: f, value: t("{count} ok", { count: number(ok) }),
    more: [fail > 0 && t("{count} failed", { count: number(fail) }), info > 0 && t("{count} with unknown outcome", { count: number(info) })]
      .filter(Boolean) }));
  const availability = { name: t("availability"), value: percent(ok_fraction, 1), strong: true,
    more: [tn("{count} operation", "{count} operations", count, { count: number(count) })] };
  return html`<${Figures} title=${t("Operations")} figures=${[availability, ...figures]} />`;
}
