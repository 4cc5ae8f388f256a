// The panel beside the table: the cause of the selected cell, one chart, and the way to
// one of its runs.

import { html } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { CellChart } from "./chart.js";
import { RouteTable } from "./routes.js";
import { emphasizeValue, keepUnits } from "./text.js";
import { isComputed } from "./view.js";

/** selected: see `findCell`. element: a ref for the panel. */
export function CellPanel({ stress, selected, colourOf, actions, isRunning, element }) {
  return html`<section
    class="stress-card stress-panel"
    ref=${element}
    aria-label=${t("Selected cell")}
  >
    ${
      selected
        ? html`<${Explanation} ...${{ stress, selected, colourOf, actions, isRunning }} />`
        : html`<p class="stress-hint">${t("Select a cell to see the cause of its result.")}</p>`
    }
  </section>`;
}

function Explanation({ stress, selected, colourOf, actions, isRunning }) {
  const { row, column, cell } = selected;
  const refusal = actions.refusalAt("panel");
  const detail = cell.detail || (cell.state === "none" ? "" : column.reason);
  return html`
    <div aria-live="polite">
      <p class="stress-place">${row.title} · ${column.title}</p>
      <h2>${keepUnits(cell.cause || describeMissing(cell, isRunning))}</h2>
      ${detail && html`<p>${keepUnits(detail)}</p>`}
    </div>
    <${RouteTable} routes=${cell.routes} measures=${stress.measures} />
    ${cell.chart && html`<${CellChart} chart=${cell.chart} colourOf=${colourOf} />`}
    ${cell.comparison && html`<p>${emphasizeValue(cell.comparison)}</p>`}
    ${refusal && html`<p class="field-error" role="alert">${refusal}</p>`}
    ${
      isComputed(cell) &&
      cell.watch &&
      html`<button
        type="button"
        class="button"
        aria-disabled=${actions.busy === "panel"}
        onClick=${() => actions.watch("panel", selected)}
      >
        ${icon("play")}
        ${cell.watch}
      </button>`
    }
  `;
}

function describeMissing({ state }, isRunning) {
  if (state === "none") return t("This test does not apply here");
  return isRunning ? t("Simulating…") : t("This cell was not computed");
}
