// The numbers that no log shows: rate, service time and workers. Entering one starts the stress
// test or the search again.

import { listed, number } from "../lib/format.js";
import { html } from "../lib/html.js";
import { NumberBox } from "../lib/number_box.js";
import { t } from "../lib/text.js";
import { keepUnits } from "./text.js";

/** Without the sentences that name a flag. The cards have those fields instead. */
export function trimCaveat({ caveat, missing_fact, application }) {
  const advice = [missing_fact, application].filter(Boolean);
  return advice.reduce((rest, { text }) => rest.replace(text, "").trim(), caveat);
}

/**
 * result: a StressResult or FixResult. label: of the button. document: the scenario.
 * facts: see `useFacts`. actions.stateTraffic(numbers) is false if the reader cannot start anything.
 */
export function TrafficCard({ result, label, facts, actions, document }) {
  const { inputs = [], missing_fact } = result;
  if (inputs.length === 0) return null;
  // Example traffic begins with its rate. A log leaves only the workers open, which its import sets.
  const logged = inputs[0].key === "workers" ? inputs[0] : null;
  const examples = inputs.filter((input) => input !== logged);
  return html`<section class="stress-card stress-traffic not-outdated" aria-labelledby="stress-traffic">
    <div>
      <h2 id="stress-traffic">${logged ? t("Not in the log") : t("Example traffic")}</h2>
      <${Advice} result=${result} examples=${examples} />
      ${
        logged &&
        html`<p>
          ${keepUnits(t("{sentence}.", { sentence: logged.text }))}${" "}
          ${
            document?.proxy
              ? html`<a href="/test/">${t("Enter the real number under Traffic in Test a config.")}</a>`
              : html`<a href="/recordings/">${t("Import the log again with the real number.")}</a>`
          }
        </p>`
      }
    </div>
    ${
      examples.length > 0 &&
      (actions.stateTraffic
        ? html`<${TrafficForm}
            inputs=${examples}
            missing=${missing_fact?.key}
            ...${{ label, facts, actions }}
          />`
        : html`<ul>${examples.map(({ text }) => html`<li>${keepUnits(text)}</li>`)}</ul>`)
    }
  </section>`;
}

function Advice({ result: { subject, missing_fact, tests }, examples }) {
  const undecided = tests.filter(({ key }) => missing_fact?.tests.includes(key));
  const hasGuesses = examples.some((input) => input.is_guessed);
  return html`<p id="stress-traffic-advice">
    ${
      undecided.length > 0
        ? html`<b>
            ${t("Undecided: {tests}. The number that matters most is “{fact}”.", {
              fact: describeTraffic()[missing_fact.key].label,
              tests: listed(undecided.map(({ title }) => title)),
            })}
          </b>`
        : hasGuesses && t("Replace a guess if you know the real number.")
    }${" "}
    ${
      subject === "pools" &&
      examples.length > 0 &&
      t("What you enter applies to each pool without logged requests.")
    }
  </p>`;
}

/** missing: the key of the input that the undecided tests depend on. */
function TrafficForm({ inputs, missing, label, facts, actions }) {
  const refusal = actions.refusalAt("traffic");
  const hasEntries = Object.keys(facts.entered).length > 0;
  const submit = (event) => {
    event.preventDefault();
    const fields = event.currentTarget.elements;
    if (hasEntries) actions.stateTraffic(facts.entered);
    else (fields[missing] ?? fields[0]).focus();
  };
  return html`<form onSubmit=${submit}>
    ${inputs.map(
      (input) => html`<${TrafficField}
        key=${input.key}
        input=${input}
        typed=${facts.typed[input.key]}
        isMissing=${input.key === missing}
        change=${(value) => facts.change(input.key, value)}
      />`,
    )}
    <button
      class=${`button ${hasEntries ? "primary" : ""}`}
      aria-disabled=${actions.busy === "traffic"}
    >
      ${label}
    </button>
    ${refusal && html`<p class="field-error" role="alert">${refusal}</p>`}
  </form>`;
}

/** A guess is only the placeholder, so that typing the same number confirms it. */
function TrafficField({ input, typed, isMissing, change }) {
  const { key, value, low, high, is_guessed, text } = input;
  const range = { low: number(low, 2), high: number(high, 2) };
  const { label, ...node } = describeTraffic()[key];
  const id = `traffic-${key}`;
  const shown = typed === undefined && !is_guessed ? value : typed;
  return html`<div class=${`field ${isMissing ? "is-missing" : ""}`}>
    <label for=${id}>${label}</label>
    <${NumberBox}
      ...${{ id, node, change }}
      name=${key}
      value=${shown}
      placeholder=${value}
      aria-describedby=${`${id}-help ${isMissing ? "stress-traffic-advice" : ""}`}
    />
    <small id=${`${id}-help`} title=${text}>
      ${
        is_guessed &&
        html`<span class="tag plain unknown">${t("guess")}</span>${" "}
          ${t("tested from {low} to {high}", range)}`
      }
    </small>
  </div>`;
}

/** By the key of an input. The ranges are those of simulator/scenarios/traffic_facts.py. */
export function describeTraffic() {
  return {
    rate_per_s: { label: t("Requests per second"), minimum: 0.01, maximum: 1e6 },
    service_ms: { label: t("Mean service time (ms)"), minimum: 0.01, maximum: 6e5 },
    workers: { label: t("Workers per server"), type: "integer", minimum: 1, maximum: 1000 },
  };
}
