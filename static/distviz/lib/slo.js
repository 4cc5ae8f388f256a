// Formats a service level objective (SLO).

import { number } from "./format.js";
import { t } from "./text.js";

/** The latency target and the failure limit of an SLO as one phrase. */
export function sloText({ percentile, below_ms, failure_share }) {
  const values = {
    share: number(100 * percentile, 4),
    below: number(below_ms, 6),
    most: number(100 * (failure_share ?? 0), 4),
  };
  if (below_ms === null || below_ms === undefined) return t("at most {most} % errors", values);
  // a sizing from an older version
  if (failure_share === null || failure_share === undefined)
    return t("p{share} ≤ {below} ms", values);
  return t("p{share} ≤ {below} ms, at most {most} % errors", values);
}
