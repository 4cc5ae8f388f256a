// The import page's questions about what traces do not record. The answers are sent with the next file.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";

/** `facts`: a signal of {cores, sampling_rate} as typed. `wrong`: the server's Refusal, or null. */
export function TraceFields({ facts, wrong }) {
  const field = (name, label, example, help) => html`<div class="field"><label for="trace-${name}">${label}</label>
    <input class="input" id="trace-${name}" autocomplete="off" placeholder=${example} value=${facts.value[name]} aria-describedby="trace-${name}-help"
      aria-invalid=${wrong?.field === name ? "true" : undefined} onInput=${(event) => (facts.value = { ...facts.value, [name]: event.target.value })} />
    <p class="field-help" id="trace-${name}-help">${help}</p></div>`;
  return html`<section class="group" aria-labelledby="trace-fields-title">
    <p id="trace-fields-title" class="small">${t("Importing traces? They rarely record these two values. Enter them before you choose the file, or they are guessed.")}</p>
    <div class="fields">
      ${field("cores", t("Cores per service"), t("unknown"), t("The total over all instances: one number, or orders=4, payments=2."))}
      ${field("sampling_rate", t("Sampling rate"), t("unknown"), t("The share of requests that were traced, such as 10% or 0.1."))}
    </div></section>`;
}
