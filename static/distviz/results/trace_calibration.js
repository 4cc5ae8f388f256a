// The calibration of a diagram that was imported from traces: measured beside simulated latencies,
// with a verdict, and its limits.

import { number, span } from "../lib/format.js";
import { html } from "../lib/html.js";
import { t, tn } from "../lib/text.js";

const [SHOWN, LIMITS_SHOWN] = [3, 6];
const FIGURES = ["p50", "p99"];
const LABELS = {
  good: () => t("matches the traces"),
  few: () => t("too few traces"),
  rough: () => t("rough match"),
  poor: () => t("unreliable latencies"),
};

/**
 * `calibration`: see calibration_report in scenarios/trace_calibration.py, or null.
 * `changed`: the diagram has unsaved edits.
 */
export function Calibration({ calibration, changed = false }) {
  if (!calibration) return null;
  const { verdict, trusted, sentence, entries } = calibration;
  const ordered = [...entries.filter(deviates), ...entries.filter((entry) => !deviates(entry))];
  const more = ordered.slice(SHOWN);
  return html`<section class="trace-calibration" aria-label=${t("Calibration")}>
    <h3>
      ${t("Calibration")}${" "}
      <span class="tag ${trusted ? "plain" : "unknown"}">${LABELS[verdict]()}</span>
    </h3>
    <p class="note ${trusted ? "success" : "warning"}">${sentence}</p>
    <${Figures} entries=${ordered.slice(0, SHOWN)} />
    ${
      more.length > 0 &&
      html`<details>
        <summary>
          ${tn("{count} more endpoint", "{count} more endpoints", more.length, {
            count: number(more.length),
          })}
        </summary>
        <${Figures} entries=${more} />
      </details>`
    }
    ${
      (changed || calibration.changed) &&
      html`<p class="quiet-text">${t("These figures describe the diagram as it was imported.")}</p>`
    }
    ${calibration.limits?.length > 0 && html`<${Limits} limits=${calibration.limits} />`}
  </section>`;
}

/** `limits`: see options/limit_origins.py. */
function Limits({ limits }) {
  const options = { threads: t("threads"), cores: t("cores"), pool_size: t("pool size") };
  const origins = { given: t("given"), inferred: t("inferred"), unknown: t("unknown") };
  const table = (rows) => html`<table
    class="table compact trace-limits"
    aria-label=${t("Limits per instance")}
  >
    <tbody>
      ${rows.map(
        ({ option, name, target, value, origin, processes }) => html`<tr>
          <th scope="row">
            ${target ? `${name} → ${target}` : name}${" "}
            <span class="quiet-text">${options[option]}</span>
          </th>
          <td class="number">
            ${origin === "unknown" ? "≥ " : ""}
            ${processes ? `${number(processes)} × ${number(value / processes)}` : number(value)}
          </td>
          <td class=${origin === "unknown" ? "is-unknown" : "quiet-text"}>${origins[origin]}</td>
        </tr>`,
      )}
    </tbody>
  </table>`;
  const more = limits.slice(LIMITS_SHOWN);
  return html`
    <h3>${t("Limits per instance")}</h3>
    ${table(limits.slice(0, LIMITS_SHOWN))}
    ${
      more.length > 0 &&
      html`<details>
        <summary>
          ${tn("{count} more limit", "{count} more limits", more.length, {
            count: number(more.length),
          })}
        </summary>
        ${table(more)}
      </details>`
    }
  `;
}

const deviates = ({ verdict }) => verdict === "rough" || verdict === "poor";
const time = (ms) => (ms === null ? "–" : span(ms * 1e6));

function Figures({ entries }) {
  return html`<table class="table compact">
    <thead>
      <tr>
        <td></td>
        <th scope="col" class="number">${t("measured")}</th>
        <th scope="col" class="number">${t("simulated")}</th>
      </tr>
    </thead>
    ${entries.map(
      (entry, index) => html`<tbody key=${index}>
        <tr>
          <th scope="rowgroup" colspan="3">
            ${entry.name}
            ${" "}
            <span class="quiet-text">
              ${tn("{count} trace", "{count} traces", entry.requests, {
                count: number(entry.requests),
              })}
            </span>
            ${deviates(entry) && html` <span class="tag unknown">${LABELS[entry.verdict]()}</span>`}
          </th>
        </tr>
        ${FIGURES.map(
          (figure) =>
            html`<${Figure}
              key=${figure}
              name=${figure}
              measured=${entry.measured[`${figure}_ms`]}
              simulated=${entry.simulated[`${figure}_ms`]}
            />`,
        )}
      </tbody>`,
    )}
  </table>`;
}

function Figure({ name, measured, simulated }) {
  return html`<tr>
    <th scope="row">${name}</th>
    ${
      measured === null
        ? html`<td colspan="2" class="number quiet-text">${t("not measurable")}</td>`
        : html`<td class="number">${time(measured)}</td><td class="number">${time(simulated)}</td>`
    }
  </tr>`;
}
