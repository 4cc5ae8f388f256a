// The stage of atomic commit: its picture, and a status line about participants that are
// blocked in doubt.

import { number } from "../../lib/format.js";
import { DEGRADED, OUTAGE, finding, named } from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { reachable } from "../consensus/quorum.js";
import { TRANSACTIONS } from "../consensus/transactions.js";
import { doubtsOf } from "./transactions.js";

export { Picture } from "./picture.js";

/**
 * Participants in doubt are named as soon as a fault keeps the decision from them.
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
  const isAlone = ({ node, coordinator }) =>
    !reachable(node, nodes, cut).some(({ id }) => id === coordinator);
  const isBlocked = (doubt) => {
    const isHopeless = isAlone(doubt) && config.protocol.name === "two_phase";
    return doubt.age_ns >= asking_ns + (isHopeless ? 0 : latency_limit_ns);
  };
  const isHeldUp = (doubt) => isAlone(doubt) || (doubt.overdue && faults.length > 0);
  const participants = nodes.filter(({ fields }) => fields.in_doubt);
  const having = (state, fits) =>
    participants.filter((node) => node.state === state && doubtsOf(node, t_ns, config).some(fits));
  const blocked = having("up", isBlocked);
  if (!blocked.length) {
    const heldUp = having("up", isHeldUp);
    return [heldUp.length > 0 && finding(DEGRADED, inDoubt(heldUp)), ...service, ...faults];
  }
  return [
    finding(OUTAGE, inDoubt([...blocked, ...having("paused", isBlocked)]), { label: t("Blocked") }),
    ...service.filter(({ level }) => level > DEGRADED),
    ...faults,
  ];
}

function inDoubt(participants) {
  const count = participants.length;
  const nodes =
    count > 2 ? t("{count} participants", { count: number(count) }) : named(participants);
  return tn(
    "{nodes} is in doubt and holds its locks",
    "{nodes} are in doubt and hold their locks",
    count,
    { nodes },
  );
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
