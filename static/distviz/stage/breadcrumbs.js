// Where the stage stands: title, and for a Branch the Actions that made it, each with its way back.

import { html } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { actionAt } from "./actions.js";
import { lanesBefore } from "./branching.js";
import { enginesOf } from "../results/engine_versions.js";

/** A workbench gives its own `title`, controls beside it as `children`, and a `note` after the seed. */
export function Trail({ desk, acting, title, note, children }) {
  const { run } = desk.lanes.value[0];
  const comparison = desk.comparison.value;
  return html`<div class="trail">
    <h1>${title || comparison?.title || run.title}</h1>${children}
    ${Number.isInteger(run.branch_at_ns) && html`<${Branch} desk=${desk} acting=${acting} run=${run} />`}
    ${lanesBefore(desk) && html`<span class="branch-chip lanes-changed"><button type="button" class="button quiet small" onClick=${() => acting.toParent()}>
      ${icon("undo")} <span class="branch-back">${t("Undo the lane change")}</span></button></span>`}
    <${Engine} desk=${desk} run=${run} />
    <span class="quiet-text small trail-seed">${t("seed {seed}", { seed: run.seed })}${note && ` · ${note}`}</span>
  </div>`;
}

/** Of a run that an older engine knew; it leads to what the results say of that. */
function Engine({ desk, run }) {
  const told = enginesOf(run);
  if (!told) return null;
  const show = () => {
    desk.tab.value = "results";
    requestAnimationFrame(() => requestAnimationFrame(() => document.getElementById("engines")?.focus()));
  };
  return html`<button type="button" class=${`tag ${told.tone}`} title=${told.words} onClick=${show}>${told.short}</button>`;
}

function Branch({ desk, acting, run }) {
  const last = run.journal.at(-1);
  const words = last ? actionAt(desk.system, last, desk.duration_ns) : t("Branch");
  const more = run.journal.length > 1 ? t("and {count} earlier", { count: run.journal.length - 1 }) : "";
  return html`<span class="branch-chip">
    ${icon("branch")}
    <button type="button" class="link-button" title=${t("Go to the branch point")} onClick=${() => desk.seek(run.branch_at_ns ?? 0)}>${words}</button>
    ${more && html`<span class="quiet-text">${more}</span>`}
    ${run.parent && html`<button type="button" class="button quiet small" onClick=${() => acting.toParent()}>${icon("undo")} <span class="branch-back">${t("Go to the parent run")}</span></button>`}
  </span>`;
}
