// The tests of one command on the stage: which is shown, following a live one, and what an
// action does to it.
// This is `desk.local`, and it stands in for Acting (stage/branching.js).

import { batch, computed, signal } from "../lib/html.js";
import { t } from "../lib/text.js";
import { Refusal } from "../lib/rest.js";
import { actionAt, barred } from "../stage/actions.js";
import { openMenu } from "../stage/commands.js";
import { lanesOf } from "../stage/stage_state.js";
import { endedText } from "./feed.js";
import { Strip } from "./strip.js";

// the cursor's distance from the end when a segment has just come, so that it need not
// wait for the next
const RESERVE_WINDOWS = 1.5;
const MAX_BEHIND_NS = 1e9; // further behind, the cursor jumps instead of hurrying

export const runIdOf = ({ number, view }) => `${number}/${view}`;

export class LocalTests {
  Strip = Strip;
  /** Whether the cursor follows the present of a live test. */
  following = signal(false);
  /** Whether a request to run again or to keep a branch is under way. */
  busy = signal(false);
  /** null, or the test to show once it can be: {number, then()}. */
  #wanted = null;
  #updating = false;
  #outdated = false;

  constructor(feed, test) {
    this.feed = feed;
    /** The TEST on the stage; see feed.js. */
    this.test = signal(test);
    this.newest = feed.tests.peek().at(-1).number;
  }

  attach(desk) {
    this.desk = desk;
    return this;
  }

  /** Call this once the stage is built. */
  begin(follow) {
    this.desk.touched = () => {
      this.following.value = false;
      this.desk.clock.haste = 1;
    };
    if (follow && this.isLive) this.goLive();
    // the stage updates the URL only when the cursor moves
    const place = computed(() => `${this.test.value.number} ${this.following.value}`);
    place.subscribe(() => history.replaceState({}, "", this.desk.address()));
    this.feed.tests.subscribe(() => queueMicrotask(() => this.#update()));
  }

  get isLive() {
    const { view, phase } = this.test.value;
    return view === "live" && phase !== "finished" && !this.feed.ended;
  }

  goLive() {
    this.desk.setSpeed(1);
    this.desk.play();
    this.following.value = true;
    this.#keepUp();
  }

  /**
   * Why no action is possible, or "". In real time that depends on the present, not on the cursor.
   */
  barred() {
    const { deterministic, repeatable, phase } = this.test.value;
    if (this.feed.ended) return endedText();
    if (deterministic)
      return repeatable
        ? this.desk.kernel.barred(this.desk)
        : t("Only a repeatable test of a deterministic program has branches.");
    if (phase === "setup") return t("Faults can be injected once all nodes have answered init.");
    if (phase === "finished") return t("This test is over, so no more faults can be injected.");
    return phase === "load"
      ? ""
      : t("The load has ended. Faults can be injected only while the clients send requests.");
  }

  /** Replaces the help's sentence on branches, or is undefined. */
  help() {
    return this.test.value.deterministic
      ? undefined
      : t(
          "A fault is injected into the running test at once, wherever the cursor is. It cannot be undone.",
        );
  }

  /** The stage's commands, [key, keys, title, run, reason], adapted to this page. */
  commands(usual) {
    const again = [
      "again",
      [],
      t("Run again with the same faults"),
      () => this.runAgain(),
      this.isLive ? t("This test has not finished.") : "",
    ];
    if (this.test.peek().deterministic) return [...usual, again];
    return [
      ...usual.filter(([key]) => key !== "act" && key !== "parent"),
      again,
      ["act", ["B"], t("Inject a fault…"), () => openMenu(this.desk)],
      [
        "live",
        ["Shift+End"],
        t("Back to live"),
        () => this.goLive(),
        this.isLive ? "" : t("No test is running."),
      ],
    ];
  }

  /** Injects a fault now, or branches at the cursor. */
  act({ kind, target = "", params = {} }) {
    const { desk } = this;
    const reason = desk.acting.peek()
      ? t("The previous action is still being processed.")
      : barred(desk);
    if (reason) return desk.toast(reason, { bad: true });
    const action = { kind, target, params };
    return this.test.peek().deterministic ? this.#branch(action) : this.#inject(action);
  }

  cancel() {
    this.#wanted = this.desk.acting.value = null;
  }

  toParent() {
    this.desk.undone();
    this.show(this.test.peek().parent);
  }

  /** Puts test `number` on the stage as soon as it can be shown, and then calls `then`. */
  show(number, then = () => {}) {
    this.#wanted = { number, then };
    this.#update();
  }

  async runAgain() {
    if (this.busy.peek()) return;
    this.busy.value = true;
    const response = await this.#post("again");
    if (response) this.show(response.test, () => this.#fromStart());
    else this.busy.value = false;
  }

  /** Saves the branch in the store. */
  async keep() {
    this.busy.value = true;
    await this.#post("keep");
    this.busy.value = false;
  }

  async #inject(action) {
    const { desk } = this;
    const response = await this.#post("fault", { ...action, at_ns: 0 });
    if (!response) return;
    const done = actionAt(desk.system, { ...action, at_ns: response.at_ns }, desk.duration_ns);
    if (this.following.peek()) return desk.toast(done);
    const also = { title: t("Back to live"), run: () => this.isLive && this.goLive() };
    desk.toast(
      t("{action}. The fault was injected now, not at the moment that you are looking at.", {
        action: done,
      }),
      { also },
    );
  }

  async #branch(action) {
    const { desk } = this;
    // as in stage/branching.js
    const at_ns = Math.min(Math.floor(desk.cursor.peek() / 1e3) * 1e3, desk.duration_ns - 1);
    const acting = (desk.acting.value = { at_ns, action });
    const parent = this.test.peek().number;
    const response = await this.#post("branch", { ...action, at_ns });
    if (desk.acting.peek() !== acting) return;
    if (!response) return this.cancel();
    this.show(response.test, () => {
      if (!isCalm()) desk.play();
      desk.toast(actionAt(desk.system, { ...action, at_ns }, desk.duration_ns), {
        undo: () => this.show(parent),
      });
    });
  }

  /** Resolves to the response, or to null after showing the refusal. */
  #post(verb, body = {}) {
    return this.feed
      .ask("POST", `${this.test.peek().number}/${verb}`, body)
      .catch((error) => this.#report(error));
  }

  #report(error) {
    if (!(error instanceof Refusal)) throw error;
    this.desk.toast(error.message, { bad: true });
    return null;
  }

