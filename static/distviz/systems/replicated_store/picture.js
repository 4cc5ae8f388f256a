// The picture of a replicated store: what each client last did, and the value of each key on each
// replica, marked where it is stale.

import { number } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { swatch } from "../../marks/legend_entries.js";
import { isGone } from "../../marks/node.js";
import { clientCards } from "../consensus/clients.js";
import { ProtocolPicture } from "../consensus/picture.js";
import { actingPrimaries, isFenced } from "./status.js";
import { replicaKeys } from "./trace/copies.js";
import { transactionCards, transactionTiers } from "./transaction_cards.js";

const KEY_LINES = 4;

export class Picture extends ProtocolPicture {
  keys = new Map();

  tiers() {
    if (this.transactional) return transactionTiers(this.transactional);
    const lines = 3 + Math.min(KEY_LINES, this.keyCount);
    return [
      { roles: ["client"], width: 10, lines: 4.2, minor: true },
      { roles: ["replica"], width: 10.5, lines, peers: true },
    ];
  }

  draw(view) {
    this.keyCount = view.store.config?.keys ?? KEY_LINES;
    this.transactional =
      view.store.config?.replication?.name === "transactions" ? view.store.config : null;
    return super.draw(view);
  }

  legend(shown, view) {
    const standings = new Set([...this.keys.values()].flat().map(({ standing }) => standing));
    const entry = (key, words, colour) =>
      standings.has(key) && { key, words, draw: swatch((theme) => theme[colour]) };
    return [
      entry("newest", t("newest value"), "ok"),
      entry("stale", t("stale value"), "unknown"),
      entry("differs", t("values differ"), "unknown"),
      ...super.legend(shown, view),
    ];
  }

  describe({ nodes, t_ns }, { store }) {
    const words = (value) => this.valueWords(value);
    if (this.transactional) {
      const card = transactionCards({ nodes, t_ns }, store, words);
      return (node) => (node.role === "oracle" ? serviceCard(node) : card(node));
    }
    const client = clientCards(store, t_ns, words);
    const { replication = {}, replicas } = store.config ?? {};
    const primaries = actingPrimaries(nodes, t_ns, store.config);
    // With a split brain, logical clocks or a skewed clock, the write that will be discarded may
    // be the latest.
    const ordered =
      primaries.length < 2 &&
      replication.name !== "causal" &&
      !(replication.name === "dynamo" && nodes.some(({ skew_ms }) => skew_ms));
    if (this.known !== nodes || this.ordered !== ordered) {
      Object.assign(this, {
        known: nodes,
        ordered,
        keys: replicaKeys(nodes, !(replication.n < replicas), ordered),
      });
    }
    return (node) => {
      if (node.role === "replica")
        return replicaCard(
          node,
          this.keys.get(node.id) ?? [],
          primaries,
          words,
          replication.name === "chain",
          isFenced(node, t_ns, store.config),
        );
      return node.role === "client"
        ? client(node)
        : serviceCard(node, replication.name === "chain");
    };
  }
}

function replicaCard(node, keys, primaries, words, chained, fenced) {
  const { fields } = node;
  const values = keyLines(keys, words);
  if (isGone(node))
    return {
      lines: [
        ...(fields.leading === true
          ? [{ text: chained ? t("was the head") : t("was the primary") }]
          : []),
        ...values.map(({ text }) => ({ text })),
      ],
    };
  const leads = fields.leading === true;
  const rival = primaries.includes(node) && primaries.find((other) => other !== node);
  const hints = Object.keys(fields.hints ?? {}).length;
  const has = (wanted) => keys.some(({ standing }) => standing === wanted);
  const divergence =
    has("differs") || (has("stale") && has("newest"))
      ? t("diverged")
      : has("stale")
        ? t("behind")
        : "";
  const lines = [
    rival && {
      text: [t("split brain with {node}", { node: rival.id }), t("split brain")],
      tone: "bad",
      strong: true,
    },
    ...values,
    hints > 0 && { text: t("hints: {count}", { count: number(hints) }) },
    node.hue >= 0 &&
      fields.epoch > 0 && {
        text: t("epoch {epoch}", { epoch: number(fields.epoch) }),
        hue: node.hue,
      },
  ].filter(Boolean);
  const title = chained ? chainPosition(node) : leads && t("primary");
  const status = title && fenced ? t("lease expired") : title || divergence;
  return {
    status,
    fault: rival ? "" : divergence,
    obvious: !leads && !title,
    leads,
    tone: rival ? "bad" : divergence ? "warn" : undefined,
    lines,
  };
}

/** The end of the chain that a replica is in its own view; "" in the middle or outside. */
function chainPosition({ id, fields: { view } }) {
  const [head, tail] = [view.members[0] === id, view.members.at(-1) === id];
  return head && tail ? t("head and tail") : head ? t("head") : tail ? t("tail") : "";
}

/** A line for each key. If there are too many, those on which replicas disagree are kept. */
function keyLines(keys, words) {
  const ranked =
    keys.length > KEY_LINES + 1
      ? [...keys]
          .sort((a, b) => (a.standing === "same") - (b.standing === "same"))
          .slice(0, KEY_LINES)
      : keys;
  const rest = keys.length - ranked.length;
  return [
    ...ranked.map((held) => keyLine(held, words)),
    ...(rest ? [{ text: t("and {count} more", { count: number(rest) }) }] : []),
  ];
}

function keyLine({ key, values, standing }, words) {
  if (standing === "stale" && values[0] === null)
    return { text: [t("{key} is missing", { key }), `${key} = –`], strong: true, tone: "warn" };
  const value =
    values
      .filter((held) => held !== null)
      .map(words)
      .join(" | ") || t("empty");
  const plain = `${key} = ${value}`;
  const text =
    { stale: t("{value} stale", { value: plain }), newest: t("{value} newest", { value: plain }) }[
      standing
    ] ?? plain;
  return {
    text: [text, plain, plain.replace(" = ", "=")],
    strong: true,
    tone: { stale: "warn", differs: "warn", newest: "good" }[standing],
  };
}

/** The master of primary-backup replication, or the timestamp oracle. */
function serviceCard({ role, state, fields: { view } }, chained = false) {
  if (role === "oracle") return { lines: state === "up" ? [{ text: t("issues timestamps") }] : [] };
  if (!view?.members?.length) return { lines: [] };
  const [first, last] = [{ node: view.members[0] }, { node: view.members.at(-1) }];
  const roles = chained
    ? [t("head: {node}", first), t("tail: {node}", last)]
    : [t("primary: {node}", first)];
  return {
    lines: [
      t("epoch {epoch}", { epoch: number(view.epoch) }),
      ...(view.open ? [t("not yet agreed")] : roles),
    ].map((text) => ({ text })),
  };
}
