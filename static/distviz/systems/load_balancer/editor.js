// Setup form adapter for the traffic kernel: options and actions. See setup/adapters.js.

import { unwrap } from "../../lib/schema.js";
import { t } from "../../lib/text.js";

export { Load } from "../../setup/offered_load.js";

/** The basic options, including request classes if the scenario has any; then the rarely changed ones: groups that are not unions, and
 *  optional lists. */
export function sections(schema, config) {
  const keys = Object.keys(schema.properties);
  const more = keys.filter((key) => isExtra(unwrap(schema.properties[key], schema).node) && !(key === "classes" && config.classes?.length));
  const first = { title: "", keys: keys.filter((key) => !more.includes(key)) };
  return more.length ? [first, { title: t("More options"), about: more.map((key) => unwrap(schema.properties[key], schema).node.title).join(t(", ")), keys: more, used: true }] : [first];
}

function isExtra(node) {
  return Boolean(node.properties || (node.type === "array" && !node.minItems));
}

/** Balancers are offered as targets of the actions that apply to them. */
export function schedule({ actions }, config) {
  return { specs: actions, targets: (spec) => (spec.role.includes("balancer") ? [...serverIds(config), ...balancerIds(config)] : serverIds(config)) };
}

/** A load balancer's thumbnail is drawn from its options. */
export const cast = () => null;

function balancerIds({ balancers }) {
  const count = balancers?.count ?? 1;
  return Number.isInteger(count) && count > 0 ? Array.from({ length: Math.min(count, 64) }, (_, index) => `balancer-${index}`) : [];
}

function serverIds(config) {
  const count = (config.servers ?? []).reduce((sum, group) => sum + (Number.isInteger(group.count) ? group.count : 0), 0);
  return Array.from({ length: Math.min(Math.max(0, count), 1000) }, (_, index) => `server-${index}`);
}
