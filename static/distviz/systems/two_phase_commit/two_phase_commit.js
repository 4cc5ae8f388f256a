// The stage of atomic commit: its picture, and a status line about participants that are
// blocked in doubt.

import { number } from "../../lib/format.js";
import { DEGRADED, OUTAGE, finding, named } from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { reachable } from "../consensus/quorum.js";
import { TRANSACTIONS } from "../consensus/transactions.js";

export { Picture } from "./picture.js";

/**
 * Blocked: in doubt for far longer than a transaction takes, or, in 2PC, without its coordinator
 * after asking the other participants has had time to help. 3PC and Paxos Commit decide without
 * the coordinator.
 */
function findings({
  frame: { t_ns, nodes, cut },
  run: { config },
  progress: { latency_limit_ns },
  service,
  faults,
}) {
  const asking_ns = Math.min(latency_limit_ns, 1.5e6 * config.doubt_timeout_ms);
  const isBlocked = (node) =>
    Object.entries(node.fields.in_doubt ?? {}).some(([txn, since_ns]) => {
      const age_ns = t_ns + node.skew_ms * 1e6 - since_ns;
      const alone = !reachable(node, nodes, cut).some(
        ({ id }) => id === node.fields.branches[txn]?.coordinator,
      );
      return (
        age_ns >= asking_ns + (alone && config.protocol.name === "two_phase" ? 0 : latency_limit_ns)
      );
    });
  const blocked = nodes.filter((node) => node.state === "up" && isBlocked(node));
  if (!blocked.length) return [...service, ...faults];
  blocked.push(...nodes.filter((node) => node.state === "paused" && isBlocked(node)));
  const who =
    blocked.length > 2
      ? t("{count} participants", { count: number(blocked.length) })
      : named(blocked);
  return [
    finding(
      OUTAGE,
      tn(
        "{nodes} is in doubt and holds its locks",
        "{nodes} are in doubt and hold their locks",
        blocked.length,
        { nodes: who },
      ),
      { label: t("Blocked") },
    ),
    ...service.filter(({ level }) => level > DEGRADED),
    ...faults,
  ];
}

/** See stage/adapters.js. */
export function adapt(kernel) {
  return { findings, workload: { ...kernel.workload, ...TRANSACTIONS } };
}

export const fieldLabels = () => ({
  after: t("duration"),
  among: t("participants"),
  branch: t("transaction branch"),
  doubt: t("time in doubt"),
  forgotten: t("forgotten"),
  heuristic: t("heuristic"),
  highest: t("highest ballot"),
  in_doubt: t("in doubt"),
  keys: t("keys"),
  leads: t("about to commit"),
  needs: t("locks needed"),
  open: t("open transactions"),
  participant: t("participant"),
  parts: t("subtransactions"),
  pinged: t("status requested"),
  recovered: t("recovered"),
  request: t("request"),
  states: t("peer states"),
  unconfirmed: t("unconfirmed"),
  veto: t("veto"),
  vetoes: t("vetoes"),
  vote: t("vote"),
  waited: t("lock wait time"),
});
