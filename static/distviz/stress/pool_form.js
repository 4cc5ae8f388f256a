// "Which strategy should I use?" on the home page: a pool in a few numbers, from which a
// stress test starts.

import { NumberBox } from "../lib/number_box.js";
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
const EXAMPLE = { servers: 10, rate_per_s: 140, service_ms: 50, workers: 1, proxy: "" };

/** The ranges are those of simulator/studies/stress/balancer/pool.py. */
function listFields() {
  return [
    { name: "servers", label: t("Servers"), type: "integer", minimum: 2, maximum: 1000 },
    { name: "rate_per_s", label: t("Requests per second"), minimum: 0.01, maximum: 1e6 },
    { name: "service_ms", label: t("Mean service time (ms)"), minimum: 0.01, maximum: 6e5 },
    { name: "workers", label: t("Workers per server"), type: "integer", minimum: 1, maximum: 1000 },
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
  const { proxy, ...numbers } = typed;
  const change = (name, value) => setTyped((before) => ({ ...before, [name]: value }));
  const submit = async (event) => {
    event.preventDefault();
    setState({ isBusy: true });
    try {
      await startStressTest({ pool: { ...numbers, ...(proxy && { proxy }) } });
      setState({}); // the browser's Back button may restore this page
    } catch (refusal) {
      setState({ error: refusal.message });
      if (!(refusal instanceof Refusal)) throw refusal;
    }
  };
  return html`<form class="pool-form" aria-labelledby="stress-test-title" onSubmit=${submit}>
    ${fields.map(
      ({ name, label, ...node }) => html`<div class="field" key=${name}>
        <label for=${`pool-${name}`}>${label}</label>
        <${NumberBox}
          id=${`pool-${name}`}
          name=${name}
          required
          node=${node}
          value=${typed[name]}
          change=${(value) => change(name, value)}
        />
      </div>`,
    )}
    <${ProxyField} chosen=${proxy} change=${({ target }) => change("proxy", target.value)} />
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
