// The answer to a question about an architecture: a sentence, the cases that were measured, and the assumptions.

import { html } from "../lib/html.js";
import { percent, span, three } from "../lib/format.js";
import { t } from "../lib/text.js";
import { unattended } from "../lib/unattended.js";
import { isGoing, QUESTIONS, useOpener } from "./question_api.js";

/** Keeps a number and its unit on one line. */
export function unbroken(text) {
  return text.replace(/(\d) (%|ms|s|req\/s)(?![a-z])/g, "$1\u00a0$2");
}

/** `apply(config)`: offered if the answer recommends a change. `linked`: links to the question's own page. */
export function Answer({ question, apply, linked }) {
  const { sentence, tone, cases, notes, guesses, assumptions, change } = question.answer;
  const { open, busy, error } = useOpener();
  const priced = cases.some(({ cost_per_h }) => cost_per_h > 0);
  return html`<div class=${`question-answer ${tone}`}>
    <p class="question-sentence">${unbroken(sentence)}</p>
    ${change && apply && html`<button type="button" class="button primary" data-apply onClick=${() => apply(change.config)}>${change.title}</button>`}
    <table>
      <thead><tr><td></td><th scope="col">p99</th><th scope="col">${t("Errors")}</th><th scope="col">${t("Cost/h")}</th></tr></thead>
      <tbody>${cases.map((row, number) => html`<tr class=${row.meets_slo ? "" : "missed"}>
        <th scope="row"><button type="button" disabled=${busy} title=${t("Watch this run")}
          onClick=${() => open(`${QUESTIONS}${question.id}/run/`, { case: number })}>${row.title}</button></th>
        <td>${row.stable ? span(row.p99_ms === null ? null : row.p99_ms * 1e6) : t("unstable")}</td>
        <td>${percent(row.errors, row.errors < 0.01 ? 2 : row.errors < 0.1 ? 1 : 0)}</td>
        <td>${priced ? three(row.cost_per_h) : "–"}</td>
      </tr>`)}</tbody>
    </table>
    ${error && html`<p class="note warning">${error}</p>`}
    ${notes.map((note) => html`<p>${unbroken(note)}</p>`)}
    ${guesses && html`<p class="question-guesses">${unbroken(guesses)}</p>`}
    <p class="question-assumptions">${unbroken(assumptions.join(" "))} ${linked && html`<a href=${question.url}>${t("Open as a page")}</a>`}</p>
  </div>`;
}

/** What an unanswered question is waiting for, or why it has ended. `question` is null until the server has accepted it. */
export function Progress({ question }) {
  if (question && !isGoing(question)) {
    return question.state === "done" ? null : html`<p class="note warning">${question.error ?? t("The experiment was cancelled.")}</p>`;
  }
  if (question?.unattended) return html`<p class="note warning">${unattended()}</p>`;
  const compiling = typeof question?.compiled === "number";
  const label = compiling ? t("Compiling (one-off)") : t("Simulating…");
  const share = compiling ? question.compiled : question?.done ? question.done / question.total : null;
  return html`<p class="question-progress">${label}<progress class="progress" aria-label=${label} ...${share === null ? {} : { max: 1, value: share }}></progress></p>`;
}
