// The actor kernel, as the stage sees it: nodes that send each other messages. See adapters.js.

import { number } from "../lib/format.js";
import { t } from "../lib/text.js";
import { condition } from "../marks/node.js";
import { clusterFrame } from "../trace/cluster.js";
import { ClusterSeries } from "../trace/cluster_series.js";
import { breaches, density, faultBands } from "../trace/events.js";
import { findMessage, naturalPace } from "../trace/messages.js";
import { stepFrom } from "../trace/steps.js";
import { illsOf, usualHealth } from "../trace/usual.js";
import { Picture } from "../pictures/logs.js";
import { linkText } from "./actions.js";
import { keyOf } from "./key_measure.js";
import { against, differInNodes, groupsText } from "./partition_groups.js";
import * as anomalies from "../history/anomalies.js";
import { LazyModule } from "../controls/lazy.js";
import { Body } from "../inspector/content_actors.js";
import { fateWords } from "../inspector/message.js";
import { figures, findings, statusLine, workload } from "./status_line_actors.js";
import { log, logKinds } from "./event_log_actors.js";
import { folds, metrics } from "../results/metrics_actors.js";
import { Told } from "./screen_reader_text_actors.js";
import { say } from "../inspector/values.js";

const LONG_S = 30;
const WATCHED_S = 240; // how long it takes to watch a long Run

const spacetime = new LazyModule(() => import("../spacetime/spacetime.js"));
const Spacetime = spacetime.component("Spacetime");
const History = new LazyModule(() => import("../history/history.js")).component("History");

export const actors = {
  Picture,
  headline: () => [],
  frame: clusterFrame,
  Body,
  Told,
  newSeries: (store) => new ClusterSeries(store, store.system),
  Outcome: () => null,
  whole: {},
  tabs: () => [{ key: "spacetime", title: t("Space-time"), View: Spacetime }, { key: "history", title: t("History"), View: History }],
  order: ["topology", "spacetime", "log", "charts", "history", "results"],
  pace: paceOf,
  marks,
  svg: (desk) => (desk.tab.peek() === "spacetime" ? spacetime.exports?.shownSvg(desk) : null),
  stride: (segment) => segment.meta.messages?.stride ?? 1,
  thinned: (count) => t("showing 1 in {count} messages", { count: number(count) }),
  tip,
  titleOf,
  nodes: (desk) => present(desk).map(({ id }) => id),
  selectionOf,
  offers,
  condition: conditionOf,
  doubleClick,
  log,
  logKinds,
  stepFrom,
  keyMeasure(store, system) {
    return keyOf(this.metrics(system).find((metric) => metric.key === "in_flight" || (metric.gauge && metric.in(store))));
  },
  bands: faultBands,
  bandColours: (theme) => ({
    down: theme.stopped, removed: theme.line2, paused: theme.ink3, slow: theme.unknown, slow_disk: theme.unknown, skewed: theme.accent,
    cut: theme.failed, link: theme.unknown,
  }),
  density,
  flags: (store, system) => breaches(store).map((row) => ({ ...row, words: `${sentenceOf(system, row.property)} ${say(row.template, row.values)}` })),
  anomalies,
  metrics,
  folds,
  histogram: () => null,
  files: (run) => [
    [`/api/runs/${run.id}/messages.csv`, t("messages (CSV)")],
    [`/api/runs/${run.id}/history.json`, t("history (JSON)")],
    [`/api/runs/${run.id}/history.edn`, t("history (Jepsen EDN)")],
    [`/api/runs/${run.id}/shiviz.log`, t("ShiViz log")],
    [`/api/runs/${run.id}/chrome-trace.json`, t("Chrome trace (Perfetto)")],
    [`/api/runs/${run.id}/series.csv`, t("time series (CSV)")],
  ],
  standing: statusLine,
  findings,
  workload,
  figures,
  signs: () => [
    ["out", t("a message in flight; its shape shows its kind, and its colour its ballot or term")],
    ["failed", t("a lost message")],
    ["down", t("crashed")],
    ["paused", t("paused")],
    ["slow", t("slow node or slow disk")],
  ],
  hands: () => ({
    signs: [t("Messages that are too fast to see are slowed down for display.")],
    hands: [
      t("Click: select a node, message or link. Shift-click: select several nodes."),
      t("Double-click: crash or restart a node."),
      t("Right-click or long press: open the action menu."),
      t("To partition the network, draw a line across the links or circle a group of nodes."),
    ],
    chosen: (title, role) => ({ link: t("{action} (selected link)", { action: title }), message: t("{action} (selected message)", { action: title }) })[role]
      ?? t("{action} (selected node)", { action: title }),
    none: t("Select a node, link or message first: click one, or press N to select a node."),
    uncut: t("This system does not support network partitions."),
    palette: t("Crash, partition, speed up, charts…"),
    quiet: t("No events of this type so far."),
  }),
};

/** By the first window in which messages travel; but a long Run is over in some minutes: in it, it is not single messages that count. */
function paceOf(store) {
  const busy = store.segments().find(({ tables: { messages } }) => messages?.src.some((src, row) => src !== messages.dst[row]));
  const least = store.duration_ns > LONG_S * 1e9 ? store.duration_ns / 1e9 / WATCHED_S : 0;
  return busy && Math.max(least, naturalPace(busy));
}

function present(desk) {
  return (desk.frame()?.nodes ?? []).filter(({ state }) => state !== "removed");
}

function sentenceOf(system, key) {
  return system.properties.find((property) => property.key === key)?.sentence ?? key;
}

