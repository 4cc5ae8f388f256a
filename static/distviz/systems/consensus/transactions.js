// Status line phrases for transactional workloads.

import { t, tn } from "../../lib/text.js";

/**
 * Part of a `workload` (see stage/adapters.js).
 * Conflicts abort some transactions in a healthy system.
 */
export const TRANSACTIONS = {
  tolerated: 0.25,
  few: 7,
  never: () => t("no client has seen a commit yet"),
  stalled: (values) => t("no client has seen a commit for {time}", values),
  failed: (values) =>
    t("{count} of {all} transactions aborted or timed out in the last {time}", values),
  served: (count, values) =>
    tn(
      "{count} transaction committed in the last {time}",
      "{count} transactions committed in the last {time}",
      count,
      values,
    ),
  total: () => t("Committed transactions so far"),
};
