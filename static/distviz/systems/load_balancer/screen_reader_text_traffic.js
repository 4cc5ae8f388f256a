// The picture of a load balancer in words: a sentence and a table of its servers.

import { moment, number, percent } from "../../lib/format.js";
import { html } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { carriedText, frontCondition } from "./marks/balancer.js";
import { versionName } from "./marks/pod_words.js";
import { condition, isFaulty } from "./marks/server.js";
import { nameOf } from "../../lib/node_names.js";
import { p99Text } from "./pictures/figures.js";
import { frontsOf } from "./pictures/front_tier.js";
import { hitRatesAt } from "./trace/hit_rates.js";
import { responsesUpTo } from "./trace/responses.js";

/** `frame`: the state to be told; `store`: the lane's. */
export function Told({ desk, title, status, frame, store }) {
  const { servers, queue, busy, in_flight: flying } = frame;
  const hitRates = hitRatesAt(store, frame.t_ns);
  const when = { lane: title, time: moment(frame.t_ns, desk.duration_ns) };
  const columns = [frame.deployment ? t("Pod") : t("Server"), t("State"), t("Queued"), t("In service"), t("In flight"), ...(hitRates ? [t("Cache hit rate")] : [])];
  return html`<p aria-live="polite">${status} ${sentence(title, frame, desk.duration_ns)}</p>
    <p>${t("p99 latency of the responses so far: {time}.", { time: p99Text(responsesUpTo(store, frame.t_ns)) })}</p>
    <table>
      <caption>${frame.deployment ? t("Pods of {lane} at {time}", when) : t("Servers of {lane} at {time}", when)}</caption>
      <thead><tr>${columns.map((name) => html`<th scope="col">${name}</th>`)}</tr></thead>
      <tbody>${servers.map((server, at) => !(server.pod && server.state === "removed") && html`<tr key=${server.id}>
        <th scope="row">${nameOf(server)}${server.pod && ` (${versionName(server)})`}</th><td>${condition(server)}</td>
        ${[queue, busy, flying].map((column) => html`<td>${number(Math.round(column[at]))}</td>`)}
        ${hitRates && html`<td>${percent(hitRates.shares[at])}</td>`}
      </tr>`)}</tbody>
    </table>
    ${frame.balancers.length > 1 && html`<table>
      <caption>${t("Balancers of {lane} at {time}", { lane: title, time: moment(frame.t_ns, desk.duration_ns) })}</caption>
      <thead><tr>${[t("Balancer"), t("State"), t("In flight")].map((name) => html`<th scope="col">${name}</th>`)}</tr></thead>
      <tbody>${frontsOf(store, frame).map((front) => html`<tr key=${front.balancer.id}>
        <th scope="row">${front.balancer.id}</th><td>${frontCondition(front.balancer)}</td><td>${carriedText(front)}</td>
      </tr>`)}</tbody>
    </table>`}`;
}

function sentence(title, { t_ns, totals, in_system: inside, queued, servers, balancers }, duration_ns) {
  const fronts = balancers.filter(({ state }) => state !== "up").map((balancer) => `${balancer.id} ${frontCondition(balancer)}`);
  const ill = [...fronts, ...servers.filter(isFaulty).map((server) => `${nameOf(server)} ${condition(server)}`)];
  const counts = t("{lane} at {time}: {sent} sent, {ok} succeeded, {failed} failed, {inside} in the system, {queued} queued.", {
    lane: title, time: moment(t_ns, duration_ns), sent: number(totals.sent), ok: number(totals.ok),
    failed: number(totals.failed), inside: number(inside), queued: number(queued),
  });
  return ill.length ? t("{sentence} {next}", { sentence: counts, next: t("{sentence}.", { sentence: ill.slice(0, 8).join(t("; ")) }) }) : counts;
}
