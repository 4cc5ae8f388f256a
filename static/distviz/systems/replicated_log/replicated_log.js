// The stage of a replicated log: its picture, headline and field labels.

import { number, three } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { refinements } from "../../trace/cluster.js";
import { groupsOf } from "./consumer_groups.js";
import { partitionsOf } from "./partitions.js";
import { signs } from "./picture/legend.js";
import { HIGH_LAG } from "./problems.js";
import { adapt as statusAdapter } from "./status.js";

export { Picture } from "./picture/picture.js";

// The lag gauge must equal the sum of the rows in the picture, also in runs that record gauges only at samples.
refinements.set("replicated_log", ({ nodes, gauges }, { config }) => ({
  gauges() {
    const lags = partitionsOf(nodes, config).flatMap(({ groups }) => groups.map(({ lag }) => lag));
    return lags.length ? { ...gauges(), lag: lags.reduce((sum, lag) => sum + lag, 0), lag_max: Math.max(...lags) } : gauges();
  },
}));

/** See stage/adapters.js. A click on a partition also expands it. */
export function adapt(kernel) {
  const marks = (selection, lane) => ({ ...kernel.marks(selection, lane), partition: selection?.partition });
  return { ...statusAdapter(kernel), marks, signs };
}

/** The health of the partitions; see stage/adapters.js. */
export function headline({ nodes, gauges }) {
  if (!partitionsOf(nodes).length) return [];
  const counted = (key, title, tone, least = 0) => (Number.isFinite(gauges[key]) ? [{ key, title, value: number(gauges[key]), tone: gauges[key] > least ? tone : "" }] : []);
  return [
    ...counted("offline", t("offline partitions"), "bad").map((line) => ({ ...line, hint: t("This is the controller's view: the controller treats a crashed leader as alive until it fences that broker.") })),
    ...counted("under_replicated", t("under-replicated"), "warn"),
    ...counted("lag", t("consumer lag"), "warn", HIGH_LAG),
    ...(gauges.lag > HIGH_LAG && gauges.lag_gone_in !== 0 ? [{ key: "lag_gone_in", title: t("caught up"), value: prospect(gauges.lag_gone_in), tone: "" }] : []),
    ...groupsOf(nodes).filter(({ phase }) => phase !== "Stable").map(({ name, phase }) => ({ key: name, title: name, value: phase, tone: "warn" })),
  ];
}

const prospect = (seconds) => (seconds > 0 ? t("in {count} s", { count: three(seconds) }) : t("never at this rate"));

export const fieldLabels = () => ({
  adding: t("adding replicas"), assigned: t("assigned"), base: t("base offset"), broker: t("broker ID"), brokers: t("brokers"),
  controller: t("controller"), directory: t("directory"), elr: t("ELR"), fenced: t("fenced"), fetch_positions: t("fetch positions"),
  first: t("first record"), forming: t("initial delay until"), generation: t("generation"), groups: t("groups"),
  high_watermarks: t("high watermarks"), incarnation: t("incarnation"), isr: t("ISR"), joining: t("joining"),
  kept: t("offsets after compaction"), last_leader: t("last leader"), leader_epoch: t("leader epoch"), log_starts: t("log start offsets"),
  member: t("member"), newcomers: t("new members"), numbers: t("records written"), offsets: t("offsets"), partition: t("partition"),
  partitions: t("partitions"), poll_limit: t("max poll interval"), positions: t("positions"), producer: t("producer"),
  producer_epoch: t("producer epoch"), prospective: t("prospective"), recovering: t("recovering"), registration: t("registration"),
  removing: t("removing replicas"), resets: t("offset resets"), revoke_by: t("revocation deadline"), revoking: t("revoking"),
  sequence: t("sequence number"), session: t("session timeout"), starting: t("starting"), subscription: t("subscription"),
  target: t("target assignment"), time: t("time"), topics: t("topics"), voter: t("voter"),
});
