// Pure edit operations on a diagram, {parts, links, actions, threats}. Components are identified by name.

import { t } from "../../../lib/text.js";
import { asked, asksTheFirst, callsOf, fronts, waitsFor, withCalls } from "./calls.js";

const WORK = { do: "work" };
const AT_FIRST = { service: { endpoints: [{ steps: [WORK] }] }, function: { steps: [WORK] } };
/** The fields of a threat that hold a component name. */
const NAMING = ["source", "target", "store", "thieves"];

/** Adds a component. It is named after its kind, with a number if that name is taken. */
export function add(drawing, kind) {
  return { ...drawing, parts: [...drawing.parts, { kind, name: free(kind, drawing.parts), ...AT_FIRST[kind] }] };
}

function free(name, parts) {
  const taken = (candidate) => parts.some((part) => part.name === candidate);
  let number = 2;
  while (taken(`${name}_${number}`)) number += 1;
  return taken(name) ? `${name}_${number}` : name;
}

/** The reason why the component `from` cannot call `to`, or "" if it can. */
export function refusal({ parts }, from, to) {
  const [asker, other] = [from, to].map((name) => parts.find((part) => part.name === name));
  if (from === to) return t("A component cannot call itself.");
  if (asker.kind === "store") return t("A database cannot call other components.");
  if (other.kind === "clients") return t("Clients only send requests and cannot be called.");
  if (asker.kind !== "queue" && waitsFor(to, from, parts)) return t("“{to}” already depends on “{from}”. This link would create a circular dependency.", { from, to });
  return "";
}

/** Makes `from` call `to`: adds a request to clients or a step to a service or function, or changes the target of a proxy. */
export function connect(drawing, from, to) {
  const asker = drawing.parts.find((part) => part.name === from);
  if (!asksTheFirst(asker) && asked(asker, drawing.parts).includes(to)) return drawing;
  const parts = drawing.parts.map((part) => (part === asker ? asking(part, to) : part));
  const left = "target" in asker ? drawing.links.filter((link) => link.source !== from || link.target === to) : drawing.links;
  return { ...drawing, parts, links: left };
}

function asking(part, name) {
  const call = { do: "call", part: name };
  if ("target" in part) return { ...part, target: name, ...("endpoint" in part && { endpoint: "" }) };
  if (part.kind === "clients") return { ...part, asks: [...part.asks, { part: name }] };
  if (part.kind === "function") return { ...part, steps: [...part.steps, call] };
  const [first, ...others] = part.endpoints;
  return { ...part, endpoints: [{ ...first, steps: [...first.steps, call] }, ...others] };
}

/** Removes all calls from `from` to `to`. */
export function disconnect(drawing, from, to) {
  return {
    ...drawing,
    parts: drawing.parts.map((part) => (part.name === from ? withCalls(part, (call) => (call.part === to ? null : call)) : part)),
    links: drawing.links.filter(({ source, target }) => source !== from || target !== to),
  };
}

/** Removes a component and all references to it: calls, links, threats and actions on its instances. */
export function remove(drawing, name) {
  const instance = instancesOf(name);
  return {
    parts: drawing.parts.filter((part) => part.name !== name).map((part) => withCalls(part, (call) => (call.part === name ? null : call))),
    links: drawing.links.filter(({ source, target }) => source !== name && target !== name),
    actions: drawing.actions.filter(({ target }) => target.search(instance) < 0),
    threats: withNames(drawing.threats, (other, all) => (all.includes(name) ? "" : other)),
  };
}

/** A diagram with nothing but `components`. */
export function anew(drawing, parts) {
  return { parts, links: [], actions: [], threats: withNames(drawing.threats, () => "") };
}

/** Replaces each component name in the threats by change(name, all names in that threat). A threat without names has no effect. */
function withNames(threats, change) {
  return threats && Object.fromEntries(Object.entries(threats).map(([key, threat]) => {
    const fields = NAMING.filter((field) => field in threat);
    const all = fields.map((field) => threat[field]);
    return [key, { ...threat, ...Object.fromEntries(fields.map((field) => [field, change(threat[field], all)])) }];
  }));
}

/** Renames a component and all references to it. */
export function rename(drawing, name, now) {
  const instance = instancesOf(name);
  const told = (value) => (typeof value === "string" ? value.replace(instance, `${now}-`) : value);
  const called = (other) => (other === name ? now : other);
  return {
    parts: drawing.parts.map((part) => withCalls({ ...part, name: called(part.name) }, (call) => ({ ...call, part: called(call.part) }))),
    links: drawing.links.map((link) => ({ ...link, source: called(link.source), target: called(link.target) })),
    actions: drawing.actions.map((action) => ({ ...action, target: told(action.target), params: Object.fromEntries(Object.entries(action.params).map(([key, value]) => [key, told(value)])) })),
    threats: withNames(drawing.threats, called),
  };
}

/** Matches the prefix of instance ids such as "shop-0". */
function instancesOf(name) {
  return new RegExp(`(?<![a-z0-9_])${name}-(?=\\d)`, "g");
}

/** Renames an endpoint of a service, also in the calls to it. */
export function renameEndpoint(drawing, name, place, now) {
  return withEndpoints(drawing, name, place, now, (endpoints) => endpoints.map((endpoint, other) => (other === place ? { ...endpoint, name: now } : endpoint)));
}

/** Removes an endpoint of a service. Its callers fall back to the first endpoint. */
export function removeEndpoint(drawing, name, place) {
  return withEndpoints(drawing, name, place, "", (endpoints) => endpoints.filter((_, other) => other !== place));
}

function withEndpoints(drawing, name, place, now, change) {
  const before = drawing.parts.find((part) => part.name === name).endpoints[place].name;
  const through = fronts(name, drawing.parts);
  const called = (other) => (other === before ? now : other);
  const follow = (call) => (through.includes(call.part) ? { ...call, endpoint: called(call.endpoint), ...("undo" in call && { undo: called(call.undo) }) } : call);
  return { ...drawing, parts: drawing.parts.map((part) => withCalls(part.name === name ? { ...part, endpoints: change(part.endpoints) } : part, follow)) };
}

/** A hint about what the diagram still lacks; "" if every component is connected. */
export function toDo({ parts }) {
  if (parts.every(({ kind }) => kind === "clients")) return t("The clients have nothing to call. Add a service or a database from the palette.");
  const idle = parts.find((part) => "target" in part && callsOf(part).length === 0);
  if (idle) return t("“{name}” has no target yet. Drag from it to another component, or select it and click “Connect to…”.", { name: idle.name });
  const reached = new Set(parts.flatMap((part) => asked(part, parts)));
  const alone = parts.find((part) => part.kind !== "clients" && !reached.has(part.name));
  return alone ? t("“{name}” has no callers yet. Drag to it from a component that should call it.", { name: alone.name }) : "";
}
