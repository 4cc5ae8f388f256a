// "Which strategy should I use?" on the home page: a pool in a few numbers, from which a
// stress test starts.

import { percent } from "../lib/format.js";
import { html, render, useState } from "../lib/html.js";
import { Refusal } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { startStressTest } from "./start.js";

const PROXIES = {
  nginx: "NGINX",
  haproxy: "HAProxy",
  envoy: "Envoy",
  caddy: "Caddy",
  traefik: "Traefik",
};
const EXAMPLE = { servers: "10", rate_per_s: "140", service_ms: "50", workers: "1", proxy: "" };

/** The ranges are those of simulator/answers/stress/pool.py. */
function listFields() {
  return [
    { name: "servers", label: t("Servers"), min: 2, max: 1000, step: 1 },
    { name: "rate_per_s", label: t("Requests per second"), min: 0.01, max: 1e6, step: "any" },
    { name: "service_ms", label: t("Mean service time (ms)"), min: 0.01, max: 6e5, step: "any" },
    { name: "workers", label: t("Workers per server"), min: 1, max: 1000, step: 1 },
  ];
}

/** `place` is in a section that has the heading. */
export function showPoolForm(place) {
  render(html`<${PoolForm} />`, place);
}

function PoolForm() {
  const [typed, setTyped] = useState(EXAMPLE);
  const [{ isBusy, error }, setState] = useState({});
  const fields = listFields();
  const numbers = Object.fromEntries(fields.map(({ name }) => [name, Number(typed[name])]));
  const change = ({ target: { name, value } }) =>
    setTyped((before) => ({ ...before, [name]: value }));
  const submit = async (event) => {
    event.preventDefault();
    setState({ isBusy: true });
    try {
      await startStressTest({ pool: { ...numbers, ...(typed.proxy && { proxy: typed.proxy }) } });
      setState({}); // the browser's Back button may restore this page
    } catch (refusal) {
      setState({ error: refusal.message });
      if (!(refusal instanceof Refusal)) throw refusal;
    }
  };
  return html`<form class="pool-form" aria-labelledby="stress-test-title" onSubmit=${submit}>
    ${fields.map(
      ({ label, ...field }) => html`<div class="field" key=${field.name}>
        <label for=${`pool-${field.name}`}>${label}</label>
        <input
          class="input"
          id=${`pool-${field.name}`}
          type="number"
          required
          ...${field}
          value=${typed[field.name]}
          onInput=${change}
        />
      </div>`,
    )}
    <${ProxyField} chosen=${typed.proxy} change=${change} />
    <button class="button primary" aria-disabled=${isBusy}>${t("Run the stress test")}</button>
    ${
      error
        ? html`<p class="note error" role="alert">${error}</p>`
        : html`<${Utilisation} ...${numbers} />`
    }
  </form>`;
}

function ProxyField({ chosen, change }) {
  return html`<div class="field pool-proxy">
    <label for="pool-proxy">${t("Proxy")}</label>
    <select class="select" id="pool-proxy" name="proxy" value=${chosen} onChange=${change}>
      <option value="">${t("Any")}</option>
      ${Object.entries(PROXIES).map(
        ([key, name]) => html`<option key=${key} value=${key}>${name}</option>`,
      )}
    </select>
  </div>`;
}

function Utilisation({ servers, rate_per_s, service_ms, workers }) {
  const load = (rate_per_s * service_ms) / 1000 / (servers * workers);
  if (!(load > 0 && Number.isFinite(load))) return html`<output></output>`;
  const share = percent(load, load < 0.01 ? 2 : 0);
  return load < 1
    ? html`<output>
        ${t("Utilisation: {share}. A worker handles one request at a time.", { share })}
      </output>`
    : html`<output class="is-overloaded">
        ${t("Utilisation: {share}. No strategy can keep up; add servers or workers.", { share })}
      </output>`;
}
