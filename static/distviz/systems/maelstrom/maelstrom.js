// The stage of a Maelstrom test, whose nodes run the user's own program.

import { LazyModule } from "../../controls/lazy.js";
import { html } from "../../lib/html.js";
import { backend } from "../../lib/rest.js";
import { t } from "../../lib/text.js";
import { Trail } from "../../stage/breadcrumbs.js";
import { against, groupsText } from "../../stage/partition_groups.js";
import { refinements } from "../../trace/cluster.js";
import {
  SERVICE,
  SETUP_CLIENT,
  homeOf,
  impairmentText,
  partitionText,
  serverIds,
} from "./cluster.js";
import { Body, OperationDetails } from "./inspector.js";
import { adaptSegment, talkingPairs } from "./segments.js";
import { evidenceOf, outsideLoad, statusLine, throughputMeasure } from "./status.js";

export { Picture } from "./picture.js";

const MAX_INTERLEAVED_LANES = 20;

const results = new LazyModule(() => import("./results.js"));
const History = new LazyModule(() => import("./history.js")).component("History");

/** A program's field names are shown as they are. */
export const fieldLabels = () => null;

/** See stage/adapters.js. */
export function adapt(kernel) {
  return {
    prepare,
    Body,
    OperationDetails,
    attach(desk) {
      this.desk = desk;
    },
    standing: statusLine,
    keyMeasure: (store, system) =>
      store.config.network.latency_ms ? kernel.keyMeasure(store, system) : throughputMeasure(),
    evidenceOf,
    isFoundLater: ({ summary }, event) =>
      summary?.breaches.some((breach) => breach.event === event),
    Outcome: results.component("Outcome"),
    panels: { Trail: TestTrail },
    tabs: () =>
      kernel.tabs().map((tab) => (tab.key === "history" ? { ...tab, View: History } : tab)),
    logKinds: () =>
      kernel.logKinds().map((kind) => ({
        ...kind,
        title: { note: t("Standard error"), change: t("Reported state") }[kind.key] ?? kind.title,
      })),
    hands() {
      const usual = kernel.hands();
      if (!this.desk?.system.recorded) return usual;
      const reason = recordedReason();
      return {
        ...usual,
        hands: [usual.hands[0], reason],
        uncut: reason,
        none: reason,
        palette: t("Find a command"),
      };
    },
    nodes: (desk) =>
      shownNodes(desk.frame()?.nodes ?? [], desk.lanes.peek()[0].store)
        .map(({ id }) => id)
        .filter((id) => id !== SETUP_CLIENT),
    cutWords: ({ nodes, cut }) => partitionText(serverIds(nodes), cut),
    barred: (desk) =>
      desk.system.recorded
        ? recordedReason()
        : outsideLoad(desk.lanes.peek()[0].store, desk.cursor.peek()),
    offers: (desk, target) => offers(kernel, desk, target),
    doubleClick: (desk, hit) =>
      desk.lanes.peek()[0].run.config.nodes.includes(hit.node)
        ? kernel.doubleClick(desk, hit)
        : null,
  };
}

/**
 * Completes the system with what only a run knows.
 * A recording on a server has no program to run, so nothing can be done to it.
 * trace/store.js calls `adaptSegment`, and the modules of the space-time diagram read `diagram`.
 */
function prepare(data) {
  const [{ config, nodes, summary }] = data.runs;
  const recorded = Boolean(config.recording && (backend.local || !data.feed));
  const refused = recorded
    ? data.system.actions.map(({ kind }) => [kind, recordedReason()])
    : config.deterministic
      ? []
      : ["skew", "drift"].map((kind) => [
          kind,
          t("Only a deterministic program takes its clock from the simulator."),
        ]);
  const messages = [];
  const system = {
    ...data.system,
    messages,
    recorded,
    experiments: !recorded && data.system.experiments,
    refuses: { ...data.system.refuses, ...Object.fromEntries(refused) },
    adaptSegment: (segment) => adaptSegment(segment, messages, config, summary?.output?.checks),
    diagram: {
      notesAreLogs: true,
      arrange: arrangeLanes,
      hidden:
        summary?.output?.operations.count === 0
          ? []
          : [nodes.findIndex(({ id }) => id === SETUP_CLIENT)],
      networkText: ({ cut, links }) =>
        [partitionText(config.nodes, cut), impairmentText(config.nodes, links)]
          .filter(Boolean)
          .join(t("; ")),
    },
  };
  refinements.set(system.key, (frame) => ({ partitionable: () => serverIds(frame.nodes) }));
  return { ...data, system, ...(recorded && { scenario: null, trial: null }) };
}

function TestTrail(props) {
  const { deterministic } = props.desk.lanes.value[0].run.config;
  return html`<${Trail} ...${props} note=${deterministic ? t("virtual time") : t("real time")} />`;
}

function recordedReason() {
  if (backend.local)
    return t(
      "This run is a recording. For other faults, run the program again in the editor with a flag such as --nemesis kill.",
    );
  return t(
    "This run is a recording. To inject faults, run the program again with distviz maelstrom test --open.",
  );
}

/** All nodes but the services that are not used. */
function shownNodes(nodes, store) {
  const talking = new Set(talkingPairs(store).flat());
  return nodes.filter(({ role }, index) => role !== SERVICE || talking.has(index));
}

/**
 * The lanes of the space-time diagram.
 * Clients are beside their node, or in a large cluster after all nodes and services.
 */
function arrangeLanes(lanes, store) {
  const shown = shownNodes(lanes, store);
  const count = store.config.nodes.length;
  const rank = (lane) => {
    const home = homeOf(lane, count);
    if (lane.id === SETUP_CLIENT) return -1;
    if (home < 0) return Math.min(lane.index, count);
    return shown.length > MAX_INTERLEAVED_LANES
      ? count + 1
      : home + (home < count / 2 ? -0.4 : 0.4);
  };
  return shown.sort((a, b) => rank(a) - rank(b) || a.index - b.index);
}

/**
 * Faults apply to the program's nodes and the links between them, not to clients or services.
 * A recording has a single disabled entry, which says why.
 */
function offers(kernel, desk, target) {
  if (desk.system.recorded) {
    const spec = { ...desk.system.actions[0], shortcut: "", role: "" };
    return [
      { spec, target: target.node ?? target.link ?? "", states: [], title: t("Inject a fault…") },
    ];
  }
  const ids = desk.lanes.peek()[0].run.config.nodes;
  const { node, nodes = node === undefined ? [] : [node], link } = target;
  if (link !== undefined && !link.split("->").every((id) => ids.includes(id))) return [];
  if (nodes.length && !nodes.some((id) => ids.includes(id))) return [];
  const groups = against(ids, nodes);
  return kernel.offers(desk, target).map((offer) =>
    offer.spec.kind === "partition" && nodes.length
      ? {
          ...offer,
          params: { groups: groups ? groupsText(groups) : "" },
          reason: groups ? "" : t("There are no other nodes."),
        }
      : offer,
  );
}
