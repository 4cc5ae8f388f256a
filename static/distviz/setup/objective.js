// Form fields for a service level objective (SLO): percentile, latency target and failure limit.

import { html } from "../lib/html.js";
import { percent } from "../lib/format.js";
import { t } from "../lib/text.js";
import { problems } from "../lib/schema.js";
import { Field } from "../controls/fields.js";

const SHARES = [0.5, 0.9, 0.95, 0.99, 0.999];
const FAILURES = [0, 0.0001, 0.001, 0.01, 0.05];
const DEFAULT_SLO = { percentile: 0.99, below_ms: 300, failure_share: 0.001 };

const BELOW = {
  type: "number",
  title: t("Latency threshold"),
  unit: "ms",
  exclusiveMinimum: 0,
  maximum: 86400000,
  default: DEFAULT_SLO.below_ms,
  description: t("The latency threshold: the longest response time that clients accept."),
};

/** The schema of a percentage choice. A current value that is not in the list is added to it. */
function shares(choices, current, more) {
  const all = [...new Set([...choices, current].filter((share) => typeof share === "number"))].sort(
    (a, b) => a - b,
  );
  return {
    type: "number",
    unit: "",
    enum: all,
    labels: Object.fromEntries(all.map((share) => [share, percent(share, 4)])),
    ...more,
  };
}

/** The schemas of an SLO's fields by name, shared by all forms. */
export function sloFields({ percentile, failure_share }) {
  return {
    percentile: shares(SHARES, percentile, {
      title: t("Percentile"),
      default: DEFAULT_SLO.percentile,
      description: t(
        "The percentage of all requests that must meet the latency threshold; 99 % means p99. Failed requests count as misses.",
      ),
    }),
    below_ms: BELOW,
    failure_share: shares(FAILURES, failure_share, {
      title: t("Maximum error rate"),
      default: DEFAULT_SLO.failure_share,
      description: t(
        "The highest acceptable error rate. Above this rate, the system is considered unable to sustain the load.",
      ),
    }),
  };
}

/** Validation errors, [{path, sentence}], of the SLO at `path`. */
export function sloProblems(slo, path) {
  return slo ? problems(BELOW, {}, slo.below_ms, `${path}.below_ms`) : [];
}

/** The SLO fields of a document, with a checkbox because the SLO is optional. */
export function ObjectiveFields({ form }) {
  const objective = form.get("objective");
  const toggle = () => {
    const { objective: _objective, ...rest } = form.document.value;
    form.document.value = objective ? rest : { ...rest, objective: { ...DEFAULT_SLO } };
  };
  return html`<div class="objective-fields" role="group" aria-label=${t("SLO")}>
    <label class="check">
      <input type="checkbox" checked=${Boolean(objective)} onChange=${toggle} />${" "}
      <span>${t("SLO (service-level objective), such as p99 ≤ 300 ms")}</span>
    </label>
    ${
      objective &&
      html`<div class="fields">
        ${Object.entries(sloFields(objective)).map(
          ([key, node]) =>
            html`<${Field}
              key=${key}
              form=${form}
              node=${node}
              path=${`objective.${key}`}
              value=${objective[key]}
            />`,
        )}
      </div>`
    }
  </div>`;
}
