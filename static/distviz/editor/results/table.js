// The table of an edit: a row for each pool, with the original's value in each cell that changed.

import { html } from "../../lib/html.js";
import { markOutdated } from "../../lib/outdated.js";
import { t } from "../../lib/text.js";
import { useWidth } from "../../lib/width.js";
import { CellButton, Table } from "../../stress/table.js";
import { keepUnits } from "../../stress/text.js";

export function TableCard({ result, isStale, selected, onSelect }) {
  const [card, width] = useWidth(0, 0);
  const isProvisional = result.rows.some((row) => row.cells.some((cell) => cell.is_provisional));
  const basis = result.changed.length > 0 ? t("Against your original") : t("Your original");
  return html`<section
    class="stress-card stress-results edit-table is-running"
    ref=${card}
    aria-labelledby="edit-measure"
    ...${markOutdated(isStale)}
  >
    <header>
      <h2 id="edit-measure">${t("Requests that failed or were late")}</h2>
      <p title=${result.basis}>${isProvisional ? t("Provisional: more runs follow") : basis}</p>
    </header>
    <${Table}
      tests=${result.tests}
      rows=${result.rows}
      selected=${selected}
      select=${(row, column) => onSelect([row.key, column.key])}
      reveal=${() => {}}
      renderTitle=${renderTitle}
      CellView=${Cell}
      width=${width}
      hasPasses=${false}
      corner=${t("Pool")}
      labelledBy="edit-measure"
    />
  </section>`;
}

function renderTitle({ title, note }) {
  return html`<span title=${title}>${title}</span> <small>${note}</small>`;
}

/** Its test's name is shown in place of the table's head where the columns wrap. */
function Cell({ cell, column, ...attributes }) {
  return html`<span class="edit-test" aria-hidden="true">${column.title}</span>
  <${CellButton}
    state=${cell.state}
    text=${cell.share?.text}
    data-change=${cell.change || undefined}
    data-provisional=${cell.is_provisional || undefined}
    ...${attributes}
  >
    ${cell.is_provisional && html` <small>${t("first run")}</small>`}
    ${cell.change && html` <${Before} ...${cell} />`}
  </${CellButton}>`;
}

function Before({ change, before, mark, dropped_before }) {
  // A cell has no room to repeat "dropped".
  const count = dropped_before ? before.text.match(/(< )?\d[\d,]*/)?.[0] : null;
  return html`<small>
    ${change === "worse" && html`<span aria-hidden="true">▲ </span>`}
    ${mark || t("was {share}", { share: keepUnits(count ?? before.text) })}
    <span class="visually-hidden"> (${change === "worse" ? t("worse") : t("better")})</span>
  </small>`;
}
