// The setup form's interface to a kernel:
//   sections(schema, config): [{title, keys, about, used}], groups of options.
//     Those without a title are not folded. used: open it if the scenario sets one of them
//   schedule(system, config, nodes): {specs: actions that can be scheduled, targets(spec): ids}
//   cast(config, nodes): the nodes for the thumbnail, [{id, role}]; null if it is drawn
//     from the options
//   Load: a component, {config, recordings}, that shows the offered load before the run

import { byKernel, systemPart } from "../lib/kernel.js";
import * as actors from "./adapter_actors.js";

/**
 * The adapter for a SYSTEM. That of the traffic kernel is systems/load_balancer/editor.js, which
 * only that system's forms load.
 */
export function formOf(system) {
  return byKernel(system, { actors, traffic: systemPart(system.key, "editor") });
}
