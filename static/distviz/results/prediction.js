// Predictions from a fitted log: each figure with an interval that includes the uncertainty of the
// fit, and whether it can be trusted.

import { number, span } from "../lib/format.js";
import { html } from "../lib/html.js";
import { same } from "../lib/schema.js";
import { t } from "../lib/text.js";

const time = (ms) => span(ms * 1e6);
const FIGURES = [
  ["p50_ms", () => "p50", time],
  ["p99_ms", () => "p99", time],
  ["mean_ms", () => t("mean"), time],
  ["failed", () => t("failed"), number],
];

/** lanes: [{run, title}]. Renders nothing unless a summary has a `prediction`. */
export function Predictions({ lanes }) {
  const rows = lanes.flatMap(({ run, title }) =>
    run.summary?.prediction ? [{ id: run.id, title, ...run.summary.prediction }] : [],
  );
  if (rows.length === 0) return null;
  // lanes may replay different logs
  const logged = rows.every((row) => same(row.logged, rows[0].logged)) && rows[0].logged;
  const notes = byLanes(
    rows.map((row) => [row.title, row.p50_ms ? row.notes : [row.sentence, ...row.notes]]),
  );
  return html`<section class="panel prediction" aria-label=${t("Prediction for the real system")}>
    <h2>${t("Prediction for the real system")}</h2>
    <p class="field-help">
      ${t(
        "Estimated from several replays of the log. The intervals include the uncertainty of the fit.",
      )}
    </p>
    ${
      logged &&
      html`<div class="prediction-lane logged">
        <p><b>${t("In the log")}</b><span>${t("successful requests")}</span></p>
        <dl>
          ${FIGURES.map(
            ([key, name, say]) =>
              key in logged &&
              html`<div key=${key}><dt>${name()}</dt><dd>${say(logged[key])}</dd></div>`,
          )}
        </dl>
      </div>`
    }
    ${rows.map(
      (row) => html`<div class="prediction-lane" key=${row.id}>
        <p>
          <b>${lanes.length > 1 ? row.title : t("Predicted")}</b>
          <span class="tag ${row.trusted ? "ok" : "unknown"}">${rating(row)}</span>
        </p>
        <dl>
          ${FIGURES.map(
            ([key, name, say]) =>
              row[key] &&
              html`<div key=${key}>
                <dt>${name()}</dt>
                <dd>${say(row[key].value)}</dd>
                ${
                  row[key].high > 0 &&
                  html`<dd class="interval">
                    ${t("{least} to {most}", {
                      least: say(row[key].low),
                      most: say(row[key].high),
                    })}
                  </dd>`
                }
              </div>`,
          )}
        </dl>
      </div>`,
    )}
    ${
      notes.length > 0 &&
      html`<ul class="prediction-notes">
        ${notes.map((note) => html`<li key=${note}>${note}</li>`)}
      </ul>`
    }
  </section>`;
}

function rating({ trusted, withheld }) {
  if (withheld) return t("no prediction");
  return trusted ? t("can be trusted") : t("only an indication");
}

/**
 * The distinct sentences of [[lane title, sentences]].
 * One that applies to only some lanes names them.
 */
function byLanes(lanes) {
  return [...new Set(lanes.flatMap(([, sentences]) => sentences))].map((warning) => {
    const titles = lanes
      .filter(([, sentences]) => sentences.includes(warning))
      .map(([title]) => title);
    return titles.length === lanes.length
      ? warning
      : t("{lanes}: {warning}", { lanes: titles.join(t(", ")), warning });
  });
}
