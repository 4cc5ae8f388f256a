// The verdicts of all consistency models in a table with words, and the operations that one of them speaks of.

import { moment, number } from "../lib/format.js";
import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { operationWords, outcomeWords } from "../spacetime/descriptions.js";
import { conceptTarget, conceptUrl } from "../lib/concept_links.js";

const LISTED_AT_MOST = 300;
const COUNTED = ["register", "set"]; // what is read stale there, or lost
const ANSWERED = ["read", "propose", "dequeue", "drain", "poll"];
const OF_LOGS = ["exactly_once", "at_least_once", "at_most_once", "in_order", "one_log"];
const CONCEPTS = {
  linearizable: "linearizability", sequential: "sequential-consistency", causal: "causal-consistency", convergence: "eventual-consistency",
  read_your_writes: "session-guarantees", monotonic_reads: "session-guarantees", monotonic_writes: "session-guarantees", writes_follow_reads: "session-guarantees",
  exactly_once: "delivery-semantics", at_least_once: "at-least-once", at_most_once: "at-most-once", in_order: "delivery-semantics", one_log: "kafka",
  "strict-serializable": "serializability", serializable: "serializability", "snapshot-isolation": "snapshot-isolation",
  "repeatable-read": "isolation-level", "read-committed": "read-committed", "read-uncommitted": "isolation-level",
};
export const SIGNS = { yes: "✓", no: "✗", unknown: "?" };
export const TONES = { yes: "ok", no: "failed", unknown: "unknown" };

/** `answer`: {verdicts, anomalies}; `marked`: a signal that holds what the chart marks: {key, title, places: Map of an
 *  operation's id to its number}. `children` stand above the table. */
export function Verdicts({ answer, marked, children }) {
  const toggle = (key, title, ids) => {
    marked.value = marked.value?.key === key ? null : { key, title, places: new Map(ids.map((id, place) => [id, String(place + 1)])) };
  };
  return html`<section class="verdicts" aria-label=${t("Verdicts")}>${children}
    <div class="table-wrap verdict-rows" tabindex="0" role="region" aria-label=${t("Verdict for each consistency model")}><table class="table">
      <thead><tr><th scope="col">${t("Model")}</th><th scope="col">${t("Verdict")}</th><th scope="col">${t("Why")}</th><th scope="col">${t("Evidence")}</th></tr></thead>
      <tbody>${answer.verdicts.map((row) => html`<${Row} key=${row.model} row=${row} open=${marked.value?.key} toggle=${toggle} />`)}</tbody>
    </table></div>
    ${COUNTED.includes(answer.object ?? "register") && answer.verdicts.some(({ model }) => !isLevel(model) && !OF_LOGS.includes(model)) && html`<${Anomalies} anomalies=${answer.anomalies} open=${marked.value?.key} toggle=${toggle} />`}
    ${answer.anomalies?.unseen && html`<${Unseen} count=${answer.verdicts[0].unseen} ids=${answer.anomalies.unseen} open=${marked.value?.key} toggle=${toggle} />`}
  </section>`;
}

/** The operations that are marked, one a line; nothing where none are. `operations`: all of the history; choose(operation) goes there. */
export function Part({ marked, ...rest }) {
  return html`<div aria-live="polite">${marked.value && html`<${Marked} marked=${marked.value} close=${() => (marked.value = null)} ...${rest} />`}</div>`;
}

function Row({ row, open, toggle }) {
  const { model, title, verdict, said, conflict, witness, smallest } = row;
  const ids = conflict ?? witness ?? [];
  const shown = open === model;
  const label = conflict ? t("Counterexample ({count})", { count: number(ids.length) }) : t("Valid order ({count})", { count: number(ids.length) });
  const head = conflict ? t("{title}: minimal counterexample", { title }) : t("{title}: a valid order", { title });
  const url = CONCEPTS[model] && conceptUrl(CONCEPTS[model]);
  return html`<tr><th scope="row">${url ? html`<a class="term" href=${url} target=${conceptTarget}>${title}</a>` : title}<small>${meaning(model)}</small></th>
    <td><span class="tag ${TONES[verdict]}">${verdictWords(verdict)}</span></td>
    <td>${said}${conflict && !smallest && html` <span class="quiet-text">${t("A smaller counterexample may exist.")}</span>`}</td>
    <td>${ids.length > 0 && html`<button type="button" class="button small" aria-label=${`${title}: ${label}`} aria-pressed=${shown ? "true" : "false"} onClick=${() => toggle(model, head, ids)}>${label}</button>`}</td></tr>`;
}

