// The status line of a MapReduce job: failure, stall, stragglers and progress.

import { number, span } from "../../lib/format.js";
import { DEGRADED, HEALTHY, OUTAGE, byLane, cause, finding, named } from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { clusterFrame } from "../../trace/cluster.js";
import { endedOf, masterOf, parseAttempt, runningOf, stragglersOf } from "./tasks.js";

/** Tasks are assigned on heartbeats, so all workers may be idle for a few seconds. */
const IDLE_NS = 10e9;

/**
 * `findings` for stage/adapters.js.
 * A job is one long operation, so the usual progress check does not apply.
 */
export function findings({ frame: { t_ns, nodes, gauges }, faults }) {
  const master = masterOf(nodes);
  const { phase, active, maps, reduces } = master.fields;
  const outcome = nodes.find(({ role }) => role === "client")?.fields.outcome;
  const ended = endedOf(nodes);
  const failed = ended.filter(({ how }) => how === "failed").length;
  const failures =
    failed > 0 &&
    finding(
      DEGRADED,
      tn("{count} task attempt has failed", "{count} task attempts have failed", failed, {
        count: number(failed),
      }),
    );
  if (phase === "failed" || (!phase && outcome === "failed"))
    return [
      finding(OUTAGE, t("the master has aborted the job"), { label: t("Job failed") }),
      failures,
      ...faults,
    ];
  if (phase === "done" || (!phase && outcome === "done"))
    return [...faults, finding(HEALTHY, t("the job is done"))];
  if (master.state !== "up" || (!active && master.fields.epoch > 0))
    return [finding(OUTAGE, t("no master is active")), ...faults];
  const over = new Set(ended.map(({ attempt }) => attempt));
  const running = runningOf(nodes).filter(
    ({ state, attempt }) => state === "up" && !over.has(attempt),
  );
  const progress = {
    maps: number(maps),
    reduces: number(reduces),
    mapped: number(gauges.maps_done),
    reduced: number(gauges.reduces_done),
  };
  return [
    stall(nodes, phase, running, ended, t_ns),
    straggler(running, stragglersOf(ended, running, t_ns)),
    failures,
    ...workerFaults(nodes),
    ...faults,
    finding(
      HEALTHY,
      phase && gauges.maps_done >= 0
        ? t(
            "{mapped} of {maps} map tasks and {reduced} of {reduces} reduce tasks are done",
            progress,
          )
        : t("the job has not started yet"),
    ),
  ];
}

/** See stage/adapters.js. */
export function figures(lanes, t_ns) {
  return byLane(t("Completed tasks"), lanes, ({ store }) => {
    const { nodes, gauges } = clusterFrame(store, t_ns);
    const { fields } = masterOf(nodes);
    return t("{done} of {all}", {
      done: number(gauges.maps_done + gauges.reduces_done),
      all: number(fields.maps + fields.reduces),
    });
  });
}

function stall(nodes, phase, running, ended, t_ns) {
  if (!nodes.some(({ role, state }) => role === "worker" && state === "up"))
    return finding(OUTAGE, t("no worker is running"));
  const idle_ns =
    t_ns -
    Math.max(0, ...ended.filter(({ how }) => how === "done").map(({ until_ns }) => until_ns));
  const working = running.some(({ until_ns }) => until_ns > t_ns - IDLE_NS);
  return (
    Boolean(phase) &&
    !working &&
    idle_ns >= IDLE_NS &&
    finding(OUTAGE, t("the master has seen no task finish for {time}", { time: span(idle_ns) }), {
      label: t("No progress"),
    })
  );
}

function straggler(running, late) {
  const attempts = running
    .filter(({ attempt }) => late.has(attempt))
    .sort((a, b) => a.since_ns - b.since_ns);
  if (!attempts.length) return null;
  const { kind, task } = parseAttempt(attempts[0].attempt);
  const values = { task, worker: attempts[0].worker, count: number(attempts.length) };
  const fact =
    attempts.length > 1
      ? t(
          "{count} tasks are taking far longer than the others, including {task} on {worker}",
          values,
        )
      : kind === "map"
        ? t("map task {task} on {worker} is taking far longer than the others", values)
        : t("reduce task {task} on {worker} is taking far longer than the others", values);
  return finding(DEGRADED, fact, { label: t("Straggler") });
}

function workerFaults(nodes) {
  const some = (fits, words) => {
    const affected = nodes.filter(
      (node) => node.role === "worker" && node.state === "up" && fits(node.fields),
    );
    return affected.length > 0 && cause(words(affected.length, { nodes: named(affected) }));
  };
  return [
    some(
      ({ ailment }) => ailment === "fail",
      (_, values) => t("tasks fail on {nodes}", values),
    ),
    some(
      ({ ailment }) => ailment === "hang",
      (_, values) => t("tasks hang on {nodes}", values),
    ),
  ];
}
