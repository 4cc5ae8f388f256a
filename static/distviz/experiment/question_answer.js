// The report of a question about an architecture, small enough for the inspector.
// Each measured case opens its run.

import { html } from "../lib/html.js";
import { isRunning } from "../lib/study_stream.js";
import { t } from "../lib/text.js";
import { unattended } from "../lib/unattended.js";
import { QUESTIONS, useOpener } from "./question_api.js";

/** Keeps a number and its unit on one line. */
export function unbroken(text) {
  return text.replace(/(\d) (%|ms|s|req\/s)(?![a-z])/g, "$1\u00a0$2");
}

/**
 * `apply(config)`: offered if the answer is certain and recommends a change.
 * `linked`: links to the question's own page.
 */
export function Answer({ question, apply, linked }) {
  const {
    severity,
    headline,
    basis,
    findings,
    warnings,
    tables: [cases],
  } = question.report;
  const { change, certain } = question.answer;
  const settles = ({ kind }) => kind === "settle";
  const paragraph = ({ title }) => html`<p>${unbroken(t("{sentence}.", { sentence: title }))}</p>`;
  const { open, busy, error } = useOpener();
  return html`<div class=${`question-answer is-${severity}`}>
    <p class="question-sentence">${unbroken(headline)}</p>
    ${findings.filter(settles).map(paragraph)}
    ${
      change &&
      certain &&
      apply &&
      html`<button
        type="button"
        class="button primary"
        data-apply
        onClick=${() => apply(change.config)}
      >
        ${change.title}
      </button>`
    }
    <table>
      <thead>
        <tr><td></td>${cases.columns.map(({ title }) => html`<th scope="col">${title}</th>`)}</tr>
      </thead>
      <tbody>
        ${cases.rows.map(
          ({ name, cells }, number) => html`<tr>
            <th scope="row">
              <button
                type="button"
                disabled=${busy}
                title=${t("Watch this run")}
                onClick=${() => open(`${QUESTIONS}${question.id}/run/`, { case: number })}
              >
                ${name}
              </button>
            </th>
            ${cells.map(
              (cell) => html`<td class=${cell.severity ? "missed" : ""}>${cell.text}</td>`,
            )}
          </tr>`,
        )}
      </tbody>
    </table>
    ${error && html`<p class="note warning">${error}</p>`}
    ${findings.filter((finding) => !settles(finding)).map(paragraph)}
    ${warnings.map((text) => html`<p class="question-guesses">${unbroken(text)}</p>`)}
    <p class="question-assumptions">
      ${unbroken(basis)} ${linked && html`<a href=${question.url}>${t("Open as a page")}</a>`}
    </p>
  </div>`;
}

/**
 * What an unanswered question is waiting for, or why it has ended.
 * `question` is null until the server has accepted it.
 */
export function Progress({ question }) {
  if (question && !isRunning(question)) {
    return question.state === "done"
      ? null
      : html`<p class="note warning">${question.error ?? t("The experiment was cancelled.")}</p>`;
  }
  if (question?.unattended) return html`<p class="note warning">${unattended()}</p>`;
  const label = t("Simulating…");
  const share = question?.done ? question.done / question.total : null;
  return html`<p class="question-progress">
    ${label}
    <progress
      class="progress"
      aria-label=${label}
      ...${share === null ? {} : { max: 1, value: share }}
    ></progress>
  </p>`;
}
