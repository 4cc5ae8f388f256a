// An uploaded proxy configuration: the choice of upstream, the directive report and, without a log,
// the choice of traffic.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { ProxyNote } from "./directive_report.js";
import { Warnings } from "./reading_note.js";

/**
 * `config`: see import_state.js. `scenarios`: [{key, title}]. `change(part)` previews it again.
 * `create` is null if there is a log.
 */
export function ProxyPanel({ config, scenarios, busy, change, create }) {
  const { report, upstreams, upstream } = config;
  return html`<section class="panel stack proxy-panel" aria-labelledby="proxy-title">
    <h2 id="proxy-title">
      ${
        report
          ? t("{product} configuration", { product: report.product_name })
          : t("Proxy configuration")
      }
    </h2>
    ${
      (upstreams.length > 1 || create) &&
      html`<div class="proxy-choices">
        ${
          upstreams.length > 1 &&
          html`<div class="field">
            <label for="proxy-upstream">${t("Upstream")}</label>
            <select
              class="select"
              id="proxy-upstream"
              disabled=${busy}
              aria-describedby="proxy-upstream-help"
              onChange=${(event) => change({ upstream: event.target.value })}
            >
              ${!upstream && html`<option value="" selected>${t("Choose one")}</option>`}
              ${upstreams.map(
                (name) =>
                  html`<option key=${name} value=${name} selected=${name === upstream}>
                    ${name}
                  </option>`,
              )}
            </select>
            <p class="field-help" id="proxy-upstream-help">
              ${t("The file has {count} server pools. A scenario simulates one of them.", {
                count: upstreams.length,
              })}
            </p>
          </div>`
        }
        ${
          create &&
          html`<${Traffic}
            scenarios=${scenarios}
            chosen=${config.scenario}
            busy=${busy}
            pick=${(scenario) => change({ scenario })}
          />`
        }
      </div>`
    }
    ${
      report &&
      html`
        <${Warnings} warnings=${report.warnings} />
        <${ProxyNote} report=${report} title=${t("Directives")} open=${Boolean(create)} />
      `
    }
    ${
      create &&
      html`<p>
        <button type="button" class="button primary" disabled=${busy || !report} onClick=${create}>
          ${t("Create a scenario")}
        </button>
      </p>`
    }
  </section>`;
}

function Traffic({ scenarios, chosen, busy, pick }) {
  return html`<div class="field">
    <label for="proxy-traffic">${t("Traffic")}</label>
    <select
      class="select"
      id="proxy-traffic"
      disabled=${busy}
      aria-describedby="proxy-traffic-help"
      onChange=${(event) => pick(event.target.value)}
    >
      <option value="" selected=${!chosen}>${t("Synthetic traffic")}</option>
      <optgroup label=${t("From a scenario")}>
        ${scenarios.map(
          ({ key, title }) =>
            html`<option key=${key} value=${key} selected=${key === chosen}>${title}</option>`,
        )}
      </optgroup>
    </select>
    <p class="field-help" id="proxy-traffic-help">
      ${t(
        "A scenario keeps its traffic, actions and server capacities. To use your real traffic, add an access log above.",
      )}
    </p>
  </div>`;
}
