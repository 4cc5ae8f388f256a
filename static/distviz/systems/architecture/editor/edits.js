// Pure edit operations on a diagram, {parts, links, actions, threats, positions}.
// Components are identified by name.

import { withProxies, withCalls } from "./calls.js";

/** The fields of a threat that hold a component name. */
const NAME_FIELDS = ["source", "target", "store", "thieves"];
/**
 * Separates the ids in an action: "api-0->db-0" is a link, and "api-0,api-1|db-0" a partition.
 * Because of the group, `split` returns the separators too.
 */
const SEPARATOR = /(->|[,|])/;
/** The id of an instance: its component's name and its number. */
const INSTANCE = /^(.+)-(\d+)$/u;
export const MAX_NAME_LENGTH = 40;

/** Adds `component` at `position`. It gets a number if its name is taken. */
export function add(diagram, component, position) {
  const name = freeName(
    component.name,
    diagram.parts.map((other) => other.name),
  );
  return {
    ...diagram,
    parts: [...diagram.parts, { ...component, name }],
    positions: { ...diagram.positions, ...(position && { [name]: position }) },
  };
}

/** `name`, or "name 2", "name 3" and so on if it is among `taken`. */
export function freeName(name, taken) {
  const stem = name
    .replace(/ \d+$/, "")
    .slice(0, MAX_NAME_LENGTH - 4)
    .trim();
  let number = 2;
  while (taken.includes(`${stem} ${number}`)) number += 1;
  return taken.includes(name) ? `${stem} ${number}` : name;
}

/** The diagram with the component `name` replaced by change(component). */
export function update(diagram, name, change) {
  return {
    ...diagram,
    parts: diagram.parts.map((component) =>
      component.name === name ? change(component) : component,
    ),
  };
}

/**
 * Removes a component and all references to it: calls, links, threats and actions on its instances.
 */
export function remove(diagram, name) {
  const others = diagram.parts.filter((component) => component.name !== name);
  const dropIfToIt = (call) => (call.part === name ? null : call);
  const involvesIt = (action) =>
    instancesIn(action, diagram.parts).some(([component]) => component === name);
  // A threat that loses one of its components loses all, which switches it off.
  const clearIfWithIt = (other, namesInThreat) => (namesInThreat.includes(name) ? "" : other);
  const positions = Object.entries(diagram.positions ?? {}).filter(([other]) => other !== name);
  return {
    parts: others.map((component) => withCalls(component, dropIfToIt)),
    links: diagram.links.filter(({ source, target }) => source !== name && target !== name),
    actions: diagram.actions.filter((action) => !involvesIt(action)),
    threats: withNames(diagram.threats, clearIfWithIt),
    positions: Object.fromEntries(positions),
  };
}

/** Replaces each component name in the threats by change(name, all names in that threat). */
function withNames(threats, change) {
  if (!threats) return threats;
  const changed = {};
  for (const [key, threat] of Object.entries(threats)) {
    const fields = NAME_FIELDS.filter((field) => field in threat);
    const names = fields.map((field) => threat[field]);
    changed[key] = { ...threat };
    for (const field of fields) changed[key][field] = change(threat[field], names);
  }
  return changed;
}

/** Renames a component and all references to it. */
export function rename(diagram, name, newName) {
  const mapName = (other) => (other === name ? newName : other);
  const mapCall = (call) => ({ ...call, part: mapName(call.part) });
  const mapComponent = (component) =>
    withCalls({ ...component, name: mapName(component.name) }, mapCall);
  const mapLink = (link) => ({
    ...link,
    source: mapName(link.source),
    target: mapName(link.target),
  });
  const mapPosition = ([other, position]) => [mapName(other), position];
  return {
    parts: diagram.parts.map(mapComponent),
    links: diagram.links.map(mapLink),
    actions: diagram.actions.map((action) => renameInAction(action, diagram.parts, mapName)),
    threats: withNames(diagram.threats, mapName),
    positions: Object.fromEntries(Object.entries(diagram.positions ?? {}).map(mapPosition)),
  };
}

