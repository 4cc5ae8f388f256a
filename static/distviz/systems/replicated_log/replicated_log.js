// The stage of a replicated log: the usual cards, and below them the partitions with their records, high watermarks and consumers.

import { number, three } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { visiblePartitions, partitionArea, recordWidth } from "./layout.js";
import { drawPartitions, partitionText } from "./marks.js";
import { refinements } from "../../trace/cluster.js";
import { groupsOf } from "./consumer_groups.js";
import { partitionsOf } from "./partitions.js";
import { Picture as Cards } from "../../pictures/cards.js";

export { adapt } from "./status.js";

const HIGH_LAG = 1000; // a consumer lag from which it is highlighted
const FOUR_LINES = 240; // px of height for one row each of controllers, brokers, producers and consumers

// The lag gauge must equal the sum of the rows in the picture, also in runs that record gauges only at samples.
refinements.set("replicated_log", ({ nodes, gauges }, { config }) => ({
  gauges() {
    const lags = partitionsOf(nodes, config).flatMap((partition) => partition.lags);
    return lags.length ? { ...gauges(), lag: lags.reduce((sum, lag) => sum + lag, 0), lag_max: Math.max(...lags) } : gauges();
  },
}));

export class Picture extends Cards {
  draw(view) {
    const shown = super.draw(view);
    if (shown && this.area && (this.drawnNodes !== shown.nodes || !this.painted.length || this.stale)) this.#drawRows(shown, view.store.config);
    return shown;
  }

  cardsOf(nodes) {
    const partitions = partitionsOf(nodes);
    const replicas = Math.max(1, ...partitions.map((partition) => partition.replicas.length));
    this.area = partitionArea(partitions.length, replicas, this.width, this.height);
    this.stale = true;
    return this.system.cards;
  }

  /** If the partitions leave little space, producers and consumers share a row. */
  place(nodes) {
    if (this.room[1] >= FOUR_LINES || this.width >= 560) return super.place(nodes);
    return super.place(nodes.map((node) => (node.role === "consumer" ? { ...node, role: "producer" } : node)));
  }

  drawOne(context, box, view, place) {
    super.drawOne(context, box, { ...view, node: plainNode(view.node) }, place);
  }

  get room() {
    return [this.width, this.height - (this.area?.height ?? 0)];
  }

  #drawRows(shown, config) {
    const all = partitionsOf(shown.nodes, config);
    this.rows = visiblePartitions(all, this.area.rows);
    Object.assign(this, { drawnNodes: shown.nodes, stale: false });
    const step = recordWidth(this.rows, this.area.records);
    drawPartitions(this.contexts[1], this.area, this.rows, { step, left: all.length - this.rows.length }, this.theme);
  }

  /** Hit test: as `Cards.hit`, or within a partition {node: its leader, partition: its name}. */
  hit(x, y, shown, reach = 8) {
    if (!this.area || !shown || y < this.area.y) return super.hit(x, y, shown, reach);
    const row = this.rows?.[Math.floor((y - this.area.y) / this.area.row)];
    return row ? { node: `broker-${row.leader ?? row.replicas[0]}`, partition: row.name } : null;
  }

  tip({ partition }) {
    const row = partition === undefined ? undefined : this.rows?.find(({ name }) => name === partition);
    return row ? partitionText(row) : null;
  }
}

/** A node as its card shows it. A broker lists the partitions that it leads and the groups that it coordinates, or while it is down,
 *  the partitions on its disk. */
export function plainNode(node) {
  const { standing: _standing, ...rest } = node.fields;
  const fields = node.state === "down" ? rest : node.fields; // a crashed node has no role
  if (node.role !== "broker") return { ...node, fields };
  const { leads = {}, groups = {}, logs = {}, ...others } = fields;
  const own = (partitions) => Object.keys(partitions).filter((name) => !name.startsWith("__"));
  const coordinated = Object.keys(groups);
  const shown = { ...others, leads: own(leads), ...(coordinated.length && { groups: coordinated }) };
  return { ...node, fields: shown, durable: own(logs).length ? { logs: own(logs) } : {} };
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
