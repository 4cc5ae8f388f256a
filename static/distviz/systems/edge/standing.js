// How an edge system stands at a moment: what is in the way of its data, and how old that is.

import { listed, number, span, three } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";
import { ageText, waveText } from "../../marks/edge_words.js";
import { isGone } from "../../marks/node.js";
import { AWAITED, agesOf, boundsOf, sizeOf } from "../../trace/ages.js";
import { clusterFrame } from "../../trace/cluster.js";
import { fleetOf, isCut, isFull, sum, total, uplinkOf, valuesOf } from "../../trace/fleet.js";

const NAMED_AT_MOST = 3;
/** So many wait now and then where nothing is wrong. */
const LINE_FROM = 10;
const BACKLOG_FROM = 50;

const failed = (words) => ({ tone: "failed", words });
const doubtful = (words) => ({ tone: "unknown", words });
const well = (words) => ({ tone: "ok", words });
const named = (nodes) => (nodes.length > NAMED_AT_MOST ? t("{count} nodes", { count: number(nodes.length) }) : listed(nodes.map(({ id }) => id)));
const joined = (sentences) => sentences.reduce((sentence, next) => t("{sentence} {next}", { sentence, next }));

/** Two sentences on `frame`, a cause before what follows from it, or how fresh the data is: {tone, words}. */
export function stateOf(frame, run) {
  const fleet = fleetOf(frame.nodes);
  const ages = agesOf(fleet.devices, fleet.heard, frame.t_ns, boundsOf(run));
  const found = [crashes, update, line, uplinks, spools, value, absence, wills, lateness, twice, freshness].map((find) => find(fleet, frame, ages)).filter(Boolean);
  const [first, ...others] = [...found.filter(({ tone }) => tone !== "ok"), ...found.filter(({ tone }) => tone === "ok")];
  const told = [first, others.find(({ tone }) => tone === "failed") ?? others[0]].filter(Boolean);
  return { tone: ["failed", "unknown", "ok"].find((tone) => told.some((one) => one.tone === tone)), words: joined(told.map(({ words }) => words)) };
}

function crashes(_, { nodes }) {
  const down = nodes.filter(({ state }) => state === "down");
  return down.length > 0 && doubtful(t("Down: {nodes}.", { nodes: named(down) }));
}

function update({ cloud: { fields: { rollout } }, all, updated, broken }) {
  if (!rollout) return false;
  const told = { version: rollout.version, wave: waveText(rollout), count: number(broken || updated), all: number(all) };
  if (broken) return failed(t("Firmware {version}, {wave}: it has broken {count} of {all} devices.", told));
  return { tone: rollout.phase === "done" ? "ok" : "unknown", words: t("Firmware {version}, {wave}: it runs on {count} of {all} devices.", told) };
}

function line({ sites, region }) {
  const brokers = [...sites, region].filter((node) => !isGone(node) && node.fields.knocking >= LINE_FROM);
  return brokers.length > 0 && doubtful(t("{count} CONNECTs wait at {nodes}.", { count: number(total(brokers, "knocking")), nodes: named(brokers) }));
}

function uplinks({ sites, region, cloud }, { cut }, { late }) {
  const those = (state) => [...sites, cloud].filter((node) => !isGone(node) && uplinkOf(node, region, cut) === state);
  const [unnoticed, known, down] = ["unnoticed", "cut", "down"].map(those);
  if (known.length) return doubtful(tn("The uplink of {nodes} is cut.", "The uplinks of {nodes} are cut.", known.length + unnoticed.length, { nodes: named([...known, ...unnoticed]) }));
  if (unnoticed.length) return doubtful(tn("The uplink of {nodes} is cut, but nobody has noticed yet.", "The uplinks of {nodes} are cut, but nobody has noticed yet.", unnoticed.length, { nodes: named(unnoticed) }));
  return down.length > 0 && late > 0 && !isGone(region) && doubtful(t("Not connected to the region: {nodes}.", { nodes: named(down) }));
}

function spools({ sites }, _, { late }) {
  const full = sites.filter((site) => !isGone(site) && isFull(site.fields));
  if (full.length) {
    const told = { nodes: named(full), dropped: number(total(full, "dropped")) };
    return failed(tn("The spool of {nodes} is full; dropped so far: {dropped}.", "The spools of {nodes} are full; dropped so far: {dropped}.", full.length, told));
  }
  const behind = sites.filter((site) => !isGone(site) && site.fields.queued >= BACKLOG_FROM);
  return behind.length > 0 && late > 0 && doubtful(t("{count} messages wait at {nodes}.", { count: number(total(behind, "queued")), nodes: named(behind) }));
}

function value({ sites, cloud }) {
  const holders = [...sites, cloud].filter((node) => !isGone(node) && valuesOf(node).length > 0);
  const torn = holders.filter((node) => valuesOf(node).length > 1);
  const values = listed([...new Set(holders.flatMap(valuesOf))].map((one) => three(one)));
  if (torn.length) return doubtful(t("The values {values} are in conflict at {nodes}.", { values, nodes: named(torn) }));
  return new Set(holders.flatMap(valuesOf)).size > 1 && doubtful(t("The shared value is not the same everywhere: {values}.", { values }));
}

