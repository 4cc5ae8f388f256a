// The traffic kernel, as the stage sees it: requests through a balancer to servers. See stage/adapters.js.

import { number } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { unreachableSign, warningSign } from "./marks/faults.js";
import { podSigns } from "./marks/pod.js";
import { versionName } from "./marks/pod_words.js";
import { condition, faultWords } from "./marks/server.js";
import { listActions, offers } from "./offers.js";
import { frontTip, frontsOf } from "./pictures/front_tier.js";
import { Picture } from "./pictures/fan.js";
import { LatencyPanel, Legend } from "./latency_panel.js";
import { AddLane, LaneTitle } from "./lane_controls.js";
import { addedBeats } from "./story.js";
import { balancersAt } from "../../trace/balancers.js";
import { density, events, faultBands } from "../../trace/events.js";
import { frameAt } from "./trace/flow.js";
import { hasPods, podBands } from "./trace/pods.js";
import { isListening, serversAt } from "../../trace/servers.js";
import { Series } from "../../trace/series.js";
import { deedWords, nodesOf, roleOf, stateWord } from "../../stage/actions.js";
import { nameOf, nodeName, withNames } from "../../lib/node_names.js";
import { Body } from "./inspector/content_traffic.js";
import { METRICS } from "./results/metrics_traffic.js";
import { keyOf } from "../../stage/key_measure.js";
import { Told } from "./screen_reader_text_traffic.js";
import { contrast, figures, statusLine } from "./status.js";
import { nextOf } from "./next_event.js";

const HUBS = { clients: () => t("Clients"), balancer: () => t("Balancers") };

export const traffic = {
  prepare,
  Picture,
  headline: () => [],
  frame: frameAt,
  serversAt,
  balancersAt,
  Body,
  Beside: LatencyPanel,
  Legend,
  Tool: AddLane,
  tools: ({ system }) => (system.hasPods ? ["deploy", "scale"] : []),
  LaneTitle,
  addedBeats,
  Told,
  newSeries: (store) => new Series(store),
  Outcome: () => null,
  whole: { node: "clients" },
  tabs: () => [],
  order: ["topology", "charts", "results", "log"],
  pace: () => null,
  marks: (selection) => ({ selection: selection?.node ?? null, chosen: selection?.request }),
  stride: (segment) => segment.meta.requests?.stride ?? 1,
  thinned: (count) => t("showing 1 in {count} requests", { count: number(count) }),
  tip,
  titleOf,
  nodes,
  selectionOf: (hit, t_ns) => (hit?.request === undefined ? hit : { request: hit.request, t_ns }),
  offers,
  condition: (desk, { node }) => (roleOf(node) ? [...new Set(nodesOf(desk, node).map(stateOf))].join(" / ") : ""),
  doubleClick,
  log,
  logKinds: () => [],
  stepFrom: (store, t_ns, way) => nextOf([...new Set(events(store).map(({ at_ns: at }) => at))], t_ns, way),
  keyMeasure: () => keyOf(METRICS.find(({ key }) => key === "queues")),
  bands: (store) => (hasPods(store) ? podBands(store) : faultBands(store)),
  bandColours: (theme) => ({
    down: theme.stopped, slow: theme.unknown, paused: theme.ink3, draining: theme.ink3, starting: theme.accent, removed: theme.line2,
    errors: theme.failed, unreachable: theme.failed, rollout: theme.accent, refusing: theme.failed,
  }),
  density,
  flags: () => [],
  anomalies: null,
  metrics: () => METRICS,
  folds: (series) => ({
    buckets: () => {
      const width = Math.max(1, ...series.map((one) => one.calmWidth()));
      return series.map((one) => one.buckets(width));
    },
    queues: () => series.map((one) => one.queues()),
    utilisation: () => series.map((one) => one.utilisation()),
  }),
  histogram: (summary) => (summary?.stable ? summary.histogram : null),
  files: (run) => [
    [`/api/runs/${run.id}/requests.csv`, t("requests (CSV)")],
    [`/api/runs/${run.id}/requests.json`, t("requests (JSON)")],
    [`/api/runs/${run.id}/series.csv`, t("time series (CSV)")],
    [`/api/runs/${run.id}/series.json`, t("time series (JSON)")],
  ],
  standing: statusLine,
  figures,
  contrast,
  signs: ({ system }) => [
    ["out", t("a request in flight, outcome not yet known")],
    ["home", t("a response on its way back")],
    ["failed", t("failed")],
    ...(system.hasPods ? podSigns() : [["down", t("crashed")]]),
    [(context, theme) => warningSign(context, 10, 10, 6, theme.failed, theme.surface), t("returns errors")],
    [(context, theme) => unreachableSign(context, 10, 10, 6, theme.failed), t("unreachable: requests hang on its broken wire")],
    ["paused", t("paused")],
    ...(system.hasPods ? [] : [["draining", t("draining: accepts no new requests")]]),
  ],
  hands: (desk) => ({
    signs: [
      t("Requests that move too fast to see are shown as faint slow-motion trails. At high request rates, only a sample of the requests is shown."),
      t("An amber server is slower than normal. Each dot beside a server is a queued request. A queue that holds most of the backlog is drawn as a heap. A wire's width shows its share of the traffic."),
    ],
    hands: [
      t("Click: select a node or a request."),
      desk?.system.hasPods ? t("Double-click: crash a pod's container or a balancer.") : t("Double-click: crash a server or a balancer, or restart it."),
      t("Right-click or long press: open the action menu."),
    ],
    chosen: (title) => t("{action} (selected node)", { action: title }),
    none: desk?.system.hasPods ? t("Select a pod or a balancer first: click one, or press N.") : t("Select a server or a balancer first: click one, or press N."),
    uncut: t("This system does not model link failures."),
    palette: desk?.system.hasPods ? t("Deploy, crash pod-3, charts…") : desk?.system.labels?.size ? t("Crash, faster, charts…") : t("Crash server-3, faster, charts…"),
    quiet: t("No actions or faults yet."),
  }),
};

