// The status line of a replicated store: two primaries, and replicas that diverge under a fault.

import { number } from "../../lib/format.js";
import { DEGRADED, FAILED, finding, named } from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { TRANSACTIONS } from "../consensus/transactions.js";
import { anomalyFinding } from "./transaction_cards.js";

/** Replicas differ briefly after every write, so divergence is reported only during a network partition. */
export function findings({ frame: { t_ns, nodes, cut, gauges }, run, store, service, faults }) {
  const primaries = actingPrimaries(nodes, t_ns, run.config);
  const keys = gauges.divergent;
  return [
    primaries.length > 1 && finding(FAILED, t("{nodes} are each acting as primary", { nodes: named(primaries) }), { label: t("Split brain") }),
    run.config.replication?.name === "transactions" && anomalyFinding({ nodes, t_ns }, store),
    ...service,
    cut.length > 0 && keys > 0 && finding(DEGRADED, tn("replicas disagree on {count} key", "replicas disagree on {count} keys", keys, { count: number(keys) })),
    ...faults,
  ];
}

/** The running replicas that act as primary. A deposed primary is harmless once its lease has expired, unless the planted bug
 *  makes it ignore the lease. */
export function actingPrimaries(nodes, t_ns, config) {
  const isFenced = ({ lease_ns }) => config?.faulty !== "missing_fence" && lease_ns > 0 && lease_ns < t_ns;
  return nodes.filter(({ state, fields }) => state === "up" && fields.leading === true && !isFenced(fields));
}

/** The members of `workload` that depend on the run; see stage/adapters.js. */
export function workloadOf({ config }) {
  return config.replication?.name === "transactions" ? TRANSACTIONS : {};
}
