// What the clients are promised, in words.

import { number } from "./format.js";
import { t } from "./text.js";

/** "99 % within 300 ms, at most 0.1 % failed" */
export function promiseWords({ percentile, below_ms, failure_share }) {
  const values = { share: number(100 * percentile, 4), below: number(below_ms, 6), most: number(100 * (failure_share ?? 0), 4) };
  if (below_ms === null || below_ms === undefined) return t("at most {most} % errors", values);
  if (failure_share === null || failure_share === undefined) return t("p{share} ≤ {below} ms", values); // a sizing of an older version
  return t("p{share} ≤ {below} ms, at most {most} % errors", values);
}
