// The predict-first question beside a live picture.

import { html, useState } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";

/** `record(choice)` stores the answer and resolves to whether it could. */
export function Question({ prediction, record }) {
  const { question } = prediction;
  const [selected, setSelected] = useState(null);
  const [unsaved, setUnsaved] = useState(false);
  const choice = prediction.choice.value;
  const revealed = prediction.revealed.value;
  const save = async () => {
    setUnsaved(false);
    setUnsaved(!(await record(selected)));
  };
  const submit = (event) => {
    event.preventDefault();
    if (revealed) {
      setSelected(null);
      return prediction.reset();
    }
    if (choice !== null) return prediction.reveal();
    if (selected === null) return;
    // a disabled choice would lose the focus
    event.currentTarget.querySelector("[type=submit]").focus({ preventScroll: true });
    prediction.choose(selected);
    // on a phone, it is above the question
    document.querySelector(".live").scrollIntoView({ block: "nearest", behavior: "smooth" });
    save();
  };
  return html`<form onSubmit=${submit}>
    <p class="predict-label">${choice === null ? t("Predict first") : t("Your prediction")}</p>
    <fieldset disabled=${choice !== null}>
      <legend><h2>${question.ask}</h2></legend>
      ${!revealed && html`<p class="predict-context">${question.context}</p>`}
      ${question.choices.map(
        ({ key, label }) => html`<label
          key=${key}
          class=${`predict-choice ${revealed ? grade(key, choice, question.answer) : ""}`}
        >
          <input
            type="radio"
            name="choice"
            value=${key}
            required
            checked=${key === (choice ?? selected)}
            onChange=${() => setSelected(key)}
          />
          <span>${label}</span>
          ${revealed && key === question.answer && icon("check")}
        </label>`,
      )}
    </fieldset>
    <div class="predict-result" role="status">
      ${revealed && html`<p><${Verdict} prediction=${prediction} /> ${question.explanation}</p>`}
      ${
        unsaved &&
        html`<p class="field-error">
          ${t("Your answer could not be saved.")}${" "}
          <button type="button" class="link-button" onClick=${save}>${t("Try again")}</button>
        </p>`
      }
    </div>
    <button type="submit" class=${`button large ${choice === null ? "primary" : ""}`}>
      ${
        choice === null
          ? html`${icon("play")} ${t("Run it and see")}`
          : revealed
            ? t("Ask me again")
            : t("Skip to the result")
      }
    </button>
  </form>`;
}

/** Whether the submitted choice was right. */
export function Verdict({ prediction }) {
  const right = prediction.choice.value === prediction.question.answer;
  return html`<b class=${`predict-verdict ${right ? "right" : "wrong"}`}>
    ${right ? t("Correct.") : t("Not what happened.")}
  </b>`;
}

function grade(key, choice, answer) {
  return key === answer ? "right" : key === choice ? "wrong" : "other";
}
