// Pure edit operations on a diagram, {parts, links, actions, threats}. Components are identified by name.

import { t } from "../../../lib/text.js";
import { calleesOf, usesDefaultTarget, callsOf, withProxies, waitsFor, withCalls } from "./calls.js";

const WORK = { do: "work" };
const DEFAULTS = { service: { endpoints: [{ steps: [WORK] }] }, function: { steps: [WORK] } };
/** The fields of a threat that hold a component name. */
const NAME_FIELDS = ["source", "target", "store", "thieves"];

/** Adds a component. It is named after its kind, with a number if that name is taken. */
export function add(diagram, kind) {
  return { ...diagram, parts: [...diagram.parts, { kind, name: freeName(kind, diagram.parts), ...DEFAULTS[kind] }] };
}

function freeName(name, parts) {
  const taken = (candidate) => parts.some((component) => component.name === candidate);
  let number = 2;
  while (taken(`${name}_${number}`)) number += 1;
  return taken(name) ? `${name}_${number}` : name;
}

/** The reason why the component `from` cannot call `to`, or "" if it can. */
export function connectionError({ parts }, from, to) {
  const [caller, other] = [from, to].map((name) => parts.find((component) => component.name === name));
  if (from === to) return t("A component cannot call itself.");
  if (caller.kind === "store") return t("A database cannot call other components.");
  if (other.kind === "clients") return t("Clients only send requests and cannot be called.");
  if (caller.kind !== "queue" && waitsFor(to, from, parts)) return t("“{to}” already depends on “{from}”. This link would create a circular dependency.", { from, to });
  return "";
}

/** Makes `from` call `to`: adds a request to clients or a step to a service or function, or changes the target of a proxy. */
export function connect(diagram, from, to) {
  const caller = diagram.parts.find((component) => component.name === from);
  if (!usesDefaultTarget(caller) && calleesOf(caller, diagram.parts).includes(to)) return diagram;
  const parts = diagram.parts.map((component) => (component === caller ? withCallTo(component, to) : component));
  const left = "target" in caller ? diagram.links.filter((link) => link.source !== from || link.target === to) : diagram.links;
  return { ...diagram, parts, links: left };
}

function withCallTo(component, name) {
  const call = { do: "call", part: name };
  if ("target" in component) return { ...component, target: name, ...("endpoint" in component && { endpoint: "" }) };
  if (component.kind === "clients") return { ...component, asks: [...component.asks, { part: name }] };
  if (component.kind === "function") return { ...component, steps: [...component.steps, call] };
  const [first, ...others] = component.endpoints;
  return { ...component, endpoints: [{ ...first, steps: [...first.steps, call] }, ...others] };
}

/** Removes all calls from `from` to `to`. */
export function disconnect(diagram, from, to) {
  return {
    ...diagram,
    parts: diagram.parts.map((component) => (component.name === from ? withCalls(component, (call) => (call.part === to ? null : call)) : component)),
    links: diagram.links.filter(({ source, target }) => source !== from || target !== to),
  };
}

/** Removes a component and all references to it: calls, links, threats and actions on its instances. */
export function remove(diagram, name) {
  const instance = instancesOf(name);
  return {
    parts: diagram.parts.filter((component) => component.name !== name).map((component) => withCalls(component, (call) => (call.part === name ? null : call))),
    links: diagram.links.filter(({ source, target }) => source !== name && target !== name),
    actions: diagram.actions.filter(({ target }) => target.search(instance) < 0),
    threats: withNames(diagram.threats, (other, all) => (all.includes(name) ? "" : other)),
  };
}

/** A diagram with nothing but `components`. */
export function reset(diagram, parts) {
  return { parts, links: [], actions: [], threats: withNames(diagram.threats, () => "") };
}

/** Replaces each component name in the threats by change(name, all names in that threat). A threat without names has no effect. */
function withNames(threats, change) {
  return threats && Object.fromEntries(Object.entries(threats).map(([key, threat]) => {
    const fields = NAME_FIELDS.filter((field) => field in threat);
    const all = fields.map((field) => threat[field]);
    return [key, { ...threat, ...Object.fromEntries(fields.map((field) => [field, change(threat[field], all)])) }];
  }));
}

/** Renames a component and all references to it. */
export function rename(diagram, name, newName) {
  const instance = instancesOf(name);
  const renamed = (value) => (typeof value === "string" ? value.replace(instance, `${newName}-`) : value);
  const called = (other) => (other === name ? newName : other);
  return {
    parts: diagram.parts.map((component) => withCalls({ ...component, name: called(component.name) }, (call) => ({ ...call, part: called(call.part) }))),
    links: diagram.links.map((link) => ({ ...link, source: called(link.source), target: called(link.target) })),
    actions: diagram.actions.map((action) => ({ ...action, target: renamed(action.target), params: Object.fromEntries(Object.entries(action.params).map(([key, value]) => [key, renamed(value)])) })),
    threats: withNames(diagram.threats, called),
  };
}

/** Matches the prefix of instance ids such as "shop-0". */
function instancesOf(name) {
  return new RegExp(`(?<![a-z0-9_])${name}-(?=\\d)`, "g");
}

/** Renames an endpoint of a service, also in the calls to it. */
export function renameEndpoint(diagram, name, index, newName) {
  return withEndpoints(diagram, name, index, newName, (endpoints) => endpoints.map((endpoint, other) => (other === index ? { ...endpoint, name: newName } : endpoint)));
}

/** Removes an endpoint of a service. Its callers fall back to the first endpoint. */
export function removeEndpoint(diagram, name, index) {
  return withEndpoints(diagram, name, index, "", (endpoints) => endpoints.filter((_, other) => other !== index));
}

function withEndpoints(diagram, name, index, newName, change) {
  const before = diagram.parts.find((component) => component.name === name).endpoints[index].name;
  const through = withProxies(name, diagram.parts);
  const called = (other) => (other === before ? newName : other);
  const follow = (call) => (through.includes(call.part) ? { ...call, endpoint: called(call.endpoint), ...("undo" in call && { undo: called(call.undo) }) } : call);
  return { ...diagram, parts: diagram.parts.map((component) => withCalls(component.name === name ? { ...component, endpoints: change(component.endpoints) } : component, follow)) };
}

/** A hint about what the diagram still lacks; "" if every component is connected. */
export function nextStepHint({ parts }) {
  if (parts.every(({ kind }) => kind === "clients")) return t("The clients have nothing to call. Add a service or a database from the palette.");
  const idle = parts.find((component) => "target" in component && callsOf(component).length === 0);
  if (idle) return t("“{name}” has no target yet. Drag from it to another component, or select it and click “Connect to…”.", { name: idle.name });
  const reached = new Set(parts.flatMap((component) => calleesOf(component, parts)));
  const alone = parts.find((component) => component.kind !== "clients" && !reached.has(component.name));
  return alone ? t("“{name}” has no callers yet. To add one, drag from the calling component to this one.", { name: alone.name }) : "";
}
