// Setup form adapter for actor systems: options and actions. See adapters.js.

import { t } from "../lib/text.js";
import { choiceText } from "../stage/actions.js";
import { groupsText } from "../stage/partition_groups.js";

const LINKS_OFFERED = 600;
const ENVIRONMENT = ["network", "disk", "clocks", "nemesis", "stagger_ms"];

/** An actor system has no offered load to summarise. */
export const Load = () => null;

/** The system's own options, then the environment options that all actor systems share. */
export function sections({ properties }) {
  const keys = Object.keys(properties);
  return [
    { title: "", keys: keys.filter((key) => !ENVIRONMENT.includes(key)) },
    {
      title: t("Environment: network, disks, clocks, random faults"),
      keys: keys.filter((key) => ENVIRONMENT.includes(key)),
    },
  ];
}

/**
 * See adapters.js.
 * Actions on messages cannot be scheduled, because messages have no ids before the run.
 */
export function schedule(system, config, nodes) {
  const ids = nodeIds(system, config, nodes);
  const groups = splitInHalves(ids);
  const offered = system.actions.filter(
    ({ role, kind }) => role !== "message" && !system.refuses?.[kind],
  );
  const prepare = (param) => prepareParam(param, system, groups);
  return {
    specs: offered.map((spec) => ({ ...spec, params: spec.params.map(prepare) })),
    targets: ({ role }) => targetsOf(role, ids),
  };
}

/** The groups of a partition between the first and the second half of the nodes; "" for one node. */
function splitInHalves(ids) {
  if (ids.length <= 1) return "";
  const half = Math.ceil(ids.length / 2);
  return groupsText([ids.slice(0, half), ids.slice(half)]);
}

/** Labels a parameter's choices. One with a pattern takes `groups` as its example and default. */
function prepareParam(param, system, groups) {
  const labelled = param.choices?.map((choice) => [choice, choiceText(system, choice)]);
  return {
    ...param,
    default: param.pattern && !param.default ? groups : param.default,
    example: param.pattern ? groups : undefined,
    labels: labelled ? Object.fromEntries(labelled) : param.choices,
  };
}

/** The targets for an action's `role`: "link", "node", or roles of nodes joined by "|". */
function targetsOf(role, ids) {
  if (role === "node") return ids;
  if (role === "link") return linksBetween(ids).slice(0, LINKS_OFFERED);
  const prefixes = role.split("|").map((name) => `${name}-`);
  return ids.filter((id) => prefixes.some((prefix) => id.startsWith(prefix)));
}

function linksBetween(ids) {
  return ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => `${from}->${to}`));
}

/**
 * The nodes that `config` will create, [{id, role}]: the instances of a diagram's components, or
 * else the scenario's nodes, with the count of each role taken from the option named after it.
 */
export function cast(config, nodes = []) {
  if (Array.isArray(config.parts)) return config.parts.flatMap(instances);
  return [...new Set(nodes.map(({ role }) => role))].flatMap((role) => {
    const wanted = config[`${role}s`];
    const known = nodes.filter((node) => node.role === role);
    return Number.isInteger(wanted) && wanted >= 0 && wanted <= 200
      ? Array.from({ length: wanted }, (_, n) => ({ id: `${role}-${n}`, role }))
      : known;
  });
}

function instances({ name, instances: wanted = 1 }) {
  // may be invalid while it is being typed
  const count = Number.isInteger(wanted) ? Math.min(1000, Math.max(0, wanted)) : 0;
  return Array.from({ length: count }, (_, n) => ({ id: `${name}-${n}`, role: name }));
}

/** The node ids, ordered by the system's roles if it declares any. */
function nodeIds(system, config, nodes) {
  const all = cast(config, nodes);
  if (Object.keys(system.roles).length === 0) return all.map(({ id }) => id);
  return Object.keys(system.roles).flatMap((role) =>
    all.filter((node) => node.role === role).map(({ id }) => id),
  );
}
