// What a diagram still lacks, and the part of it that can run meanwhile.

import { t } from "../../../lib/text.js";
import { callsOf, reachedFrom } from "./calls.js";
import { disconnect } from "./connections.js";
import { instancesIn, remove } from "./edits.js";

/** Clients, proxies and queues need something to call. A cache does not. */
const lacksTarget = (component) =>
  ["clients", "balancer", "gateway", "queue"].includes(component.kind) &&
  !callsOf(component).length;

/**
 * The diagram without the components that lack a target, and without actions on instances that do
 * not exist. null if no clients remain.
 */
export function runnable(diagram) {
  let rest = diagram;
  for (let open; (open = rest.parts.find(lacksTarget));) rest = withoutComponent(rest, open.name);
  const counts = new Map(
    rest.parts.map(({ name, instances = 1, autoscaling, manual_scaling, rollout }) => [
      name,
      Math.max(instances, autoscaling?.max_instances ?? 0, manual_scaling?.max_instances ?? 0) *
        (rollout ? 2 : 1),
    ]),
  );
  const actions = rest.actions.filter((action) =>
    instancesIn(action, rest.parts).every(([name, number]) => number < counts.get(name)),
  );
  return rest.parts.some(({ kind }) => kind === "clients") ? { ...rest, actions } : null;
}

/** Removes a component. Routes to it go first, so that their callers forget the paths. */
export function withoutComponent(diagram, name) {
  const proxies = diagram.parts.filter(({ routes }) =>
    routes?.some(({ target }) => target === name),
  );
  return remove(
    proxies.reduce((rest, proxy) => disconnect(rest, proxy.name, name), diagram),
    name,
  );
}

/** The names of the components that get no requests. */
export function idleNames(diagram) {
  const parts = runnable(diagram)?.parts ?? [];
  const reached = reachedFrom(
    parts.filter(({ kind }) => kind === "clients").map(({ name }) => name),
    parts,
  );
  return new Set(diagram.parts.map(({ name }) => name).filter((name) => !reached.has(name)));
}

/** The names of the components whose + the hint tells the user to drag. */
export function hintedCallers({ parts }) {
  const open = parts.find(lacksTarget);
  if (open) return parts.some(({ kind }) => kind !== "clients") ? [open.name] : [];
  return uncalled(parts)
    ? parts.filter((component) => component !== uncalled(parts)).map(({ name }) => name)
    : [];
}

function uncalled(parts) {
  const called = new Set(parts.flatMap(callsOf).map(({ part }) => part));
  return parts.find(({ kind, name }) => kind !== "clients" && !called.has(name));
}

/** The next thing to do so that all components get requests, or "". */
export function nextStepHint({ parts }) {
  if (!parts.some(({ kind }) => kind === "clients"))
    return t("Add clients from the palette. They send the requests.");
  if (parts.every(({ kind }) => kind === "clients"))
    return t("The clients have nothing to call. Add a service or a database from the palette.");
  const open = parts.find(lacksTarget);
  if (open) return t("Drag the + on “{name}” to the component that it calls.", { name: open.name });
  const alone = uncalled(parts);
  return alone
    ? t("Nothing calls “{name}” yet. Drag the + of its caller to it.", { name: alone.name })
    : "";
}
