// The inspector's first page of a load balancer: counters of all lanes at the cursor, what to look for, the servers that stand out.

import { number, percent, span, three } from "../../../lib/format.js";
import { html } from "../../../lib/html.js";
import { t } from "../../../lib/text.js";
import { carriedText, frontCondition } from "../marks/balancer.js";
import { condition, isFaulty } from "../marks/server.js";
import { nameOf } from "../../../lib/node_names.js";
import { strategyTitle } from "../marks/strategy.js";
import { frontsOf } from "../pictures/front_tier.js";
import { LaneTable } from "../../../inspector/lane_table.js";
import { about } from "../../../inspector/about.js";
import { isStandby } from "../../../trace/servers.js";
import { WatchFor } from "../../../stage/concepts.js";

const STANDING_OUT = 6;

export function Overview({ desk, node }) {
  const lanes = desk.lanes.value;
  const frames = lanes.map((_, index) => desk.frame(index));
  const each = (name, value) => ({ name, values: frames.map((one) => (one ? value(one) : null)) });
  // Queued is not a part of this sum: with retries, timeouts or fan-out, a request may be queued several times or after it has failed.
  const soFar = [
    each(t("succeeded"), ({ totals, exact }) => about(number(totals.ok), exact)),
    each(t("failed"), ({ totals, exact }) => about(number(totals.failed), exact)),
    each(t("awaiting a response"), (one) => about(number(one.in_system), one.exact)),
    each(t("sent"), ({ totals, exact }) => about(number(totals.sent), exact)),
  ];
  const rows = [
    each(t("queued"), (one) => about(number(one.queued), one.steady)), each(t("in service"), (one) => about(number(one.busy_total), one.steady)),
    each(t("slots in use"), (one) => about(percent(one.busy_total / slotsOf(one)).replace(" ", "\u00a0"), one.steady)),
    each(frames[0] ? t("arrivals, {time} average", { time: span(frames[0].rate_over_ns) }) : t("arrivals"), (one) => t("{rate}/s", { rate: three(one.rate_per_s) })),
  ];
  return html`<section class="requests-so-far"><h3>${t("Requests so far")}</h3><${LaneTable} lanes=${lanes} rows=${soFar} caption=${t("Requests so far")} /></section>
    <section class="requests-now"><h3>${t("Right now")}</h3><${LaneTable} lanes=${lanes} rows=${rows} caption=${t("Current counters")} /></section>
    ${node === "balancer" && html`<${Strategy} lanes=${lanes} />`}
    ${node === "balancer" && lanes.map((lane, index) => frames[index]?.balancers.length > 1 && html`<${Balancers} key=${index} desk=${desk} lane=${lane} frame=${frames[index]} many=${lanes.length > 1} />`)}
    ${node === null && desk.scenario && !desk.story.written.value.length && html`<${WatchFor} desk=${desk} />`}
    ${lanes.map((lane, index) => frames[index] && html`<${StandingOut} key=${index} desk=${desk} lane=${lane} frame=${frames[index]} many=${lanes.length > 1} />`)}`;
}

function slotsOf({ servers, busy }) {
  return servers.reduce((sum, server, index) => sum + (server.state === "removed" || (isStandby(server) && !busy[index]) ? 0 : server.slots), 0);
}

function Strategy({ lanes }) {
  const options = (run) => Object.entries(run.config.strategy).filter(([name]) => name !== "name").map(([name, value]) => `${name}: ${value}`).join(t(", "));
  return html`<section><h3>${t("Strategy")}</h3>
    <ul class="plain">${lanes.map(({ run }) => html`<li key=${run.id}>${strategyTitle(run)} <span class="quiet-text">${options(run)}</span></li>`)}</ul></section>`;
}

/** Each of several balancers, to be picked. */
function Balancers({ desk, lane, frame, many }) {
  return html`<section><h3>${many ? t("Balancers: {lane}", { lane: lane.title }) : t("Balancers")}</h3>
    <ul class="plain pick">${frontsOf(lane.store, frame).map((front) => html`<li key=${front.balancer.id}><button type="button" onClick=${() => desk.select({ node: front.balancer.id })}>
      <span>${front.balancer.id}</span><span class="quiet-text condition">${frontCondition(front.balancer)}</span><b>${carriedText(front)}</b></button></li>`)}</ul></section>`;
}

/** The servers in trouble and those with the longest queues. */
function StandingOut({ desk, lane, frame, many }) {
  const rank = frame.servers.map((server, index) => ({ server, queue: frame.queue[index], ill: isFaulty(server) ? 1 : 0 }))
    .filter(({ server }) => server.state !== "removed");
  const shown = rank.sort((a, b) => b.ill - a.ill || b.queue - a.queue).slice(0, STANDING_OUT);
  const [all, some] = frame.deployment ? [t("Pods"), t("Notable pods")] : [t("Servers"), t("Notable servers")];
  const title = shown.length === rank.length ? all : some;
  return html`<section><h3>${many ? t("{title}: {lane}", { title, lane: lane.title }) : title}</h3>
    <ul class="plain pick">${shown.map(({ server, queue }) => html`<li key=${server.id}><button type="button" onClick=${() => desk.select({ node: server.id })}>
      <span>${nameOf(server)}</span><span class="quiet-text condition">${condition(server)}</span><b>${t("{count} queued", { count: number(Math.round(queue)) })}</b></button></li>`)}</ul></section>`;
}
