// The stage of a replicated store: its picture, the count of divergent keys, and the chart of stale reads.

import { number } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { Stalenesses } from "./staleness.js";
import { findings, workloadOf } from "./status.js";

export { Picture } from "./picture.js";

const NAMED_AT_MOST = 4;

/** Where the replicas disagree; see stage/adapters.js. */
export function headline({ nodes, gauges: { divergent } }) {
  const sharded = nodes.some(({ role }) => role === "oracle"); // with transactions, each key has one replica
  if (sharded || !nodes.some(({ fields }) => fields.store)) return [];
  const keys = divergent > NAMED_AT_MOST ? [] : divergentKeys(nodes, divergent);
  const hints = nodes.reduce((sum, { fields }) => sum + Object.keys(fields.hints ?? {}).length, 0);
  return [
    { key: "differ", title: t("divergent keys"), tone: divergent > 0 ? "bad" : "", hint: t("Counts running replicas only."),
      value: keys.length ? t("{count} ({keys})", { count: number(divergent), keys: keys.join(t(", ")) }) : Number.isFinite(divergent) ? number(divergent) : t("unknown") },
    ...(hints || nodes.some(({ fields }) => "hints" in fields) ? [{ key: "hints", title: t("hints held for other replicas"), value: number(hints), tone: hints ? "warn" : "" }] : []),
  ];
}

/** The `count` keys that the gauge has counted; none if the stores do not tell which. A missing key counts only at a replica that owns it. */
function divergentKeys(nodes, count) {
  const stores = nodes.filter(({ state, fields }) => (state === "up" || state === "paused") && fields.store).map(({ fields }) => fields.store);
  const keys = [...new Set(stores.flatMap(Object.keys))].sort();
  const differs = (key, among) => new Set(among.map((store) => JSON.stringify(store[key]))).size > 1;
  const candidates = [keys.filter((key) => differs(key, stores.filter((store) => key in store))), keys.filter((key) => differs(key, stores))];
  return candidates.find(({ length }) => length === count) ?? [];
}

/** See stage/adapters.js. */
export function adapt(kernel) {
  return { findings, workload: { ...kernel.workload, of: workloadOf }, ExtraCharts: Stalenesses };
}

export const fieldLabels = () => ({
  acked: t("acknowledged"), added: t("added"), after: t("session context"), age: t("start timestamp"), at: t("position"),
  base: t("snapshot"), commit: t("commit"), contexts: t("contexts"), counter: t("counter"), hints: t("hints"), known: t("known versions"),
  lamport: t("Lamport clock"), latest: t("latest timestamp"), learners: t("learners"), lease: t("lease"), matched: t("match index"),
  mended: t("repaired"), mending: t("repairing"), open: t("not yet agreed"), origin: t("origin"), prepared: t("prepared"),
  repairs: t("repairs"), requests: t("deferred requests"), reserved: t("reserved up to"), safe: t("replicated up to"),
  seq: t("sequence number"), shards: t("shards"), tag: t("tag"), time: t("timestamp"), undecided: t("undecided transactions"),
  vector: t("version vector"), view: t("membership view"),
});
