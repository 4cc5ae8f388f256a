// How much an Experiment is, before it starts: cells, replications, requests, and whether the budget allows them.

import { html } from "../lib/html.js";
import { t, tn } from "../lib/text.js";
import { number, short } from "../lib/format.js";
import { set } from "../lib/schema.js";
import { axisFields } from "./action_fields.js";
import { valuesOf } from "./axes.js";
import { soughtBy } from "./sizing.js";
import { offered } from "../setup/offered_load.js";

const FIRST_LOOK = 5; // seeds after which most numbers of servers are decided
const WEIGHED_AT_MOST = 4000; // cells looked at one by one to count their requests

/** {sizes (values on each axis), cells, replications, requests (null where it cannot be told)} of what the form holds. */
export function amountOf(now, system, recordings) {
  const fields = axisFields(system, now);
  const sizing = now.kind === "sizing";
  const axes = (sizing ? now.axes.slice(0, 1) : now.axes).map((axis) => ({ path: axis.path, values: valuesOf(axis, fields.find(({ path }) => path === axis.path) ?? { node: {} }) }));
  const sizes = axes.map(({ values }) => values.length);
  const probes = sizing ? probesOf(now.sizing) : 1;
  const cells = sizes.reduce((product, size) => product * size, 1) * probes;
  const seeds = sizing ? now.probe_seeds : now.seeds;
  const replications = cells * (Number.isInteger(seeds) ? seeds : 0);
  const each = cells <= WEIGHED_AT_MOST ? sum(configs(now.config, axes).map((config) => requestsOf(config, now.duration_s, recordings))) * probes : NaN;
  return { sizes, cells, replications, probes, seeds, requests: Number.isFinite(each * seeds) ? each * seeds : null };
}

/** How many numbers of servers a bisection tries at most. */
function probesOf({ low, high }) {
  return Number.isFinite(high - low) && high >= low ? Math.ceil(Math.log2(high - low + 2)) + 1 : 1;
}

function configs(config, axes) {
  return axes.reduce((all, { path, values }) => all.flatMap((one) => values.map((value) => set(one, path, value))), [config]);
}

function requestsOf(config, duration_s, recordings) {
  const rate = offered(config, recordings)?.rate_per_s ?? NaN;
  const recording = config.arrivals?.law === "recorded" ? recordings.find(({ key }) => key === config.arrivals.recording) : NaN;
  return Math.min(rate * duration_s, recording && !config.arrivals.repeated ? recording.rows * (config.arrivals.growth ?? 1) : Infinity);
}

function sum(list) {
  return list.reduce((total, one) => total + one, 0);
}

/** budget: {cells, replications, requests}, the most that this person may ask for; pace: {start_s, replication_s, request_s} as experiments take here, or null. */
export function Amount({ form, system, budget, pace }) {
  const now = form.document.value;
  const amount = amountOf(now, system, form.recordings);
  const over = overOf(amount, budget);
  return html`<div class=${`experiment-amount ${over ? "over" : ""}`} role="status">
    <p><strong>${sentence(now, amount)}</strong> ${!over && lengthWords(now, amount, pace)}</p>
    <p class="field-help">${over || within(amount, budget)}</p>
  </div>`;
}

function sentence({ kind, sizing: asked }, { sizes, seeds, cells, replications, probes, requests }) {
  const product = [...sizes, seeds].map((size) => (Number.isInteger(size) ? number(size) : "?")).join(" × ");
  const about = requests === null ? "" : ` ${t("About {requests} requests.", { requests: short(requests) })}`;
  if (kind === "sizing") return `${sizing({ probes: number(probes), count: number(sizes[0]), seeds: number(seeds) }, sizes[0] > 1, soughtBy(asked))}${about}`;
  return `${tn("{product} seeds = {replications} replications of {cells} configuration.", "{product} seeds = {replications} replications across {cells} configurations.", cells, { product, replications: number(replications), cells: number(cells) })}${about}`;
}

function sizing(values, several, sought) {
  if (sought === "load") return several ? t("For each of {count} configurations, the search tests up to {probes} load levels, with up to {seeds} seeds each.", values) : t("The search tests up to {probes} load levels, with up to {seeds} seeds each.", values);
  if (sought === "instances") return several ? t("For each of {count} configurations, the search tests up to {probes} different numbers of instances, with up to {seeds} seeds each.", values) : t("The search tests up to {probes} different numbers of instances, with up to {seeds} seeds each.", values);
  return several ? t("For each of {count} configurations, the search tests up to {probes} different numbers of servers, with up to {seeds} seeds each.", values) : t("The search tests up to {probes} different numbers of servers, with up to {seeds} seeds each.", values);
}

/** How long it will take, as far as one can know. Most numbers of servers are decided at the first look, so a sizing does much less than it may. */
function lengthWords({ kind }, { probes, seeds, replications, requests }, pace) {
  if (!pace || requests === null) return "";
  const share = kind === "sizing" ? ((probes - 1) * Math.min(FIRST_LOOK, seeds) + seeds) / (probes * seeds) : 1;
  const seconds = pace.start_s + share * (replications * pace.replication_s + requests * pace.request_s);
  return t("Estimated time on this server: {time}.", { time: roughly(seconds) });
}

/** One digit is all that an estimate is worth: "8 s", "40 s", "3 min", "2 h". */
function roughly(seconds) {
  const [size, unit] = seconds < 90 ? [1, "s"] : seconds < 5400 ? [60, "min"] : [3600, "h"];
  return `${number(Number(Math.max(1, seconds / size).toPrecision(1)))} ${unit}`;
}

const NOUNS = { cells: () => t("configurations"), replications: () => t("replications"), requests: () => t("requests") };

/** The sentence that says what is too much; "" where nothing is. */
export function overOf(amount, budget) {
  const [key] = Object.keys(NOUNS).filter((noun) => budget?.[noun] !== undefined && amount[noun] > budget[noun]);
  if (!key) return "";
  return t("Over the limit: {asked} {what}; at most {most} are allowed.", { asked: short(amount[key]), what: NOUNS[key](), most: short(budget[key]) });
}

function within(amount, budget) {
  const parts = Object.entries(NOUNS).filter(([noun]) => budget?.[noun] !== undefined && amount[noun] !== null)
    .map(([noun, title]) => t("{asked} of {most} {what}", { asked: short(amount[noun]), most: short(budget[noun]), what: title() }));
  return parts.length ? t("Within limits: {parts}.", { parts: parts.join(t(", ")) }) : "";
}
