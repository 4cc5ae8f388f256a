// An uploaded proxy configuration: its pools, the directive report and, without a log, the choice
// of traffic.

import { number } from "../lib/format.js";
import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { ProxyNote } from "./directive_report.js";
import { Warnings } from "./reading_note.js";

/**
 * `config`: see import_state.js. `scenarios`: [{key, title}]. `change(part)` previews it again.
 * `create(name of the button)` is null if there is a log: its form imports both then.
 * `isWaiting`: the log cannot be read yet.
 */
export function ProxyPanel({ config, scenarios, busy, change, create, isWaiting }) {
  const { report, upstreams, pools } = config;
  const title =
    pools.length > 1 ? t("Directives of {pool}", { pool: pools[0].name }) : t("Directives");
  // Not a submit button of the log's form itself: as the first, Enter in that form would press it.
  const stress = () =>
    create ? create("stress") : document.getElementById("import-stress").click();
  return html`<section class="panel stack proxy-panel" aria-labelledby="proxy-title">
    <h2 id="proxy-title">${t("{product} configuration", { product: report.product_name })}</h2>
    ${upstreams.length > 1 && html`<${Pools} ...${config} />`}
    ${
      (upstreams.length > 1 || create) &&
      html`<div class="proxy-choices">
        ${
          upstreams.length > 1 &&
          html`<${Narrowing} ...${config} busy=${busy} pick=${(only) => change({ only })} />`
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
    <div class="row">
      <button type="button" class="button primary" disabled=${busy || isWaiting} onClick=${stress}>
        ${t("Run the stress test")}
      </button>
      ${
        create &&
        html`<button type="button" class="button" disabled=${busy} onClick=${() => create("")}>
          ${t("Create a scenario")}
        </button>`
      }
    </div>
    <${Warnings} warnings=${report.warnings} />
    <${ProxyNote} report=${report} title=${title} open=${Boolean(create)} />
  </section>`;
}

function Pools({ pools, unused, unread }) {
  const hasLog = pools.some(({ requests }) => requests !== null);
  const columns = {
    servers: t("Servers"),
    routes: t("Routes"),
    ...(hasLog && { requests: t("Requests") }),
  };
  const skipped = [
    ...unread.map(({ name, cause }) => [name, `${t("Could not be read.")} ${cause}`]),
    ...unused.map((name) => [name, t("Not tested: no route uses it.")]),
  ];
  return html`<div class="table-wrap proxy-pools" tabindex="0" role="region" aria-label=${t("Pools")}>
    <table class="table compact">
      <thead>
        <tr>
          <th scope="col">${t("Pool")}</th>
          ${Object.values(columns).map((title) => html`<th scope="col" class="number">${title}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${pools.map(
          (pool) => html`<tr>
            <th scope="row">${pool.name}</th>
            ${Object.keys(columns).map((key) => html`<td class="number">${number(pool[key])}</td>`)}
          </tr>`,
        )}
        ${skipped.map(
          ([name, text]) => html`<tr class="quiet-text">
            <th scope="row">${name}</th>
            <td colspan=${Object.keys(columns).length}>${text}</td>
          </tr>`,
        )}
      </tbody>
    </table>
  </div>`;
}

function Narrowing({ upstreams, only, busy, pick }) {
  return html`<div class="field">
    <label for="proxy-upstream">${t("Pools to test")}</label>
    <select
      class="select"
      id="proxy-upstream"
      disabled=${busy}
      onChange=${(event) => pick(event.target.value)}
    >
      <option value="" selected=${!only}>${t("All pools in use")}</option>
      ${upstreams.map(
        (name) =>
          html`<option key=${name} value=${name} selected=${name === only}>${name}</option>`,
      )}
    </select>
  </div>`;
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
