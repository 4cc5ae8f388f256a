// Adding and removing an arrow.
// What an arrow means depends on the kinds of its ends; a new one never replaces another.

import { t } from "../../../lib/text.js";
import {
  calleesOf,
  callsOf,
  endpointsOf,
  isLookAside,
  pathsOf,
  waitsFor,
  withCalls,
  withRoutes,
} from "./calls.js";
import { freeName, mainSteps, update, withMainSteps } from "./edits.js";

const MAX_BRANCHES = 16;

const named = ({ parts }, name) => parts.find((component) => component.name === name);

/** The reason why the component `from` cannot call `to`, or "" if it can. */
export function connectionError(diagram, from, to) {
  const [caller, callee] = [named(diagram, from), named(diagram, to)];
  if (caller.kind === "store") return t("A database cannot call other components.");
  if (callee.kind === "clients") return t("Clients only send requests and cannot be called.");
  if (from === to && caller.kind !== "service") return t("A component cannot call itself.");
  const isCallback = callee.kind === "service" && ["service", "function"].includes(caller.kind);
  if (caller.kind !== "queue" && !isCallback && waitsFor(to, from, diagram.parts))
    return t("“{to}” already depends on “{from}”. This link would create a circular dependency.", {
      from,
      to,
    });
  return "";
}

/** Why no arrow can be drawn from `from` to `to`, or "". */
export function arrowError(diagram, from, to) {
  const caller = named(diagram, from);
  if (calleesOf(caller, diagram.parts).includes(to))
    return t("“{from}” already calls “{to}”.", { from, to });
  if (caller.kind === "cache" && caller.target)
    return t("A read-through cache has one backend. Remove the arrow to “{name}” first.", {
      name: caller.target,
    });
  const user =
    caller.kind === "cache" && diagram.parts.find((component) => usesAside(component, from));
  if (user)
    return t(
      "“{name}” already fills this cache itself (cache-aside), so the cache needs no backend.",
      { name: user.name },
    );
  return connectionError(diagram, from, to);
}

function usesAside(component, cache) {
  const uses = (step) => step.cache === cache || step.branches?.flat().some(uses);
  return (component.endpoints ?? [component]).some(({ steps = [] }) => steps.some(uses));
}

/**
 * Makes `from` call `to`: a request of clients, a route of a proxy or queue, or a step of a
 * service or function.
 */
export function connect(diagram, from, to) {
  const [caller, callee] = [named(diagram, from), named(diagram, to)];
  if (caller.kind === "clients")
    return update(diagram, from, (clients) => withRequests(clients, callee));
  if ("target" in caller) return withNewRoute(diagram, caller, to);
  if (from !== to && !waitsFor(to, from, diagram.parts))
    return update(diagram, from, (component) => withCall(component, callee, diagram));
  // An endpoint must not wait for itself, so the call goes to a new endpoint of the same service,
  // which shares its threads.
  const endpoint = freeName(
    "callback",
    callee.endpoints.map(({ name }) => name),
  );
  const called = update(diagram, to, (service) => ({
    ...service,
    endpoints: [...service.endpoints, { name: endpoint, steps: [{ do: "work" }] }],
  }));
  return update(called, from, (component) =>
    withStep(component, { do: "call", part: to, endpoint }),
  );
}

function withRequests(clients, callee) {
  const paths = pathsOf(callee);
  return {
    ...clients,
    asks: [
      ...clients.asks,
      ...(paths.length ? paths : [""]).map((endpoint) => ({ part: callee.name, endpoint })),
    ],
  };
}

function withNewRoute(diagram, proxy, to) {
  const routes = routesOf(proxy);
  if (!routes.length) return update(diagram, proxy.name, () => ({ ...proxy, target: to }));
  const path = routes.every((route) => route.path) ? freeName(`/${to}`, pathsOf(proxy)) : "";
  return rerouted(diagram, proxy.name, [...routes, { target: to, path }]);
}

/** The routes of a proxy or queue. A plain target is one route. */
export function routesOf({ routes, target, endpoint = "" }) {
  return routes?.length ? routes : target ? [{ target, weight: 1, path: "", endpoint }] : [];
}

/**
 * Gives the proxy `name` new routes.
 * Clients get a request for each new path, and no call keeps a path that is gone.
 * `renamed`: [old path, new path], if the calls to one path move to another.
 */
