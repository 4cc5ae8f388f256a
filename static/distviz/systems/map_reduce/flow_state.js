// The map tasks, reducers and output files of a job at one instant: their state from the frame,
// their records from the `display` table.

import { number } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";
import { parseAttempt } from "./tasks.js";

/** A key is hot if it has half of the records of a reducer that has this many times the mean. */
const SKEW = 1.5;

/**
 * {job, maps, reducers, transfers, failures}. A task is {name, tone: "idle" | "running" | "done" |
 * "warn" | "bad", status: its state in words, longest first, worker}, with its samples; see
 * simulator/systems/map_reduce/data_flow.py.
 * `attempts`: {ended, running, late: the Set of stragglers, lost: the workers marked as lost}.
 */
export function flowState(nodes, samples, attempts) {
  const { job, combiner, splits, reducers: count } = samples.get("job");
  const of = attemptsByTask(attempts);
  const reducers = Array.from({ length: count }, (_, part) =>
    reducerOf(part, of(`r${part}`), samples),
  );
  const active = new Map(
    reducers
      .filter(({ attempt }) => attempt?.state === "up")
      .map((reducer) => [reducer.attempt.attempt, reducer]),
  );
  const fetches = (kind) =>
    [...samples].flatMap(([key, value]) => {
      const [name, attempt, split] = key.split("/");
      return name === kind && active.has(attempt)
        ? [{ ...value, split: Number(split), part: active.get(attempt).part }]
        : [];
    });
  const failures = fetches("failure");
  const context = {
    ...attempts,
    nodes,
    splits,
    failures,
    finished: reducers.every(({ output }) => output),
  };
  const mean = reducers.reduce((sum, { input }) => sum + (input?.records ?? 0), 0) / count;
  const maps = Array.from({ length: splits }, (_, split) => {
    const task = {
      name: `m${split}`,
      split,
      input: samples.get(`input/${split}`),
      crash: samples.get(`crash/${split}`),
      output: samples.get(`map/${split}`),
    };
    return { ...task, ...mapStatus(task, of(task.name), context) };
  });
  const sending = ({ source, split, part }) =>
    nodes.some(({ id, state }) => id === source && state === "up") &&
    !failures.some(
      (failure) => failure.split === split && failure.part === part && failure.source === source,
    );
  return {
    job,
    combiner,
    maps,
    failures,
    transfers: fetches("fetch").filter(sending),
    reducers: reducers.map((reducer) => ({ ...reducer, ...reduceStatus(reducer, mean, context) })),
  };
}

/** A function from a task's name to its {ended, running} attempts. */
function attemptsByTask(attempts) {
  const byTask = new Map();
  const of = (name) => byTask.get(name) ?? byTask.set(name, { ended: [], running: [] }).get(name);
  for (const list of ["ended", "running"])
    for (const found of attempts[list]) of(parseAttempt(found.attempt).task)[list].push(found);
  return of;
}

/** A reducer is shown with the attempt that has completed, or else with the oldest one that can. */
function reducerOf(part, { ended, running }, samples) {
  const alive = running
    .filter(({ state }) => state !== "down" && state !== "removed")
    .sort((a, b) => a.since_ns - b.since_ns);
  const attempt = ended.find(({ how }) => how === "done") ?? alive[0] ?? running[0] ?? ended.at(-1);
  const usable = attempt && (attempt.how === "done" || alive.includes(attempt));
  return {
    name: `r${part}`,
    part,
    attempt,
    usable,
    worker: attempt?.worker,
    output: samples.get(`output/${part}`),
    input: usable ? samples.get(`reduce/${attempt.attempt}`) : undefined,
  };
}

