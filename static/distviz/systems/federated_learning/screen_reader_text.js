// The screen reader text of federated learning: the status, the accuracy and a table of the nodes.

import { moment, percent } from "../../lib/format.js";
import { html } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { clientState, datasetText, serverState, updateText } from "./format.js";
import { federationOf } from "./federation.js";

/** `frame`: the state to describe. */
export function ScreenReaderText({ desk, title, status, frame }) {
  const federation = federationOf(frame.nodes);
  const { server, held, last, clients } = federation;
  const listed = (chart, shares) =>
    t("{what}: {value}", {
      what: chart,
      value: shares
        .map(([name, share]) => t("{what}: {value}", { what: name, value: percent(share) }))
        .join(t("; ")),
    });
  return html`
    <p aria-live="polite">${status}</p>
    <p>
      ${listed(
        t("Accuracy by digit"),
        last.by_label.map((share, digit) => [digit, share]),
      )}
    </p>
    <p>
      ${listed(
        t("Accuracy by round"),
        held.curve.map(({ round, accuracy }) => [round, accuracy]),
      )}
    </p>
    <table>
      <caption>
        ${t("Nodes at {time}: {lane}", { lane: title, time: moment(frame.t_ns, desk.duration_ns) })}
      </caption>
      <thead>
        <tr>
          ${[t("Node"), t("State"), t("Examples"), t("Last update")].map(
            (name) => html`<th scope="col">${name}</th>`,
          )}
        </tr>
      </thead>
      <tbody>
        <tr>
          <th scope="row">${server.id}</th>
          <td>${serverState(federation)}</td>
          <td>${t("none")}</td>
          <td>${t("none")}</td>
        </tr>
        ${clients.map(
          (client) => html`<tr key=${client.node.id}>
            <th scope="row">${client.node.id}</th>
            <td>${clientState(client)}</td>
            <td>${datasetText(client.held)}</td>
            <td>${client.update ? updateText(client.update) : t("none")}</td>
          </tr>`,
        )}
      </tbody>
    </table>
  `;
}
