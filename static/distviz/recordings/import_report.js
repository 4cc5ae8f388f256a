// What became of each field of an imported file: used, approximated or ignored.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";

const STATUSES = {
  used: { tone: "ok", title: () => t("used") },
  approximated: { tone: "unknown", title: () => t("approximated") },
  ignored: { tone: "stopped", title: () => t("ignored") },
};

/**
 * A collapsible report. `rows`: see importers/report/rows.py, or null.
 * `titles`: of the first two columns.
 */
export function ImportReport({
  rows,
  title = t("Import report"),
  titles = [t("Field"), t("Where")],
}) {
  if (!rows?.length) return null;
  return html`<details class="reading-note import-report">
    <summary>${title} <${Counts} rows=${rows} /></summary>
    <div class="table-wrap" tabindex="0" role="region" aria-label=${title}>
      <table class="table directives">
        <thead>
          <tr>
            ${[...titles, t("Status"), t("Note")].map((name) => html`<th scope="col">${name}</th>`)}
          </tr>
        </thead>
        <tbody>${rows.map((row) => html`<${Row} ...${row} />`)}</tbody>
      </table>
    </div>
  </details>`;
}

function Counts({ rows }) {
  const count = (status) => rows.filter((row) => row.status === status).length;
  return html`<span class="directive-counts">
    ${Object.entries(STATUSES).map(
      ([status, { tone, title }]) =>
        count(status) > 0 &&
        html`<span key=${status} class="tag ${tone}">${title()} ${count(status)}</span>`,
    )}
  </span>`;
}

function Row({ field, place, status, important, note }) {
  return html`<tr>
    <th scope="row"><code translate="no">${field || place}</code></th>
    <td class="quiet-text" translate="no">${field && place}</td>
    <td><span class="tag ${STATUSES[status].tone}">${STATUSES[status].title()}</span></td>
    <td>${important && html`<strong>${t("Could change the result.")}</strong> `}${note}</td>
  </tr>`;
}
