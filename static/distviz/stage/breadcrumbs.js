// Where the stage stands: title, and for a Branch the Action that made it, with its way back.

import { html } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { actionAt } from "./actions.js";
import { lanesBefore } from "./branching.js";
import { FaultHint } from "./first_fault.js";
import { headingOf } from "../lib/node_names.js";
import { enginesOf } from "../results/engine_versions.js";

/** A workbench gives its own `title`, controls beside it as `children`, and a `note`. */
export function Trail({ desk, acting, title, note, children }) {
  const { run } = desk.lanes.value[0];
  const heading = title || headingOf(desk);
  return html`<div class="trail">
    <h1 title=${heading}>${heading}</h1>${children}
    ${Number.isInteger(run.branch_at_ns) ? html`<${Branch} desk=${desk} acting=${acting} run=${run} />` : lanesBefore(desk) && html`<span class="branch-chip lanes-changed">
      <button type="button" class="button quiet small" onClick=${() => acting.toParent()}>${icon("undo")} ${t("Undo the lane change")}</button></span>`}
    <${Engine} desk=${desk} run=${run} />
    ${note !== undefined && html`<span class="quiet-text small trail-note">${note}</span>`}
    <${FaultHint} desk=${desk} />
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
  const earlier = run.journal.length - 1;
  const back = lanesBefore(desk) ? t("Undo the lane change") : run.parent && t("Go to the parent run");
  return html`<span class="branch-chip">
    ${icon("branch")}
    <button type="button" class="link-button" title=${`${words}\n${t("Go to the branch point")}`} onClick=${() => desk.seek(run.branch_at_ns ?? 0)}>${words}</button>
    ${earlier > 0 && html`<span class="quiet-text" title=${t("and {count} earlier", { count: earlier })}>+${earlier}</span>`}
    ${back && html`<button type="button" class="button quiet icon" aria-label=${back} title=${`${back} (U)`} onClick=${() => acting.toParent()}>${icon("undo")}</button>`}
  </span>`;
}