export function rerouted(diagram, name, routes, [oldPath, newPath] = []) {
  const before = pathsOf(named(diagram, name));
  const next = update(diagram, name, (proxy) =>
    withRoutes("endpoint" in proxy ? { ...proxy, endpoint: "" } : proxy, routes),
  );
  const paths = pathsOf(named(next, name));
  const hasFallback = routes.some(({ path }) => !path);
  const offered = endpointsOf(name, next.parts);
  const follow = (call) => {
    if (call.part !== name || paths.includes(call.endpoint)) return call;
    if (call.endpoint === oldPath && oldPath) return { ...call, endpoint: newPath };
    return before.includes(call.endpoint) || !offered.includes(call.endpoint)
      ? { ...call, endpoint: "" }
      : call;
  };
  const withPaths = (clients) => {
    const own = clients.asks.filter(({ part }) => part === name);
    const kept = own.filter(
      ({ endpoint }, index) =>
        (endpoint || hasFallback) &&
        own.findIndex((other) => other.endpoint === endpoint) === index,
    );
    const fallback =
      hasFallback && kept.every(({ endpoint }) => paths.includes(endpoint)) ? [""] : [];
    const added = [...fallback, ...paths.filter((path) => !before.includes(path))].filter(
      (endpoint) => !kept.some((ask) => ask.endpoint === endpoint),
    );
    const asks = [
      ...clients.asks.filter((ask) => ask.part !== name || kept.includes(ask)),
      ...added.map((endpoint) => ({ part: name, endpoint })),
    ];
    return own.length && (paths.length || before.length) && asks.some(({ part }) => part === name)
      ? { ...clients, asks }
      : clients;
  };
  return {
    ...next,
    parts: next.parts
      .map((component) => withCalls(component, follow))
      .map((component) => (component.kind === "clients" ? withPaths(component) : component)),
  };
}

/**
 * Arrows from one service to a look-aside cache and to a database, drawn in either order, make one
 * cache-aside read.
 */
function withCall(component, callee, diagram) {
  const calls = mainSteps(component)
    .flatMap((step) => (step.do === "together" ? step.branches.flat() : [step]))
    .filter((step) => step.do === "call" && !step.cache);
  const read =
    isLookAside(callee) &&
    calls.find(
      ({ part, endpoint }) => named(diagram, part)?.kind === "store" && endpoint !== "write",
    );
  const lookup =
    callee.kind === "store" && calls.find(({ part }) => isLookAside(named(diagram, part)));
  const merged = read
    ? { ...read, cache: callee.name }
    : lookup && { ...lookup, part: callee.name, endpoint: "", cache: lookup.part };
  if (!merged) return withStep(component, { do: "call", part: callee.name });
  const replace = (step) =>
    step.do === "together"
      ? { ...step, branches: step.branches.map((branch) => branch.map(replace)) }
      : step === (read || lookup)
        ? merged
        : step;
  return withMainSteps(component, mainSteps(component).map(replace));
}

/** The call comes last, or joins the others if they are all parallel. */
function withStep(component, call) {
  const steps = mainSteps(component);
  const last = steps.at(-1);
  const joins =
    last?.do === "together" &&
    last.branches.length < MAX_BRANCHES &&
    !steps.some((step) => step.do === "call");
  return withMainSteps(
    component,
    joins
      ? [...steps.slice(0, -1), { ...last, branches: [...last.branches, [call]] }]
      : [...steps, call],
  );
}

/** Removes all calls from `from` to `to`. */
export function disconnect(diagram, from, to) {
  const caller = named(diagram, from);
  const next = caller.routes?.length
    ? rerouted(
        diagram,
        from,
        caller.routes.filter(({ target }) => target !== to),
      )
    : update(diagram, from, () => withCalls(caller, (call) => (call.part === to ? null : call)));
  return {
    ...next,
    links: diagram.links.filter(({ source, target }) => source !== from || target !== to),
  };
}

/** A sentence about what the new arrow from `from` to `to` does in `diagram`. */
export function arrowMeaning(diagram, from, to) {
  const caller = named(diagram, from);
  const cache = callsOf(caller)
    .map(({ part }) => part)
    .find((name) => usesAside(caller, name));
  if (cache && (cache === to || named(diagram, to).kind === "store"))
    return t("“{from}” looks in “{cache}” first, and reads the database on a miss (cache-aside).", {
      from,
      cache,
    });
  if (caller.routes?.length > 1 && !pathsOf(caller).length)
    return t(
      "“{from}” shares its calls among {count} targets. Select an arrow to change its share.",
      { from, count: caller.routes.length },
    );
  return t("“{from}” now calls “{to}”.", { from, to });
}
