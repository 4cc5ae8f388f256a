// Asks the user to resolve an ambiguity in a file before it can be previewed.
// The answer becomes part of the column mapping.

import { html, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { SECONDS, UNITS } from "./column_mapping.js";

const CHOICES = {
  "mapping.time_unit": () => [
    ["dmy", t("Day first")],
    ["mdy", t("Month first")],
  ],
  "mapping.duration_factor": () =>
    Object.entries(UNITS).map(([unit, title]) => [SECONDS[unit], title]),
};

/** `wrong`: the {field, message} of the parse error; `answer(mapping)` parses the file again. */
export function Question({ wrong, answer }) {
  const choices = CHOICES[wrong.field]?.();
  const field = wrong.field.replace("mapping.", "");
  return html`<section class="panel stack" aria-label=${t("More information needed")}>
    <p class="note warning" role="alert">${wrong.message}</p>
    ${
      choices
        ? html`<div class="row">
            ${choices.map(
              ([value, title]) =>
                html`<button
                  type="button"
                  key=${title}
                  class="button"
                  onClick=${() => answer({ [field]: value })}
                >
                  ${title}
                </button>`,
            )}
          </div>`
        : html`<${CustomPattern} answer=${answer} />`
    }
  </section>`;
}

/** Asks for the format string of a log whose format is not recognised. */
function CustomPattern({ answer }) {
  const [pattern, setPattern] = useState("");
  const submit = (event) => {
    event.preventDefault();
    answer({ pattern });
  };
  return html`<form class="field" onSubmit=${submit}>
    <label for="question-pattern">
      ${t(
        "If this is a log, paste its format: NGINX's log_format, HAProxy's log-format, Apache's LogFormat or Envoy's format string.",
      )}
    </label>
    <textarea
      class="input mono"
      id="question-pattern"
      rows="3"
      spellcheck=${false}
      value=${pattern}
      onInput=${(event) => setPattern(event.target.value)}
    ></textarea>
    <p>
      <button type="submit" class="button" disabled=${!pattern.trim()}>
        ${t("Apply this format")}
      </button>
    </p>
  </form>`;
}
