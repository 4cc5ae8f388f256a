// What can be done to a drawing = {parts, links, actions, threats}. Each function gives a new one; parts are known by their names.

import { t } from "../../../lib/text.js";
import { asked, asksTheFirst, callsOf, fronts, waitsFor, withCalls } from "./calls.js";

const WORK = { do: "work" };
const AT_FIRST = { service: { endpoints: [{ steps: [WORK] }] }, function: { steps: [WORK] } };
/** The fields of a threat that hold the name of a part. */
const NAMING = ["source", "target", "store", "thieves"];

/** With a new part of a kind; its name says the kind, and a number where that is taken. */
export function add(drawing, kind) {
  return { ...drawing, parts: [...drawing.parts, { kind, name: free(kind, drawing.parts), ...AT_FIRST[kind] }] };
}

function free(name, parts) {
  const taken = (one) => parts.some((part) => part.name === one);
  let number = 2;
  while (taken(`${name}_${number}`)) number += 1;
  return taken(name) ? `${name}_${number}` : name;
}

/** Why the part called `from` cannot ask the one called `to`; "" where it can. */
export function refusal({ parts }, from, to) {
  const [asker, other] = [from, to].map((name) => parts.find((part) => part.name === name));
  if (from === to) return t("A component cannot call itself.");
  if (asker.kind === "store") return t("A database cannot call other components.");
  if (other.kind === "clients") return t("Clients only send requests and cannot be called.");
  if (asker.kind !== "queue" && waitsFor(to, from, parts)) return t("“{to}” already depends on “{from}”. This link would create a circular dependency.", { from, to });
  return "";
}

/** With `from` asking `to`: one more request of clients, one more step of a service or function, another target of what stands before a part. */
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

/** Without any call of `to` by `from`. */
export function disconnect(drawing, from, to) {
  return {
    ...drawing,
    parts: drawing.parts.map((part) => (part.name === from ? withCalls(part, (call) => (call.part === to ? null : call)) : part)),
    links: drawing.links.filter(({ source, target }) => source !== from || target !== to),
  };
}

/** Without a part, and without what leads to it: calls, links, threats, and Actions on its instances. */
export function remove(drawing, name) {
  const instance = instancesOf(name);
  return {
    parts: drawing.parts.filter((part) => part.name !== name).map((part) => withCalls(part, (call) => (call.part === name ? null : call))),
    links: drawing.links.filter(({ source, target }) => source !== name && target !== name),
    actions: drawing.actions.filter(({ target }) => target.search(instance) < 0),
    threats: withNames(drawing.threats, (other, all) => (all.includes(name) ? "" : other)),
  };
}

/** With nothing but `parts`. */
export function anew(drawing, parts) {
  return { parts, links: [], actions: [], threats: withNames(drawing.threats, () => "") };
}

/** The threats with change(name, all names in that threat) for each name of a part. A threat that names nobody does nothing. */
function withNames(threats, change) {
  return threats && Object.fromEntries(Object.entries(threats).map(([key, threat]) => {
    const fields = NAMING.filter((field) => field in threat);
    const all = fields.map((field) => threat[field]);
    return [key, { ...threat, ...Object.fromEntries(fields.map((field) => [field, change(threat[field], all)])) }];
  }));
}

/** With another name for a part, also wherever it is spoken of. */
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

/** Where ids such as "shop-0" begin in a text. */
function instancesOf(name) {
  return new RegExp(`(?<![a-z0-9_])${name}-(?=\\d)`, "g");
}

/** With another name for an endpoint of a service, also where it is asked for. */
export function renameEndpoint(drawing, name, place, now) {
  return withEndpoints(drawing, name, place, now, (endpoints) => endpoints.map((one, other) => (other === place ? { ...one, name: now } : one)));
}

/** Without an endpoint of a service. Whoever asked for it asks for the first one. */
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

/** What is still to be done, in a sentence; "" where every part has its place. */
export function toDo({ parts }) {
  if (parts.every(({ kind }) => kind === "clients")) return t("The clients have nothing to call. Add a service or a database from the palette.");
  const idle = parts.find((part) => "target" in part && callsOf(part).length === 0);
  if (idle) return t("“{name}” has no target yet. Drag from it to another component, or select it and click “Connect to…”.", { name: idle.name });
  const reached = new Set(parts.flatMap((part) => asked(part, parts)));
  const alone = parts.find((part) => part.kind !== "clients" && !reached.has(part.name));
  return alone ? t("“{name}” has no callers yet. Drag to it from a component that should call it.", { name: alone.name }) : "";
}
