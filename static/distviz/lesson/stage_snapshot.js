// The stage state that a teacher publishes to followers.
// simulator/runs/presentations/messages.py validates it.

import { pageOf } from "../sharing/link.js";
import { AUTO, MAX } from "../trace/clock.js";

const MAX_NODES = 100;
const MAX_STRETCHES = 64;

/** A monotonic clock that continues across reloads. */
export function now() {
  return performance.timeOrigin + performance.now();
}

/** The current state of the stage. A hidden window counts as paused. */
export function snapshotOf(desk) {
  const { clock } = desk;
  return {
    runs: desk.lanes.peek().map(({ run }) => run.id),
    comparison: desk.comparison.peek()?.id ?? null,
    t_ns: clock.t_ns,
    said_ms: now(),
    playing: clock.playing && !clock.waiting && !document.hidden,
    speed: clock.speed === MAX ? "max" : clock.speed,
    stretches: clock.speed === AUTO ? ahead(clock) : [],
    tab: desk.tab.peek(),
    selection: truncated(desk.selection.peek()),
    why: truncated(desk.why.peek()),
  };
}

/** A key of the state without its clock. A change in it triggers an update. */
export function viewKey({ runs, comparison, playing, speed, tab, selection, why }) {
  return JSON.stringify([runs, comparison, playing, speed, tab, selection, why]);
}

/** The path of the stage that shows this state. */
export function pathOf({ runs, comparison }) {
  return pageOf(runs[0], comparison);
}

function ahead({ stretches, t_ns }) {
  return stretches
    .filter(({ until_ns }) => until_ns > t_ns)
    .slice(0, MAX_STRETCHES)
    .map(({ until_ns, pace }) => [until_ns, pace]);
}

function truncated(selection) {
  return selection?.nodes
    ? { ...selection, nodes: selection.nodes.slice(0, MAX_NODES) }
    : selection;
}
