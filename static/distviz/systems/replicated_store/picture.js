// The picture of a replicated store: what each client last did, and the value of each key on each replica, marked where it is stale.

import { number } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";
import { swatch } from "../../marks/legend_entries.js";
import { isGone } from "../../marks/node.js";
import { clientCards } from "../consensus/clients.js";
import { ProtocolPicture } from "../consensus/picture.js";
import { actingPrimaries } from "./status.js";
import { replicaKeys } from "./trace/copies.js";

const KEY_LINES = 4;

export class Picture extends ProtocolPicture {
  tiers() {
    const lines = 3 + Math.min(KEY_LINES, this.keyCount);
    return [{ roles: ["client"], width: 10, lines: 4.2, minor: true }, { roles: ["replica"], width: 10.5, lines, peers: true }];
  }

  draw(view) {
    this.keyCount = view.store.config?.keys ?? KEY_LINES;
    return super.draw(view);
  }

  legend(shown, view) {
    const standings = new Set([...this.keys.values()].flat().map(({ standing }) => standing));
    const entry = (key, words, colour) => standings.has(key) && { key, words, draw: swatch((theme) => theme[colour]) };
    return [entry("newest", t("newest value"), "ok"), entry("stale", t("stale value"), "unknown"), entry("differs", t("values differ"), "unknown"), ...super.legend(shown, view)];
  }

  describe({ nodes, t_ns }, { store }) {
    const words = (value) => this.valueWords(value);
    const client = clientCards(store, t_ns, words);
    const { replication = {}, replicas } = store.config ?? {};
    if (this.known !== nodes) Object.assign(this, { known: nodes, keys: replicaKeys(nodes, replication.name !== "transactions" && !(replication.n < replicas)) });
    const primaries = actingPrimaries(nodes, t_ns, store.config);
    return (node) => {
      if (node.role === "replica") return replicaCard(node, this.keys.get(node.id) ?? [], primaries, words);
      return node.role === "client" ? client(node) : serviceCard(node);
    };
  }
}

function replicaCard(node, keys, primaries, words) {
  const { fields } = node;
  const values = keyLines(keys, words);
  if (isGone(node)) return { lines: [...(fields.leading === true ? [{ text: t("was the primary") }] : []), ...heldLines(node.durable), ...values.map(({ text }) => ({ text }))] };
  const leads = fields.leading === true;
  const rival = primaries.includes(node) && primaries.find((other) => other !== node);
  const hints = Object.keys(fields.hints ?? {}).length;
  const stale = keys.some(({ standing }) => standing === "stale");
  const lines = [
    rival && { text: [t("split brain with {node}", { node: rival.id }), t("split brain")], tone: "bad", strong: true },
    ...heldLines(fields), ...values,
    hints > 0 && { text: t("hints: {count}", { count: number(hints) }) },
    node.hue >= 0 && fields.epoch > 0 && { text: t("epoch {epoch}", { epoch: number(fields.epoch) }), hue: node.hue },
  ].filter(Boolean);
  const status = leads ? (primaries.includes(node) || node.state !== "up" ? t("primary") : t("lease expired")) : stale ? t("behind") : keys.some(({ standing }) => standing === "differs") ? t("diverged") : "";
  return { status, obvious: !leads, leads, tone: rival ? "bad" : keys.some(({ standing }) => standing === "stale" || standing === "differs") ? "warn" : undefined, lines };
}

/** Prepared transactions and locks. */
function heldLines(fields) {
  const [prepared, locks] = [fields.prepared, fields.locks].map((record) => Object.keys(record ?? {}).length);
  return [
    prepared > 0 && { text: tn("{count} transaction in doubt", "{count} transactions in doubt", prepared, { count: number(prepared) }), tone: "warn", strong: true },
    locks > 0 && { text: tn("holds {count} lock", "holds {count} locks", locks, { count: number(locks) }) },
  ].filter(Boolean);
}

/** A line for each key. If there are too many, those on which replicas disagree are kept. */
function keyLines(keys, words) {
  const ranked = keys.length > KEY_LINES + 1 ? [...keys].sort((a, b) => (a.standing === "same") - (b.standing === "same")).slice(0, KEY_LINES) : keys;
  const rest = keys.length - ranked.length;
  return [...ranked.map((held) => keyLine(held, words)), ...(rest ? [{ text: t("and {count} more", { count: number(rest) }) }] : [])];
}

function keyLine({ key, values, standing }, words) {
  if (standing === "stale" && values[0] === null) return { text: [t("{key} is missing", { key }), `${key} = –`], strong: true, tone: "warn" };
  const list = Array.isArray(values[0]) && values[0];
  const value = values.filter((held) => held !== null).map(words).join(" | ") || t("empty");
  const plain = list ? tn("{key}: {count} item", "{key}: {count} items", list.length, { key, count: number(list.length) }) : `${key} = ${value}`;
  const text = { stale: t("{value} stale", { value: plain }), newest: t("{value} newest", { value: plain }) }[standing] ?? plain;
  return { text: [text, plain, plain.replace(" = ", "=")], strong: true, tone: { stale: "warn", differs: "warn", newest: "good" }[standing] };
}

/** The master of primary-backup replication, or the timestamp oracle. */
function serviceCard({ role, fields: { view } }) {
  if (role === "oracle") return { lines: [{ text: t("issues timestamps") }] };
  return { lines: view?.members?.length ? [{ text: t("epoch {epoch}", { epoch: number(view.epoch) }) }, { text: t("primary: {node}", { node: view.members[0] }) }] : [] };
}
