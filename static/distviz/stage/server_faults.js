// The words for the faults of a load balancer's servers: errors and unreachability.

import { percent } from "../lib/format.js";
import { t } from "../lib/text.js";

/** The share of a server's attempts that fail, with a decimal only where one is needed. */
export function errorShare(share) {
  if (share < 0.001) return `< ${percent(0.001, 1)}`;
  return percent(share, share < 0.1 || share > 0.99 ? 1 : 0).replace(/\.0\b/, "");
}

/** The title of a value of the `errors` action's parameter `when`; undefined for any other text. */
export function errorTimeTitle(value) {
  if (value === "at_once") return t("at once");
  return value === "after_work" ? t("after the work") : undefined;
}

/**
 * An action that starts or ends such a fault, in words; "" for any other. `spec` has the defaults.
 */
export function faultActionWords(spec, { kind, target, params }) {
  if (kind === "unreachable") return t("Make {node} unreachable", { node: target });
  if (kind === "reachable") return t("Make {node} reachable", { node: target });
  if (kind !== "errors" || !spec) return "";
  const defaults = Object.fromEntries(spec.params.map((param) => [param.name, param.default]));
  const { share, status, when } = { ...defaults, ...params };
  const values = { node: target || t("all servers"), share: errorShare(share), status };
  if (share === 0) return t("Stop errors on {node}", values);
  if (when === "after_work")
    return t("{share} errors on {node} (HTTP {status}, after the work)", values);
  return t("{share} errors on {node} (HTTP {status})", values);
}
