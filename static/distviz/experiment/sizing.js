// The question of a sizing: the smallest number of servers for which almost all requests are answered soon enough.

import { html } from "../lib/html.js";
import { number, quantity } from "../lib/format.js";
import { t, tn } from "../lib/text.js";
import { get, problems } from "../lib/schema.js";
import { fieldTitle, fieldsOf } from "./axes.js";
import { Field } from "../controls/fields.js";
import { sloFields } from "../setup/objective.js";
import { offered } from "../setup/offered_load.js";

const GENEROUS = 10; // times the mean service; the server proposes the same, but does not know a draft's changes
const COUNT = /^(servers\.\d+\.count|parts\.\d+\.instances)$/;
const LOAD = /(^|\.)arrivals\.rate_per_s$/;
const PERCENTILES = { 0.5: "p50", 0.9: "p90", 0.95: "p95", 0.99: "p99", 0.999: "p99.9" };

const NODES = {
  percentile: { type: "number", title: t("Percentile"), unit: "", enum: Object.keys(PERCENTILES).map(Number).sort((a, b) => a - b), labels: PERCENTILES, description: t("The fraction of requests that must meet the latency threshold: p99 means 99 %.") },
  below_ms: { type: "number", title: t("Latency threshold"), unit: "ms", exclusiveMinimum: 0, maximum: 86400000, description: t("The latency at the chosen percentile must stay below this threshold.") },
  lost: { type: "integer", title: t("Failed servers"), unit: "", minimum: 0, maximum: 100, description: t("Number of servers that are down throughout the measurement: those of any group whose loss hurts most.") },
  low: { type: "integer", title: t("From"), unit: t("servers"), minimum: 1, maximum: 1000, description: t("The lowest server count to test.") },
  high: { type: "integer", title: t("To"), unit: t("servers"), minimum: 1, maximum: 1000, description: t("The highest server count to test.") },
};

/** The same for instances of a drawn part. */
const INSTANCES = {
  lost: { ...NODES.lost, title: t("Failed instances"), description: t("Number of instances that are down throughout the measurement.") },
  low: { ...NODES.low, unit: t("instances"), description: t("The lowest instance count to test.") },
  high: { ...NODES.high, unit: t("instances"), description: t("The highest instance count to test.") },
};

/** The same for a load. */
const LOADS = {
  low: { ...NODES.low, unit: "1/s", maximum: 100000, description: t("The lowest load to test.") },
  high: { ...NODES.high, unit: "1/s", maximum: 100000, description: t("The highest load to test.") },
};

/** What is looked for: the smallest number of "servers" or of "instances" of a drawn part, or the largest "load". */
export function soughtBy({ servers }) {
  if (LOAD.test(servers)) return "load";
  return servers.startsWith("parts.") ? "instances" : "servers";
}

function nodesOf(sizing) {
  return { ...NODES, ...{ load: LOADS, instances: INSTANCES, servers: {} }[soughtBy(sizing)] };
}

/** "3 servers", "3 instances" of a drawn part, or a load of "3/s". `pool`: {group, total} if the count is of one group among several. */
export function countWords(sizing, count, pool) {
  const values = { count: number(count) };
  if (pool) return t("{total} servers in total ({count} in group {group})", { ...values, total: number(pool.total), group: pool.group });
  const sought = sizing ? soughtBy(sizing) : "servers";
  if (sought === "load") return quantity(number(count), "1/s");
  return sought === "instances" ? tn("{count} instance", "{count} instances", count, values) : tn("{count} server", "{count} servers", count, values);
}

/** The fields that count servers, and those that say how much load there is. */
function soughtIn(schema, config) {
  const fields = fieldsOf(schema, schema, config);
  return [...fields.filter(({ path }) => COUNT.test(path)), ...fields.filter(({ path }) => LOAD.test(path))];
}

/** A sizing as it is first offered: the scenario's objective, else a limit of a few times the mean service; one server lost, unless it has its own actions.
 *  `proposed`: the server's, or nothing. */
export function newSizing(fields, config, recordings, proposed, objective, actions = []) {
  const [first] = fields.filter(({ path }) => COUNT.test(path));
  const count = Number((first && get(config, first.path)) ?? 10);
  const lost = actions.length > 0 || (first && soughtBy({ servers: first.path }) === "instances") ? 0 : 1;
  return { servers: first?.path ?? "servers.0.count", high: Math.min(1000, Math.max(16, 4 * count)), percentile: 0.99, failure_share: 0.001, ...proposed, below_ms: objective?.below_ms ?? Math.max(proposed?.below_ms ?? 0, limitOf(config, recordings)), lost, low: Math.max(1 + lost, proposed?.low ?? 1 + lost) };
}

