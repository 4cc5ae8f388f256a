// The one-click questions on the workbench.
// Their module is loaded once there is a run to ask about.

import { html } from "../../../lib/html.js";
import { icon } from "../../../lib/icons.js";
import { backend } from "../../../lib/rest.js";
import { t } from "../../../lib/text.js";
import { Guard } from "../../../controls/error_boundary.js";
import { LazyModule } from "../../../controls/lazy.js";
import { stressCommand } from "../../../stage/stress_command.js";

const questions = new LazyModule(() => import("../questions/panel.js"));
const Panel = questions.component("Questions");

/**
 * The server asks about the fault that is listed last, so the user's own follow those that the
 * scenario schedules.
 */
function scenarioOf({ wanted, desk }) {
  const isOwn = ({ at_ns, kind }) =>
    desk.lanes.value[0].run.journal.some((own) => own.at_ns === at_ns && own.kind === kind);
  return (
    wanted.value && {
      ...wanted.value,
      actions: [...wanted.value.actions].sort((a, b) => isOwn(a) - isOwn(b)),
    }
  );
}

/** `component`: a name, or null for the whole system. */
export function Questions({ workbench, component }) {
  const scenario = scenarioOf(workbench);
  if (
    workbench.desk.blank ||
    !scenario ||
    (component && !scenario.config.parts.some(({ name }) => name === component))
  )
    return null;
  const stress = component ? null : stressCommand(workbench.desk);
  if (backend.local)
    return html`<${QuestionsInBrowser} stress=${stress} stale=${workbench.stale.value} />`;
  const given = {
    scenario,
    component,
    stress,
    stale: workbench.stale.value,
    apply: (config) => workbench.applyConfig(config),
  };
  return html`<${Guard} View=${Panel} given=${given} title=${t("Questions")} />`;
}

/** The browser computes only the stress test. */
function QuestionsInBrowser({ stress, stale }) {
  return html`
    ${
      stress &&
      html`<section class="questions" aria-label=${t("Questions")}>
        <button
          type="button"
          class="button question"
          title=${stress.hint}
          disabled=${stale}
          onClick=${stress.run}
        >
          ${icon("bolt")}
          ${stress.title}
        </button>
      </section>`
    }
    <p class="workbench-installed">
      ${t("Sizing and what-if questions run many simulations.")}${" "}
      <a href=${backend.installation}>${t("Needs an installed distviz")}</a>
    </p>
  `;
}

/** Starts the question `key`, and shows the panel in which its answer appears. */
export async function askAbout(workbench, key, component) {
  workbench.show(component ? { components: [component] } : null);
  await questions.load();
  await questions.exports?.ask(key, scenarioOf(workbench), component);
}

/** The questions as commands of a menu. */
export async function questionCommands(workbench, component) {
  if (workbench.stale.peek()) return [];
  const stress = component ? null : stressCommand(workbench.desk);
  if (backend.local) return stress ? [stress] : [];
  await questions.load();
  const offered = questions.exports?.questionsFor(workbench.wanted.peek(), component) ?? [];
  return [
    ...offered.map(({ key, title }) => ({ title, run: () => askAbout(workbench, key, component) })),
    ...(stress ? [stress] : []),
  ];
}
