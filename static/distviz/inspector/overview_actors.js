// The inspector's first page of an actor system: the verdict so far, counters at the cursor, who is ill, who waits.

import { moment, number } from "../lib/format.js";
import { html } from "../lib/html.js";
import { t, tn } from "../lib/text.js";
import { condition } from "../marks/node.js";
import { fieldWords } from "../marks/value.js";
import { illsOf, usualHealth } from "../trace/usual.js";
import { operationText } from "./node.js";
import { LaneTable } from "./lane_table.js";
import { about } from "./about.js";
import { Properties, standing } from "../results/properties.js";
import { fullText, isEmpty } from "./values.js";
import { WatchFor } from "../stage/concepts.js";

const WAITING = 8;
const NODES = 40;

export function Overview({ desk }) {
  const lanes = desk.lanes.value;
  const frames = desk.frames();
  const many = lanes.length > 1;
  const sampled = frames.find((frame) => frame && frame.gauges_ns < frame.t_ns);
  const titled = (text, lane) => (many ? t("{title}: {lane}", { title: text, lane: lane.title }) : text);
  return html`${desk.scenario && !desk.story.beats.length && html`<${WatchFor} desk=${desk} />`}
    ${lanes.map((lane, index) => standing(lane, desk.system).length > 0 && html`<section key=${index}><h3>${titled(t("Invariants"), lane)}</h3>
      <${Promises} desk=${desk} lane=${lane} index=${index} /></section>`)}
    <${LaneTable} lanes=${lanes} rows=${counters(desk, frames)} caption=${t("Current counters")} />
    <p class="quiet-text small counters-note">${sampled && t("Gauge metrics show the latest sample, taken at {time}.", { time: moment(sampled.gauges_ns, desk.duration_ns) })}
      ${" "}${desk.kernel.slowedMessages !== false && t("Pale dots are slow-motion replays of messages that have already arrived; they do not count as in flight.")}</p>
    ${frames.map((frame, index) => frame && html`<${Waiting} key=${index} desk=${desk} frame=${frame} index=${index} title=${titled(t("Awaiting a response"), lanes[index])} />`)}
    ${frames.map((frame, index) => frame && html`<${Nodes} key=${index} desk=${desk} frame=${frame} store=${lanes[index].store} title=${titled(t("Nodes"), lanes[index])} />`)}`;
}

/** Violations stand open. The invariants that hold are folded, and so are the coverage checks, which are of use to a protocol's author. */
function Promises({ desk, lane, index }) {
  const shared = { lane, system: desk.system, open: (row) => desk.explain({ ...row, lane: index }), seek: (t_ns) => desk.seek(t_ns) };
  const all = standing(lane, desk.system);
  const count = (wanted) => all.filter(({ state }) => state === wanted).length;
  const counts = tn("{count} invariant holds", "{count} invariants hold", count("held"));
  const summary = lane.run.state === "done" ? t("Over the whole run: {counts}", { counts }) : t("In the part simulated so far: {counts}", { counts });
  const coverage = all.some(({ always }) => !always) && html`<details class="coverage-checks"><summary>${t("Coverage checks")}</summary>
    <p>${t("Situations that put the protocol to the test. No run is expected to reach them all.")}</p>
    <${Properties} ...${shared} only=${["reached", "open"]} /></details>`;
  return html`${count("broken") > 0 && html`<${Properties} ...${shared} only=${["broken"]} />`}
    ${count("held") > 0 ? html`<details class="promises-rest"><summary>${summary}</summary><${Properties} ...${shared} only=${["held"]} />${coverage}</details>` : coverage}`;
}

function lostOf({ lost, cut, down, dropped }) {
  return lost + cut + down + dropped;
}

function counters(desk, frames) {
  const each = (name, value) => ({ name, values: frames.map((frame, index) => (frame ? value(frame, index) : null)) });
  const counter = (name, value) => each(name[0].toUpperCase() + name.slice(1), value);
  const stores = desk.lanes.value.map(({ store }) => store);
  const gauges = desk.kernel.metrics(desk.system).filter((metric) => metric.gauge && stores.some(metric.in));
  const up = ({ nodes }) => t("{up} of {all}", { up: nodes.filter(({ state }) => state === "up").length, all: nodes.filter(({ state }) => state !== "removed" && state !== "off").length }).replaceAll(" ", "\u00a0");
  return [
    ...gauges.map(({ title, read, say }) => each(title(), (frame) => say(read(frame)))),
    counter(t("operations in progress"), ({ in_progress: count }) => number(count)),
    counter(t("messages in flight"), ({ in_flight: count, exact }) => about(number(count), exact)),
    counter(t("messages sent"), ({ totals, exact }) => about(number(totals.sent), exact)),
    counter(t("delivered"), ({ totals, exact }) => about(number(totals.delivered), exact)),
    counter(t("lost in transit"), ({ totals, exact }) => about(number(lostOf(totals)), exact)),
    counter(t("nodes up"), up),
  ];
}

/** The oldest operations that were begun and not answered. */
function Waiting({ desk, frame, index, title }) {
  if (!frame.open.length) return null;
  const oldest = [...frame.open].sort((a, b) => a.invoked_ns - b.invoked_ns);
  return html`<section><h3>${title}</h3><ul class="plain pick">${oldest.slice(0, WAITING).map((operation) => html`<li key=${operation.id}><button type="button"
      onClick=${() => desk.select({ operation: operation.id, t_ns: frame.t_ns, lane: index })}>
    <span>${operation.client}</span><span class="quiet-text">${operationText(operation)}</span><b>${t("since {time}", { time: moment(operation.invoked_ns, desk.duration_ns) })}</b></button></li>`)}
    ${frame.in_progress > WAITING && html`<li class="quiet-text">${t("and {count} more", { count: number(frame.in_progress - Math.min(WAITING, oldest.length)) })}</li>`}</ul></section>`;
}

/** All nodes, the ill ones first. */
function Nodes({ desk, frame, store, title }) {
  const usual = usualHealth(store);
  const noteOf = desk.kernel.nodeNotes?.(frame) ?? (() => "");
  const rows = frame.nodes.map((node) => ({ node, ills: illsOf(node, usual.get(node.id)), taken: noteOf(node.id) })).sort((a, b) => isIll(b) - isIll(a));
  return html`<section><h3>${title}</h3><ul class="plain pick">${rows.slice(0, NODES).map((row) => html`<li key=${row.node.id}><button type="button" class=${isIll(row) ? "ill" : ""}
      onClick=${() => desk.select({ node: row.node.id })}><span>${row.node.id}</span><span class="quiet-text">${standsOut(row.node, desk.system)}</span><b>${conditionOf(row)}</b></button></li>`)}
    ${rows.length > NODES && html`<li class="quiet-text">${t("and {count} more", { count: number(rows.length - NODES) })}</li>`}</ul></section>`;
}

function isIll({ ills, taken }) {
  return Number(ills.length > 0 || taken !== "");
}

/** How a node is, and what it is taken for; of one that is up and is not taken for live only that. */
function conditionOf({ node, ills, taken }) {
  return taken && !ills.length ? taken : [condition(node, ills), taken].filter(Boolean).join(t(", "));
}

/** The fields that the system itself measures (they are named like a gauge), where they hold anything. */
function standsOut({ state, fields, durable }, { gauges = [] }) {
  const held = state === "down" || state === "removed" ? durable : fields;
  const names = gauges.map(({ name }) => name).filter((name) => name in held && !isEmpty(held[name]) && held[name] !== 0);
  return names.map((name) => `${fieldWords(name)} ${fullText(held[name], name)}`).join(t(", "));
}
