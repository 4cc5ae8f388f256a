// The stage of an actor system.

import { actors } from "./adapter_actors.js";
import { withOwn } from "./adapters.js";
import { start as begin } from "./stage.js";

export const adapter = actors;

/** `own`: the system's module, if it has one. */
export function start(root, data, own) {
  begin(root, data, withOwn(actors, own));
}
