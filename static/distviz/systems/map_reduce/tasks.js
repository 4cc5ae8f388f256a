// The attempts of a MapReduce job as a frame has them: those that are over, and those that run.

/** How an attempt is called: "m3.1002" -> {kind: "map" | "reduce", task: "m3", nth: 2, its number among those of the task under one master}. */
export function nameOf(attempt) {
  const [task, number] = attempt.split(".");
  return { kind: task[0] === "m" ? "map" : "reduce", task, nth: Number(number) % 1000 };
}

/** The master in charge, else the one that was so last; undefined where the frame has none. */
export function masterOf(nodes) {
  const masters = nodes.filter(({ role }) => role === "master");
  return masters.find(({ fields, state }) => fields.active && state === "up") ?? masters.sort((a, b) => b.fields.epoch - a.fields.epoch)[0];
}

/** What became of attempts, by all masters: [{attempt, worker, since_ns, until_ns, how}], the oldest first. */
export function endedOf(nodes) {
  return nodes.flatMap(({ role, fields }) => (role === "master" && fields.ended) || []);
}

/** What runs: [{attempt, worker, state: of the worker, phase, since_ns, from_ns, until_ns, copied}]. */
export function runningOf(nodes) {
  return nodes.flatMap(({ id, role, state, fields }) => (role !== "worker" ? [] : Object.entries(fields.running ?? {}).map(([attempt, one]) => ({ ...one, attempt, worker: id, state }))));
}

const SOON_NS = 5e9;

/** When the job began to which these attempts belong; 0 for one that began with the run. */
export function beginOf(attempts) {
  const since = attempts.reduce((least, one) => Math.min(least, one.since_ns), Infinity);
  return since < SOON_NS || since === Infinity ? 0 : since;
}

const STEPS = [1, 1.5, 2, 3, 4.5, 6, 9];

/** How much time a chart shows when so much has passed, in ns: a round span, so that it grows in steps. */
export function spanAt(t_ns) {
  const wanted = Math.max(10e9, t_ns * 1.12);
  const power = 10 ** Math.floor(Math.log10(wanted));
  return power * (STEPS.find((step) => step * power >= wanted) ?? 10);
}

/** Which line of its kind each attempt takes on its worker, so that none covers another: Map of attempt -> line; and how many lines there are: {map, reduce}. */
export function linesOf(attempts) {
  const lines = new Map();
  const most = { map: 1, reduce: 1 };
  const free = new Map();
  for (const { attempt, worker, since_ns: since, until } of [...attempts].sort((a, b) => a.since_ns - b.since_ns)) {
    const { kind } = nameOf(attempt);
    const key = `${worker}/${kind}`;
    if (!free.has(key)) free.set(key, []);
    const ends = free.get(key);
    const found = ends.findIndex((end) => end <= since);
    const line = found < 0 ? ends.length : found;
    ends[line] = until;
    lines.set(attempt, line);
    most[kind] = Math.max(most[kind], ends.length);
  }
  return { lines, most };
}
