// The status line of a replicated store: two primaries, and replicas that diverge under a fault.

import { number } from "../../lib/format.js";
import { DEGRADED, FAILED, finding, named } from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { TRANSACTIONS } from "../consensus/transactions.js";

/** Replicas differ briefly after every write, so divergence is reported only during a network partition. A deposed primary is harmless
 *  once its lease has expired. */
export function findings({ frame: { t_ns, nodes, cut, gauges }, service, faults }) {
  const primaries = nodes.filter(({ state, fields }) => state === "up" && fields.leading === true && !(fields.lease_ns > 0 && fields.lease_ns < t_ns));
  const keys = gauges.divergent;
  return [
    primaries.length > 1 && finding(FAILED, t("{nodes} are each acting as primary", { nodes: named(primaries) }), { label: t("Split brain") }),
    ...service,
    cut.length > 0 && keys > 0 && finding(DEGRADED, tn("replicas disagree on {count} key", "replicas disagree on {count} keys", keys, { count: number(keys) })),
    ...faults,
  ];
}

/** The members of `workload` that depend on the run; see stage/adapters.js. */
export function workloadOf({ config }) {
  return config.replication?.name === "transactions" ? TRANSACTIONS : {};
}
