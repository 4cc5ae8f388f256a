// The cards of a transactional store: each client's reads and writes, each shard's values and
// locks, and recent anomalies.

import { number } from "../../lib/format.js";
import { DEGRADED, finding } from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { isGone } from "../../marks/node.js";
import { roughly } from "../consensus/clients.js";
import { operationsOf } from "../consensus/operations.js";
import { messagesAbout, stepsOf, transactionsOf } from "./trace/transactions.js";
import { isOnCall, wording, workloadKeys } from "./workloads.js";

const KEY_LINES = 4;
/**
 * An anomaly stays marked for this share of the run or the least time, and for at most so many
 * transactions of a client.
 */
const MARKED_FOR = { share: 0.01, least_ns: 100e6, operations: 12 };
/** A transaction is shown as stalled once it has taken this share of the client timeout. */
const STALLED_FROM = 0.5;

/** The tiers of the picture; see consensus/layout.js. */
export function transactionTiers(config) {
  const lines = 4.2 + Math.min(KEY_LINES, Math.ceil(config.keys / config.replicas));
  return [
    { roles: ["client"], width: 12, lines: 5.2, minor: true },
    { roles: ["replica"], width: 15, lines, peers: true },
  ];
}

/**
 * {recent: each client's last transactions, anomalies: those among them that are still marked,
 * newest first}.
 */
function recentActivity({ nodes, t_ns }, store) {
  const [operations, transactions] = [operationsOf(store), transactionsOf(store)];
  const recent = new Map(
    nodes
      .filter(({ role }) => role === "client")
      .map(({ id }) => [id, operations.latest(id, t_ns, MARKED_FOR.operations)]),
  );
  const from_ns = t_ns - Math.max(MARKED_FOR.least_ns, MARKED_FOR.share * store.duration_ns);
  const anomalies = new Set(
    [...recent.values()].flat().flatMap(({ id }) => transactions.anomalies(id, t_ns)),
  );
  return {
    recent,
    anomalies: [...anomalies]
      .filter(({ at_ns }) => at_ns >= from_ns)
      .sort((a, b) => b.at_ns - a.at_ns),
  };
}

/** The status line's finding for the newest anomaly that the picture marks, or undefined. */
export function anomalyFinding(frame, store) {
  const [anomaly] = recentActivity(frame, store).anomalies;
  if (!anomaly) return undefined;
  const [first, second] = anomaly.transactions.map(({ client }) => client).sort();
  return finding(
    DEGRADED,
    t("{anomaly} between {first} and {second}", { anomaly: anomalyName(anomaly), first, second }),
    { label: t("Isolation anomaly") },
  );
}

/**
 * A function from a client or a replica to its card (see consensus/card.js) in the frame `shown`.
 */
export function transactionCards({ nodes, t_ns }, store, valueWords) {
  const { recent, anomalies } = recentActivity({ nodes, t_ns }, store);
  const scene = {
    store,
    t_ns,
    nodes,
    transactions: transactionsOf(store),
    anomalies,
    words: wording(store.config.replication.workload, valueWords),
  };
  const values = currentValues(scene, [...recent.values()].flat());
  return (node) =>
    node.role === "client"
      ? clientCard(node, recent.get(node.id), scene)
      : shardCard(node, values, scene);
}

const listed = (texts) => texts.join(t(", "));
const anomalyName = ({ name }) => (name === "lost_update" ? t("lost update") : t("write skew"));
const heldBy = (node) => (isGone(node) ? node.durable : node.fields);
/** A line of steps, with a tighter variant for narrow cards. */
const stepLine = (text) => ({ text: [text, text.replaceAll(" = ", "=")] });

