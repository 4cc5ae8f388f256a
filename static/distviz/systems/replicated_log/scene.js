// Everything that the picture shows of a frame: partitions with their replicas and problems, and
// the nodes with their captions.

import { number } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";
import { condition, isGone } from "../../marks/node.js";
import { illsOf } from "../../trace/usual.js";
import { groupsOf } from "./consumer_groups.js";
import { missingRecords } from "./deliveries.js";
import { partitionsOf, sumOf } from "./partitions.js";
import { HIGH_LAG, clusterOf, problemsOf } from "./problems.js";
import { replicasOf } from "./replicas.js";

/**
 * {partitions, controllers, brokers, producers, consumers, groups, config, cut, links}.
 * A partition has the fields of `partitionsOf` and {copies: see replicas.js, head: the leader among
 * them, slowest: of its groups, lost, skipped, repeated, problems, lagging}. A node is {node,
 * status: a word or two, tone, lines: [{text, brief, tone, minor}]}.
 * `usual`: see trace/usual.js. `since_ns`: the time by which the age of a transaction is measured.
 */
export function sceneOf({ nodes, cut, links, t_ns }, { config, usual, deliveries, since_ns }) {
  const context = { config, t_ns: since_ns, cluster: clusterOf({ nodes, cut }) };
  const partitions = partitionsOf(nodes, config).map((known) => {
    const copies = replicasOf(known, context.cluster.nodeOf);
    const partition = {
      ...known,
      copies,
      head: copies.find(({ role }) => role === "leader"),
      slowest: [...known.groups].sort((a, b) => b.lag - a.lag)[0],
      lost:
        config.producers.acks === "0"
          ? missingRecords(known, copies)
          : deliveries.lost(known, t_ns),
      skipped: skippedIn(known),
      repeated: deliveries.repeated(known, t_ns),
    };
    const abandoned = known.groups.some(
      ({ readers, owner, backlog }) =>
        backlog > 0 && !readers.length && owner && owner.state !== "up",
    );
    return {
      ...partition,
      problems: problemsOf(partition, context),
      lagging: known.backlog >= HIGH_LAG || abandoned,
    };
  });
  const shares = sharesOf(partitions);
  const cards = (role, describe) =>
    nodes
      .filter((node) => node.role === role)
      .map((node) => ({ node, lines: [], ...describe(node), ...healthOf(node, usual) }));
  return {
    partitions,
    config,
    cut,
    links,
    groups: groupsOf(nodes),
    controllers: cards("controller", controllerCard),
    brokers: cards("broker", brokerCard),
    producers: cards("producer", (node) => producerCard(node, config)),
    consumers: cards("consumer", (node) => consumerCard(node, shares.get(node.id) ?? [])),
  };
}

/** {from, to, node}: the offsets that a crashed consumer had committed but not processed. */
function skippedIn({ name, groups }) {
  const node = groups
    .flatMap(({ members }) => members)
    .find(
      ({ state, fields }) =>
        state === "down" &&
        fields.positions?.[name] >= 0 &&
        fields.committed?.[name] > fields.positions[name],
    );
  return (
    node && { from: node.fields.positions[name], to: node.fields.committed[name], node: node.id }
  );
}

/**
 * A consumer's id -> [{name, lag, backlog, lagging}] of its partitions.
 * Each lag is counted once, for the owner.
 */
function sharesOf(partitions) {
  const shares = new Map();
  for (const { name, groups, lagging } of partitions) {
    for (const { readers, owner, lag, backlog } of groups) {
      const owners = readers.length ? readers : [owner].filter(Boolean);
      owners.forEach(({ id }, nth) =>
        shares.set(id, [
          ...(shares.get(id) ?? []),
          { name, lag: nth ? 0 : lag, backlog: nth ? 0 : backlog, lagging },
        ]),
      );
    }
  }
  return shares;
}

function healthOf(node, usual) {
  const ills = illsOf(node, usual.get(node.id));
  if (!ills.length) return {};
  const stopped = node.state === "down" && node.fields.standing === "leaving";
  return {
    status: stopped ? t("shut down") : condition(node, ills),
    tone: node.state === "up" ? "warn" : "bad",
  };
}

function controllerCard({ fields: { standing, epoch, committed } }) {
  const lines = [
    { text: t("epoch {epoch}", { epoch: number(epoch) }) },
    {
      text: tn("{count} entry committed", "{count} entries committed", committed, {
        count: number(committed),
      }),
    },
  ];
  if (standing === "leader") return { status: t("active"), tone: "active", lines };
  return standing === "follower" ? { lines } : { status: t("candidate"), tone: "warn", lines };
}

function brokerCard({ fields: { standing, groups = {} } }) {
  if (standing === "leaving") return { status: t("shutting down"), tone: "warn" };
  if (standing === "starting") return { status: t("starting"), tone: "warn" };
  return Object.keys(groups).length ? { status: t("group coordinator") } : {};
}

function producerCard(node, config) {
  const { standing, written = 0, acknowledged = 0, refused = 0, unknown = 0 } = node.fields;
  const pending = written - acknowledged - refused - unknown;
  const lines = [
    { text: t("{count} written", { count: number(written) }), minor: true },
    {
      text: t("{count} acknowledged", { count: number(acknowledged) }),
      brief: t("{count} acked", { count: number(acknowledged) }),
    },
    refused > 0 && { text: t("{count} rejected", { count: number(refused) }), tone: "bad" },
    unknown > 0 && { text: t("{count} timed out", { count: number(unknown) }), tone: "warn" },
    !isGone(node) && {
      text: t("{count} pending", { count: number(pending) }),
      tone: pending > 0 ? "strong" : "",
    },
  ].filter(Boolean);
  return standing === "fenced"
    ? { status: t("fenced"), tone: "bad", lines }
    : { status: `acks=${config.producers.acks}`, lines };
}

function consumerCard({ fields: { standing, read = 0 } }, shares) {
  const lag = sumOf(shares, "lag");
  const lagging =
    sumOf(shares, "backlog") >= HIGH_LAG ||
    shares.some((share) => share.lagging && share.backlog > 0);
  const names = shares.map(({ name }) => name);
  const lines = [
    names.length
      ? {
          text: t("owns {partitions}", { partitions: names.join(t(", ")) }),
          brief: tn("{count} partition", "{count} partitions", names.length, {
            count: number(names.length),
          }),
        }
      : { text: t("no partitions") },
    { text: t("{count} processed", { count: number(read) }) },
  ];
  const status = {
    out: { status: t("left the group"), tone: "bad" },
    joining: { status: t("idle"), tone: "warn" },
    leaving: { status: t("shutting down"), tone: "warn" },
  }[standing];
  return { ...status, lines, lag: names.length ? lag : undefined, lagging, partitions: names };
}
