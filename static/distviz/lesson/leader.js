// The teacher's side of a lesson: publishes the stage's state when it changes, and periodically as a heartbeat.

import { askSure } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { apiOf, seenBy, show } from "../sharing/link.js";
import { TeachersClock } from "./clock.js";
import { recalled, remember } from "./memory.js";
import { looks, now, pathOf, shownBy } from "./shown.js";

const LOOK_MS = 120;
const AGAIN_MS = 3000;
const ANSWER_MS = 5000; // an unacknowledged update is resent after this time
const LATE_S = 0.06;
const OVER = ["lesson", "key"]; // error fields that end the lesson
const KEPT_MS = 600000; // the server's TTL for a lesson without updates

export class Leader {
  /** `lesson`: see lesson.js; `saved`: the lesson state in this window's session storage, or null for a new lesson. */
  constructor(lesson, kept) {
    Object.assign(this, { lesson, desk: lesson.desk, window: `${Math.random()}`, take: kept !== null, heard_ms: kept?.heard_ms ?? now() });
    this.code = kept?.lesson ?? "";
    this.key = kept?.key ?? "";
    this.number = 0;
    /** API URLs of the runs that this lesson made unlisted. */
    this.opened = kept?.opened ?? [];
    this.said = null;
    this.asked_ms = -Infinity;
    this.answered = true;
    this.mirror = new TeachersClock(this.desk.duration_ns);
    this.timer = setInterval(() => this.#look(), LOOK_MS);
    this.look = () => this.#look();
    document.addEventListener("visibilitychange", this.look);
    if (kept?.playing && performance.getEntriesByType("navigation")[0]?.type === "reload") this.desk.play();
  }

  stop() {
    clearInterval(this.timer);
    document.removeEventListener("visibilitychange", this.look);
  }

  /** Publishes the state without delay, after a reconnection or when this window takes the lead again. */
  again({ take = false } = {}) {
    this.take ||= take;
    this.answered = true;
    this.asked_ms = -Infinity;
  }

  /** Handles a lost connection. */
  lost() {
    this.lesson.state.value = { ...this.lesson.state.peek(), trouble: t("Connection lost. Your class continues without you, and you will lead again as soon as you reconnect.") };
  }

  end() {
    this.#inherit();
    return this.lesson.feeder.send({ do: "end", lesson: this.code, key: this.key, tag: "lesson" });
  }

  /** Handles the server's acknowledgement. */
  led({ lesson, key, followers }) {
    const fresh = !this.code;
    Object.assign(this, { code: lesson, key, take: false, answered: true, heard_ms: now() });
    const state = { role: "leads", lesson, followers, trouble: this.trouble };
    if (JSON.stringify(state) !== JSON.stringify(this.lesson.state.peek())) this.lesson.state.value = state;
    this.#inherit();
    this.#remember();
    if (fresh) this.desk.dialog.value = "lesson";
  }

  /** Handles an error response, which may end the lesson in this window. */
  refused({ error, field }) {
    this.answered = true;
    const elsewhere = field === "window";
    if (!this.code || OVER.includes(field)) {
      this.lesson.finish();
      return this.desk.toast(error, { bad: true });
    }
    this.lesson.state.value = { ...this.lesson.state.peek(), trouble: error, elsewhere };
  }

  #look() {
    const { state, feeder } = this.lesson;
    if (state.peek().elsewhere && !this.take) return;
    const time_ms = now();
    // a closing page reports at once that it is paused
    if (!this.answered && !document.hidden && time_ms - this.asked_ms < ANSWER_MS) return;
    if (time_ms - this.heard_ms > KEPT_MS) return this.refused({ error: t("The lesson ended because you were away for too long."), field: "lesson" });
    const shown = this.#readable();
    if (!shown) return;
    const news = !this.said || looks(shown) !== looks(this.said) || this.#astray(shown);
    if (!news && time_ms - this.asked_ms < AGAIN_MS) return;
    const number = news ? Math.max(this.number + 1, Math.round(time_ms)) : this.number; // monotonic across reloads
    const sent = feeder.send({ do: "lead", lesson: this.code, key: this.key, window: this.window, take: this.take, number, shown, tag: "lead" });
    if (!sent) return;
    Object.assign(this, { number, said: shown, asked_ms: time_ms, answered: false });
    this.mirror = new TeachersClock(this.desk.duration_ns);
    this.mirror.hear(shown, 0, shown.said_ms);
  }

  /** Whether followers, who extrapolate from the last update, have drifted from this stage. */
  #astray(shown) {
    const expected_ns = this.mirror.at(shown.said_ms);
    return shown.playing ? Math.abs(this.mirror.between(expected_ns, shown.t_ns)) > LATE_S : expected_ns !== shown.t_ns;
  }

  /** The state to publish. While the run is private, that is the previous state, paused, or null if there is none. */
  #readable() {
    const shown = shownBy(this.desk);
    if (!isPrivate(this.desk)) return shown;
    const path = pathOf(shown);
    if (this.opening !== path) {
      this.opening = path;
      this.open().then((open) => open || this.#declined());
    }
    return this.said && { ...this.said, t_ns: this.mirror.at(shown.said_ms), said_ms: shown.said_ms, playing: false };
  }

  /** The run stays private: a new lesson is cancelled, and a running one keeps its previous state. */
  #declined() {
    if (!this.code) return this.lesson.finish();
    this.lesson.state.value = { ...this.lesson.state.peek(), trouble: this.trouble };
  }

  get trouble() {
    return isPrivate(this.desk) ? t("Your class cannot see this run because it is still private.") : "";
  }

  /** Makes the run or comparison unlisted, after the usual confirmation. Resolves to whether it is readable by link. */
  async open() {
    if (!isPrivate(this.desk)) return true;
    const url = apiOf(this.desk);
    const open = await show(this.desk, "unlisted");
    if (open) this.opened.push(url);
    return open;
  }

  /** A branch inherits its parent's visibility, so it joins `opened` too. */
  #inherit() {
    const [{ run }] = this.desk.lanes.peek();
    const comparison = this.desk.comparison.peek();
    const before = comparison ? `/api/comparisons/${comparison.parent}/` : `/api/runs/${run.parent}/`;
    const url = apiOf(this.desk);
    if (run.mine && this.opened.includes(before) && !this.opened.includes(url)) this.opened.push(url);
  }

  /** Makes everything private again that this lesson made unlisted. */
  async close() {
    try {
      for (const url of this.opened) await askSure("PATCH", url, { visibility: "private" });
      if (this.opened.includes(apiOf(this.desk))) seenBy(this.desk, "private");
    } catch (error) {
      if (error.field === undefined) throw error;
      this.desk.toast(error.message, { bad: true });
    }
  }

  #remember() {
    const { code, key, opened, heard_ms } = this;
    remember({ role: "leads", lesson: code, key, opened, heard_ms, playing: this.desk.playing.peek() });
  }
}

/** The saved state of the lesson that this window leads, or null. */
export function ledBefore() {
  const kept = recalled();
  return kept?.role === "leads" ? kept : null;
}

function isPrivate(desk) {
  return desk.lanes.peek().some(({ run }) => run.visibility === "private");
}
