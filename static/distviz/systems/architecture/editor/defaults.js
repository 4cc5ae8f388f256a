// The components of the palette, with the settings that they start with, and the size of
// a new database.

import { t } from "../../../lib/text.js";
import { kindTitle } from "../picture/icons.js";
import { routesOf } from "./connections.js";
import { mainSteps, update } from "./edits.js";

const time = (mean_ms) => ({ law: "exponential", mean_ms });
const poisson = (rate_per_s) => ({ law: "poisson", rate_per_s });

/**
 * Prices are per instance and hour, in round figures of the order of cloud list prices in dollars.
 */
const DATABASE_PRICE_PER_CORE = 0.09;
const TARGET_UTILISATION = 0.7;
const MAX_CORES = 64;
/**
 * Ordinary services finish abandoned requests.
 * The schema's default is the opposite, for the sake of stored diagrams.
 */
const TIMEOUT = { patience_ms: 1000, propagates_deadline: false };

const SETTINGS = {
  clients: () => ({ name: t("users"), arrivals: poisson(400), ...TIMEOUT }),
  balancer: () => ({ name: t("balancer"), price: 0.03 }),
  gateway: () => ({ name: t("gateway"), price: 0.05 }),
  service: () => ({
    name: t("service"),
    instances: 2,
    cores: 2,
    threads: 32,
    backlog: 100,
    price: 0.08,
    endpoints: [{ steps: [{ do: "work", time: time(4) }] }],
  }),
  cache: () => ({ name: t("cache"), hit_share: 0.9, price: 0.07 }),
  store: () => ({
    name: t("database"),
    cores: 8,
    read: time(12),
    write: time(12),
    reads: "any",
    connections: 100,
    price: 8 * DATABASE_PRICE_PER_CORE,
  }),
  queue: () => ({ name: t("queue"), at_once: 50, price: 0.05 }),
  function: () => ({ name: t("function"), limit: 100, steps: [{ do: "work", time: time(50) }] }),
  attacker: () => ({
    kind: "clients",
    name: t("attacker"),
    hostile: true,
    arrivals: poisson(1500),
    people: 200,
    ...TIMEOUT,
  }),
};

/** [{kind, title}] in the order of the palette. */
export function paletteKinds() {
  return Object.keys(SETTINGS).map((kind) => ({ kind, title: kindTitle(kind) }));
}

/** A component of a kind of the palette. Options that it lacks have the schema's default. */
export function newComponent(kind) {
  return { kind, ...SETTINGS[kind]() };
}

/**
 * Gives each of the databases `names` the fewest cores, as a power of two, that carry the load
 * that it gets without faults. As in practice, a database behind a cache is then too small to
 * do without it.
 */
export function withSizedDatabases(diagram, names) {
  const demand = databaseDemand(diagram.parts);
  return names
    .filter((name) => demand.get(name) > 0)
    .reduce((sized, name) => {
      const cores = Math.min(
        MAX_CORES,
        2 ** Math.max(0, Math.ceil(Math.log2(demand.get(name) / TARGET_UTILISATION))),
      );
      return update(sized, name, (database) => withCores(database, cores));
    }, diagram);
}

/** The component with other cores. The price of an instance changes in proportion. */
export function withCores(component, cores) {
  const scalable = [cores, component.cores].every((count) => Number.isInteger(count) && count > 0);
  return {
    ...component,
    cores,
    ...(scalable &&
      component.price && {
        price: Number(((component.price * cores) / component.cores).toPrecision(6)),
      }),
  };
}

/**
 * name -> busy cores, on average, of each database.
 * Only the first endpoint of a service counts, so this is an estimate.
 */
function databaseDemand(parts) {
  const byName = new Map(parts.map((component) => [component.name, component]));
  const demand = new Map();
  let budget = 10_000; // the number of call paths can grow exponentially
  const send = (name, rate, callers) => {
    const component = byName.get(name);
    if (!component || callers.includes(name) || (budget -= 1) < 0) return;
    if (component.kind === "store")
      demand.set(name, (demand.get(name) ?? 0) + (rate * (component.read.mean_ms ?? 0)) / 1000);
    for (const [callee, share] of callShares(component, byName))
      send(callee, rate * share, [...callers, name]);
  };
  for (const { name, kind, hostile, arrivals } of parts)
    if (kind === "clients" && !hostile) send(name, arrivals.rate_per_s ?? 0, []);
  return demand;
}

/** [callee, calls per call of the component]. */
function callShares(component, byName) {
  const misses = (cache) => 1 - (cache?.hit_share ?? 0);
  const shares = (pairs) =>
    pairs.map(([name, weight]) => [
      name,
      weight / pairs.reduce((sum, [, other]) => sum + other, 0),
    ]);
  if (component.kind === "clients")
    return shares(component.asks.map(({ part, share }) => [part, share]));
  if (component.kind === "cache") return [[component.target, misses(component)]];
  if ("target" in component)
    return shares(routesOf(component).map(({ target, weight }) => [target, weight]));
  const calls = mainSteps(component)
    .flatMap((step) => step.branches?.flat() ?? [step])
    .filter((step) => step.do === "call");
  return calls.map(({ part, share, times, cache }) => [
    part,
    share * times * misses(byName.get(cache)),
  ]);
}
