// The import form's questions about the setup that wrote a log.
// An empty field shows what the log indicates.

import { withLabels } from "../controls/field_names.js";
import { html } from "../lib/html.js";
import { t } from "../lib/text.js";

const HASHES = [
  [
    "NGINX",
    {
      nginx_uri: "hash $request_uri",
      nginx_path: "hash $uri",
      nginx_address: "hash $remote_addr",
      nginx_binary_address: "hash $binary_remote_addr",
      nginx_ip_hash: "ip_hash",
    },
  ],
  [
    "HAProxy",
    {
      haproxy_uri: "balance uri",
      haproxy_uri_whole: "balance uri whole",
      haproxy_source: "balance source",
    },
  ],
];

const usesAddress = (hash) => !/uri|path/.test(hash);

/**
 * `setup`: {servers, workers, strategy} as typed. `found`: the same as fitted.
 * `strategies`: {name: title}.
 */
export function CurrentSetup({ setup, found, strategies, wrong, change }) {
  const workers = [...new Set(found?.groups?.map((group) => group.workers))].sort((a, b) => a - b);
  const count = (name, label, help) => html`<div class="field">
    <label for="mapping-${name}">${label}</label>
    <input
      class="input"
      id="mapping-${name}"
      inputmode="numeric"
      autocomplete="off"
      value=${setup[name]}
      aria-describedby="mapping-${name}-help"
      placeholder=${prefilled(
        (name === "workers" && workers.join(t(", "))) || found?.[name],
        found?.[`${name}_from`],
      )}
      aria-invalid=${wrong?.field === name ? "true" : undefined}
      onInput=${(event) => change({ [name]: event.target.value.trim() })}
    />
    ${wrong?.field === name && html`<p class="field-error" role="alert">${withLabels(wrong, "mapping-")}</p>`}
    <p class="field-help" id="mapping-${name}-help">${help}</p>
  </div>`;
  const guess = !setup.strategy && strategies[found?.strategy];
  return html`
    ${count(
      "servers",
      t("Current number of servers"),
      t("Used to separate service time from queueing time."),
    )}
    ${count(
      "workers",
      t("Workers per server"),
      workers.length > 1
        ? t(
            "Your servers differ. A number entered here applies to all of them; the scenario has a setting for each group.",
          )
        : t(
            "How many requests one server processes concurrently: its worker processes or threads.",
          ),
    )}
    <div class="field">
      <label for="mapping-strategy">${t("Current strategy")}</label>
      <select
        class="select"
        id="mapping-strategy"
        onChange=${(event) => change({ strategy: event.target.value })}
      >
        <option value="" selected=${!setup.strategy}>
          ${prefilled(guess, found?.strategy_from)}
        </option>
        ${Object.entries(strategies).map(
          ([name, title]) =>
            html`<option key=${name} value=${name} selected=${name === setup.strategy}>
              ${title}
            </option>`,
        )}
      </select>
    </div>
  `;
}

/** What an empty field stands for. `origin`: see Fitted in scenarios/recordings/fitted.py. */
function prefilled(value, origin) {
  if (!value) return t("unknown");
  if (origin === "given") return String(value);
  return origin === "log"
    ? t("{value} (from the log)", { value })
    : t("{value} (a guess)", { value });
}

/** The choice of Mapping.hash, among those that the log has a column for. */
export function HashKey({ mapping, wrong, pick }) {
  const possible = (hash) =>
    hash === mapping.hash || (usesAddress(hash) ? mapping.client : mapping.path);
  if (!mapping.client && !mapping.path) return null;
  return html`<div class="field">
    <label for="mapping-hash">${t("Hash key")}</label>
    <select
      class="select"
      id="mapping-hash"
      aria-describedby="mapping-hash-help"
      onChange=${(event) => pick(event.target.value || null)}
    >
      <option value="" selected=${!mapping.hash}>${t("none")}</option>
      ${HASHES.map(
        ([product, hashes]) =>
          html`<optgroup key=${product} label=${product}>
            ${Object.entries(hashes).map(
              ([hash, directive]) =>
                possible(hash) &&
                html`<option key=${hash} value=${hash} selected=${hash === mapping.hash}>
                  ${directive}
                </option>`,
            )}
          </optgroup>`,
      )}
    </select>
    ${wrong && html`<p class="field-error" role="alert">${wrong}</p>`}
    <p class="field-help" id="mapping-hash-help">
      ${
        mapping.hash && usesAddress(mapping.hash)
          ? t(
              "A 32-bit hash of each client address is stored. An IPv4 address can be recovered from it.",
            )
          : t(
              "For hashing strategies: each request goes to the server that the proxy's own hash function selects.",
            )
      }
    </p>
  </div>`;
}
