// Follows the teacher to a related run (parent, branch or sibling) without a jump and without reloading the segments that they share.

import { lanesOf } from "../stage/stage_state.js";
import { NEWEST } from "../trace/decode.js";
import { pathOf } from "./shown.js";

const NO_SEGMENT = 100000; // claims all segments, so that the server sends only the run's metadata

export class Passage {
  constructor(desk, acting, feeder) {
    Object.assign(this, { desk, acting, feeder, coming: null });
  }

  /** Switches to the runs in `shown` once they cover the time `at()`. Resolves to false if they are unrelated. `stepped`: add a history
   *  entry. */
  async to(shown, at, stepped) {
    const path = pathOf(shown);
    if (this.coming?.path === path) return this.coming.found;
    this.cancel();
    if (path === this.acting.path) return true;
    const held = this.acting.sets.get(path);
    if (held) {
      this.acting.show(held, stepped);
      return true;
    }
    const coming = { path, shown, at, stepped, runs: new Map(), lanes: null };
    coming.found = new Promise((answer) => (coming.answer = answer));
    this.coming = coming;
    for (const run of shown.runs) this.feeder.send({ do: "watch", run, have: NO_SEGMENT, v: NEWEST });
    return coming.found;
  }

  /** Handles a RUN message. */
  run(run) {
    const { coming, desk } = this;
    if (!coming || coming.lanes || !coming.shown.runs.includes(run.id)) return;
    coming.runs.set(run.id, run);
    if (coming.runs.size < coming.shown.runs.length) return;
    const before = desk.lanes.peek();
    const runs = coming.shown.runs.map((id) => coming.runs.get(id));
    const related = runs.length === before.length && runs.every((target, index) => shared(target, before[index]) !== null);
    if (!related) return this.cancel(false);
    coming.lanes = lanesOf(runs, desk.system, (target, index) => before[index].store.fork(shared(target, before[index])));
    for (const lane of coming.lanes) this.feeder.watch(lane.run.id, lane.store);
    coming.answer(true);
    this.stored();
  }

  /** Called when a segment arrives. */
  stored() {
    const { coming, desk } = this;
    if (!coming?.lanes?.every(({ store }) => store.has(store.shownAt(coming.at())))) return;
    const { id, ...before } = desk.comparison.peek() ?? {};
    const below = coming.lanes[0].run.parent === desk.lanes.peek()[0].run.id;
    const comparison = coming.shown.comparison && { ...before, id: coming.shown.comparison, parent: below ? id : null };
    this.coming = null;
    this.acting.show({ lanes: coming.lanes, comparison }, coming.stepped);
  }

  /** Cancels the pending switch; `to` then resolves to `result`. */
  cancel(answer = true) {
    const { coming } = this;
    this.coming = null;
    if (!coming) return;
    for (const run of coming.shown.runs) {
      this.feeder.unwatch(run);
      this.feeder.send({ do: "unwatch", run });
    }
    coming.answer(answer);
  }
}

/** The number of leading segments that `run` shares with the lane's run (its parent, branch or sibling), or null if they are unrelated. */
function shared(run, { run: other, store }) {
  const branched = [run.parent === other.id && run, other.parent === run.id && other, ...(run.parent && run.parent === other.parent ? [run, other] : [])].filter(Boolean);
  if (branched.length === 0) return null;
  return Math.min(...branched.map(({ older, branch_at_ns }) => (older ? 0 : store.numberAt(branch_at_ns))));
}
