// The outcomes of real users' requests, and why those that failed did; see readings.js.

import { ratio, total } from "./figures.js";

const REASONS = {
  timeout: "timeout",
  late: "timeout",
  crashed: "down",
  refused: "down",
  no_instance: "down",
  rejected: "rejected",
  limited: "throttled",
  circuit_open: "circuit_open",
  pool_timeout: "pool_timeout",
};

export function goodputOf(row, components, readings) {
  const users = components.filter(({ kind, part }) => kind === "clients" && !part.hostile);
  const types = (row.window_ns ? row.meta.requests : []).map((name, index) => ({
    name,
    served: row.rate("type_ok", index),
    failed: row.rate("type_failed", index),
  }));
  const [served, failed] = ["served", "failed"].map((key) =>
    row.window_ns ? total(types, (type) => type[key]) : null,
  );
  const ended = types.filter((type) => type.served + type.failed > 0);
  const sum = (name, key) =>
    total(
      ended.filter((type) => type.name === name),
      (type) => type[key],
    );
  const requests = [...new Set(ended.map(({ name }) => name))].map((name) => ({
    name,
    served: sum(name, "served"),
    failed: sum(name, "failed"),
  }));
  const offered = served === null ? null : served + failed;
  const hang = offered === 0 && users.some(({ name }) => readings.get(name).stalled);
  return {
    sent: row.window_ns ? total(users, ({ name }) => readings.get(name).rate) : null,
    offered,
    served,
    failed,
    share: hang ? 0 : ratio(served, offered),
    p99_ms: row.value("users_p99_ms", 0),
    requests,
    reasons: failed ? reasonsOf(row, components, readings, failed) : [],
  };
}

/**
 * The kernel's origins include the dead letters of a component that requests use too, so they are
 * scaled to the failed requests.
 */
function reasonsOf(row, components, readings, failed) {
  const counted = total(row.failures, ({ count }) => count);
  const reasons = new Map();
  for (const { component: index, outcome, count } of row.failures) {
    const general = REASONS[row.meta.outcomes[outcome]] ?? "error";
    const component = components[index]?.name ?? failingComponent(readings, components, general);
    const reason =
      general === "rejected" && readings.get(component)?.exhausted?.resource === "syn_backlog"
        ? "dropped"
        : general;
    const key = `${reason} ${component}`;
    reasons.set(key, {
      reason,
      component,
      rate: (reasons.get(key)?.rate ?? 0) + (failed * count) / counted,
    });
  }
  return [...reasons.values()].sort((a, b) => b.rate - a.rate);
}

/**
 * The name of the component that refuses most calls, or at which most failures arise that its
 * callees do not explain; null if none fails.
 * It stands in for the origin where none is recorded, as in the warm-up.
 */
function failingComponent(readings, components, reason) {
  const isRefusal = reason === "rejected" || reason === "throttled";
  let worst = null;
  for (const component of components) {
    if (component.kind === "clients") continue;
    const { name } = component;
    const rate = isRefusal ? readings.get(name).rejected : ownFailureRate(component, readings);
    const fails = rate > 0 || failureRate(component, readings) > 0;
    if (fails && (!worst || rate >= worst.rate)) worst = { name, rate };
  }
  return worst?.name ?? null;
}

function failureRate({ name }, readings) {
  const { errors, rate } = readings.get(name);
  return (errors ?? 0) * rate;
}

/** The failures per second of a component, less those that it only passes on from its callees. */
function ownFailureRate(component, readings) {
  const failures = failureRate(component, readings);
  // A queue has responded before its consumers run, so it passes on none.
  if (component.kind === "queue") return failures;
  return failures - total(component.outgoing, ({ target }) => failureRate(target, readings));
}