function mapStatus(
  { split, crash, output },
  { ended, running },
  { nodes, late, failures, finished },
) {
  const done = ended.findLast(({ how }) => how === "done");
  const alive = running
    .filter(({ state }) => state === "up" || state === "paused")
    .sort((a, b) => a.since_ns - b.since_ns);
  const holders = nodes.filter(
    ({ fields, state }) =>
      state !== "down" && state !== "removed" && fields.outputs?.includes(split),
  );
  const failed = ended.filter(({ how }) => how === "failed");
  const worker = (alive[0] ?? done ?? running[0] ?? failed.at(-1))?.worker;
  if (output && !alive.length && (holders.length || finished)) {
    const holder = holders.some(({ id }) => id === worker) ? worker : (holders[0]?.id ?? worker);
    const unreachable = failures.some(
      (failure) => failure.split === split && failure.source === holder,
    );
    if (unreachable)
      return status(
        "bad",
        holder,
        t("unreachable on {worker}", { worker: holder }),
        t("unreachable"),
      );
    return {
      ...status("done", holder, t("done on {worker}", { worker: holder }), t("done")),
      hasOutput: true,
    };
  }
  if (failed.length && !done) return status("bad", worker, ...crashTexts(failed.length, crash));
  if (alive[0]?.state === "paused")
    return status("warn", worker, t("paused on {worker}", { worker }), t("paused"));
  if (alive.length && late.has(alive[0].attempt))
    return status("warn", worker, t("straggler on {worker}", { worker }), t("straggler"));
  if (alive.length && done)
    return status("warn", worker, t("re-executing on {worker}", { worker }), t("re-executing"));
  if (alive.length)
    return status("running", worker, t("running on {worker}", { worker }), t("running"));
  if (output)
    return status(
      "bad",
      worker,
      ...(worker ? [t("output lost with {worker}", { worker })] : []),
      t("output lost"),
    );
  return running.length
    ? status("bad", worker, t("lost with {worker}", { worker }), t("lost"))
    : status("idle", undefined, t("queued"));
}

function crashTexts(count, crash) {
  const values = { count: number(count), record: crash && number(crash.record) };
  const short = tn("{count} attempt failed", "{count} attempts failed", count, values);
  return [...(crash ? [t("crashed {count}× on record {record}", values)] : []), short, t("failed")];
}

function reduceStatus(
  { part, attempt, usable, worker, input, output },
  mean,
  { late, lost, splits, failures },
) {
  if (!attempt)
    return output ? status("done", worker, t("done")) : status("idle", worker, t("not started"));
  if (attempt.how === "done" || (output && !usable))
    return status("done", worker, t("done on {worker}", { worker }), t("done"));
  if (attempt.how === "killed") return status("idle", worker, t("killed"));
  if (attempt.how === "failed")
    return status("bad", worker, t("failed on {worker}", { worker }), t("failed"));
  if (!usable) return status("bad", worker, t("lost with {worker}", { worker }), t("lost"));
  if (attempt.state === "paused")
    return status("warn", worker, t("paused on {worker}", { worker }), t("paused"));
  const failure = failures.find((candidate) => candidate.part === part);
  if (failure) {
    const values = { task: `m${failure.split}`, worker: failure.source };
    return status(
      "bad",
      worker,
      t("cannot fetch {task} from {worker}", values),
      t("cannot fetch from {worker}", values),
      t("cannot fetch {task}", values),
      t("blocked"),
    );
  }
  if (late.has(attempt.attempt)) {
    const hot = input?.records > SKEW * mean && 2 * input.groups[0].records > input.records;
    const values = { worker, key: hot && `“${input.groups[0].key}”` };
    return status(
      "warn",
      worker,
      ...(hot
        ? [t("straggler: hot key {key}", values), t("hot key {key}", values)]
        : [t("straggler on {worker}", values)]),
      t("straggler"),
    );
  }
  if (lost.includes(worker))
    return status("warn", worker, t("{worker} is marked as lost", { worker }), t("lost"));
  if (attempt.phase !== "copy")
    return status("running", worker, t("reducing on {worker}", { worker }), t("reducing"));
  const values = { done: number(input?.splits.length ?? 0), all: number(splits) };
  return status(
    "running",
    worker,
    t("fetched {done} of {all} partitions", values),
    t("fetched {done} of {all}", values),
    t("{done} of {all}", values),
  );
}

function status(tone, worker, ...texts) {
  return { tone, worker, status: texts };
}
