// The status line of a replicated store: two primaries, and clients that a fault cuts off.

import { DEGRADED, FAILED, finding, named } from "../../lib/status.js";
import { t } from "../../lib/text.js";
import { splitClients } from "../../trace/progress.js";
import { TRANSACTIONS } from "../consensus/transactions.js";
import { anomalyFinding } from "./transaction_cards.js";

/** Divergent replicas are no finding: with quorums, no client ever sees them. */
export function findings({ frame: { t_ns, nodes }, run, store, service, faults }) {
  const primaries = actingPrimaries(nodes, t_ns, run.config);
  const hasTransactions = run.config.replication?.name === "transactions";
  return [
    primaries.length > 1 &&
      finding(FAILED, t("{nodes} are each acting as primary", { nodes: named(primaries) }), {
        label: t("Split brain"),
      }),
    hasTransactions && anomalyFinding({ nodes, t_ns }, store),
    !hasTransactions && faults.length > 0 && findFailingClients(store, t_ns),
    ...service,
    ...faults,
  ];
}

/** The failures of one client among many are too few for the error rate to show them. */
function findFailingClients(store, t_ns) {
  const { failing, served } = splitClients(store, t_ns);
  if (failing.length === 0 || served.length === 0) return null;
  const nodes = named(failing.map((id) => ({ id })));
  return finding(DEGRADED, t("operations of {nodes} are rejected or time out", { nodes }));
}

/**
 * The running replicas that act as primary. A deposed primary is harmless once its lease has
 * expired, unless the planted bug makes it ignore the lease.
 */
export function actingPrimaries(nodes, t_ns, config) {
  return nodes.filter(
    (node) => node.state === "up" && node.fields.leading === true && !isFenced(node, t_ns, config),
  );
}

/** Whether a replica's lease has expired by its own clock, and it respects that. */
export function isFenced({ fields: { lease_ns }, skew_ms = 0 }, t_ns, config) {
  return config?.faulty !== "missing_fence" && lease_ns > 0 && lease_ns < t_ns + skew_ms * 1e6;
}

/** The members of `workload` that depend on the run; see stage/adapters.js. */
export function workloadOf({ config }) {
  return config.replication?.name === "transactions" ? TRANSACTIONS : {};
}
