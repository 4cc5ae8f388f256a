// The arrows of a diagram: one for each pair of components of which the first calls the second.

/**
 * [{source, target, order, paths, weight, onMiss, cache, parallel, async}].
 * order: the position among the caller's calls, from 1, or null if it has no sequence of calls.
 *   Parallel calls share a number.
 * paths: the paths of a proxy's routes to the target. weight: the target's share of weighted
 *   routes, or null.
 * onMiss: called only after a miss of `cache`. async: the caller does not wait.
 *   In a `draft`, clients without requests call nothing.
 */
export function arrowsOf(parts, { draft = false } = {}) {
  const names = new Set(parts.map(({ name }) => name));
  const fallback = draft ? undefined : parts.find(({ kind }) => kind !== "clients")?.name;
  return parts.flatMap((part) => {
    const arrows = new Map();
    for (const { target, path, ...call } of callsOf(part, fallback)) {
      if (!names.has(target)) continue;
      if (!arrows.has(target))
        arrows.set(target, {
          source: part.name,
          target,
          order: null,
          paths: [],
          weight: null,
          onMiss: false,
          cache: null,
          parallel: false,
          async: false,
          ...call,
        });
      const arrow = arrows.get(target);
      arrow.onMiss &&= Boolean(call.onMiss);
      arrow.async &&= Boolean(call.async);
      if (path && !arrow.paths.includes(path)) arrow.paths.push(path);
    }
    return renumbered([...arrows.values()]);
  });
}

function callsOf(part, fallback) {
  if (part.kind === "clients")
    return part.asks?.length
      ? part.asks.map((ask) => ({ target: ask.part || fallback }))
      : [{ target: fallback }];
  if (part.routes?.length) return part.routes.map((route) => routeCall(route, part.routes));
  if (part.kind === "function") return stepCalls(part.steps ?? []);
  if (part.kind !== "service")
    return [
      {
        target: part.target,
        onMiss: part.kind === "cache",
        cache: part.kind === "cache" ? part.name : null,
      },
    ];
  const sequences = (part.endpoints ?? [])
    .map(({ steps = [] }) => stepCalls(steps))
    .sort((a, b) => b.length - a.length);
  // Numbers describe one sequence of calls: the longest.
  // Calls that only other endpoints make have none.
  return sequences.flatMap((calls, index) =>
    index ? calls.map((call) => ({ ...call, order: null })) : calls,
  );
}

function routeCall({ target, path = "" }, routes) {
  const rivals = routes.filter((route) => (route.path ?? "") === path);
  const sum = (some) => some.reduce((total, route) => total + (route.weight ?? 1), 0);
  const shared = rivals.some((route) => route.target !== target) && sum(rivals) > 0;
  return {
    target,
    path,
    weight: shared ? sum(rivals.filter((route) => route.target === target)) / sum(rivals) : null,
  };
}

/** The calls of a list of steps, numbered from `first`. */
function stepCalls(steps, first = 1) {
  const calls = [];
  const next = () => Math.max(first - 1, ...calls.map(({ order }) => order)) + 1;
  const add = (target, more) => calls.push({ target, order: next(), ...more });
  for (const step of steps) {
    if (step.do === "call" && step.cache) add(step.cache);
    if (step.do === "call")
      add(step.part, {
        onMiss: Boolean(step.cache) && step.endpoint !== "write",
        cache: step.cache || null,
        async: step.wait === false,
      });
    if (step.do === "saga") for (const { part } of step.steps ?? []) add(part);
    if (step.do === "publish")
      for (const target of step.way === "publish_first"
        ? [step.queue, step.part]
        : [step.part, step.queue])
        add(target);
    if (step.do !== "together") continue;
    const branches = (step.branches ?? [])
      .map((branch) => stepCalls(branch, next()))
      .filter((branch) => branch.length);
    calls.push(
      ...branches
        .flat()
        .map((call) => ({ ...call, parallel: call.parallel || branches.length > 1 })),
    );
  }
  return calls;
}

/**
 * Closes the gaps that repeated calls leave in the numbers.
 * A single number says nothing, and is dropped.
 */
function renumbered(arrows) {
  const orders = [...new Set(arrows.map(({ order }) => order).filter(Boolean))].sort(
    (a, b) => a - b,
  );
  return arrows.map((arrow) => ({
    ...arrow,
    order: arrow.order && orders.length > 1 ? orders.indexOf(arrow.order) + 1 : null,
  }));
}