  #fromStart() {
    const { desk } = this;
    const breach = desk.lanes.peek()[0].run.summary?.breaches?.[0];
    desk.select(null);
    desk.pause();
    desk.seek(breach?.at_ns ?? 0);
    if (this.isLive) this.goLive();
    else if (!breach && !isCalm()) desk.play();
  }

  /** Brings the stage up to date. Changes that come meanwhile are handled afterwards. */
  async #update() {
    this.#outdated = true;
    if (this.#updating) return;
    this.#updating = true;
    try {
      while (this.#outdated) {
        this.#outdated = false;
        await this.#showWanted().catch((error) => this.#report(error));
        await this.#refresh().catch((error) => this.#report(error));
      }
    } finally {
      this.#updating = false;
    }
  }

  async #showWanted() {
    const tests = this.feed.tests.peek();
    // as with --test-count
    const next = tests.findLast(({ number, parent }) => number > this.newest && !parent);
    if (next && !this.#wanted && this.test.peek().number === this.newest)
      this.#wanted = { number: next.number, then: () => this.#fromStart() };
    this.newest = tests.at(-1).number;
    const wanted = this.#wanted;
    const test = tests.find(({ number }) => number === wanted?.number);
    if (!wanted || wanted.number > this.newest || (test && !test.view && test.phase !== "finished"))
      return;
    try {
      if (!test?.view)
        throw new Refusal(test?.error ?? t("This test is no longer available in this page."));
      const lanes = await this.#load(test);
      if (this.#wanted !== wanted) return;
      this.#enter(test, lanes);
    } finally {
      if (this.#wanted === wanted) this.cancel();
      this.busy.value = false;
    }
    wanted.then();
  }

  /**
   * Loads the new segments of the test on the stage, or replaces its live run with
   * the finished one.
   */
  async #refresh() {
    const { desk } = this;
    const shown = this.test.peek();
    const test = this.feed.tests.peek().find(({ number }) => number === shown.number);
    if (!test) return;
    if (test.view !== shown.view) {
      this.#enter(test, await this.#load(test));
      return desk.touched();
    }
    const [lane] = desk.lanes.peek();
    const { duration_ns = lane.run.duration_ns } = test;
    const store =
      duration_ns === lane.store.duration_ns
        ? lane.store
        : Object.assign(lane.store.fork(Infinity), { duration_ns });
    await this.feed.fill(lane.run.id, store, test.segments);
    const actions =
      test.view === "live"
        ? store.segments().flatMap(({ tables }) => tables.actions.filter(({ by }) => !by))
        : lane.run.actions;
    this.#enter(test, [{ ...lane, store, run: { ...lane.run, duration_ns, actions } }]);
    // playback has caught up
    if (this.isLive && desk.clock.waiting && !this.following.peek()) this.goLive();
    else if (this.following.peek()) this.#keepUp();
  }

  async #load(test) {
    const { runs, reports } = await this.feed.data(runIdOf(test));
    Object.assign(this.desk.reports.given, reports);
    const lanes = lanesOf(runs, this.desk.system);
    await this.feed.fill(runs[0].id, lanes[0].store, test.segments);
    return lanes;
  }

  #enter(test, [lane]) {
    const { desk } = this;
    const { run, store } = lane;
    const [before] = desk.lanes.peek();
    batch(() => {
      this.test.value = test;
      if (run.duration_ns !== desk.duration_ns) desk.setDuration(run.duration_ns);
      if (store !== before.store || run.actions.length !== before.run.actions.length)
        desk.lanes.value = [lane];
      if (run.id !== before.run.id) desk.why.value = null;
    });
    desk.findPace();
    if (store.entries.size === store.count && test.view === "finished")
      performance.mark("whole run");
  }

  /** Keeps the cursor a little behind the last segment. */
  #keepUp() {
    const { clock, lanes } = this.desk;
    const [{ store }] = lanes.peek();
    const behind_ns =
      Math.max(0, store.heldUntil(0) - RESERVE_WINDOWS * store.window_ns) - clock.t_ns;
    const jumps = behind_ns > MAX_BEHIND_NS || clock.t_ns > store.heldUntil(0);
    if (jumps) clock.seek(clock.t_ns + behind_ns);
    clock.haste = jumps ? 1 : Math.max(0.7, 1 + behind_ns / MAX_BEHIND_NS);
  }
}

function isCalm() {
  return matchMedia("(prefers-reduced-motion: reduce)").matches;
}
