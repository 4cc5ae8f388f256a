// The screen reader text of an edge system: the status and a table of its nodes.

import { moment } from "../../lib/format.js";
import { html } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { rateText, uplinkText } from "./format.js";
import { condition } from "../../marks/node.js";
import { nodeNotes } from "./picture.js";
import { fleetOf, uplinkOf } from "./fleet.js";
import { illsOf } from "../../trace/usual.js";

/** `frame`: the state to describe. */
export function ScreenReaderText({ desk, title, status, frame }) {
  const { heard, region } = fleetOf(frame.nodes);
  const values = { lane: title, time: moment(frame.t_ns, desk.duration_ns) };
  const linkOf = (node) => {
    if (node.role === "device") return t("at {site}", { site: node.fields.site });
    const state = node === region ? "" : uplinkText(uplinkOf(node, region, frame.cut));
    return node.role === "site"
      ? t("uplink of {site}: {rate}, {state}", {
          site: node.id,
          rate: rateText(node.fields.uplink_kb_s),
          state,
        })
      : state;
  };
  return html`
    <p aria-live="polite">${t("{lane} at {time}: {state}", { ...values, state: status })}</p>
    <table>
      <caption>${t("Nodes at {time}: {lane}", values)}</caption>
      <thead>
        <tr>
          ${[t("Node"), t("State"), t("Connection"), t("Details")].map(
            (name) => html`<th scope="col">${name}</th>`,
          )}
        </tr>
      </thead>
      <tbody>
        ${frame.nodes.map(
          (node) => html`<tr key=${node.id}>
            <th scope="row">${node.id}</th>
            <td>${condition(node, illsOf(node))}</td>
            <td>${linkOf(node)}</td>
            <td>${nodeNotes(node, heard, frame.t_ns).join(t(", "))}</td>
          </tr>`,
        )}
      </tbody>
    </table>
  `;
}
