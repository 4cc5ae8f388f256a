// The options and Actions of a load balancer, for a set-up form. See adapters.js.

import { unwrap } from "../lib/schema.js";
import { t } from "../lib/text.js";

export { Load } from "./offered_load.js";

/** What every set-up has, with the classes that the scenario tells apart; then what most leave as it is: groups of options that are no choice, and lists that may be empty. */
export function sections(schema, config) {
  const keys = Object.keys(schema.properties);
  const more = keys.filter((key) => isExtra(unwrap(schema.properties[key], schema).node) && !(key === "classes" && config.classes?.length));
  const first = { title: "", keys: keys.filter((key) => !more.includes(key)) };
  return more.length ? [first, { title: t("More options"), about: more.map((key) => unwrap(schema.properties[key], schema).node.title).join(t(", ")), keys: more, used: true }] : [first];
}

function isExtra(node) {
  return Boolean(node.properties || (node.type === "array" && !node.minItems));
}

/** Balancers can be named where an Action is for them too. */
export function schedule({ actions }, config) {
  return { specs: actions, targets: (spec) => (spec.role.includes("balancer") ? [...serverIds(config), ...balancerIds(config)] : serverIds(config)) };
}

/** The picture of a load balancer is drawn from its options. */
export const cast = () => null;

/** The ids that the balancers get. */
function balancerIds({ balancers }) {
  const count = balancers?.count ?? 1;
  return Number.isInteger(count) && count > 0 ? Array.from({ length: Math.min(count, 64) }, (_, index) => `balancer-${index}`) : [];
}

/** The ids that the groups of servers get. */
function serverIds(config) {
  const count = (config.servers ?? []).reduce((sum, group) => sum + (Number.isInteger(group.count) ? group.count : 0), 0);
  return Array.from({ length: Math.min(Math.max(0, count), 1000) }, (_, index) => `server-${index}`);
}
