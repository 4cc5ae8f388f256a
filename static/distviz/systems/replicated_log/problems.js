// What is wrong with a partition, in words.

import { number } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";
import { countOf } from "./replicas.js";

// the backlog (see partitions.js) from which consumer lag is highlighted
export const HIGH_LAG = 1000;
// how long a transaction may outlast its configured duration before it is reported
const OVERDUE_NS = 1e9;

const bad = (brief, text) => ({ tone: "bad", brief, text });
const warn = (brief, text) => ({ tone: "warn", brief, text });
const counted = (count) => ({ count: number(count) });

/**
 * [{tone: "bad" | "warn", brief, text, blocker: the follower that stalls it}], the most
 * serious first.
 * `partition`: see scene.js. `context`: {config, t_ns, cluster: see `clusterOf`}.
 */
export function problemsOf(partition, context) {
  const found = [
    ...leadership(partition),
    ...durability(partition),
    ...replication(partition, context),
    ...consumption(partition, context),
  ].filter(Boolean);
  return [
    ...found.filter(({ tone }) => tone === "bad"),
    ...found.filter(({ tone }) => tone !== "bad"),
  ];
}

/** Lookups in a frame: {nodeOf(id), isCut(a, b): in either direction}. */
export function clusterOf({ nodes, cut = [] }) {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const cuts = new Set(cut.flatMap(([a, b]) => [`${a} ${b}`, `${b} ${a}`]));
  return { nodeOf: (id) => byId.get(id), isCut: (a, b) => cuts.has(`${a} ${b}`) };
}

/**
 * The broker in a partition's ISR that is stopped or cut off from the leader, if any.
 * It keeps the high watermark from advancing.
 */
export function blockerOf({ leader, isr }, { nodeOf, isCut }) {
  if (leader === null) return undefined;
  return [leader, ...isr]
    .map((broker) => nodeOf(`broker-${broker}`))
    .find((node) => node && (node.state !== "up" || isCut(node.id, `broker-${leader}`)));
}

/** Why a node does nothing, as a clause. */
function stoppedText({ id, state, fields }) {
  if (state === "paused") return t("{node} is paused", { node: id });
  if (state === "removed") return t("{node} was removed", { node: id });
  return fields.standing === "leaving"
    ? t("{node} has shut down", { node: id })
    : t("{node} has crashed", { node: id });
}

function leadership({ leader, head, copies }) {
  if (leader === null) {
    const running = copies.some(({ node }) => node.state === "up");
    return [
      bad(
        t("no leader"),
        running
          ? t("Offline: no running replica may become leader")
          : t("Offline: no replica is running"),
      ),
    ];
  }
  return [
    head &&
      head.node.state !== "up" &&
      bad(
        t("leader down"),
        t("Unavailable: its leader {reason}", { reason: stoppedText(head.node) }),
      ),
  ];
}

function durability({ lost, head }) {
  const twice = countOf(head?.spans ?? [], "duplicate");
  return [
    lost > 0 &&
      bad(
        t("{count} lost", counted(lost)),
        tn(
          "{count} acknowledged record lost: the leader lacks it",
          "{count} acknowledged records lost: the leader lacks them",
          lost,
          counted(lost),
        ),
      ),
    twice > 0 &&
      bad(
        t("duplicates"),
        tn(
          "{count} record is stored twice",
          "{count} records are stored twice",
          twice,
          counted(twice),
        ),
      ),
  ];
}

function replication(partition, { config, cluster }) {
  const { head, isr, adding, replicas } = partition;
  if (!head) return [];
  const required = Math.min(config.topics.min_insync_replicas, replicas.length);
  const blocker = head.node.state === "up" && blockerOf(partition, cluster);
  const reason =
    blocker &&
    (blocker.state === "up"
      ? t("{node} cannot reach the leader", { node: blocker.id })
      : stoppedText(blocker));
  const counts = {
    count: number(isr.length),
    required: number(required),
    all: number(replicas.length - adding.length),
  };
  const inSync = t("{count} of {all} in sync", counts);
  return [
    isr.length < required &&
      (config.producers.acks === "all"
        ? bad(inSync, t("Writes are rejected: {count} in sync, {required} required", counts))
        : bad(inSync, t("Nothing is committed: {count} in sync, {required} required", counts))),
    blocker && {
      ...bad(
        t("stalled"),
        config.producers.acks === "all"
          ? t("Writes stalled: {reason}", { reason })
          : t("Commits stalled: {reason}", { reason }),
      ),
      blocker,
    },
    isr.length < replicas.length - adding.length &&
      warn(inSync, t("Under-replicated: {count} of {all} replicas in sync", counts)),
  ];
}

function consumption({ head, mark, groups, skipped, repeated }, { config, t_ns }) {
  const shared = groups
    .map(({ readers }) =>
      readers
        .filter(({ state }) => state === "up")
        .map(({ id }) => id)
        .sort(),
    )
    .find((ids) => ids.length > 1);
  const open = head?.spans.find(({ kind }) => kind === "open");
  const age_ns = t_ns - open?.since_ns;
  const blocks =
    groups.length > 0 &&
    config.consumers.isolation === "read_committed" &&
    age_ns > 1e6 * config.producers.transaction_ms + OVERDUE_NS;
  const unread = groups.find(
    ({ readers, unprocessed }) => unprocessed > 0 && !readers.some(({ state }) => state === "up"),
  );
  const deleted = Math.max(
    0,
    ...groups.map((group) =>
      group.committed === undefined && !group.readers.length ? 0 : group.deleted,
    ),
  );
  const count = skipped && skipped.to - skipped.from;
  return [
    shared &&
      bad(
        t("two owners"),
        t("Two owners: {first} and {second} both read it", { first: shared[0], second: shared[1] }),
      ),
    skipped &&
      bad(
        t("{count} skipped", counted(count)),
        tn(
          "{count} record skipped: {node} committed it, then crashed",
          "{count} records skipped: {node} committed them, then crashed",
          count,
          { ...counted(count), node: skipped.node },
        ),
      ),
    deleted > 0 &&
      bad(
        t("{count} deleted", counted(deleted)),
        tn(
          "Retention deleted {count} unread record",
          "Retention deleted {count} unread records",
          deleted,
          counted(deleted),
        ),
      ),
    blocks &&
      bad(
        t("blocked"),
        t("A transaction left open at offset {offset} blocks consumers", {
          offset: number(open.from),
        }),
      ),
    unread && whyUnread(unread),
    groups.some(({ position }) => position > mark) &&
      warn(t("watermark lags"), t("The high watermark is behind what was already read")),
    repeated && warn(t("reprocessed"), t("Records have been processed more than once")),
  ];
}

function whyUnread({ owner }) {
  if (!owner) return warn(t("unassigned"), t("No consumer is assigned"));
  if (owner.state === "up")
    return warn(
      t("owner starting"),
      t("Not read yet: its owner {node} is fetching its offset", { node: owner.id }),
    );
  return bad(
    owner.state === "paused" ? t("owner paused") : t("owner down"),
    t("Owner {reason}: nothing is read", { reason: stoppedText(owner) }),
  );
}
