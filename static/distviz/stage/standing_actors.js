// How a protocol stands at a moment, in one sentence.

import { listed, moment, number } from "../lib/format.js";
import { t, tn } from "../lib/text.js";
import { flagWords, openFlag } from "../history/anomalies.js";
import { clusterFrame } from "../trace/cluster.js";

const STATUS = ["standing", "phase"];
const LEADS = /^lead/;
const NAMED_AT_MOST = 3;
const DOUBT_S = 0.25; // each vote is followed by a moment of doubt

/** {tone: "failed" | "unknown" | "ok", words, next: {title, run(desk)} of what explains it, leader: an id or null}; null where nothing is held. */
export function standing({ run, store }, t_ns, { system, kernel, duration_ns }) {
  const now = clusterFrame(store, t_ns);
  if (!now) return null;
  const leader = leaderOf(now.nodes);
  const made = broken(run.summary?.breaches ?? now.breaches, t_ns, system) ?? flagged(run, t_ns, duration_ns) ?? troubled(now, kernel.headline(now, store), leader) ?? {
    tone: "ok", words: leader ? t("{leader} leads, and every promise has held so far.", { leader }) : t("Every promise has held so far.") };
  return { ...made, leader };
}

function broken(breaches, t_ns, system) {
  const [first] = breaches.filter(({ at_ns }) => at_ns <= t_ns).sort((a, b) => a.at_ns - b.at_ns); // what breaks later follows from it
  if (!first) return null;
  const sentence = system.properties.find(({ key }) => key === first.property)?.sentence ?? first.property;
  return { tone: "failed", words: t("A promise is broken: {sentence}", { sentence }), next: { title: t("Why?"), run: (desk) => desk.explain(first) } };
}

/** What a client was told wrongly, the last up to now. */
function flagged({ summary }, t_ns, duration_ns) {
  const last = summary?.flags?.findLast(({ at_ns }) => at_ns <= t_ns);
  return last ? { tone: "failed", words: t("{sentence}.", { sentence: flagWords(last, moment(last.at_ns, duration_ns)) }), next: { title: t("Show it"), run: (desk) => openFlag(desk, last) } } : null;
}

/** Doubt, then what the system says of itself, then cuts and crashes, and who leads in spite of them. */
function troubled({ nodes, cut, gauges }, headline, leader) {
  if (gauges.in_doubt > 0 && gauges.oldest_doubt_s > DOUBT_S) return { tone: "failed", words: tn("{count} participant is in doubt and holds its locks.", "{count} participants are in doubt and hold their locks.", gauges.in_doubt, { count: number(gauges.in_doubt) }) };
  const bad = headline.find(({ tone }) => tone === "bad") ?? headline.find(({ tone }) => tone === "warn");
  const down = nodes.filter(({ state }) => state === "down").map(({ id }) => id);
  const trouble = [
    cut.length > 0 && t("the network is cut"),
    down.length > 0 && t("down: {nodes}", { nodes: down.length > NAMED_AT_MOST ? t("{count} nodes", { count: number(down.length) }) : listed(down) }),
    bad && t("{what}: {value}", { what: bad.title, value: bad.value }),
    headless(nodes) && t("nobody leads"),
    leader && t("{leader} leads", { leader }),
  ].filter(Boolean);
  if (trouble.length <= (leader ? 1 : 0)) return null;
  const sentence = trouble.join(t("; "));
  return { tone: "unknown", words: t("{sentence}.", { sentence: sentence[0].toUpperCase() + sentence.slice(1) }) };
}

const statusOf = ({ fields }) => STATUS.map((name) => fields[name]).find((value) => typeof value === "string") ?? "";

/** The node that leads; of several, which may not know of each other, the one with the highest term or ballot. */
function leaderOf(nodes) {
  const order = ({ fields: { term, ballot } }) => term ?? ballot?.number ?? 0;
  const leading = nodes.filter((node) => node.state === "up" && LEADS.test(statusOf(node)));
  return leading.sort((a, b) => order(b) - order(a))[0]?.id ?? null;
}

/** Whether there are nodes that follow or would lead, and none that leads. Proposers of one value have no leader. */
function headless(nodes) {
  return nodes.some((node) => node.role !== "proposer" && /^(follow|candidate|prepar)/.test(statusOf(node))) && !leaderOf(nodes);
}

/** The same of several lanes: who broke a promise, else how many operations were answered. lanes: [{title, store}]. */
export function standings(lanes, t_ns) {
  const frames = lanes.map(({ store }) => clusterFrame(store, t_ns));
  if (frames.some((one) => !one)) return null;
  const broke = lanes.filter((_, place) => frames[place].breaches.length).map(({ title }) => title);
  if (broke.length) return { tone: "failed", words: t("Lanes that have broken a promise so far: {names}.", { names: listed(broke) }) };
  const counts = lanes.map(({ title }, place) => t("{name} {count}", { name: title, count: number(answered(lanes[place].store, t_ns)) }));
  return { tone: "unknown", words: t("Operations answered so far: {counts}.", { counts: counts.join(t(", ")) }) };
}

/** How many operations were answered in the samples up to t. */
function answered(store, t_ns) {
  let count = 0;
  for (const { from_ns, tables: { samples } } of store.segments()) {
    if (from_ns > t_ns) break;
    samples.ok.forEach((ok, row) => (count += samples.t_ns[row] <= t_ns ? ok : 0));
  }
  return count;
}
