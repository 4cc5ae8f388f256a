// The call graph of a diagram: finds and rewrites the calls of its components.

const BEFORE = ["balancer", "gateway", "cache"]; // these expose the endpoints of their target
const OFFERED = { store: ["read", "write"], queue: ["put"], function: ["call"] };
const ASKS_NOBODY = ["store", "clients"];

/** The component with each call {part, endpoint, ...} replaced by change(call). A null result removes the call, and any step that this
 *  empties. */
export function withCalls(part, change) {
  if ("target" in part) {
    const call = change({ part: part.target, endpoint: part.endpoint ?? "" });
    return { ...part, target: call?.part ?? "", ...("endpoint" in part && { endpoint: call?.endpoint ?? "" }) };
  }
  if (part.kind === "clients") return { ...part, asks: part.asks.map(change).filter(Boolean) };
  if (part.kind === "service") return { ...part, endpoints: part.endpoints.map((endpoint) => ({ ...endpoint, steps: changedSteps(endpoint.steps, change) })) };
  return part.kind === "function" ? { ...part, steps: changedSteps(part.steps, change) } : part;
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
export function callsOf(part) {
  const found = [];
  withCalls(part, (call) => {
    found.push(call);
    return call;
  });
  return found.filter((call) => call.part);
}

/** The default target of clients: the first component that is not a client, or undefined. */
export function firstAsked(parts) {
  return parts.find(({ kind }) => kind !== "clients")?.name;
}

/** Whether the component is a client without calls, which uses the default target. */
export function asksTheFirst(part) {
  return part.kind === "clients" && part.asks.length === 0;
}

/** The distinct names of the components that `component` calls. */
export function asked(part, parts) {
  const names = asksTheFirst(part) ? [firstAsked(parts)] : callsOf(part).map((call) => call.part);
  return [...new Set(names)].filter((name) => parts.some((other) => other.name === name));
}

/** The endpoints of the component `name`. */
export function offered(name, parts) {
  const part = parts.find((other) => other.name === name);
  if (part?.kind === "service") return part.endpoints.map((endpoint) => endpoint.name);
  if (BEFORE.includes(part?.kind)) return offered(part.target, parts.filter((other) => other !== part));
  return OFFERED[part?.kind] ?? [];
}

/** The names of the component `name` and of all proxies in front of it. */
export function fronts(name, parts) {
  const found = [name];
  for (const front of found) found.push(...parts.filter((part) => BEFORE.includes(part.kind) && part.target === front && !found.includes(part.name)).map((part) => part.name));
  return found;
}

/** Whether the component `from` waits, directly or transitively, for a response from `to`. A queue responds at once. */
export function waitsFor(from, to, parts) {
  const seen = [from];
  for (const name of seen) {
    const part = parts.find((other) => other.name === name);
    if (!part || part.kind === "queue" || ASKS_NOBODY.includes(part.kind)) continue;
    const next = asked(part, parts);
    if (next.includes(to)) return true;
    seen.push(...next.filter((other) => !seen.includes(other)));
  }
  return false;
}
