// What people call the nodes and the pool of a load balancer. Traces and actions have only ids.
// A RUN has `names` if its viewer may see the user's own; see simulator/stage/run_names.py.

/** `node`: a server or a balancer of a frame. In a Deployment, server-3 is pod-3. */
export function nameOf({ id, pod, name }) {
  return name ?? (pod ? id.replace(/^server-/, "pod-") : id);
}

/** The same for an id in a text about all lanes. `system`: see `withNames`. */
export function nodeName(system, id) {
  return id && nameOf({ id, pod: system.hasPods, name: system.labels?.get(id) });
}

/**
 * `system` with the `labels` of the servers of `runs`, or of their stores. An id that is another
 * server in some of them has both names, as in simulator/scenarios/server_names.py.
 */
export function withNames(system, runs) {
  const lanes = runs.map(({ names }) => names?.servers ?? []);
  const labels = new Map();
  for (const index of new Set(lanes.flatMap((names) => [...names.keys()]))) {
    const id = `server-${index}`;
    const names = lanes.filter((lane) => index < lane.length).map((lane) => lane[index]);
    if (names.some(Boolean))
      labels.set(id, [...new Set(names.map((name) => name ?? id))].join(" / "));
  }
  return { ...system, labels };
}

/** The title of what is on the stage, after the name of its pool. */
export function headingOf(desk) {
  const [{ run }] = desk.lanes.peek();
  const title = desk.comparison?.peek()?.title || run.title;
  return run.names ? `${run.names.pool} · ${title}` : title;
}
