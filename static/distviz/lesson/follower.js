// A follower's end of a lesson: the stage goes where the teacher's is, until its viewer breaks away.

import { AUTO, MAX } from "../trace/clock.js";
import { t } from "../lib/text.js";
import { TeachersClock, haste } from "./clock.js";
import { Passage } from "./passage.js";
import { recalled, remember } from "./memory.js";
import { now, pathOf } from "./shown.js";

const AGAIN_MS = 3000;
const TRIES = 5;
const SPREAD_MS = 600; // a class does not ask for a new page all at once
const NOTICED_MS = 1500; // a shorter loss is not worth a word

export class Follower {
  /** `lesson`: see lesson.js; `alone`: the viewer has broken away already. */
  constructor(lesson, code, alone) {
    Object.assign(this, { lesson, code, desk: lesson.desk });
    this.clock = new TeachersClock(this.desk.duration_ns);
    this.passage = new Passage(lesson.desk, lesson.acting, lesson.feeder);
    this.told = null;
    /** What was last put on this stage: the viewer may look elsewhere until the teacher does, too. */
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

  /** Say that one follows: at first, and whenever the connection is back. */
  again() {
    this.lesson.feeder.send({ do: "follow", lesson: this.code, tag: "lesson" });
  }

  /** The connection is lost. */
  lost() {
    this.lost_ms ??= this.lesson.feeder.socket.heard_ms || Date.now();
    this.passage.cancel(); // what was asked for is not answered any more
    if (this.lesson.state.peek().state !== "over") this.#say({ state: "lost" });
  }

  /** {state, age_ms, shown} of the teacher. */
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

  /** The server refused. Redis may be away; and after a restart it hears of the lesson a moment later. */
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

  /** The viewer has taken the stage in their own hands. */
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

  /** Show what the teacher shows, where that has changed. */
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

  /** To the run that the teacher shows: in place where it is of the same family, else by the address of the lesson. */
  async #go(stepped) {
    if (this.turning || (await this.passage.to(this.told, () => this.clock.at(now()), stepped))) return;
    this.turning ??= setTimeout(() => location.replace(`/follow/${this.code}/`), Math.random() * SPREAD_MS);
  }

  /** Once per animation frame: go as the teacher's clock does. */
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

  /** Leave the clock to the viewer. */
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

/** The lesson that this window follows: {lesson, alone}; null where there is none. `asked`: the code in the address. */
export function followedBefore(asked) {
  const kept = recalled();
  if (asked) return { lesson: asked, alone: false };
  if (kept?.role !== "follows") return null;
  return { lesson: kept.lesson, alone: kept.alone || kept.path !== location.pathname };
}
