// The stage of a replicated log: its picture, headline and field labels.

import { number, three } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { refinements } from "../../trace/cluster.js";
import { groupsOf } from "./consumer_groups.js";
import { partitionsOf, sumOf } from "./partitions.js";
import { signs } from "./picture/legend.js";
import { HIGH_LAG, blockerOf, clusterOf } from "./problems.js";
import { adapt as statusAdapter } from "./status.js";

export { Picture } from "./picture/picture.js";

// The lag gauges must agree with the rows in the picture, also in runs that record them only at
// samples or lack `committed_lag`.
refinements.set("replicated_log", ({ nodes, gauges }, { config }) => ({
  gauges() {
    const groups = partitionsOf(nodes, config).flatMap((partition) => partition.groups);
    if (!groups.length) return gauges();
    const lag_max = groups.reduce((most, { unprocessed }) => Math.max(most, unprocessed), 0);
    return {
      ...gauges(),
      committed_lag: sumOf(groups, "lag"),
      lag: sumOf(groups, "unprocessed"),
      lag_max,
    };
  },
}));

/** See stage/adapters.js. A click on a partition also expands it. */
export function adapt(kernel) {
  const marks = (selection, lane) => ({
    ...kernel.marks(selection, lane),
    partition: selection?.partition,
  });
  return { ...statusAdapter(kernel), marks, signs };
}

/** The health of the partitions; see stage/adapters.js. */
export function headline(frame) {
  const { nodes, gauges } = frame;
  const partitions = partitionsOf(nodes);
  if (!partitions.length) return [];
  const counted = (key, title, tone) =>
    Number.isFinite(gauges[key])
      ? [{ key, title, value: number(gauges[key]), tone: gauges[key] > 0 ? tone : "" }]
      : [];
  const behind = Math.min(gauges.committed_lag, gauges.lag) > HIGH_LAG;
  return [
    ...stallLines(partitions, frame),
    ...counted("offline", t("offline partitions"), "bad").map((line) => ({
      ...line,
      hint: t(
        "This is the controller's view: the controller treats a crashed leader as alive until it fences that broker.",
      ),
    })),
    ...counted("under_replicated", t("under-replicated"), "warn"),
    ...(gauges.under_min_isr > gauges.offline
      ? counted("under_min_isr", t("below min ISR"), "bad")
      : []),
    ...counted("committed_lag", t("consumer lag"), behind ? "warn" : ""),
    ...(behind && gauges.lag_gone_in !== 0
      ? [
          {
            key: "lag_gone_in",
            title: t("caught up"),
            value: prospect(gauges.lag_gone_in),
            tone: "",
          },
        ]
      : []),
    ...groupsOf(nodes)
      .filter(({ phase }) => phase !== "Stable")
      .map(({ name, phase }) => ({ key: name, title: name, value: phase, tone: "warn" })),
  ];
}

/** Kafka's own metrics stay at 0 until the failed broker is fenced or dropped from the ISR. */
function stallLines(partitions, frame) {
  const cluster = clusterOf(frame);
  const stalled = partitions.filter((partition) => blockerOf(partition, cluster)).length;
  if (!stalled) return [];
  const hint = t(
    "An in-sync replica is down or unreachable, so nothing is committed. The other counters change only when Kafka detects this.",
  );
  return [
    { key: "stalled", title: t("stalled partitions"), value: number(stalled), tone: "bad", hint },
  ];
}

const prospect = (seconds) =>
  seconds > 0 ? t("in ~{count} s", { count: three(seconds) }) : t("unknown");

export const fieldLabels = () => ({
  adding: t("adding replicas"),
  assigned: t("assigned"),
  base: t("base offset"),
  broker: t("broker ID"),
  brokers: t("brokers"),
  controller: t("controller"),
  directory: t("directory"),
  elr: t("ELR"),
  fenced: t("fenced"),
  fetch_positions: t("fetch positions"),
  first: t("first record"),
  forming: t("initial delay until"),
  generation: t("generation"),
  groups: t("groups"),
  high_watermarks: t("high watermarks"),
  incarnation: t("incarnation"),
  isr: t("ISR"),
  joining: t("joining"),
  kept: t("offsets after compaction"),
  last_leader: t("last leader"),
  leader_epoch: t("leader epoch"),
  log_starts: t("log start offsets"),
  member: t("member"),
  newcomers: t("new members"),
  numbers: t("records written"),
  offsets: t("offsets"),
  partition: t("partition"),
  partitions: t("partitions"),
  poll_limit: t("max poll interval"),
  positions: t("positions"),
  producer: t("producer"),
  producer_epoch: t("producer epoch"),
  prospective: t("prospective"),
  recovering: t("recovering"),
  registration: t("registration"),
  removing: t("removing replicas"),
  resets: t("offset resets"),
  revoke_by: t("revocation deadline"),
  revoking: t("revoking"),
  sequence: t("sequence number"),
  session: t("session timeout"),
  starting: t("starting"),
  subscription: t("subscription"),
  target: t("target assignment"),
  time: t("time"),
  topics: t("topics"),
  voter: t("voter"),
});