function clientCard(node, recent, scene) {
  if (node.state === "down") return { lines: [] };
  if (!recent.length) return { lines: [{ text: t("idle") }] };
  for (const anomaly of scene.anomalies) {
    const operation = recent.find(({ id }) =>
      anomaly.transactions.some((member) => member.id === id),
    );
    if (!operation) continue;
    const [what, other] = [
      anomalyName(anomaly),
      anomaly.transactions.find(({ id }) => id !== operation.id).client,
    ];
    const headline = {
      text: [t("{anomaly} with {node}", { anomaly: what, node: other }), what],
      tone: "bad",
      strong: true,
    };
    return {
      tone: "bad",
      lines: [headline, ...committedLines(operation, scene.words), { text: t("committed") }],
    };
  }
  const [operation] = recent;
  const outcome =
    operation.completed_ns !== null && operation.completed_ns <= scene.t_ns
      ? operation.outcome
      : null;
  if (outcome === "ok")
    return {
      lines: [{ text: t("committed"), strong: true }, ...committedLines(operation, scene.words)],
    };
  return uncommittedCard(operation, outcome, scene);
}

function readLines(reads, words) {
  return reads.length
    ? [
        stepLine(
          t("saw {values}", {
            values: listed(reads.map(({ key, value }) => words.state(key, value))),
          }),
        ),
      ]
    : [];
}

function committedLines({ result }, words) {
  const { reads, writes } = stepsOf(result);
  const values = words.changes(writes);
  const appended = writes.length && writes[0].f === "append" && t("sent {values}", { values });
  return [
    ...readLines(reads, words),
    stepLine(writes.length ? appended || t("wrote {values}", { values }) : t("wrote nothing")),
  ];
}

/**
 * A transaction that is running (`outcome` is null), was aborted or timed out.
 * The history has no reads for it, so they come from messages.
 */
function uncommittedCard({ id, value, invoked_ns, completed_ns }, outcome, { store, t_ns, words }) {
  const messages = (kind) =>
    messagesAbout(store, kind, id, invoked_ns, outcome ? completed_ns : t_ns).map(
      ({ body }) => body,
    );
  const replies = messages("peeked").filter(({ ok }) => ok);
  const reads = replies
    .filter(({ key }, nth) => replies.findIndex((reply) => reply.key === key) === nth)
    .map(({ key, version }) => ({ key, value: version.value }));
  const [submitted] = messages("submit");
  const values = words.changes(submitted?.writes ?? stepsOf(value).writes);
  const waited_ns = t_ns - invoked_ns;
  const stalled = waited_ns >= STALLED_FROM * store.config.client_timeout_ms * 1e6;
  const trouble =
    { fail: t("aborted"), info: [t("outcome unknown"), t("no reply")] }[outcome] ??
    (stalled && [t("no reply for {time}", { time: roughly(waited_ns) }), t("no reply")]);
  const tone = trouble ? "warn" : undefined;
  const headline = {
    text: trouble || (submitted ? t("committing") : t("in progress")),
    tone,
    strong: true,
  };
  const wanted = outcome ? t("tried {values}", { values }) : t("wants {values}", { values });
  return {
    tone,
    lines: [headline, ...readLines(reads, words), ...(values ? [stepLine(wanted)] : [])],
  };
}

/**
 * [{key, owner, value, unstaffed: whether neither doctor of its pair is on call}]: the workload's
 * keys, written or not, then others in use.
 */
function currentValues({ store: { config }, nodes }, begun) {
  const generation = Math.max(
    0,
    ...begun.flatMap(({ value }) => value.map(([, key]) => Number(key.split("-")[1] ?? 0))),
  );
  const replicas = nodes.filter(({ role }) => role === "replica");
  const entry = (key, owner) => ({ key, owner, value: heldBy(owner).store?.[key]?.value ?? null });
  const current = workloadKeys(config, generation ? `-${generation}` : "").map((key, index) =>
    entry(key, replicas[index % replicas.length]),
  );
  if (config.replication.workload === "on_call")
    current.forEach(
      (held, index) =>
        (held.unstaffed = !isOnCall(held.value) && !isOnCall(current[index ^ 1].value)),
    );
  const [shown, first] = [
    new Set(current.map(({ key }) => key)),
    new Set(workloadKeys(config, "")),
  ];
  const others = replicas.flatMap((owner) => {
    const { store = {}, locks = {} } = heldBy(owner);
    const manual = Object.keys(store).filter((key) => !first.has(key.split("-")[0]));
    return [...new Set([...manual, ...Object.keys(locks)])]
      .filter((key) => !shown.has(key))
      .map((key) => entry(key, owner));
  });
  return [...current, ...others];
}

