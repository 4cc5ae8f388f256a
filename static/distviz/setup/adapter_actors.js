// The options and Actions of a protocol, for a set-up form. See adapters.js.

import { t } from "../lib/text.js";
import { choiceText } from "../stage/actions.js";
import { groupsText } from "../stage/partition_groups.js";

const LINKS_OFFERED = 600;
const WORLD = ["network", "disk", "clocks", "nemesis", "stagger_ms"];

/** How much is asked of a protocol is no option that could be summed up. */
export const Load = () => null;

/** The options of the protocol itself, then those of the world around it, which all systems of actors share. */
export function sections({ properties }) {
  const keys = Object.keys(properties);
  return [
    { title: "", keys: keys.filter((key) => !WORLD.includes(key)) },
    { title: t("Environment: network, disks, clocks, random faults"), keys: keys.filter((key) => WORLD.includes(key)) },
  ];
}

/** See adapters.js. Messages have no numbers before the run: nothing can be scheduled for them. */
export function schedule(system, config, nodes) {
  const ids = castOf(system, config, nodes);
  const links = () => ids.flatMap((a) => ids.filter((b) => b !== a).map((b) => `${a}->${b}`)).slice(0, LINKS_OFFERED);
  const half = Math.ceil(ids.length / 2);
  const groups = ids.length > 1 ? groupsText([ids.slice(0, half), ids.slice(half)]) : "";
  const filled = (param) => ({
    ...param, default: param.pattern && !param.default ? groups : param.default, example: param.pattern ? groups : undefined,
    labels: param.choices && Object.fromEntries(param.choices.map((choice) => [choice, choiceText(system, choice)])),
  });
  return {
    specs: system.actions.filter(({ role, kind }) => role !== "message" && !system.refuses?.[kind]).map((spec) => ({ ...spec, params: spec.params.map(filled) })),
    targets: ({ role }) => (role === "link" ? links() : role === "node" ? ids : ids.filter((id) => role.split("|").some((one) => id.startsWith(`${one}-`)))),
  };
}

/** The nodes as `config` will have them, [{id, role}]: the instances of drawn parts, or those of the scenario, as many of a role as an option
 *  named after it says. */
export function cast(config, nodes = []) {
  if (Array.isArray(config.parts)) return config.parts.flatMap(instances);
  return [...new Set(nodes.map(({ role }) => role))].flatMap((role) => {
    const wanted = config[`${role}s`];
    const known = nodes.filter((node) => node.role === role);
    return Number.isInteger(wanted) && wanted >= 0 && wanted <= 200 ? Array.from({ length: wanted }, (_, n) => ({ id: `${role}-${n}`, role })) : known;
  });
}

function instances({ name, instances: wanted = 1 }) {
  const count = Number.isInteger(wanted) ? Math.min(1000, Math.max(0, wanted)) : 0; // while it is typed
  return Array.from({ length: count }, (_, n) => ({ id: `${name}-${n}`, role: name }));
}

/** Their ids, in the order of the system's roles, where it has some. */
function castOf(system, config, nodes) {
  const all = cast(config, nodes);
  if (Object.keys(system.roles).length === 0) return all.map(({ id }) => id);
  return Object.keys(system.roles).flatMap((role) => all.filter((node) => node.role === role).map(({ id }) => id));
}
