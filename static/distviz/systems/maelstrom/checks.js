// The checks of a finished test, and how it was recorded.

import { html } from "../../lib/html.js";
import { sentences } from "../../lib/status.js";
import { t } from "../../lib/text.js";
import { checksOf, wrongReplies } from "./phases.js";
import { isSameSentence, sentenceText } from "./program_text.js";
import { showCounterexample } from "./status.js";

const STATES = { yes: "held", no: "broken", unknown: "open", warning: "open" };
const AGAIN = "distviz maelstrom again --run run.json --bin PROGRAM";

/** For the inspector, so without the sentences of checks that passed. */
export function Checks({ desk, run }) {
  const titles = {
    yes: t("Passed:"),
    no: t("Failed:"),
    unknown: t("Undecided:"),
    warning: t("Warning:"),
  };
  return html`<ul class="promises">
    ${[...checksOf(run), ...wrongReplies(run)].map((check, index) => {
      const breach = check.verdict === "no" && breachOf(run, check);
      return html`<li key=${index} class=${`promise ${STATES[check.verdict]}`}>
        <span class="promise-sign" aria-hidden="true"></span>
        <div>
          <p><b>${titles[check.verdict]}</b> ${check.title}</p>
          ${check.verdict !== "yes" && html`<p class="promise-how">${sentenceText(check)}</p>`}
          <p class="check-links">
            ${check.conflict?.length > 0 && counterexampleLink(desk, check)}
            ${
              breach &&
              desk.explains(breach) &&
              html`<button type="button" class="link-button" onClick=${() => desk.explain(breach)}>
                ${t("Why?")}
              </button>`
            }
          </p>
        </div>
      </li>`;
    })}
  </ul>`;
}

/**
 * The failed check that Why? is explaining.
 * It comes first, because the steps that lead to it can fill the inspector.
 */
export function ExplainedCheck({ desk, run }) {
  const why = desk.why.value;
  const check =
    why &&
    checksOf(run).find((one) => one.conflict?.length && breachOf(run, one)?.event === why.event);
  return (
    check &&
    html`<section class="explained-check">
      <h3>${t("Failed:")} ${check.title}</h3>
      <p class="promise-how">${sentenceText(check)}</p>
      <p>${counterexampleLink(desk, check)}</p>
    </section>`
  );
}

/** Whether the run can be repeated, and the command that runs it again. */
export function Provenance({ run }) {
  return html`
    <p>${repeatability(run)}</p>
    ${
      run.config.recording &&
      html`
        <p>
          ${t(
            "To run it again with the same options and faults, give the saved test and your program to:",
          )}
        </p>
        <pre class="program-text">${AGAIN}</pre>
      `
    }
  `;
}

function counterexampleLink(desk, check) {
  return html`<button
    type="button"
    class="link-button"
    onClick=${() => showCounterexample(desk, check)}
  >
    ${t("Show the counterexample")}
  </button>`;
}

function breachOf(run, check) {
  return run.summary.breaches.find((breach) => isSameSentence(breach, check));
}

function repeatability({ config, summary }) {
  if (!config.deterministic) {
    return sentences(
      t("This is a recording of processes in real time."),
      t(
        "Another run with the same seed has the same nemesis schedule, but its timing and verdict may differ.",
      ),
      t("The causes of messages other than replies are inferred."),
    );
  }
  const repeatable = summary?.output?.repeatable;
  if (repeatable)
    return t(
      "The program ran in virtual time, and a second run with this seed gave the same output.",
    );
  return repeatable === false
    ? t(
        "The program ran in virtual time, but a second run with this seed gave different output, so it is not repeatable.",
      )
    : t(
        "The program runs in virtual time. Whether it is repeatable has not been verified for this run.",
      );
}