function shardCard(node, values, scene) {
  const { locks = {}, prepared = {} } = heldBy(node);
  const owned = values.filter(({ owner }) => owner === node);
  const anomaly =
    !isGone(node) &&
    scene.anomalies.find(({ keys }) => owned.some(({ key }) => keys.includes(key)));
  const isFaulty = ({ key, unstaffed }) =>
    Boolean(unstaffed || (anomaly && anomaly.keys.includes(key)));
  const rank = (held) => 2 * isFaulty(held) + (held.key in locks);
  const kept =
    owned.length > KEY_LINES
      ? [...owned].sort((a, b) => rank(b) - rank(a)).slice(0, KEY_LINES - 1)
      : owned;
  const doubt = Object.values(prepared).find((part) => isInDoubt(node, part, scene));
  const faults = [
    anomaly && [
      t("{anomaly} on {keys}", {
        anomaly: anomalyName(anomaly),
        keys: listed([...anomaly.keys].sort()),
      }),
      anomalyName(anomaly),
    ],
    owned.some(({ unstaffed }) => unstaffed) && t("no doctor on call"),
  ].filter(Boolean);
  const lines = [
    ...faults.map((text) => ({ text, tone: "bad", strong: true })),
    doubt &&
      !isGone(node) && {
        text: [t("in doubt: waits for {node}", { node: doubt.coordinator }), t("in doubt")],
        tone: "warn",
        strong: true,
      },
    ...kept.map((held) => ({
      text: scene.words.stored(held.key, held.value),
      strong: true,
      tone: isFaulty(held) ? "bad" : undefined,
    })),
    kept.length < owned.length && {
      text: t("and {count} more", { count: number(owned.length - kept.length) }),
    },
    anomaly?.name === "lost_update" && replacedLine(anomaly, owned, scene.words),
    ...pendingLines(heldBy(node), doubt, scene),
  ];
  return { tone: faults.length ? "bad" : doubt ? "warn" : undefined, lines: lines.filter(Boolean) };
}

/** The version that both transactions of a lost update read. */
function replacedLine({ keys, transactions: [{ reads }] }, owned, words) {
  const { key, value } = reads.find(
    (read) => keys.includes(read.key) && owned.some((held) => held.key === read.key),
  );
  return {
    text: t("two writes replaced {value}", { value: words.state(key, value) }),
    tone: "bad",
  };
}

/**
 * Every commit passes through the prepared state.
 * It is worth a warning once the coordinator is down or the decision is overdue.
 */
function isInDoubt(node, { txn, coordinator }, { store, nodes, t_ns }) {
  if (isGone(nodes.find(({ id }) => id === coordinator))) return true;
  const from_ns = Math.max(0, t_ns - 2 * store.config.replication.doubt_ms * 1e6);
  return messagesAbout(store, "doubt", txn.number, from_ns, t_ns).some(
    ({ src }) => src === node.id,
  );
}

/** Prepared writes, locks by holder, and lock requests. */
function pendingLines({ locks = {}, waiting = {}, prepared = {} }, doubt, { transactions, words }) {
  const groups = new Map();
  for (const [key, { write, holders }] of Object.entries(locks)) {
    const clients = holders.map((name) => transactions.clientOf(name)).sort();
    const group = `${write} ${clients}`;
    groups.set(group, { write, clients, keys: [...(groups.get(group)?.keys ?? []), key] });
  }
  return [
    ...Object.values(prepared)
      .filter(({ writes }) => writes.length)
      .map((part) => ({
        ...stepLine(t("prepared: {values}", { values: words.changes(part.writes) })),
        tone: part === doubt ? "warn" : undefined,
      })),
    ...[...groups.values()].map(lockLine),
    ...Object.entries(waiting).map(([name, { key }]) => ({
      text: t("{node} waits to lock {key}", { node: transactions.clientOf(name), key }),
    })),
  ];
}

function lockLine({ write, clients, keys }) {
  const values = { keys: listed(keys), nodes: listed(clients), count: number(clients.length) };
  if (write) return { text: t("{keys} locked by {nodes}", values) };
  return {
    text: [
      t("read lock on {keys}: {nodes}", values),
      tn("{keys}: {count} read lock", "{keys}: {count} read locks", clients.length, values),
    ],
  };
}