/** The system gets only the actions that apply. `hasPods`: every lane has a Deployment. */
function prepare(data) {
  const configs = data.runs.map(({ config }) => config ?? {});
  return { ...data, system: { ...withNames(data.system, data.runs), actions: listActions(data.system, configs), hasPods: configs.every(({ deployment }) => deployment) } };
}

function titleOf(desk, { node, request }) {
  if (request !== undefined) return t("Request {number}", { number: request });
  if (node === undefined) return t("Overview");
  const alone = roleOf(node) === "balancer" && (desk.frame()?.balancers.length ?? 1) === 1;
  return alone ? t("Balancer") : HUBS[node]?.() ?? nodeName(desk.system, node);
}

/** All that can be selected, in the order in which requests meet it; what stands for several balancers comes before them. */
function nodes(desk) {
  const { servers = [], balancers = [] } = desk.frame() ?? {};
  const fronts = balancers.map(({ id }) => id);
  return ["clients", ...(fronts.length > 1 ? ["balancer"] : []), ...fronts, ...servers.filter(({ state }) => state !== "removed").map(({ id }) => id)];
}

/** A tip at the pointer where the picture has no room for words. */
function tip(entry, hit) {
  if (hit.request !== undefined) return t("request {number}", { number: number(hit.request) });
  const front = entry.shown.balancers.findIndex(({ id }) => id === hit.node);
  if (front >= 0) return entry.shown.balancers.length > 1 ? frontTip(frontsOf(entry.picture.drawn.store, entry.shown)[front]) : "";
  const index = entry.shown.servers.findIndex((server) => server.id === hit.node);
  if (index < 0) return "";
  const queue = number(Math.round(entry.shown.queue[index]));
  return t("{server}: {state}, {queue} queued", { server: nameOf(entry.shown.servers[index]), state: condition(entry.shown.servers[index]), queue });
}

/** A node's state and its faults. A running server with a fault is not called "up". */
function stateOf(node) {
  if (node?.pod) return condition(node);
  const faults = node ? faultWords(node) : [];
  return [...(faults.length && node.state === "up" ? [] : [stateWord(node?.state)]), ...faults].join(t(", "));
}

function doubleClick(desk, { node }) {
  if (!roleOf(node ?? null)) return null;
  const nodes = nodesOf(desk, node);
  if (nodes.some((one) => one?.pod)) return nodes.every((one) => one && isListening(one)) ? { kind: "crash", target: node } : null;
  return { kind: nodes.some((one) => one?.state === "down") ? "restart" : "crash", target: node };
}

function log(store, ofAllLanes) {
  const system = withNames(ofAllLanes, [store]);
  return withoutRepeatedPods(events(store)).map((row) => ({
    at_ns: row.at_ns, kind: row.what, words: wordsOf(row, system), target: row.target || row.id ? { node: row.target || row.id } : null,
  }));
}

/** A pod's change may take several rows at one instant, and a row may change nothing that is shown. */
function withoutRepeatedPods(rows) {
  const last = new Map(rows.map((row) => [`${row.id}/${row.at_ns}`, row]));
  const before = new Map();
  return rows.filter((row) => {
    if (!row.pod) return true;
    if (last.get(`${row.id}/${row.at_ns}`) !== row || before.get(row.id) === condition(row)) return false;
    return before.set(row.id, condition(row));
  });
}

function wordsOf(row, system) {
  if (row.what === "action") return deedWords(system, row);
  if (row.pod) return `${nameOf(row)} (${versionName(row)}): ${condition(row)}`;
  const slow = row.slow > 1 ? t("{factor}× slower", { factor: number(row.slow, 2) }) : "";
  const noticed = row.known_down ? t("out of rotation") : "";
  return [`${nodeName(system, row.id)}: ${stateOf(row)}`, slow, noticed].filter(Boolean).join(t(", "));
}
