// The picture of an actor system in words: a sentence and a table of its nodes.

import { moment, number } from "../lib/format.js";
import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { logWords } from "../marks/logs.js";
import { condition } from "../marks/node.js";
import { differAt, extentOf, logsOf } from "../trace/logs.js";
import { illsOf, usualHealth } from "../trace/usual.js";
import { fullText } from "../inspector/values.js";

/** `frame`: the state to be told. */
export function Told({ desk, title, status, frame, store }) {
  const usual = usualHealth(store);
  return html`<p aria-live="polite">${status} ${sentence(title, frame, desk.duration_ns, usual)}</p>
    <table>
      <caption>${t("Nodes at {time}: {lane}", { lane: title, time: moment(frame.t_ns, desk.duration_ns) })}</caption>
      <thead><tr>${[t("Node"), t("Role"), t("State"), t("Fields")].map((name) => html`<th scope="col">${name}</th>`)}</tr></thead>
      <tbody>${frame.nodes.map((node) => html`<tr key=${node.id}>
        <th scope="row">${node.id}</th><td>${desk.system.roles[node.role] ?? node.role}</td><td>${condition(node, illsOf(node, usual.get(node.id)))}</td><td>${fullText(node.fields)}</td>
      </tr>`)}</tbody>
    </table>
    <${Logs} logs=${logsOf(frame.nodes, desk.system)} />`;
}

function Logs({ logs }) {
  if (!logs.length) return null;
  const { parting } = extentOf(logs);
  return html`<ul aria-label=${t("Logs")}>${logs.map((log) => html`<li key=${log.node.id}>${logWords(log)}</li>`)}
    ${parting && differAt(logs, parting[0]) && html`<li>${t("The logs diverge at entry {index}.", { index: parting[0] })}</li>`}</ul>`;
}

function sentence(title, { t_ns, totals, in_flight, in_progress, nodes, cut }, duration_ns, usual) {
  const counts = t("{lane} at {time}. Messages in flight: {flying}, sent: {sent}, lost: {lost}. Pending operations: {open}.", {
    lane: title, time: moment(t_ns, duration_ns), flying: number(in_flight), open: number(in_progress), sent: number(totals.sent),
    lost: number(totals.lost + totals.cut + totals.down + totals.dropped),
  });
  const ill = nodes.map((node) => [node, illsOf(node, usual.get(node.id))]).filter(([, ills]) => ills.length).map(([node, ills]) => `${node.id} ${condition(node, ills)}`);
  const more = [...ill.slice(0, 8), cut.length ? t("there is a network partition") : ""].filter(Boolean);
  return more.length ? t("{sentence} {next}", { sentence: counts, next: t("{sentence}.", { sentence: more.join(t("; ")) }) }) : counts;
}
