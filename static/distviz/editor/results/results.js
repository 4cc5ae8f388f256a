// The right column of the page "Test a config": the verdict, the table and the selected cell.

import { html } from "../../lib/html.js";
import { CellCard } from "./cell_card.js";
import { useLatest } from "./latest.js";
import { TableCard } from "./table.js";
import { Verdict } from "./verdict.js";

/**
 * result: an EditResult, or null before the first one. isStale: it is that of an older input.
 * obstacle: why no newer one is being computed, if so: "connection", "input" or "failure".
 * selection: [pool key, test key], or null for the result's focus.
 * fix: {isRunning, progress, outcome, start, cancel}, the search for a fix.
 * stageHint: what opening the stage sends to the server.
 */
export function Results({
  result,
  isStale,
  obstacle,
  selection,
  onSelect,
  connection,
  fix,
  onOpenStage,
  stageHint,
  onShowLine,
}) {
  const focus = useLatest(result?.focus);
  const selected = result && (findCell(result, selection) ?? findCell(result, focus));
  return html`<div class="edit-results">
    <${Verdict} ...${{ result, isStale, obstacle, fix, onSelect, onShowLine }} />
    ${result?.rows.length > 0 && html`<${TableCard} ...${{ result, isStale, selected, onSelect }} />`}
    ${
      selected &&
      html`<${CellCard}
        ...${{ result, isStale, selected, connection, onOpenStage, stageHint }}
      />`
    }
  </div>`;
}

function findCell({ rows, tests }, keys) {
  const row = rows.find(({ key }) => key === keys?.[0]);
  const index = tests.findIndex(({ key }) => key === keys?.[1]);
  return row && index >= 0 ? { row, column: tests[index], cell: row.cells[index] } : null;
}
