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
import { flatMainSteps, freeName, mainSteps, update, withMainSteps } from "./edits.js";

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
 * `oldPath`, `newPath`: given if the calls to one path move to another.
 */
export function rerouted(diagram, name, routes, [oldPath, newPath] = []) {
  const next = update(diagram, name, (proxy) =>
    withRoutes("endpoint" in proxy ? { ...proxy, endpoint: "" } : proxy, routes),
  );
  const oldPaths = pathsOf(named(diagram, name));
  const paths = pathsOf(named(next, name));
  const offered = endpointsOf(name, next.parts);
  const redirect = (call) => {
    if (call.part !== name || paths.includes(call.endpoint)) return call;
    if (oldPath && call.endpoint === oldPath) return { ...call, endpoint: newPath };
    const isGone = oldPaths.includes(call.endpoint) || !offered.includes(call.endpoint);
    return isGone ? { ...call, endpoint: "" } : call;
  };
  const change = { name, oldPaths, paths, hasFallback: routes.some(({ path }) => !path) };
  const parts = next.parts.map((component) => {
    const redirected = withCalls(component, redirect);
    return component.kind === "clients" ? withRequestsForPaths(redirected, change) : redirected;
  });
  return { ...next, parts };
}

/**
 * Adapts the requests that `clients` send to the proxy `name` to its new paths.
 * The fallback is the route without a path, which a request without an endpoint takes.
 */
function withRequestsForPaths(clients, { name, oldPaths, paths, hasFallback }) {
  const toProxy = clients.asks.filter(({ part }) => part === name);
  const involvesPaths = paths.length > 0 || oldPaths.length > 0;
  if (!toProxy.length || !involvesPaths) return clients;

  // Requests whose paths are gone have all lost their endpoint, so they may be duplicates now.
  const isFirst = (ask, index) =>
    toProxy.findIndex(({ endpoint }) => endpoint === ask.endpoint) === index;
  const kept = toProxy.filter(isFirst).filter(({ endpoint }) => endpoint || hasFallback);
  const keptEndpoints = kept.map(({ endpoint }) => endpoint);

  const newPaths = paths.filter((path) => !oldPaths.includes(path));
  const isFallbackUnused =
    hasFallback && keptEndpoints.every((endpoint) => paths.includes(endpoint));
  const wanted = isFallbackUnused ? ["", ...newPaths] : newPaths;
  const added = wanted.filter((endpoint) => !keptEndpoints.includes(endpoint));
  // Without any request, the arrow from the clients to the proxy would disappear.
  if (!kept.length && !added.length) return clients;

  const remaining = clients.asks.filter((ask) => ask.part !== name || kept.includes(ask));
  return {
    ...clients,
    asks: [...remaining, ...added.map((endpoint) => ({ part: name, endpoint }))],
  };
}

/** Adds a call to `callee` to the main steps of a service or function. */
function withCall(component, callee, diagram) {
  const merge = findCacheAside(component, callee, diagram);
  if (!merge) return withStep(component, { do: "call", part: callee.name });
  const replace = (step) => {
    if (step === merge.existing) return merge.merged;
    if (step.do !== "together") return step;
    return { ...step, branches: step.branches.map((branch) => branch.map(replace)) };
  };
  return withMainSteps(component, mainSteps(component).map(replace));
}

/**
 * Arrows from one service to a look-aside cache and to a database, drawn in either order, make one
 * cache-aside read. Returns {existing: the step of the earlier arrow, merged: what replaces it}, or
 * null if the arrow to `callee` completes no such pair.
 */
function findCacheAside(component, callee, diagram) {
  const calls = flatMainSteps(component).filter((step) => step.do === "call" && !step.cache);
  if (isLookAside(callee)) {
    const isRead = ({ part, endpoint }) =>
      named(diagram, part)?.kind === "store" && endpoint !== "write";
    const read = calls.find(isRead);
    return read ? { existing: read, merged: { ...read, cache: callee.name } } : null;
  }
  if (callee.kind !== "store") return null;
  const lookup = calls.find(({ part }) => isLookAside(named(diagram, part)));
  if (!lookup) return null;
  const merged = { ...lookup, part: callee.name, endpoint: "", cache: lookup.part };
  return { existing: lookup, merged };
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
