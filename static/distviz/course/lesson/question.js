// A step's prediction: the choices beside the picture, and the feedback below the figure.

import { html } from "../../lib/html.js";
import { icon } from "../../lib/icons.js";
import { t } from "../../lib/text.js";
import { DONE } from "../progress.js";

const ARROWS = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };

/**
 * The choices are buttons, because an arrow key would select a radio button.
 * `answer(choice, verdict)`: see Step.answer.
 */
export function Question({ step, answer }) {
  const {
    question,
    controls: [control],
  } = step;
  const chosen = step.choice.value;
  const picked = question.choices.find(({ key }) => key === chosen);
  const id = `${step.anchor}_question`;
  return html`<div class="figure-question" role="group" aria-labelledby=${id}>
    <p class="lesson-label">
      ${
        chosen === null
          ? t("Predict first")
          : chosen === DONE
            ? t("Question skipped")
            : t("Your prediction")
      }
      ${picked && html`<${Verdict} question=${question} choice=${picked} />`}
    </p>
    <h3 id=${id}>${question.text}</h3>
    <div onKeyDown=${moveFocus}>
      ${question.choices.map((choice) => {
        const grade =
          chosen === null
            ? ""
            : choice.key === question.answer
              ? "right"
              : choice.key === chosen
                ? "wrong"
                : "";
        return html`<button
          type="button"
          class=${`figure-choice ${grade}`}
          aria-pressed=${choice.key === chosen}
          aria-disabled=${chosen !== null}
          onClick=${() => answer(choice.key, `${verdict(question, choice)} ${choice.feedback}`)}
        >
          ${choice.text}
          <span class="figure-grade">${grade && icon(grade === "right" ? "check" : "close")}</span>
          ${grade === "right" && html`<span class="visually-hidden">${t("(right answer)")}</span>`}
        </button>`;
      })}
    </div>
    <p class="figure-about" aria-hidden=${step.index.value === step.start}>
      ${t("The question was asked with “{control}: {value}”.", {
        control: control.label,
        value: control.labels[control.start],
      })}
    </p>
  </div>`;
}

export function Feedback({ step }) {
  const { question } = step;
  const choice = question.choices.find(({ key }) => key === step.choice.value);
  return (
    choice &&
    html`<div class="lesson-prose figure-feedback">
      <p><${Verdict} question=${question} choice=${choice} /> ${choice.feedback}</p>
    </div>`
  );
}

function Verdict({ question, choice }) {
  return html`<b data-tone=${choice.key === question.answer ? "ok" : "failed"}>
    ${verdict(question, choice)}
  </b>`;
}

function verdict(question, choice) {
  return choice.key === question.answer ? t("Correct.") : t("Not quite.");
}

function moveFocus(event) {
  if (
    !(event.key in ARROWS) ||
    event.altKey ||
    event.metaKey ||
    event.target.getAttribute("aria-disabled") === "true"
  )
    return;
  event.preventDefault();
  const choices = [...event.currentTarget.children];
  choices.at((choices.indexOf(event.target) + ARROWS[event.key]) % choices.length).focus();
}
