// The follower's side of a lesson: the stage mirrors the teacher's until the viewer takes control.

import { AUTO, MAX } from "../trace/clock.js";
import { t } from "../lib/text.js";
import { LeaderClock, catchUpRate } from "./clock.js";
import { RunSwitch } from "./run_switch.js";
import { loadLesson, saveLesson } from "./storage.js";
import { now, pathOf } from "./stage_snapshot.js";

const RETRY_MS = 3000;
const MAX_RETRIES = 5;
const JITTER_MS = 600; // jitter, so that a class does not request the new page all at once
const REPORT_AFTER_MS = 1500; // shorter disconnections are not reported

export class Follower {
  /** `lesson`: see lesson.js; `alone`: the viewer has already taken control. */
  constructor(lesson, code, alone) {
    Object.assign(this, { lesson, code, desk: lesson.desk });
    this.clock = new LeaderClock(this.desk.duration_ns);
    this.runSwitch = new RunSwitch(lesson.desk, lesson.acting, lesson.feeder);
    this.leaderState = null;
    /**
     * The state last applied to this stage.
     * The viewer's own tab and selection stay until the teacher changes them.
     */
    this.applied = {};
    this.retriesLeft = MAX_RETRIES;
    this.lost_ms = null;
    this.navigationTimer = null;
    this.#setState({ alone, state: "joining" });
    this.frameId = requestAnimationFrame(() => this.#frame());
    this.reconnect();
  }

  get alone() {
    return this.lesson.state.peek().alone;
  }

  stop() {
    cancelAnimationFrame(this.frameId);
    clearTimeout(this.timer);
    this.lesson.feeder.send({ do: "leave" });
    this.#releaseClock();
  }

  /** Subscribes to the lesson, initially and after each reconnection. */
  reconnect() {
    this.lesson.feeder.send({ do: "follow", lesson: this.code, tag: "lesson" });
  }

  /** Handles a lost connection. */
  lost() {
    this.lost_ms ??= this.lesson.feeder.socket.heard_ms || Date.now();
    this.runSwitch.cancel(); // pending requests get no response
    if (this.lesson.state.peek().state !== "over") this.#setState({ state: "lost" });
  }

  /** Handles an update from the teacher. */
  receive({ state, age_ms, shown }) {
    this.retriesLeft = MAX_RETRIES;
    if (shown) {
      this.clock.receive(shown, age_ms, now());
      this.leaderState = shown;
    }
    if (state === "over") this.#releaseClock();
    this.#setState({ state });
    if (state === "over") return saveLesson(null);
    const away_ms = this.lost_ms === null ? 0 : Date.now() - this.lost_ms;
    this.lost_ms = null;
    if (away_ms > REPORT_AFTER_MS && !this.alone)
      this.desk.toast(
        t("Reconnected to your teacher after {seconds} s offline.", {
          seconds: Math.round(away_ms / 1000),
        }),
      );
    if (!this.alone) this.#applyView();
  }

  /**
   * Handles an error response. Retries while Redis is unavailable, and after a restart, when the
   * server learns of the lesson a moment later.
   */
  refused({ error, field }) {
    if (field === "" || (field === "lesson" && this.leaderState && this.retriesLeft > 0)) {
      this.retriesLeft -= 1;
      this.#setState({ state: "silent" });
      this.timer = setTimeout(() => this.reconnect(), RETRY_MS);
      return;
    }
    this.desk.toast(error, { bad: true });
    this.lesson.finish();
  }

  /** Stops following because the viewer has taken control. */
  detach() {
    if (this.alone || !this.leaderState) return;
    this.#releaseClock();
    this.#setState({ alone: true });
  }

  back() {
    this.applied = {};
    this.#setState({ alone: false });
    if (this.leaderState) this.#applyView(true);
  }

  /** Applies whatever has changed in the teacher's view. */
  #applyView(stepped = false) {
    const { desk, leaderState, applied } = this;
    this.#switchRun(stepped);
    const changed = (name) => JSON.stringify(leaderState[name]) !== JSON.stringify(applied[name]);
    if (changed("tab") && document.getElementById(`tab-${leaderState.tab}`))
      desk.tab.value = leaderState.tab;
    if (changed("selection") || changed("why")) {
      this.lesson.pointed = leaderState.selection;
      desk.select(leaderState.selection, leaderState.why);
    }
    this.applied = leaderState;
  }

  /**
   * Switches to the teacher's run: in place if it is related to the current one, otherwise by
   * loading the lesson's URL.
   */
  async #switchRun(stepped) {
    if (
      this.navigationTimer ||
      (await this.runSwitch.to(this.leaderState, () => this.clock.at(now()), stepped))
    )
      return;
    this.navigationTimer ??= setTimeout(
      () => location.replace(`/follow/${this.code}/`),
      Math.random() * JITTER_MS,
    );
  }

  /** Follows the teacher's clock; called once per animation frame. */
  #frame() {
    this.frameId = requestAnimationFrame(() => this.#frame());
    if (this.alone || !this.leaderState || this.lesson.state.peek().state === "over") return;
    const { desk, leaderState } = this;
    const t_ns = this.clock.at(now());
    const before_ns = desk.clock.t_ns;
    desk.clock.speed = desk.speed.value = leaderState.speed === "max" ? MAX : leaderState.speed;
    if (leaderState.speed === AUTO) desk.clock.stretches = this.clock.clock.stretches;
    const rate = leaderState.playing ? catchUpRate(this.clock.between(before_ns, t_ns)) : null;
    if (rate === null && t_ns !== before_ns) {
      desk.clock.seek(t_ns);
      if (!leaderState.playing) desk.settled.value += 1;
    }
    desk.clock.haste = rate ?? 1;
    desk.clock.playing = leaderState.playing && t_ns < desk.duration_ns;
  }

  /** Returns control of the clock to the viewer. */
  #releaseClock() {
    clearTimeout(this.navigationTimer);
    this.navigationTimer = null;
    this.runSwitch.cancel();
    this.desk.clock.haste = 1;
    this.desk.findPace();
  }

  #setState(changed) {
    const before = this.lesson.state.peek();
    const state = {
      role: "follows",
      lesson: this.code,
      state: "led",
      alone: false,
      ...(before?.role === "follows" ? before : {}),
      ...changed,
    };
    this.lesson.state.value = state;
    saveLesson({
      role: "follows",
      lesson: this.code,
      alone: state.alone,
      path: this.leaderState ? pathOf(this.leaderState) : location.pathname,
    });
  }
}

/**
 * The lesson that this window follows, {lesson, alone}, or null.
 * `urlCode`: the lesson code in the URL.
 */
export function restoreFollower(urlCode) {
  const saved = loadLesson();
  if (urlCode) return { lesson: urlCode, alone: false };
  if (saved?.role !== "follows") return null;
  return { lesson: saved.lesson, alone: saved.alone || saved.path !== location.pathname };
}
