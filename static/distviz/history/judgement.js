// What the judges say of the history that is shown: asked for by a button, or there from the beginning.

import { html, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { Busy, useTask } from "../controls/progress_button.js";
import { VerdictCard } from "../results/report.js";
import { isGoing } from "../stage/run_progress.js";
import { Isolation } from "./isolation.js";
import { Verdicts } from "./verdict_table.js";

export function Judgement({ desk, state, operations }) {
  if (desk.system?.unjudged) return html`<p class="quiet-text small">${desk.system.unjudged}</p>`;
  const { run } = desk.lanes.value[Math.min(state.lane.value, desk.lanes.value.length - 1)];
  return html`<${Judged} key=${run?.id} desk=${desk} run=${run} state=${state} operations=${operations} />`; // a check ends with its run
}

function Judged({ desk, run, state, operations }) {
  const judged = state.judged.value;
  const [task, start] = useTask();
  const [wrong, setWrong] = useState(null);
  if (run && judged?.run !== run.id) {
    const judge = () => start(t("Checking the history"), async ({ signal }) => {
      setWrong(null);
      state.marked.value = null;
      try {
        state.judged.value = { run: run.id, answer: await desk.feed.verdicts(run.id, { signal }) };
      } catch (error) {
        if (error.status === undefined) throw error;
        setWrong(error.message);
      }
    });
    if (!desk.feed.judges(run.id)) return null;
    const early = isGoing(run);
    return html`<div class="judgement">
      <button type="button" class="button" disabled=${early || task !== null} onClick=${judge}>${t("Check this history")}</button>
      <span class="quiet-text small">${early ? t("The history can be checked once the run has finished.") : t("Which consistency models does this history satisfy, and where does it violate the others?")}</span>
      <${Busy} task=${task} />${wrong && html`<p class="note error" role="alert">${wrong}</p>`}
    </div>`;
  }
  const { verdicts, isolation, report } = judged.answer;
  return html`<${Verdicts} answer=${judged.answer} marked=${state.marked}>
    ${run && report && html`<${VerdictCard} report=${report} />`}
    ${run && isolation && html`<${Isolation} history=${{ operations, verdicts, isolation }} marked=${state.marked} />`}
  </${Verdicts}>`;
}
