// Reads the finished and running task attempts of a MapReduce job from a frame.

/**
 * Parses an attempt id: "m3.1002" -> {kind: "map" | "reduce", task: "m3", nth: 2}.
 * `nth` counts the task's attempts under one master.
 */
export function parseAttempt(attempt) {
  const [task, number] = attempt.split(".");
  return { kind: task[0] === "m" ? "map" : "reduce", task, nth: Number(number) % 1000 };
}

/**
 * The active master of the highest epoch, else the most recently active one; undefined if the
 * frame has none.
 */
export function masterOf(nodes) {
  const masters = nodes
    .filter(({ role }) => role === "master")
    .sort((a, b) => b.fields.epoch - a.fields.epoch);
  return masters.find(({ fields, state }) => fields.active && state === "up") ?? masters[0];
}

/** The nodes without those that still have the state of an earlier job, such as crashed ones. */
function inLatestJob(nodes) {
  const latest = masterOf(nodes)?.fields.number;
  return nodes.filter(
    ({ role, fields }) => !((role === "master" ? fields.number : fields.job) < latest),
  );
}

/**
 * The latest job's finished attempts of all masters, oldest first: [{attempt, worker, since_ns,
 * until_ns, how}].
 */
export function endedOf(nodes) {
  return inLatestJob(nodes).flatMap(
    ({ role, fields }) => (role === "master" && fields.ended) || [],
  );
}

/**
 * The latest job's running attempts: [{attempt, worker, state: of the worker, phase, since_ns,
 * from_ns, until_ns, copied}].
 */
export function runningOf(nodes) {
  return inLatestJob(nodes).flatMap(({ id, role, state, fields }) =>
    role !== "worker"
      ? []
      : Object.entries(fields.running ?? {}).map(([attempt, progress]) => ({
          ...progress,
          attempt,
          worker: id,
          state,
        })),
  );
}

/** The crashes in the segments that are loaded, oldest first: [{worker, at_ns}]. */
export function crashesOf(store, nodes) {
  return store
    .segments()
    .flatMap(({ tables }) => tables.health ?? [])
    .filter(({ state }) => state === "down")
    .map(({ node, at_ns }) => ({ worker: nodes[node]?.id ?? node, at_ns }));
}

/**
 * The number of map tasks that the master still counts as done although their output is only on
 * crashed workers.
 */
export function undetectedLosses(nodes) {
  const { ended, phase, maps_done: counted } = masterOf(nodes).fields;
  if (!ended || phase === "done" || phase === "failed") return 0;
  const down = new Set(nodes.filter(({ state }) => state === "down").map(({ id }) => id));
  const done = ended.filter(
    ({ attempt, how }) => how === "done" && parseAttempt(attempt).kind === "map",
  );
  const tasks = (attempts) =>
    new Set(attempts.map(({ attempt }) => parseAttempt(attempt).task)).size;
  return Math.max(
    0,
    Math.min(counted, tasks(done)) - tasks(done.filter(({ worker }) => !down.has(worker))),
  );
}

/**
 * A Map from a node to one that it cannot reach. A broken link counts at the end that has more of
 * them, so that an isolated node does not mark all others, unless all need it: the master or the
 * file system. Workers never talk to the client.
 */
export function unreachableFrom(nodes, cut) {
  const broken = new Map();
  for (const id of cut.flat()) broken.set(id, (broken.get(id) ?? 0) + 1);
  const [client, fileSystem] = ["client", "file_system"].map(
    (wanted) => nodes.find(({ role }) => role === wanted)?.id,
  );
  const needed = [masterOf(nodes)?.id, fileSystem];
  return new Map(
    cut
      .filter(
        ([src, dst]) =>
          dst !== client && (needed.includes(dst) || broken.get(src) >= broken.get(dst)),
      )
      .reverse(),
  );
}

/**
 * When a running attempt expects to end; 0 if unknown.
 * While it reads a remote split, `until_ns` is only the end of the read.
 */
export function estimatedEnd({ state, phase, until_ns }) {
  return state === "up" && phase !== "read" ? until_ns : 0;
}

const SOON_NS = 5e9;

/** The start time of the job of these attempts; 0 if it started with the run. */
export function beginOf(attempts) {
  const since = attempts.reduce((least, attempt) => Math.min(least, attempt.since_ns), Infinity);
  return since < SOON_NS || since === Infinity ? 0 : since;
}

const STEPS = [1, 1.5, 2, 3, 4.5, 6, 9];

/**
 * The time range in ns that the chart shows after `t_ns`. It is rounded, so that it grows in steps.
 */
export function spanAt(t_ns) {
  const wanted = Math.max(10e9, t_ns * 1.12);
  const power = 10 ** Math.floor(Math.log10(wanted));
  return power * (STEPS.find((step) => step * power >= wanted) ?? 10);
}

/**
 * Assigns attempts to non-overlapping lines per worker and kind: {lines: Map from attempt to line,
 * most: {map, reduce}, the line counts}.
 */
export function linesOf(attempts) {
  const lines = new Map();
  const most = { map: 1, reduce: 1 };
  const free = new Map();
  for (const { attempt, worker, since_ns: since, until } of [...attempts].sort(
    (a, b) => a.since_ns - b.since_ns,
  )) {
    const { kind } = parseAttempt(attempt);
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

const STRAGGLER_FACTOR = 1.5;

/**
 * The attempts that were killed after they had run much longer than the completed ones.
 * `gone`: the workers that crashed or were lost.
 */
export function endedStragglersOf(ended, gone) {
  return stragglersOf(
    ended,
    ended.filter(({ how, worker }) => how === "killed" && !gone.has(worker)),
    0,
  );
}

/** The attempts that take, or will take, much longer than the completed ones of their kind. */
export function stragglersOf(ended, running, t_ns) {
  const late = new Set();
  for (const kind of ["map", "reduce"]) {
    const took = ended
      .filter(({ how, attempt }) => how === "done" && parseAttempt(attempt).kind === kind)
      .map(({ since_ns: since, until_ns: until }) => until - since);
    if (!took.length) continue;
    const mean = took.reduce((sum, duration) => sum + duration, 0) / took.length;
    for (const { attempt, since_ns: since, until_ns: until, phase } of running) {
      if (
        parseAttempt(attempt).kind === kind &&
        phase !== "copy" &&
        Math.max(t_ns, until) - since > STRAGGLER_FACTOR * mean
      )
        late.add(attempt);
    }
  }
  return late;
}
