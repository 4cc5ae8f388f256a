// The follower's side of a lesson: the stage mirrors the teacher's until the viewer takes control.

import { AUTO, MAX } from "../trace/clock.js";
import { t } from "../lib/text.js";
import { TeachersClock, haste } from "./clock.js";
import { Passage } from "./passage.js";
import { recalled, remember } from "./memory.js";
import { now, pathOf } from "./shown.js";

const AGAIN_MS = 3000;
const TRIES = 5;
const SPREAD_MS = 600; // jitter, so that a class does not request the new page all at once
const NOTICED_MS = 1500; // shorter disconnections are not reported

export class Follower {
  /** `lesson`: see lesson.js; `alone`: the viewer has already taken control. */
  constructor(lesson, code, alone) {
    Object.assign(this, { lesson, code, desk: lesson.desk });
    this.clock = new TeachersClock(this.desk.duration_ns);
    this.passage = new Passage(lesson.desk, lesson.acting, lesson.feeder);
    this.told = null;
    /** The state last applied to this stage. The viewer's own tab and selection stay until the teacher changes them. */
    this.put = {};
    this.tries = TRIES;
    this.lost_ms = null;
    this.turning = null;
    this.#say({ alone, state: "joining" });
    this.asked = requestAnimationFrame(() => this.#frame());
    this.again();
  }

  get alone() {
    return this.lesson.state.peek().alone;
  }

  stop() {
    cancelAnimationFrame(this.asked);
    clearTimeout(this.timer);
    this.lesson.feeder.send({ do: "leave" });
    this.#free();
  }

  /** Subscribes to the lesson, initially and after each reconnection. */
  again() {
    this.lesson.feeder.send({ do: "follow", lesson: this.code, tag: "lesson" });
  }

  /** Handles a lost connection. */
  lost() {
    this.lost_ms ??= this.lesson.feeder.socket.heard_ms || Date.now();
    this.passage.cancel(); // pending requests get no response
    if (this.lesson.state.peek().state !== "over") this.#say({ state: "lost" });
  }

  /** Handles an update from the teacher. */
  hear({ state, age_ms, shown }) {
    this.tries = TRIES;
    if (shown) {
      this.clock.hear(shown, age_ms, now());
      this.told = shown;
    }
    if (state === "over") this.#free();
    this.#say({ state });
    if (state === "over") return remember(null);
    const away_ms = this.lost_ms === null ? 0 : Date.now() - this.lost_ms;
    this.lost_ms = null;
    if (away_ms > NOTICED_MS && !this.alone) this.desk.toast(t("Reconnected to your teacher after {seconds} s offline.", { seconds: Math.round(away_ms / 1000) }));
    if (!this.alone) this.#look();
  }

  /** Handles an error response. Retries while Redis is unavailable, and after a restart, when the server learns of the lesson a moment
   *  later. */
  refused({ error, field }) {
    if (field === "" || (field === "lesson" && this.told && this.tries > 0)) {
      this.tries -= 1;
      this.#say({ state: "silent" });
      this.timer = setTimeout(() => this.again(), AGAIN_MS);
      return;
    }
    this.desk.toast(error, { bad: true });
    this.lesson.finish();
  }

  /** Stops following because the viewer has taken control. */
  breakAway() {
    if (this.alone || !this.told) return;
    this.#free();
    this.#say({ alone: true });
  }

  back() {
    this.put = {};
    this.#say({ alone: false });
    if (this.told) this.#look(true);
  }

  /** Applies whatever has changed in the teacher's view. */
  #look(stepped = false) {
    const { desk, told, put } = this;
    this.#go(stepped);
    const changed = (name) => JSON.stringify(told[name]) !== JSON.stringify(put[name]);
    if (changed("tab") && document.getElementById(`tab-${told.tab}`)) desk.tab.value = told.tab;
    if (changed("selection") || changed("why")) {
      this.lesson.pointed = told.selection;
      desk.select(told.selection, told.why);
    }
    this.put = told;
  }

  /** Switches to the teacher's run: in place if it is related to the current one, otherwise by loading the lesson's URL. */
  async #go(stepped) {
    if (this.turning || (await this.passage.to(this.told, () => this.clock.at(now()), stepped))) return;
    this.turning ??= setTimeout(() => location.replace(`/follow/${this.code}/`), Math.random() * SPREAD_MS);
  }

  /** Follows the teacher's clock; called once per animation frame. */
  #frame() {
    this.asked = requestAnimationFrame(() => this.#frame());
    if (this.alone || !this.told || this.lesson.state.peek().state === "over") return;
    const { desk, told } = this;
    const t_ns = this.clock.at(now());
    const before_ns = desk.clock.t_ns;
    desk.clock.speed = desk.speed.value = told.speed === "max" ? MAX : told.speed;
    if (told.speed === AUTO) desk.clock.stretches = this.clock.clock.stretches;
    const quicker = told.playing ? haste(this.clock.between(before_ns, t_ns)) : null;
    if (quicker === null && t_ns !== before_ns) {
      desk.clock.seek(t_ns);
      if (!told.playing) desk.settled.value += 1;
    }
    desk.clock.haste = quicker ?? 1;
    desk.clock.playing = told.playing && t_ns < desk.duration_ns;
  }

  /** Returns control of the clock to the viewer. */
  #free() {
    clearTimeout(this.turning);
    this.turning = null;
    this.passage.cancel();
    this.desk.clock.haste = 1;
    this.desk.findPace();
  }

  #say(changed) {
    const before = this.lesson.state.peek();
    const state = { role: "follows", lesson: this.code, state: "led", alone: false, ...(before?.role === "follows" ? before : {}), ...changed };
    this.lesson.state.value = state;
    remember({ role: "follows", lesson: this.code, alone: state.alone, path: this.told ? pathOf(this.told) : location.pathname });
  }
}

/** The lesson that this window follows, {lesson, alone}, or null. `urlCode`: the lesson code in the URL. */
export function followedBefore(asked) {
  const kept = recalled();
  if (asked) return { lesson: asked, alone: false };
  if (kept?.role !== "follows") return null;
  return { lesson: kept.lesson, alone: kept.alone || kept.path !== location.pathname };
}