function twice(_, { gauges }) {
  return gauges.twice > 0 && well(tn("{count} reading has arrived twice.", "{count} readings have arrived twice.", gauges.twice, { count: number(gauges.twice) }));
}

function lateness({ all }, _, { late, oldest_ns }) {
  if (!late) return false;
  const told = { late: number(late), all: number(all), age: ageText(oldest_ns) };
  return doubtful(all === 1 ? t("The region's newest reading is {age} old.", told) : t("The data of {late} of {all} devices is late, up to {age} old.", told));
}

/** Of those that are down or install an update it is said otherwise. */
function absence({ devices, all, connected, installing }, _, { grades }) {
  if (connected + installing + sum(devices.filter(isGone), sizeOf) >= all || grades[AWAITED] === all) return false;
  return doubtful(all === 1 ? t("The device is not connected.") : t("{connected} of {all} devices are connected.", { connected: number(connected), all: number(all) }));
}

/** More devices are believed dead than are without a connection. */
function wills({ cloud, all, connected }) {
  const alive = (cloud.fields.offline ?? 0) - (all - connected);
  return alive > 0 && doubtful(tn("The cloud takes {count} connected device for dead.", "The cloud takes {count} connected devices for dead.", alive, { count: number(alive) }));
}

function freshness({ all }, _, { grades, late, oldest_ns }) {
  if (late) return false;
  const told = { heard: number(grades[0]), all: number(all), age: ageText(oldest_ns) };
  if (grades[0] === 0) return well(t("The region waits for the first readings."));
  if (grades[AWAITED]) return well(t("The region has heard from {heard} of {all} devices so far.", told));
  return well(all === 1 ? t("The region's newest reading is {age} old.", told) : t("The data of all {all} devices is fresh, at most {age} old.", told));
}

/** Of the links that are in use, those that are cut; see adapters.js. */
export function cutWords({ nodes, cut }) {
  const { cloud, region, sites, devices } = fleetOf(nodes);
  const links = [[region.id, cloud.id], ...sites.map(({ id }) => [id, region.id]), ...devices.map(({ id, fields }) => [id, fields.site])];
  const severed = links.filter(([a, b]) => isCut(cut, a, b));
  if (severed.length > NAMED_AT_MOST) return t("{count} links are cut", { count: number(severed.length) });
  return severed.length ? t("network cut: {links}", { links: severed.map((link) => link.join(" ↮ ")).join(", ") }) : "";
}

/** `standing` and `standings` as adapters.js has them; a broken promise goes before all else, and `kernel` tells of it. */
export function standingsOf(kernel) {
  return {
    standing(lane, t_ns, desk) {
      const usual = kernel.standing(lane, t_ns, desk);
      return !usual || usual.tone === "failed" ? usual : stateOf(clusterFrame(lane.store, t_ns), lane.run);
    },
    standings(lanes, t_ns) {
      const usual = kernel.standings(lanes, t_ns);
      return !usual || usual.tone === "failed" ? usual : { tone: "unknown", words: compared(lanes, lanes.map(({ store }) => clusterFrame(store, t_ns))) };
    },
  };
}

/** The first thing in which the lanes differ, and the age of their data unless only that is the same. */
function compared(lanes, frames) {
  const row = (what, read) => {
    const texts = frames.map((frame, lane) => read(fleetOf(frame.nodes), frame, lanes[lane].store));
    const counts = texts.map((text, lane) => t("{lane} ({value})", { lane: lanes[lane].title, value: text })).join(t(", "));
    return { differs: new Set(texts).size > 1, words: t("{what}: {counts}.", { what, counts }) };
  };
  const age = row(t("Mean age of data"), (_, { gauges }) => (Number.isFinite(gauges.age) ? ageText(gauges.age * 1e9) : "–"));
  const others = [
    row(t("Devices broken"), ({ broken }) => number(broken)), row(t("Arrived twice"), (_, { gauges }) => number(gauges.twice)),
    row(t("Shared value in the cloud"), ({ cloud }) => valuesOf(cloud).map((one) => three(one)).join(" ≠ ") || "–"),
    row(t("Devices connected"), ({ connected }) => number(connected)), row(t("Messages dropped"), ({ dropped }) => number(dropped)),
    row(t("Wills published"), ({ sites }) => number(total(sites, "wills"))), row(t("Mean time of a task"), (_, { t_ns }, store) => span(taskTime(store, t_ns))),
  ];
  const first = others.find(({ differs }) => differs);
  return joined([first, (age.differs || !first) && age].filter(Boolean).map(({ words }) => words));
}

/** How many ns the tasks took on average that were done up to t; NaN without any. */
function taskTime(store, t_ns) {
  let [count, ms] = [0, 0];
  for (const { tables: { samples } } of store.segments()) {
    samples.ok.forEach((ok, row) => {
      if (ok > 0 && samples.t_ns[row] <= t_ns) [count, ms] = [count + ok, ms + ok * samples.mean_ms[row]];
    });
  }
  return (1e6 * ms) / count;
}
