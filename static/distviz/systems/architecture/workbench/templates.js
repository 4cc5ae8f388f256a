// The diagrams that an empty canvas offers. They are built by the same edits as a user's.

import { t } from "../../../lib/text.js";
import { connect, rerouted } from "../editor/connections.js";
import { newComponent, withSizedDatabases } from "../editor/defaults.js";
import { add, update, withParallelCalls } from "../editor/edits.js";

const work = (mean_ms) => ({ do: "work", time: { law: "exponential", mean_ms } });
const EMPTY = { parts: [], links: [], actions: [], positions: {} };

/**
 * [{title, about, components: {key: [kind, settings]}, arrows: "caller>callee ...",
 * finish(diagram, names)}].
 */
export function templates() {
  return [
    {
      title: t("Web shop"),
      about: t("Two services by route, with cache-aside"),
      components: {
        a: ["clients"],
        b: ["balancer"],
        c: ["service", { name: t("catalogue") }],
        d: ["service", { name: t("checkout") }],
        e: ["cache"],
        f: ["store"],
      },
      arrows: "a>b b>c b>d c>e c>f d>f",
      finish: (diagram, { a, b, c, d }) => {
        const routed = rerouted(diagram, b, [
          { target: c, path: "/products" },
          { target: d, path: "/checkout" },
        ]);
        return update(routed, a, (users) => ({
          ...users,
          asks: users.asks.map((ask, index) => ({ ...ask, share: index ? 1 : 4 })),
        }));
      },
    },
    {
      title: t("Queue and workers"),
      about: t("An API that hands slow work to a queue"),
      components: {
        a: ["clients"],
        b: ["service", { name: t("API") }],
        c: ["queue"],
        d: ["service", { name: t("workers"), instances: 6, endpoints: [{ steps: [work(20)] }] }],
        e: ["store"],
      },
      arrows: "a>b b>c c>d d>e",
    },
    {
      title: t("Fan-out"),
      about: t("The slowest of three parallel calls decides"),
      components: {
        a: ["clients"],
        b: ["service", { name: t("search") }],
        c: ["service", { name: t("prices") }],
        d: ["service", { name: t("reviews") }],
        e: ["service", { name: t("stock") }],
      },
      arrows: "a>b b>c b>d b>e",
      finish: (diagram, { b }) => update(diagram, b, (service) => withParallelCalls(service, true)),
    },
    {
      title: t("Read replicas"),
      about: t("Reads spread over a primary and two replicas"),
      components: {
        a: ["clients"],
        b: ["balancer"],
        c: ["service"],
        d: ["store", { instances: 3, cores: 2, price: 0.18 }],
      },
      arrows: "a>b b>c c>d",
    },
    {
      title: t("Serverless API"),
      about: t("A function with cold starts and a concurrency limit"),
      components: { a: ["clients"], b: ["gateway"], c: ["function"], d: ["store"] },
      arrows: "a>b b>c c>d",
    },
    {
      title: t("Retries"),
      about: t("Pause the service: does it recover?"),
      components: {
        a: ["clients", { patience_ms: null }],
        b: [
          "service",
          { instances: 1, threads: null, backlog: null, endpoints: [{ steps: [work(3.5)] }] },
        ],
      },
      arrows: "a>b",
      finish: (diagram, { a, b }) => ({
        ...diagram,
        links: [{ source: a, target: b, timeout_ms: 500, tries: 3 }],
      }),
    },
  ];
}

/** The diagram of a template, without positions. `whole(parts)` fills in defaults. */
export function diagramOf({ components, arrows, finish = (diagram) => diagram }, whole) {
  const completed = (diagram) => ({ ...diagram, parts: whole(diagram.parts) });
  const placed = Object.values(components).reduce(
    (diagram, [kind, settings]) => add(diagram, { ...newComponent(kind), ...settings }),
    EMPTY,
  );
  const names = Object.fromEntries(
    Object.keys(components).map((key, index) => [key, placed.parts[index].name]),
  );
  const connected = arrows
    .split(" ")
    .reduce(
      (diagram, arrow) => completed(connect(diagram, ...arrow.split(">").map((key) => names[key]))),
      completed(placed),
    );
  const finished = completed(finish(connected, names));
  return withSizedDatabases(
    finished,
    finished.parts
      .filter(({ kind, instances }) => kind === "store" && instances === 1)
      .map(({ name }) => name),
  );
}