/** Applies `mapName` to the components in an action's target, and in the groups of a partition. */
function renameInAction(action, parts, mapName) {
  const mapId = (id) => {
    if (isComponent(id, parts)) return mapName(id);
    // A separator does not match, and so stays as it is.
    return id.replace(INSTANCE, (_id, component, number) => `${mapName(component)}-${number}`);
  };
  const mapIds = (text) => text.split(SEPARATOR).map(mapId).join("");
  const { target, params } = action;
  return {
    ...action,
    target: mapIds(target),
    params: params.groups ? { ...params, groups: mapIds(params.groups) } : params,
  };
}

/**
 * Whether a target names a whole component.
 * The id of an instance takes precedence, as in component_targets.py.
 */
function isComponent(id, parts) {
  const names = parts.map(({ name }) => name);
  return names.includes(id) && !names.includes(INSTANCE.exec(id)?.[1]);
}

/**
 * [component, number] of each instance that an action names: as its target, as the end of a link,
 * or in a partition.
 * The name of a component counts as its first instance.
 */
export function instancesIn({ target, params }, parts) {
  const pieces = [target, params.groups ?? ""].flatMap((text) => text.split(SEPARATOR));
  const ids = pieces.filter((piece) => piece && !SEPARATOR.test(piece));
  return ids.map((id) => parseInstance(id, parts));
}

function parseInstance(id, parts) {
  const match = INSTANCE.exec(id);
  if (!match || isComponent(id, parts)) return [id, 0];
  const [, component, number] = match;
  return [component, Number(number)];
}

/** Renames an endpoint of a service, also in the calls to it. */
export function renameEndpoint(diagram, name, index, newName) {
  return withEndpoints(diagram, name, index, newName, (endpoints) =>
    endpoints.map((endpoint, other) =>
      other === index ? { ...endpoint, name: newName } : endpoint,
    ),
  );
}

/** Removes an endpoint of a service. Its callers fall back to the first endpoint. */
export function removeEndpoint(diagram, name, index) {
  return withEndpoints(diagram, name, index, "", (endpoints) =>
    endpoints.filter((_, other) => other !== index),
  );
}

/**
 * Gives the service `name` the endpoints change(endpoints), and redirects the calls to its endpoint
 * `index` to `newName`.
 */
function withEndpoints(diagram, name, index, newName, change) {
  const service = diagram.parts.find((component) => component.name === name);
  const oldName = service.endpoints[index].name;
  const mapEndpoint = (endpoint) => (endpoint === oldName ? newName : endpoint);
  // A proxy exposes the endpoints of its target, so calls to it name them too.
  const exposing = withProxies(name, diagram.parts);
  const redirect = (call) => {
    if (!exposing.includes(call.part)) return call;
    const redirected = { ...call, endpoint: mapEndpoint(call.endpoint) };
    if ("undo" in call) redirected.undo = mapEndpoint(call.undo); // a saga step's compensation
    return redirected;
  };
  const next = update(diagram, name, (old) => ({ ...old, endpoints: change(old.endpoints) }));
  return { ...next, parts: next.parts.map((component) => withCalls(component, redirect)) };
}

/** The steps of a function, or of a service's first endpoint. New calls go there. */
export function mainSteps(component) {
  return component.steps ?? component.endpoints?.[0].steps ?? [];
}

/** The main steps, with the steps of parallel branches in the place of their `together`. */
export function flatMainSteps(component) {
  return mainSteps(component).flatMap((step) =>
    step.do === "together" ? step.branches.flat() : [step],
  );
}

export function withMainSteps(component, steps) {
  if (component.kind === "function") return { ...component, steps };
  return {
    ...component,
    endpoints: component.endpoints.map((endpoint, index) =>
      index ? endpoint : { ...endpoint, steps },
    ),
  };
}

/**
 * Runs the calls among the main steps in parallel, in the place of the first one, or one after
 * another again.
 */
export function withParallelCalls(component, parallel) {
  const flat = flatMainSteps(component);
  if (!parallel) return withMainSteps(component, flat);
  const calls = flat.filter((step) => step.do === "call");
  const together = { do: "together", branches: calls.map((call) => [call]) };
  const steps = flat.flatMap((step) => {
    if (step === calls[0]) return [together];
    return step.do === "call" ? [] : [step];
  });
  return withMainSteps(component, steps);
}
