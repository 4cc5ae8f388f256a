// A figure's controls, as native inputs: a slider, a switch, radio buttons or a select.

import { html } from "../../lib/html.js";
import { t } from "../../lib/text.js";

const LETTER_PX = 7.5;
const SEGMENT_PADDING_PX = 20;

/**
 * The step's control at position `at`.
 * Choices that need more than `width` pixels side by side become a select.
 */
export function Control({ step, at, width }) {
  const control = step.controls[at];
  const id = `${step.anchor}_control_${at}`;
  const disabled = step.concealed.value;
  const Input =
    { slider: Slider, switch: Switch }[control.kind] ??
    (segmentsWidth(control.labels) <= width ? Segments : Select);
  const value = step.values.value[at];
  const hint =
    step.question &&
    html`<small aria-hidden=${!disabled || undefined}>${t("after you answer")}</small>`;
  const labels = control.kind === "choice" ? [] : control.labels;
  return html`<div class=${`figure-control ${control.kind === "switch" ? "toggle" : control.kind}`}>
    <label id=${`${id}_label`} for=${Input === Segments ? undefined : id}>${control.label}</label>
    <${Input}
      control=${control}
      id=${id}
      value=${value}
      disabled=${disabled}
      select=${(chosen) => step.select(at, Number(chosen))}
    />
    <span class="figure-stack">
      ${hint}
      ${labels.map(
        (label, index) =>
          html`<b
            data-tone=${control.tones[index]}
            aria-hidden=${disabled || index !== value || undefined}
          >
            ${label}
          </b>`,
      )}
    </span>
  </div>`;
}

function Slider({ control, id, value, disabled, select }) {
  const max = control.labels.length - 1;
  return html`<input
    type="range"
    id=${id}
    min="0"
    max=${max}
    value=${value}
    disabled=${disabled}
    aria-valuetext=${control.labels[value]}
    style=${{ "--at": `${(100 * value) / max}%` }}
    onInput=${(event) => select(event.target.value)}
  />`;
}

function Switch({ id, value, disabled, select }) {
  return html`<input
    type="checkbox"
    role="switch"
    id=${id}
    checked=${value === 1}
    disabled=${disabled}
    onChange=${(event) => select(event.target.checked)}
  />`;
}

function Segments({ control, id, value, disabled, select }) {
  return html`<div class="figure-segments" role="radiogroup" aria-labelledby=${`${id}_label`}>
    ${control.labels.map(
      (label, index) => html`<label data-tone=${control.tones[index]}>
        <input
          type="radio"
          name=${id}
          checked=${index === value}
          disabled=${disabled}
          onChange=${() => select(index)}
        />
        ${label}
      </label>`,
    )}
  </div>`;
}

function Select({ control, id, value, disabled, select }) {
  return html`<select
    class="select"
    id=${id}
    data-tone=${control.tones[value]}
    value=${value}
    disabled=${disabled}
    onChange=${(event) => select(event.target.value)}
  >
    ${control.labels.map(
      (label, index) =>
        html`<option value=${index} data-tone=${control.tones[index]}>${label}</option>`,
    )}
  </select>`;
}

function segmentsWidth(labels) {
  return (
    labels.join("").replace(/\p{Script=Han}/gu, "xx").length * LETTER_PX +
    labels.length * SEGMENT_PADDING_PX
  );
}
