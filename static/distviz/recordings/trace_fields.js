// The questions about what traces do not record, on the import page and in the workbench's
// import dialog.

import { html, useEffect, useRef } from "../lib/html.js";
import { t } from "../lib/text.js";

export const NO_FACTS = { threads: "", pools: "", cores: "", sampling_rate: "" };

/** Whether a Refusal belongs beside one of the fields. */
export const isAtTraceField = (wrong) => Object.hasOwn(NO_FACTS, wrong?.field ?? "");

/** `facts`: a signal of NO_FACTS as typed. `wrong`: the server's Refusal, or null. */
export function TraceFields({ facts, wrong }) {
  const root = useRef(null);
  useEffect(() => root.current.querySelector("[aria-invalid]")?.focus(), [wrong]);
  const field = (name, label, help) => {
    const isWrong = wrong?.field === name;
    return html`<div class="field">
      <label for="trace-${name}">${label}</label>
      <input
        class="input"
        id="trace-${name}"
        autocomplete="off"
        spellcheck=${false}
        placeholder=${t("unknown")}
        value=${facts.value[name]}
        aria-describedby="${isWrong ? `trace-${name}-error ` : ""}trace-${name}-help"
        aria-invalid=${isWrong ? "true" : undefined}
        onInput=${(event) => (facts.value = { ...facts.value, [name]: event.target.value })}
      />
      ${
        isWrong &&
        html`<p class="field-error" id="trace-${name}-error" role="alert">${wrong.message}</p>`
      }
      <p class="field-help" id="trace-${name}-help">${help}</p>
    </div>`;
  };
  return html`<div class="stack trace-fields" ref=${root}>
    ${field(
      "threads",
      t("Threads per instance"),
      t("Or worker processes: one number, or orders=16, catalog=2."),
    )}
    ${field(
      "pools",
      t("Connection pools"),
      t(
        "The size per calling instance: one number for all databases, orders=4, or orders->postgresql=4.",
      ),
    )}
    ${field(
      "cores",
      t("Cores per service"),
      t("The total over all instances: one number, or orders=4, payments=2."),
    )}
    ${field(
      "sampling_rate",
      t("Sampling rate"),
      t("The share of requests that were traced, such as 10% or 0.1."),
    )}
  </div>`;
}
