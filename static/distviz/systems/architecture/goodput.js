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
  const failures = ({ name }) => (readings.get(name).errors ?? 0) * readings.get(name).rate;
  const own = (component) =>
    ["rejected", "throttled"].includes(reason)
      ? readings.get(component.name).rejected
      : failures(component) -
        (component.kind === "queue"
          ? 0
          : total(component.outgoing, ({ target }) => failures(target)));
  const candidates = components.filter(
    (component) => component.kind !== "clients" && (failures(component) > 0 || own(component) > 0),
  );
  return (
    candidates.reduce(
      (found, component) => (!found || own(component) >= own(found) ? component : found),
      null,
    )?.name ?? null
  );
}
