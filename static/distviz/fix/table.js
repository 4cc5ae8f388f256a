// The table of a stress test with the fixes as its rows, and the line about its selected cell.

import { html } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { useWidth } from "../lib/width.js";
import { PoolNotes, PoolTitle } from "../stress/pools.js";
import { RouteTable } from "../stress/routes.js";
import { Basis, Table } from "../stress/table.js";
import { emphasizeValue, keepUnits } from "../stress/text.js";
import { findCell, isComputed } from "../stress/view.js";
import { findFix, listRowsOf } from "./rows.js";

// These follow .stress-table in style/stress.css and style/fix.css.
const HEADINGS_PX = 300;
const COLUMN_PX = 76;
const PHONE = "(max-width: 640px)"; // its table is transposed

/** fix: the one that is shown below, if any. */
export function TableCard({ result, fix, view, changeView, actions, isRunning }) {
  const { tests, rows, measure } = result;
  const [card, width] = useWidth(HEADINGS_PX + COLUMN_PX, innerWidth);
  const fitting = matchMedia(PHONE).matches ? tests.length : (width - HEADINGS_PX) / COLUMN_PX;
  const rowsOfFix = fix ? listRowsOf(result, fix) : [];
  const isOutlined = (row) => rowsOfFix.some(({ key }) => key === row.key);
  const renderTitle = (row, tabindex) => {
    if (findFix(result, row.key))
      return html`<button
        type="button"
        class="fix-row"
        tabindex=${tabindex}
        aria-pressed=${isOutlined(row)}
        onClick=${() => changeView({ row: row.key, test: "" })}
      >
        ${renderName(row)}
      </button>`;
    if (result.subject !== "pools") return renderName(row);
    const hint = t("Search for a fix in this pool alone");
    return html`<${PoolTitle} ...${{ row, hint, tabindex, actions }} />`;
  };
  return html`<section
    class=${`stress-card stress-results fix-results ${isRunning ? "is-running" : ""}`}
    aria-labelledby="fix-measure"
    ref=${card}
  >
    <h2 id="fix-measure">${measure.heading}</h2>
    ${splitColumns(tests, rows, Math.floor(fitting)).map(
      (part) => html`<${Cells}
        ...${{ ...part, measure, renderTitle, view, changeView, actions }}
        outlined=${part.rows.filter(isOutlined)}
        labelledBy="fix-measure"
      />`,
    )}
    <${PoolNotes} result=${result} actions=${actions} />
    <${Basis} result=${result}>
      ${
        result.subject === "pools" &&
        actions.openPool &&
        html`<li>${t("Select a pool's name to search in it alone.")}</li>`
      }
    </${Basis}>
  </section>`;
}

/** [{tests, rows}]: tables of about equal width, with at most `maxColumns` tests each. */
export function splitColumns(tests, rows, maxColumns) {
  const width = Math.ceil(tests.length / Math.ceil(tests.length / maxColumns));
  const starts = [...tests.keys()].filter((index) => index % width === 0);
  return starts.map((start) => ({
    tests: tests.slice(start, start + width),
    rows: rows.map((row) => ({ ...row, cells: row.cells.slice(start, start + width) })),
  }));
}

function renderName({ title, note }) {
  return html`<span title=${title}>${title}</span> <small>${note}</small>`;
}

/** A table, and its selected cell. All tables of the page share one selection. */
export function Cells({ view, changeView, actions, renderTitle = renderName, ...table }) {
  const selected = findCell(table, view.row, view.test);
  const select = (row, column) => changeView({ row: row.key, test: column.key });
  return html`
    <${Table}
      ...${table}
      ...${{ selected, select, renderTitle }}
      isMainMeasure
      corner=${t("Setup")}
      reveal=${() => {}}
    />
    <div aria-live="polite">
      ${selected && html`<${SelectedCell} ...${selected} measure=${table.measure} actions=${actions} />`}
    </div>
  `;
}

function SelectedCell({ row, column, cell, measure, actions }) {
  const refusal = actions.refusalAt("cell");
  const text =
    [cell.cause, cell.detail].filter(Boolean).join(" ") || (cell.comparison ? "" : column.reason);
  return html`<div class="fix-cell" role="group" aria-label=${t("Selected cell")}>
    <p>
      <b>${row.title} · ${column.title}</b> ${keepUnits(text)} ${emphasizeValue(cell.comparison)}
    </p>
    ${
      isComputed(cell) &&
      actions.mayCreate &&
      html`<button
        type="button"
        class="button small"
        aria-disabled=${actions.busy === "cell"}
        onClick=${() => actions.watch("cell", row.key, column.key)}
      >
        ${icon("play")}
        ${cell.watch || t("Watch")}
      </button>`
    }
    ${refusal && html`<p class="field-error" role="alert">${refusal}</p>`}
    <${RouteTable} routes=${cell.routes} measures=${[measure]} />
  </div>`;
}
