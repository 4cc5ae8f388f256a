// Follows the teacher to a related run (parent, branch or sibling) without a jump and without
// reloading the segments that they share.

import { lanesOf } from "../stage/stage_state.js";
import { NEWEST } from "../trace/decode.js";
import { pathOf } from "./stage_snapshot.js";

const NO_SEGMENT = 100000; // claims all segments, so that the server sends only the run's metadata

export class RunSwitch {
  constructor(desk, acting, feeder) {
    Object.assign(this, { desk, acting, feeder, pending: null });
  }

  /**
   * Switches to the runs in `shown` once they cover the time `at()`.
   * Resolves to false if they are unrelated. `stepped`: add a history entry.
   */
  async to(shown, at, stepped) {
    const path = pathOf(shown);
    if (this.pending?.path === path) return this.pending.done;
    this.cancel();
    if (path === this.acting.path) return true;
    const loaded = this.acting.sets.get(path);
    if (loaded) {
      this.acting.show(loaded, stepped);
      return true;
    }
    const pending = { path, shown, at, stepped, runs: new Map(), lanes: null };
    pending.done = new Promise((resolve) => (pending.resolve = resolve));
    this.pending = pending;
    for (const run of shown.runs)
      this.feeder.send({ do: "watch", run, have: NO_SEGMENT, v: NEWEST });
    return pending.done;
  }

  /** Handles a RUN message. */
  run(run) {
    const { pending, desk } = this;
    if (!pending || pending.lanes || !pending.shown.runs.includes(run.id)) return;
    pending.runs.set(run.id, run);
    if (pending.runs.size < pending.shown.runs.length) return;
    const before = desk.lanes.peek();
    const runs = pending.shown.runs.map((id) => pending.runs.get(id));
    const related =
      runs.length === before.length &&
      runs.every((target, index) => sharedSegments(target, before[index]) !== null);
    if (!related) return this.cancel(false);
    pending.lanes = lanesOf(runs, desk.system, (target, index) =>
      before[index].store.fork(sharedSegments(target, before[index])),
    );
    for (const lane of pending.lanes) this.feeder.watch(lane.run.id, lane.store);
    pending.resolve(true);
    this.stored();
  }

  /** Called when a segment arrives. */
  stored() {
    const { pending, desk } = this;
    if (!pending?.lanes?.every(({ store }) => store.has(store.shownAt(pending.at())))) return;
    const { id, ...before } = desk.comparison.peek() ?? {};
    const below = pending.lanes[0].run.parent === desk.lanes.peek()[0].run.id;
    const comparison = pending.shown.comparison && {
      ...before,
      id: pending.shown.comparison,
      parent: below ? id : null,
    };
    this.pending = null;
    this.acting.show({ lanes: pending.lanes, comparison }, pending.stepped);
  }

  /** Cancels the pending switch; `to` then resolves to `result`. */
  cancel(result = true) {
    const { pending } = this;
    this.pending = null;
    if (!pending) return;
    for (const run of pending.shown.runs) {
      this.feeder.unwatch(run);
      this.feeder.send({ do: "unwatch", run });
    }
    pending.resolve(result);
  }
}

/**
 * The number of leading segments that `run` shares with the lane's run (its parent, branch or
 * sibling), or null if they are unrelated.
 */
function sharedSegments(run, { run: other, store }) {
  const branched = [
    run.parent === other.id && run,
    other.parent === run.id && other,
    ...(run.parent && run.parent === other.parent ? [run, other] : []),
  ].filter(Boolean);
  if (branched.length === 0) return null;
  return Math.min(
    ...branched.map(({ older, branch_at_ns }) => (older ? 0 : store.numberAt(branch_at_ns))),
  );
}