function Anomalies({ anomalies, open, toggle }) {
  const kinds = [
    ["stale", t("Stale reads"), t("returned a value that an acknowledged write had overwritten before the read began")],
    ["lost", t("Lost writes"), t("acknowledged, but never seen again")],
    ["duplicated", t("Duplicated writes"), t("reappeared after a newer value had been read")],
  ];
  return html`<ul class="verdict-counts">${kinds.map(([key, title, meant]) => html`<li key=${key}><span>${title}: <b>${number(anomalies[key].length)}</b><small>${meant}</small></span>${anomalies[key].length > 0 && html`
    <button type="button" class="button small" aria-label=${t("Show {what}", { what: title })} aria-pressed=${open === key ? "true" : "false"} onClick=${() => toggle(key, title, anomalies[key])}>${t("Show")}</button>`}</li>`)}</ul>`;
}

/** Records of a log that were never read; `ids`: the operations that sent them. */
function Unseen({ count, ids, open, toggle }) {
  const title = t("Unseen records");
  return html`<ul class="verdict-counts"><li><span>${title}: <b>${number(count)}</b><small>${t("committed and never read, but not known to be lost")}</small></span>${count > 0 && html`
    <button type="button" class="button small" aria-label=${t("Show {what}", { what: title })} aria-pressed=${open === "unseen" ? "true" : "false"} onClick=${() => toggle("unseen", title, ids)}>${t("Show")}</button>`}</li></ul>`;
}

function Marked({ marked, operations, choose, duration, close }) {
  const byId = new Map(operations.map((one) => [one.id, one]));
  const listed = [...marked.places.keys()].map((id) => byId.get(id)).filter(Boolean);
  return html`<div class="verdict-part">
    <div class="verdict-part-head"><h3>${marked.title}</h3><button type="button" class="button small quiet" onClick=${close}>${t("Close")}</button></div>
    <ol>${listed.slice(0, LISTED_AT_MOST).map((one) => html`<li key=${one.id} class=${one.id === marked.decisive ? "decisive" : null}>
      <button type="button" class="link-button" onClick=${() => choose(one)}>${lineOf(one, duration, marked.excerpts?.[one.id])}</button></li>`)}</ol>
    ${listed.length > LISTED_AT_MOST && html`<p class="quiet-text small">${t("and {count} more", { count: number(listed.length - LISTED_AT_MOST) })}</p>`}
  </div>`;
}

/** One operation in words: who asked for what, when, and what came back. */
function lineOf(operation, duration, excerpt) {
  const { client, f, outcome, result, invoked_ns } = operation;
  const hasResult = ANSWERED.includes(f) || (operation.server && result !== null && f !== "txn");
  const answer = excerpt && f !== "txn" ? excerpt : outcome !== "ok" ? outcomeWords(outcome) : hasResult ? t("returned {value}", { value: operation.resultText?.() ?? JSON.stringify(result) }) : outcomeWords(outcome);
  const words = excerpt && f === "txn" ? `T${operation.id} ${excerpt}` : operationWords(operation);
  const who = /^\d+$/.test(client) ? t("process {number}", { number: client }) : operation.server ? `${client}@${operation.server}` : client;
  return t("{client}: {operation}, {answer}, invoked at {time}", { client: who, operation: words, answer, time: moment(invoked_ns, duration) });
}

export function verdictWords(verdict) {
  return { yes: t("holds"), no: t("violated"), unknown: t("undecided") }[verdict];
}

/** Whether a model is one of transactions. */
export function isLevel(model) {
  return /-|^serializable$/.test(model);
}

/** What a model promises. */
function meaning(model) {
  return {
    linearizable: t("Behaves like a single copy of the data, with operations in real-time order."),
    sequential: t("Behaves like a single copy of the data, with each client's operations in program order."),
    causal: t("A client that sees a write also sees all the writes that it causally depends on."),
    read_your_writes: t("Each client sees its own writes."),
    monotonic_reads: t("A client never reads older data than it has already read."),
    monotonic_writes: t("All clients see each client's writes in the order they were issued."),
    writes_follow_reads: t("A client that sees a write also sees every write that its writer had read beforehand."),
    convergence: t("All clients eventually read the same values."),
    exactly_once: t("Every acknowledged record is read, and none is read twice."),
    at_least_once: t("Every acknowledged record is read."),
    at_most_once: t("No record is read twice."),
    in_order: t("Records are read in the order in which they were sent."),
    one_log: t("All clients see the same record at each offset, and they see only committed records."),
    "strict-serializable": t("Equivalent to a serial execution in real-time order."),
    serializable: t("Equivalent to running the transactions one at a time."),
    "snapshot-isolation": t("Each transaction reads from a consistent snapshot, and no transaction overwrites a write made after its snapshot."),
    "repeatable-read": t("Values that a transaction has read do not change while it runs."),
    "read-committed": t("Only committed values are read."),
    "read-uncommitted": t("No dirty writes: write dependencies between transactions never form a cycle."),
  }[model];
}
