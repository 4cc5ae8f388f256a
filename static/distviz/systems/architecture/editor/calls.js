// The call graph of a diagram: finds and rewrites the calls of its components.

const PROXIES = ["balancer", "gateway", "cache"]; // these expose the endpoints of their target
const OFFERED = { store: ["read", "write"], queue: ["put"], function: ["call"] };
const LEAVES = ["store", "clients"];

/** The component with each call {part, endpoint, ...} replaced by change(call). A null result removes the call, and any step that this
 *  empties. */
export function withCalls(component, change) {
  if ("target" in component) {
    const call = change({ part: component.target, endpoint: component.endpoint ?? "" });
    return { ...component, target: call?.part ?? "", ...("endpoint" in component && { endpoint: call?.endpoint ?? "" }) };
  }
  if (component.kind === "clients") return { ...component, asks: component.asks.map(change).filter(Boolean) };
  if (component.kind === "service") return { ...component, endpoints: component.endpoints.map((endpoint) => ({ ...endpoint, steps: changedSteps(endpoint.steps, change) })) };
  return component.kind === "function" ? { ...component, steps: changedSteps(component.steps, change) } : component;
}

function changedSteps(steps, change) {
  return steps.map((step) => changedStep(step, change)).filter(Boolean);
}

function changedStep(step, change) {
  if (step.do === "call") return change(step);
  if (step.do === "saga") return unlessEmptied(step, "steps", step.steps.map(change).filter(Boolean));
  if (step.do === "publish") return changedPublication(step, change);
  if (step.do !== "together") return step;
  const branches = step.branches.map((branch) => ({ branch, left: changedSteps(branch, change) }));
  return unlessEmptied(step, "branches", branches.filter(({ branch, left }) => left.length || !branch.length).map(({ left }) => left));
}

/** A publish step needs both its database and its queue. */
function changedPublication(step, change) {
  const [row, message] = [change({ part: step.part, endpoint: "write" }), change({ part: step.queue, endpoint: "put" })];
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

/** The default target of clients: the first component that is not a client, or undefined. */
export function defaultTarget(components) {
  return components.find(({ kind }) => kind !== "clients")?.name;
}

/** Whether the component is a client without calls, which uses the default target. */
export function usesDefaultTarget(component) {
  return component.kind === "clients" && component.asks.length === 0;
}

/** The distinct names of the components that `component` calls. */
export function calleesOf(component, components) {
  const names = usesDefaultTarget(component) ? [defaultTarget(components)] : callsOf(component).map((call) => call.part);
  return [...new Set(names)].filter((name) => components.some((other) => other.name === name));
}

/** The endpoints of the component `name`. */
export function endpointsOf(name, components) {
  const component = components.find((other) => other.name === name);
  if (component?.kind === "service") return component.endpoints.map((endpoint) => endpoint.name);
  if (PROXIES.includes(component?.kind)) return endpointsOf(component.target, components.filter((other) => other !== component));
  return OFFERED[component?.kind] ?? [];
}

/** The names of the component `name` and of all proxies in front of it. */
export function withProxies(name, components) {
  const found = [name];
  for (const front of found) found.push(...components.filter((component) => PROXIES.includes(component.kind) && component.target === front && !found.includes(component.name)).map((component) => component.name));
  return found;
}

/** Whether the component `from` waits, directly or transitively, for a response from `to`. A queue responds at once. */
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
