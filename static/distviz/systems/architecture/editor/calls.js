// The call graph of a diagram: finds and rewrites the calls of its components.

const PROXIES = ["balancer", "gateway", "cache"]; // these expose the endpoints of their target
const OFFERED = { store: ["read", "write"], queue: ["put"], function: ["call"] };
const LEAVES = ["store", "clients"];

/**
 * The component with each call {part, endpoint, ...} replaced by change(call).
 * A null result removes the call, and any step that this empties.
 */
export function withCalls(component, change) {
  if (component.routes?.length)
    return withRoutes(
      component,
      component.routes.map((route) => changedRoute(route, change)).filter(Boolean),
    );
  if ("target" in component) {
    const call = change({ part: component.target, endpoint: component.endpoint ?? "" });
    return {
      ...component,
      target: call?.part ?? "",
      ...("endpoint" in component && { endpoint: call?.endpoint ?? "" }),
    };
  }
  if (component.kind === "clients")
    return { ...component, asks: component.asks.map(change).filter(Boolean) };
  if (component.kind === "service")
    return {
      ...component,
      endpoints: component.endpoints.map((endpoint) => ({
        ...endpoint,
        steps: changedSteps(endpoint.steps, change),
      })),
    };
  return component.kind === "function"
    ? { ...component, steps: changedSteps(component.steps, change) }
    : component;
}

function changedRoute(route, change) {
  const call = change({ part: route.target, endpoint: route.endpoint ?? "" });
  return call && { ...route, target: call.part, endpoint: call.endpoint };
}

/** A single route without a path or endpoint is a plain target. */
export function withRoutes(component, routes) {
  const plain = routes.length === 1 && !routes[0].path && !routes[0].endpoint;
  return { ...component, target: plain ? routes[0].target : "", routes: plain ? [] : routes };
}

/**
 * A cache-aside call has two targets.
 * Without its cache it is a plain call, and without its main target a plain lookup.
 */
function changedCall(step, change) {
  const { cache, ...call } = step;
  const [lookup, main] = [cache && change({ part: cache, endpoint: "" }), change(call)];
  if (!lookup) return main;
  return main ? { ...main, cache: lookup.part } : { ...call, part: lookup.part, endpoint: "" };
}

/** A transaction that loses steps does not extend over later ones. */
function changedSteps(steps, change) {
  const changed = steps.map((step) => changedStep(step, change));
  const held = (step, at) => changed.slice(at + 1, at + 1 + step.held_steps).filter(Boolean).length;
  return changed
    .map((step, at) => (step?.held_steps ? { ...step, held_steps: held(step, at) } : step))
    .filter(Boolean);
}

function changedStep(step, change) {
  if (step.do === "call") return changedCall(step, change);
  if (step.do === "saga")
    return unlessEmptied(step, "steps", step.steps.map(change).filter(Boolean));
  if (step.do === "publish") return changedPublication(step, change);
  if (step.do !== "together") return step;
  const branches = step.branches.map((branch) => ({ branch, left: changedSteps(branch, change) }));
  return unlessEmptied(
    step,
    "branches",
    branches.filter(({ branch, left }) => left.length || !branch.length).map(({ left }) => left),
  );
}

/** A publish step needs both its database and its queue. */
function changedPublication(step, change) {
  const [row, message] = [
    change({ part: step.part, endpoint: "write" }),
    change({ part: step.queue, endpoint: "put" }),
  ];
  return row && message ? { ...step, part: row.part, queue: message.part } : null;
}

/** A step that was already empty is still being edited, so it stays. */
function unlessEmptied(step, key, left) {
  return left.length || !step[key].length ? { ...step, [key]: left } : null;
}

/** All calls of a component that have a target. */
export function callsOf(component) {
  const found = [];
  withCalls(component, (call) => {
    found.push(call);
    return call;
  });
  return found.filter((call) => call.part);
}

/**
 * In a document, clients without requests call the first other component.
 * This writes those calls out.
 */
export function withExplicitRequests(components) {
  const part = components.find(({ kind }) => kind !== "clients")?.name;
  return components.map((component) =>
    part && component.kind === "clients" && !component.asks.length
      ? { ...component, asks: [{ part, endpoint: "", share: 1 }] }
      : component,
  );
}

/** Whether the component is a cache that its callers fill themselves. */
export function isLookAside(component) {
  return component?.kind === "cache" && !component.target;
}

/** The distinct paths of a proxy's routes. */
export function pathsOf(component) {
  return [...new Set((component.routes ?? []).map(({ path }) => path).filter(Boolean))];
}

/** The names of `roots` and of all components that they call, directly or not. */
export function reachedFrom(roots, components) {
  const reached = new Set(roots);
  const byName = new Map(components.map((component) => [component.name, component]));
  for (const name of reached)
    for (const { part } of callsOf(byName.get(name))) if (byName.has(part)) reached.add(part);
  return reached;
}

/** The distinct names of the components that `component` calls. */
export function calleesOf(component, components) {
  return [...new Set(callsOf(component).map((call) => call.part))].filter((name) =>
    components.some((other) => other.name === name),
  );
}

/** The endpoints of the component `name`. */
export function endpointsOf(name, components) {
  const component = components.find((other) => other.name === name);
  if (component?.kind === "service") return component.endpoints.map((endpoint) => endpoint.name);
  if (!PROXIES.includes(component?.kind)) return OFFERED[component?.kind] ?? [];
  const fallback = component.target || component.routes?.find(({ path }) => !path)?.target;
  return [
    ...new Set([
      ...endpointsOf(
        fallback,
        components.filter((other) => other !== component),
      ),
      ...pathsOf(component),
    ]),
  ];
}

/** The names of the component `name` and of all proxies in front of it. */
export function withProxies(name, components) {
  const found = [name];
  for (const front of found)
    found.push(
      ...components
        .filter(
          (component) =>
            PROXIES.includes(component.kind) &&
            calleesOf(component, components).includes(front) &&
            !found.includes(component.name),
        )
        .map((component) => component.name),
    );
  return found;
}

/**
 * Whether the component `from` waits, directly or transitively, for a response from `to`.
 * A queue responds at once.
 */
export function waitsFor(from, to, components) {
  const seen = [from];
  for (const name of seen) {
    const component = components.find((other) => other.name === name);
    if (!component || component.kind === "queue" || LEAVES.includes(component.kind)) continue;
    const next = calleesOf(component, components);
    if (next.includes(to)) return true;
    seen.push(...next.filter((other) => !seen.includes(other)));
  }
  return false;
}
