// The three facts of a Deployment that no manifest has. Stating one starts the stress test or the
// search again.

import { html } from "../lib/html.js";
import { NumberBox } from "../lib/number_box.js";
import { t } from "../lib/text.js";
import { keepUnits } from "./text.js";

/** application: that of a result. label: of the button. facts, actions: see TrafficCard. */
export function ApplicationCard({ application, label, facts, actions }) {
  if (!application) return null;
  const { inputs, text } = application;
  const advice = inputs.some((input) => input.is_assumed)
    ? t("The verdict rests on these. Replace an assumption if you know better.")
    : t("The verdict rests on these.");
  return html`<section class="stress-card stress-traffic not-outdated" aria-labelledby="stress-application">
    <div>
      <h2 id="stress-application">${t("Not in the manifest")}</h2>
      <p>${actions.stateTraffic ? advice : keepUnits(text)}</p>
    </div>
    ${actions.stateTraffic && html`<${ApplicationForm} ...${{ inputs, label, facts, actions }} />`}
  </section>`;
}

function ApplicationForm({ inputs, label, facts, actions }) {
  const refusal = actions.refusalAt("application");
  const hasEntries = Object.keys(facts.entered).length > 0;
  const submit = (event) => {
    event.preventDefault();
    if (hasEntries) actions.stateTraffic(facts.entered, "application");
    else event.currentTarget.elements[0].focus();
  };
  return html`<form onSubmit=${submit}>
    ${inputs.map(
      (input) => html`<${ApplicationField}
        key=${input.key}
        input=${input}
        typed=${facts.typed[input.key]}
        change=${(value) => facts.change(input.key, value)}
      />`,
    )}
    <button
      class=${`button ${hasEntries ? "primary" : ""}`}
      aria-disabled=${actions.busy === "application"}
    >
      ${label}
    </button>
    ${refusal && html`<p class="field-error" role="alert">${refusal}</p>`}
  </form>`;
}

/** An assumed time is only the placeholder, so that typing the same number confirms it. */
function ApplicationField({ input: { key, value, is_assumed }, typed, change }) {
  const { label, choices, ...node } = describeApplication()[key];
  const id = `application-${key}`;
  const shared = { id, name: key, "aria-describedby": `${id}-help` };
  const shown = typed === undefined && !is_assumed ? value : typed;
  return html`<div class="field">
    <label for=${id}>${label}</label>
    ${
      choices
        ? html`<select
            class="input"
            ...${shared}
            value=${typed ?? value}
            onChange=${(event) => change(event.currentTarget.value)}
          >
            ${Object.entries(choices).map(
              ([choice, title]) => html`<option value=${choice}>${title}</option>`,
            )}
          </select>`
        : html`<${NumberBox} ...${{ ...shared, node, change }} value=${shown} placeholder=${value} />`
    }
    <small id=${`${id}-help`}>
      ${is_assumed ? html`<span class="tag plain unknown">${t("assumed")}</span>` : t("stated")}
    </small>
  </div>`;
}

/** By the key of an input. The ranges are those of simulator/scenarios/traffic_facts.py. */
export function describeApplication() {
  const choices = {
    finish: t("Finishes its requests"),
    exit: t("Exits at once"),
    serve: t("Serves until killed"),
  };
  return {
    propagation_s: { label: t("Endpoint propagation, up to (s)"), minimum: 0, maximum: 3600 },
    startup_s: { label: t("Startup time (s)"), minimum: 0, maximum: 3600 },
    on_sigterm: { label: t("Application on SIGTERM"), choices },
  };
}
