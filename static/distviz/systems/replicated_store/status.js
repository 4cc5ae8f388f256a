// The status line of a replicated store: two primaries, and replicas that diverge under a fault.

import { number } from "../../lib/format.js";
import { DEGRADED, FAILED, finding, named } from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { TRANSACTIONS } from "../consensus/transactions.js";
import { anomalyFinding } from "./transaction_cards.js";

/**
 * Replicas differ briefly after every write, so divergence is reported only during a
 * network partition.
 */
export function findings({ frame: { t_ns, nodes, cut, gauges }, run, store, service, faults }) {
  const primaries = actingPrimaries(nodes, t_ns, run.config);
  const keys = gauges.divergent;
  return [
    primaries.length > 1 &&
      finding(FAILED, t("{nodes} are each acting as primary", { nodes: named(primaries) }), {
        label: t("Split brain"),
      }),
    run.config.replication?.name === "transactions" && anomalyFinding({ nodes, t_ns }, store),
    ...service,
    cut.length > 0 &&
      keys > 0 &&
      finding(
        DEGRADED,
        tn("replicas disagree on {count} key", "replicas disagree on {count} keys", keys, {
          count: number(keys),
        }),
      ),
    ...faults,
  ];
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
