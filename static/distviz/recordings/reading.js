// Shows how a log was parsed and where its service times come from, beside every
// result based on it.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { number, percent, span } from "../lib/format.js";
import { Calibration } from "./calibration.js";
import { ImportReport } from "./import_report.js";

/**
 * `reading`: see importers/logs/provenance.py; null if unknown.
 * `warned`: warnings and rejected rows are shown elsewhere.
 */
export function Reading({ reading, warned = false }) {
  if (!reading) return null;
  const warnings = warned ? [] : reading.warnings.filter((sentence) => sentence !== reading.work);
  return html`<section class="panel reading">
    <h2>${t("Log import details")}</h2>
    <dl class="pairs">
      ${facts(reading, warned).map(
        ([name, text]) => html`<div key=${name}><dt>${name}</dt><dd>${text}</dd></div>`,
      )}
    </dl>
    ${reading.work && html`<p class="field-help">${reading.work}</p>`}
    ${
      warnings.length > 0 &&
      html`<ul class="notes">
        ${warnings.map(
          (sentence) => html`<li key=${sentence} class="note warning">${sentence}</li>`,
        )}
      </ul>`
    }
    ${reading.calibration && html`<${Calibration} calibration=${reading.calibration} />`}
    ${reading.endpoints?.length > 0 && html`<${Endpoints} endpoints=${reading.endpoints} />`}
    <${ImportReport} rows=${reading.import_report} />
  </section>`;
}

function facts(reading, warned) {
  return [
    [t("Format"), reading.format_title],
    [
      t("Requests"),
      reading.refused && !warned
        ? t("{rows} (rejected rows: {refused})", {
            rows: number(reading.rows),
            refused: number(reading.refused),
          })
        : number(reading.rows),
    ],
    [t("Failed requests"), reading.failed > 0 && number(reading.failed)],
    [
      t("Log timestamps mark"),
      reading.format &&
        (reading.time_is === "end"
          ? t("the end of a request (its duration was subtracted)")
          : t("the start of a request")),
    ],
    [
      t("Timestamp resolution"),
      reading.tick_s > 0 && t("increments of {tick}", { tick: span(reading.tick_s * 1e9) }),
    ],
    [
      t("Mean logged duration"),
      reading.mean_duration_s !== null && span(reading.mean_duration_s * 1e9),
    ],
    [
      t("Mean replayed service time"),
      reading.mean_demand_s !== null && span(reading.mean_demand_s * 1e9),
    ],
  ].filter(([, text]) => text);
}

function Endpoints({ endpoints }) {
  const all = endpoints.reduce((sum, endpoint) => sum + endpoint.requests, 0);
  return html`<details>
    <summary>${t("Requests by endpoint")}</summary>
    <div class="table-wrap" tabindex="0" role="region" aria-label=${t("Requests by endpoint")}>
      <table class="table compact">
        <thead>
          <tr>
            <th scope="col">${t("Endpoint")}</th>
            ${[
              t("Requests"),
              t("Fraction"),
              t("Failed"),
              t("Mean duration"),
              "p99",
              t("Mean service time"),
            ].map((title) => html`<th key=${title} scope="col" class="number">${title}</th>`)}
          </tr>
        </thead>
        <tbody>
          ${endpoints.map(
            (endpoint) => html`<tr key=${endpoint.name}>
              <th scope="row" class="mono">${endpoint.name}</th>
              <td class="number">${number(endpoint.requests)}</td>
              <td class="number">${percent(endpoint.requests / all, 1)}</td>
              <td class="number">${number(endpoint.failed)}</td>
              ${["mean_duration_ms", "p99_duration_ms", "mean_demand_ms"].map(
                (key) =>
                  html`<td key=${key} class="number">
                    ${endpoint[key] === null ? "–" : span(endpoint[key] * 1e6)}
                  </td>`,
              )}
            </tr>`,
          )}
        </tbody>
      </table>
    </div>
  </details>`;
}
