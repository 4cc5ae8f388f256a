// What the pages of a stress test and of a search add for a configuration with several pools.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { keepUnits } from "./text.js";

/**
 * The heading of a pool's row. hint: where it leads.
 * actions.openPool(key) is false if the reader cannot start anything.
 */
export function PoolTitle({ row, hint, tabindex, actions }) {
  const name = html`
    <span class="stress-pool-name" title=${row.title} translate="no">${row.title}</span>${" "}
  `;
  const note = html`<small>${keepUnits(row.note)}</small>`;
  if (!actions.openPool) return html`${name}${note}`;
  return html`<button
    type="button"
    class="stress-pool"
    title=${hint}
    tabindex=${tabindex}
    aria-disabled=${actions.busy === "pool"}
    onClick=${() => actions.openPool(row.key)}
  >
    ${name}${note}
  </button>`;
}

/** Below the table: why a pool did not open, and the pools that have no row. */
export function PoolNotes({ result: { untested = [] }, actions }) {
  const refusal = actions.refusalAt("pool");
  return html`
    ${refusal && html`<p class="field-error" role="alert">${refusal}</p>`}
    ${
      untested.length > 0 &&
      html`<ul class="stress-untested" aria-label=${t("Pools that are not tested")}>
        ${untested.map((text) => html`<li>${text}</li>`)}
      </ul>`
    }
  `;
}

/** from: the id of the experiment with all pools, as the view has it. */
export function AllPoolsLink({ from }) {
  return (
    /^[\w-]+$/.test(from) &&
    html`<a class="stress-back" href=${`/experiments/${from}/`}>
      <span aria-hidden="true">‹ </span>${t("All pools")}
    </a>`
  );
}
