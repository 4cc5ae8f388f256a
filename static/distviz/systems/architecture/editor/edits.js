// Pure edit operations on a diagram, {parts, links, actions, threats, positions}.
// Components are identified by name.

import { withProxies, withCalls } from "./calls.js";

/** The fields of a threat that hold a component name. */
const NAME_FIELDS = ["source", "target", "store", "thieves"];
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
  return {
    parts: diagram.parts
      .filter((component) => component.name !== name)
      .map((component) => withCalls(component, (call) => (call.part === name ? null : call))),
    links: diagram.links.filter(({ source, target }) => source !== name && target !== name),
    actions: diagram.actions.filter(
      (action) => !instancesIn(action, diagram.parts).some(([component]) => component === name),
    ),
    threats: withNames(diagram.threats, (other, all) => (all.includes(name) ? "" : other)),
    positions: Object.fromEntries(
      Object.entries(diagram.positions ?? {}).filter(([other]) => other !== name),
    ),
  };
}

/**
 * Replaces each component name in the threats by change(name, all names in that threat).
 * A threat without names has no effect.
 */
function withNames(threats, change) {
  return (
    threats &&
    Object.fromEntries(
      Object.entries(threats).map(([key, threat]) => {
        const fields = NAME_FIELDS.filter((field) => field in threat);
        const all = fields.map((field) => threat[field]);
        return [
          key,
          {
            ...threat,
            ...Object.fromEntries(fields.map((field) => [field, change(threat[field], all)])),
          },
        ];
      }),
    )
  );
}

/** Renames a component and all references to it. */
export function rename(diagram, name, newName) {
  const called = (other) => (other === name ? newName : other);
  const renamedId = (id) =>
    isComponent(id, diagram.parts)
      ? called(id)
      : id.replace(INSTANCE, (_id, component, number) => `${called(component)}-${number}`);
  const renamed = (ids) => ids.split(SEPARATOR).map(renamedId).join("");
  const inAction = (action) => ({
    ...action,
    target: renamed(action.target),
    params: action.params.groups
      ? { ...action.params, groups: renamed(action.params.groups) }
      : action.params,
  });
  return {
    parts: diagram.parts.map((component) =>
      withCalls({ ...component, name: called(component.name) }, (call) => ({
        ...call,
        part: called(call.part),
      })),
    ),
    links: diagram.links.map((link) => ({
      ...link,
      source: called(link.source),
      target: called(link.target),
    })),
    actions: diagram.actions.map(inAction),
    threats: withNames(diagram.threats, called),
    positions: Object.fromEntries(
      Object.entries(diagram.positions ?? {}).map(([other, position]) => [called(other), position]),
    ),
  };
}

const SEPARATOR = /(->|[,|])/;
const INSTANCE = /^(.+)-(\d+)$/u;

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
  return [target, params.groups ?? ""]
    .flatMap((ids) => ids.split(SEPARATOR))
    .filter((id) => id && !SEPARATOR.test(id))
    .map((id) => (!isComponent(id, parts) && INSTANCE.exec(id)) || [id, id, 0])
    .map(([, component, number]) => [component, Number(number)]);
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

function withEndpoints(diagram, name, index, newName, change) {
  const before = diagram.parts.find((component) => component.name === name).endpoints[index].name;
  const through = withProxies(name, diagram.parts);
  const called = (other) => (other === before ? newName : other);
  const follow = (call) =>
    through.includes(call.part)
      ? {
          ...call,
          endpoint: called(call.endpoint),
          ...("undo" in call && { undo: called(call.undo) }),
        }
      : call;
  return {
    ...diagram,
    parts: diagram.parts.map((component) =>
      withCalls(
        component.name === name
          ? { ...component, endpoints: change(component.endpoints) }
          : component,
        follow,
      ),
    ),
  };
}

/** The steps of a function, or of a service's first endpoint. New calls go there. */
export function mainSteps(component) {
  return component.steps ?? component.endpoints?.[0].steps ?? [];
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
  const flat = mainSteps(component).flatMap((step) =>
    step.do === "together" ? step.branches.flat() : [step],
  );
  const calls = flat.filter((step) => step.do === "call");
  const together = { do: "together", branches: calls.map((call) => [call]) };
  return withMainSteps(
    component,
    parallel
      ? flat.flatMap((step) =>
          step === calls[0] ? [together] : calls.includes(step) ? [] : [step],
        )
      : flat,
  );
}
