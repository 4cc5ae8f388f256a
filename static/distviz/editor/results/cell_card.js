// The card below the table: the selected cell and its cause.

import { html } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { keepUnits } from "../../stress/text.js";

export function CellCard({ selected }) {
  const { row, column } = selected;
  return html`<section class="stress-card edit-cell" aria-label=${t("Selected cell")}>
    <header><h2>${row.title} · ${column.title}</h2></header>
    <${Cause} ...${selected} />
  </section>`;
}

function Cause({ column, cell }) {
  if (cell.state === "none") {
    return html`<p class="edit-cause">${t("This test does not apply here")}</p>`;
  }
  return html`<p class="edit-cause">
    ${cell.cause && html`<b>${keepUnits(cell.cause)}</b>`}
    ${keepUnits(cell.detail || column.reason)}
  </p>`;
}
