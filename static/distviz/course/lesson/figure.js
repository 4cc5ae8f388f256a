// The card of a step or of the playground: pictures, question, controls and outcome.

import { ignoreSecondClick } from "../../lib/double_click.js";
import { html, useRef } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { useWidth } from "../../lib/width.js";
import { DONE } from "../progress.js";
import { Control } from "./controls.js";
import { Feedback, Question } from "./question.js";
import { Transport } from "./transport.js";
import { View } from "./view.js";

const SETTINGS_PX = 250;
const MAX_SEGMENTS_PX = 420;

/** `page`: the page's data. `retry()` loads the runs again. */
export function Figure({ step, page, retry }) {
  if (!step.runs.value)
    return html`<${Pending}
      status=${t("Loading the picture…")}
      error=${step.error.value}
      retry=${retry}
    />`;
  return html`
    <${Card} step=${step} page=${page} />
    ${step.question && html`<${Feedback} step=${step} />`}
    ${
      step.unsaved.value &&
      html`<p class="field-error" role="alert">
        ${t("Your progress could not be saved.")}
        ${" "}
        <button type="button" class="link-button" onClick=${() => step.save()}>
          ${t("Try again")}
        </button>
      </p>`
    }
    <p class="visually-hidden" role="status">${step.announcement}</p>
  `;
}

/** Stands in for a figure, with `status` or else the error. */
export function Pending({ status, error, retry }) {
  if (!error) return html`<p class="figure-card figure-pending">${status}</p>`;
  const [text, label, act] =
    error === "outdated"
      ? [
          t("This lesson has changed since you opened it."),
          t("Reload the page"),
          () => location.reload(),
        ]
      : [t("The picture could not be loaded."), t("Try again"), retry];
  return html`<div class="figure-card figure-pending">
    <p role="alert">${text}</p>
    <button type="button" class="button" onClick=${act}>${label}</button>
  </div>`;
}

function Card({ step, page }) {
  const card = useRef(null);
  // a redraw changes the height of the card, so observing that would loop
  const [ruler, width] = useWidth(0, innerWidth);
  const playground = !step.progress_key;
  const answer = (choice, verdict) => {
    // on a phone, it is above the question
    if (step.concealed.peek())
      card.current.querySelector(".figure-view").scrollIntoView({ block: "nearest" });
    step.answer(choice, verdict);
  };
  const skip = () => {
    // the pressed button disappears
    card.current.querySelector(".figure-play").focus({ preventScroll: true });
    answer(DONE);
  };
  return html`<figure
    ref=${card}
    class=${`figure-card ${playground ? "with-settings" : step.question ? "with-question" : ""}`}
    aria-labelledby=${`${step.anchor}_title`}
  >
    <div class="figure-ruler" ref=${ruler}></div>
    <${View} step=${step} width=${width} />
    ${step.question && html`<${Question} step=${step} answer=${answer} />`}
    <div class="figure-bar">
      ${
        !playground &&
        html`<${Control} step=${step} at=${0} width=${Math.min(width, MAX_SEGMENTS_PX)} />`
      }
      <${Transport} step=${step} />
    </div>
    ${
      playground &&
      html`<div class="figure-settings">
        ${step.controls.map(
          (_control, at) => html`<${Control} step=${step} at=${at} width=${SETTINGS_PX} />`,
        )}
      </div>`
    }
    <div class="figure-result">
      <${Outcome} step=${step} skip=${skip} />
      ${playground && html`<${OpenStage} step=${step} page=${page} />`}
    </div>
  </figure>`;
}

function Outcome({ step, skip }) {
  const concealed = step.unwatched.value;
  return html`<div class="figure-outcome figure-stack">
    ${step.runs.value.map(
      ({ outcome }, index) => html`<p
        aria-hidden=${concealed || index !== step.index.value || undefined}
      >
        <small>${t("Result of the run")}</small> <b data-tone=${outcome.tone}>${outcome.title}</b>${" "}
        <span>${outcome.text}</span>
      </p>`,
    )}
    ${
      concealed &&
      !step.question &&
      html`<p class="quiet-text">${t("The result appears when the run ends.")}</p>`
    }
    ${
      step.question &&
      html`<div class="figure-concealed" aria-hidden=${!concealed || undefined}>
        ${t("Answer to see what happens.")}
        <button type="button" class="link-button figure-skip" onClick=${skip}>
          ${t("Skip and show me")}
        </button>
      </div>`
    }
  </div>`;
}

function OpenStage({ step, page }) {
  const url = step.stage_urls[step.index.value];
  const label = html`${t("Open on the full stage")}<span aria-hidden="true">↗</span>`;
  if (page.static) return html`<a class="button primary" href=${url}>${label}</a>`;
  return html`<button
    type="submit"
    class="button primary"
    form="stage_form"
    formaction=${url}
    onClick=${ignoreSecondClick}
  >
    ${label}
  </button>`;
}