function limitOf(config, recordings) {
  const mean_ms = offered(config, recordings)?.mean_ms ?? 20;
  return Number((GENEROUS * mean_ms).toPrecision(1));
}

export function Sizing({ form, schema }) {
  const now = form.document.value;
  const nodes = { ...nodesOf(now.sizing), failure_share: sloFields(now.sizing).failure_share };
  const field = (key) => html`<${Field} form=${form} node=${nodes[key]} path=${`sizing.${key}`} value=${now.sizing[key]} />`;
  return html`<section class="panel experiment-question" aria-labelledby="question-title">
    <h2 id="question-title">${t("Question")}</h2>
    <p class="experiment-asked">${asks(now.sizing)}</p>
    <${Sought} form=${form} fields=${soughtIn(schema, now.config)} />
    <div class="fields">${field("percentile")}${field("below_ms")}${field("failure_share")}${soughtBy(now.sizing) !== "load" && field("lost")}${field("low")}${field("high")}</div>
  </section>`;
}

/** The choice of what is looked for; what is, cannot be varied as well. */
function Sought({ form, fields }) {
  const now = form.document.value;
  const choose = ({ target: { value: path } }) => {
    const value = get(now.config, path);
    const bounds = soughtBy({ servers: path }) === "load" ? { low: Math.max(1, Math.floor(value / 2)), high: Math.min(100000, Math.ceil(4 * value)) } : { low: 1, high: Math.min(1000, Math.max(16, 4 * value)) };
    form.replace({ ...now, sizing: { ...now.sizing, servers: path, lost: 0, ...bounds }, axes: now.axes.filter((axis) => axis.path !== path) });
  };
  return html`<label class="field experiment-add"><span>${t("Search for")}</span>
    <select class="select" value=${now.sizing.servers} onChange=${choose}>${fields.map((field) => html`<option key=${field.path} value=${field.path} selected=${field.path === now.sizing.servers}>
      ${soughtBy({ servers: field.path }) === "load" ? t("maximum: {option}", { option: fieldTitle(field) }) : t("minimum: {option}", { option: fieldTitle(field) })}</option>`)}</select></label>`;
}

/** The question as a sentence, as it stands in the form. */
export function asks({ failure_share, ...sizing }) {
  const question = smallest(sizing);
  if (typeof failure_share !== "number") return question; // of an older version
  return t("{question} At most {share} % of requests may fail.", { question, share: number(100 * failure_share, 4) });
}

function smallest({ percentile, below_ms, lost, servers }) {
  const values = { percentile: PERCENTILES[percentile] ?? `p${100 * percentile}`, below: typeof below_ms === "number" ? number(below_ms, 6) : below_ms, lost };
  if (soughtBy({ servers }) === "load") return t("What is the maximum load at which {percentile} stays below {below} ms?", values);
  if (soughtBy({ servers }) === "instances") {
    if (lost === 0) return t("How many instances are needed to keep {percentile} below {below} ms?", values);
    if (lost === 1) return t("How many instances are needed to keep {percentile} below {below} ms with one instance down?", values);
    return t("How many instances are needed to keep {percentile} below {below} ms with {lost} instances down?", values);
  }
  if (lost === 0) return t("How many servers are needed to keep {percentile} below {below} ms?", values);
  if (lost === 1) return t("How many servers are needed to keep {percentile} below {below} ms with one server down?", values);
  return t("How many servers are needed to keep {percentile} below {below} ms with {lost} servers down?", values);
}

/** [{path, sentence}] for the question. */
export function sizingProblems(sizing) {
  const found = Object.entries(nodesOf(sizing)).flatMap(([key, node]) => (node.enum ? [] : problems(node, {}, sizing[key], `sizing.${key}`)));
  if (sizing.lost >= sizing.low) found.push({ path: "sizing.low", sentence: t("Must be greater than the number of failed servers.") });
  return sizing.high < sizing.low ? [...found, { path: "sizing.high", sentence: t("Must not be below the minimum.") }] : found;
}

/** The name of a percentile: 0.999 is "p99.9". */
export function percentileName(share) {
  return PERCENTILES[share] ?? `p${Number((100 * share).toPrecision(6))}`;
}