/** What a Picture marks; messages have other numbers in other lanes. */
function marks(selection, lane) {
  const { node = null, nodes = [], message, link, lane: of = 0 } = selection ?? {};
  return { selection: node, nodes, message: of === lane ? message : undefined, link };
}

function selectionOf(hit, t_ns, lane) {
  if (hit?.message !== undefined) return { message: hit.message, t_ns, lane };
  return hit?.index === undefined ? hit : { node: hit.node };
}

function titleOf(desk, { node, nodes, message, link, operation, event, lane = 0, t_ns }) {
  if (nodes?.length > 1) return t("{count} nodes", { count: nodes.length });
  if (node !== undefined) return node;
  if (link !== undefined) return linkText(link).replace("→", "↔");
  if (operation !== undefined) return t("Operation {number}", { number: operation });
  if (event !== undefined) return t("Event {number}", { number: event });
  if (message === undefined) return t("Overview");
  const found = findMessage((desk.lanes.peek()[lane] ?? desk.lanes.peek()[0]).store, message, t_ns);
  return found ? t("{kind}, {src} to {dst}", { kind: found.title, src: found.src ?? t("external"), dst: found.dst }) : t("Message {number}", { number: message });
}

function tip(entry, hit, desk) {
  const own = entry.picture.tip(hit, entry.shown);
  if (own !== null) return own;
  if (hit.message !== undefined) return titleOf(desk, { message: hit.message, t_ns: entry.shown.t_ns, lane: entry.lane });
  if (hit.link !== undefined) return conditionOf(desk, hit) === t("open") ? "" : `${linkText(hit.link)}: ${conditionOf(desk, hit)}`;
  if (entry.picture.levelOf(hit.node, entry.shown) === "card") return "";
  return `${hit.node}: ${conditionOf(desk, { node: hit.node })}`;
}

/** The states in which a target is, one per lane; null where a lane does not have it. */
function statesOf(desk, { node, link, message }) {
  return desk.frames().map((frame) => {
    if (!frame) return null;
    if (node !== undefined) return frame.nodes[frame.index.get(node)]?.state ?? null;
    if (link !== undefined) return linkState(frame, ...link.split("->"));
    return frame.messages.some(({ id }) => id === message) ? "in flight" : "settled";
  });
}

function linkState({ cut, links }, src, dst) {
  if (cut.some(([a, b]) => a === src && b === dst)) return "cut";
  return links.some((one) => one.src === src && one.dst === dst) ? "altered" : "open";
}

function conditionOf(desk, target) {
  const { node, nodes, link, message, lane = 0, t_ns } = target;
  if (nodes?.length > 1) return "";
  if (node !== undefined) return unique(desk.frames().map((frame, index) => nodeWords(frame, node, usualHealth(desk.lanes.peek()[index].store))));
  if (link !== undefined) return unique(desk.frames().map((frame) => frame && { cut: t("link down"), altered: t("changed"), open: t("open") }[linkState(frame, ...link.split("->"))]));
  if (message === undefined) return "";
  const found = findMessage((desk.lanes.peek()[lane] ?? desk.lanes.peek()[0]).store, message, t_ns);
  return found ? fateWords(found, desk.readout.peek()) : "";
}

function nodeWords(frame, id, usual) {
  const node = frame?.nodes[frame.index.get(id)];
  return node ? condition(node, illsOf(node, usual.get(id))) : t("not created yet");
}

function unique(words) {
  return [...new Set(words.filter(Boolean))].join(" / ");
}

/** See adapters.js. Of a link both directions; of several nodes what parts them from the others. */
function offers(desk, target) {
  const { node, nodes = node === undefined ? [] : [node], link, message } = target;
  const of = (role) => desk.system.actions.filter((spec) => spec.role.split("|").includes(role));
  if (nodes.length > 1) return apart(desk, nodes);
  if (node !== undefined) {
    const role = present(desk).find(({ id }) => id === node)?.role ?? "";
    const states = statesOf(desk, target);
    return [...of(role), ...of("node")].filter(({ kind }) => role || kind).map((spec) => ({ spec, target: node, states })).concat(apart(desk, nodes));
  }
  if (link !== undefined) {
    const [a, b] = link.split("->");
    return [`${a}->${b}`, `${b}->${a}`].flatMap((way) => of("link").map((spec) => ({ spec: { ...spec, shortcut: spec.kind === "mend" ? "" : spec.shortcut }, // H heals all
       target: way, states: statesOf(desk, { link: way }), about: linkText(way) })));
  }
  if (message !== undefined) return of("message").map((spec) => ({ spec, target: String(message), states: statesOf(desk, target) }));
  return of("").map((spec) => ({ spec, target: "", states: [], reason: wholeReason(desk, spec) }));
}

/** Healing a network that is whole would change nothing. */
function wholeReason(desk, { kind }) {
  if (kind !== "heal" || desk.frames().some((frame) => frame && (frame.cut.length || frame.links.length))) return "";
  return t("No link is down: there is nothing to heal.");
}

export function apart(desk, nodes) {
  const spec = desk.system.actions.find(({ kind }) => kind === "partition");
  const groups = spec && against(present(desk).map(({ id }) => id), nodes);
  if (!spec) return [];
  const title = nodes.length > 1 ? t("Partition these nodes from the rest") : t("Partition this node from the rest");
  const reason = differInNodes(desk.frames()) ? t("The lanes have different nodes: use Isolate instead.") : groups ? "" : t("There are no other nodes.");
  return [{ spec, target: "", states: [], title, params: { groups: groups ? groupsText(groups) : "" }, reason }];
}

function doubleClick(desk, { node }) {
  if (node === undefined) return null;
  return { kind: statesOf(desk, { node }).includes("down") ? "restart" : "crash", target: node };
}
