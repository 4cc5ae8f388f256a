// One-click questions about a component or the whole system, with the answer in place.

import { html, useEffect, useRef } from "../../../lib/html.js";
import { icon } from "../../../lib/icons.js";
import { t } from "../../../lib/text.js";
import { Answer, Progress } from "../../../experiment/question_answer.js";
import { ask, asked, questionsFor, subjectOf } from "./store.js";

export { ask, asked, questionsFor };

const ICONS = {
  slower: "less",
  down: "bolt",
  size: "plus",
  warm: "play",
  capacity: "target",
  recovery: "grid",
};

/**
 * `scenario`: the document that is running. `component`: a name, or null for the whole system.
 * `apply(config)` edits the diagram.
 * `stale`: the diagram differs from `scenario`.
 * `stress`: the command that starts its stress test, or null.
 */
export function Questions({ scenario, component, apply, stale, stress }) {
  const questions = questionsFor(scenario, component);
  const last = asked.value;
  const isHere =
    last &&
    scenario &&
    questions.some(({ key }) => key === last.key) &&
    (last.component === null || last.component === component);
  const shown = isHere && last.subject === subjectOf(scenario) ? last : null;
  return html`<section class="questions" aria-label=${t("Questions")}>
    ${questions.map(
      ({ key, title }) => html`<div key=${key}>
        <button
          type="button"
          class="button question"
          data-question=${key}
          disabled=${stale || !scenario}
          onClick=${() => ask(key, scenario, component)}
        >
          ${icon(ICONS[key])}
          ${title}
        </button>
        <div role="status">
          ${shown?.key === key && html`<${Reply} ...${shown} apply=${stale ? null : apply} />`}
        </div>
      </div>`,
    )}
    ${
      stress &&
      html`<button
        type="button"
        class="button question"
        title=${stress.hint}
        disabled=${stale}
        onClick=${stress.run}
      >
        ${icon("bolt")}
        ${stress.title}
      </button>`
    }
  </section>`;
}

function Reply({ question, error, apply }) {
  const element = useRef(null);
  const answer = question?.answer;
  useEffect(
    () => void element.current.scrollIntoView({ block: "nearest" }),
    [Boolean(answer), error],
  );
  return html`<div class="question-reply" ref=${element}>
    ${answer && html`<${Answer} question=${question} apply=${apply} linked />`}
    ${
      error
        ? html`<p class="note warning">${error}</p>`
        : html`<${Progress} question=${question} />`
    }
  </div>`;
}
