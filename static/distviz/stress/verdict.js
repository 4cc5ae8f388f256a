// The card above the table: the verdict and one next step, or the progress.
// And the notes below the table.

import { html } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { isRunning } from "../lib/study_stream.js";
import { t } from "../lib/text.js";
import { unattended } from "../lib/unattended.js";
import { colourNames, keepUnits } from "./text.js";
import { trimCaveat } from "./traffic.js";
import { findCell } from "./view.js";

const LONG_HEADLINE = 80;
const NOTES = "stress-notes";

export function Verdict({ test, colourOf, actions }) {
  const { report } = test.stress;
  const [text, step] = report
    ? describeVerdict(test.stress, colourOf, actions)
    : isRunning(test)
      ? describeProgress(test, actions)
      : describeEnd(test, actions);
  return html`<${VerdictCard} ...${{ test, report, text, step, actions }} />`;
}

export function VerdictCard({ test, report, text, step, actions }) {
  const refusal = actions.refusalAt("verdict");
  const severity = report?.severity ?? (test.state === "failed" ? "failure" : "undecided");
  return html`<section
    class=${`stress-card stress-verdict is-${severity}`}
    aria-label=${t("Verdict")}
  >
    <div class="stress-verdict-text" aria-live="polite">
      ${text}
      ${refusal && html`<p class="field-error" role="alert">${refusal}</p>`}
    </div>
    ${step}
  </section>`;
}

export function Step({ actions, run, kind = "primary", children }) {
  return html`<button
    type="button"
    class=${`button ${kind}`}
    aria-disabled=${actions.busy === "verdict"}
    onClick=${run}
  >
    ${children}
  </button>`;
}

/**
 * children: the report's headline, as it is to be set.
 * logLines: what to add to the proxy's configuration.
 */
export function Headline({ report, caveat, logLines, children }) {
  return html`
    <h2 class=${report.headline.length > LONG_HEADLINE ? "long" : ""}>${children}</h2>
    ${caveat && html`<p>${keepUnits(caveat)}</p>`}
    ${logLines?.length > 0 && html`<pre>${logLines.join("\n")}</pre>`}
  `;
}

/** share: the attributes of a progress bar; without any it is indeterminate. */
export function Progress({ test, share }) {
  return test.unattended
    ? html`<p>${unattended()}</p>`
    : html`<progress class="progress" aria-label=${t("Progress")} ...${share}></progress>`;
}

function describeVerdict(stress, colourOf, actions) {
  const { report, names, offer, focus } = stress;
  const isFailing = stress.passed === false;
  const text = html`
    <${Headline} report=${report} caveat=${trimCaveat(stress)} logLines=${stress.log_lines}>
      ${colourNames(report.headline, names, colourOf)}
    </${Headline}>
    ${
      report.warnings.length > 0 &&
      html`<button type="button" class="link-button stress-warnings" onClick=${openNotes}>
        ${t("Warnings: {count}", { count: report.warnings.length })}
      </button>`
    }
    ${
      isFailing &&
      actions.needsInstallation &&
      html`<p>
        ${t("To search for a fix, install distviz and run:")} <code>distviz fix SCENARIO</code>
      </p>`
    }
  `;
  const fix =
    isFailing &&
    actions.findFix &&
    html`<${Step} actions=${actions} run=${() => actions.findFix("verdict")}>
      ${t("Find a fix")}
    </${Step}>`;
  const otherLoad =
    offer &&
    html`<${Step}
      actions=${actions}
      kind=${fix ? "" : "primary"}
      run=${() => actions.accept(offer.change)}
    >
      ${offer.label}
    </${Step}>`;
  if (fix || otherLoad) return [text, html`${otherLoad}${fix}`];
  const found = focus && findCell(stress, ...focus);
  return [
    text,
    found?.cell.watch &&
      html`<${Step} actions=${actions} run=${() => actions.watch("verdict", found)}>
        ${icon("play")}
        ${t("Watch: {row} · {test}", { row: found.row.title, test: found.column.title })}
      </${Step}>`,
  ];
}

function describeProgress(test, actions) {
  const share = test.done && test.total ? { max: test.total, value: test.done } : {};
  const text = html`
    <h2>${t("Running the stress test…")}</h2>
    <${Progress} test=${test} share=${share} />
  `;
  return [
    text,
    test.mine &&
      html`<${Step} actions=${actions} kind="" run=${actions.cancel}>${t("Cancel")}</${Step}>`,
  ];
}

function describeEnd({ state, error }, actions) {
  const text = html`
    <h2>
      ${
        state === "cancelled"
          ? t("The stress test was cancelled")
          : t("The stress test did not finish")
      }
    </h2>
    <p>${error || t("There is no verdict without the remaining cells.")}</p>
  `;
  return [
    text,
    html`<${Step} actions=${actions} run=${() => actions.accept({})}>${t("Run again")}</${Step}>`,
  ];
}

function openNotes() {
  const notes = document.getElementById(NOTES);
  notes.open = true;
  notes.querySelector("summary").focus();
  notes.scrollIntoView({ block: "nearest" });
}

/** The warnings, findings and assumptions of the report, folded. */
export function Notes({ report: { warnings, findings, conditions, basis } }) {
  if (!warnings.length && !findings.length && !conditions && !basis) return null;
  return html`<details class="stress-card stress-notes" id=${NOTES}>
    <summary>${t("Findings and assumptions")}</summary>
    ${warnings.map((text) => html`<p class="note warning">${keepUnits(text)}</p>`)}
    ${
      findings.length > 0 &&
      html`<ul>
        ${findings.map(
          ({ title, detail }) =>
            html`<li><h3>${keepUnits(title)}</h3><p>${keepUnits(detail)}</p></li>`,
        )}
      </ul>`
    }
    ${[conditions, basis].filter(Boolean).map((text) => html`<p>${keepUnits(text)}</p>`)}
  </details>`;
}
