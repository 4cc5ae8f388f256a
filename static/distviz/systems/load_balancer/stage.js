// The stage of a load balancer.

import { traffic } from "./adapter_traffic.js";
import { withOwn } from "../../stage/adapters.js";
import { start as begin } from "../../stage/stage.js";

export const adapter = traffic;

/** `own`: a custom module systems/load_balancer.js, if there is one. */
export function start(root, data, own) {
  begin(root, data, withOwn(traffic, own));
}
