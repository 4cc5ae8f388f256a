// The teacher's side of a lesson: publishes the stage's state when it changes, and periodically
// as a heartbeat.

import { askSure } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { apiOf, storeVisibility, setVisibility } from "../sharing/link.js";
import { LeaderClock } from "./clock.js";
import { loadLesson, saveLesson } from "./storage.js";
import { viewKey, now, pathOf, snapshotOf } from "./stage_snapshot.js";

const POLL_MS = 120;
const HEARTBEAT_MS = 3000;
const ACK_TIMEOUT_MS = 5000; // an unacknowledged update is resent after this time
const MAX_DRIFT_S = 0.06;
const FATAL_FIELDS = ["lesson", "key"]; // error fields that end the lesson
const LESSON_TTL_MS = 600000; // the server's TTL for a lesson without updates

export class Leader {
  /**
   * `lesson`: see lesson.js; `saved`: the lesson state in this window's session storage, or null
   * for a new lesson.
   */
  constructor(lesson, saved) {
    Object.assign(this, {
      lesson,
      desk: lesson.desk,
      window: `${Math.random()}`,
      take: saved !== null,
      heard_ms: saved?.heard_ms ?? now(),
    });
    this.code = saved?.lesson ?? "";
    this.key = saved?.key ?? "";
    this.number = 0;
    /** API URLs of the runs that this lesson made unlisted. */
    this.opened = saved?.opened ?? [];
    this.published = null;
    this.sent_ms = -Infinity;
    this.acknowledged = true;
    this.mirror = new LeaderClock(this.desk.duration_ns);
    this.timer = setInterval(() => this.#publish(), POLL_MS);
    this.publish = () => this.#publish();
    document.addEventListener("visibilitychange", this.publish);
    if (saved?.playing && performance.getEntriesByType("navigation")[0]?.type === "reload")
      this.desk.play();
  }

  stop() {
    clearInterval(this.timer);
    document.removeEventListener("visibilitychange", this.publish);
  }

  /**
   * Publishes the state without delay, after a reconnection or when this window takes
   * the lead again.
   */
  reconnect({ take = false } = {}) {
    this.take ||= take;
    this.acknowledged = true;
    this.sent_ms = -Infinity;
  }

  /** Handles a lost connection. */
  lost() {
    this.lesson.state.value = {
      ...this.lesson.state.peek(),
      error: t(
        "Connection lost. Students can continue on their own, and the presentation resumes when you reconnect.",
      ),
    };
  }

  end() {
    this.#inherit();
    return this.lesson.feeder.send({ do: "end", lesson: this.code, key: this.key, tag: "lesson" });
  }

  /** Handles the server's acknowledgement. */
  led({ lesson, key, followers }) {
    const fresh = !this.code;
    Object.assign(this, { code: lesson, key, take: false, acknowledged: true, heard_ms: now() });
    const state = { role: "leads", lesson, followers, error: this.error };
    if (JSON.stringify(state) !== JSON.stringify(this.lesson.state.peek()))
      this.lesson.state.value = state;
    this.#inherit();
    this.#remember();
    if (fresh) this.desk.dialog.value = "lesson";
  }

  /** Handles an error response, which may end the lesson in this window. */
  refused({ error, field }) {
    this.acknowledged = true;
    const elsewhere = field === "window";
    if (!this.code || FATAL_FIELDS.includes(field)) {
      this.lesson.finish();
      return this.desk.toast(error, { bad: true });
    }
    this.lesson.state.value = { ...this.lesson.state.peek(), error, elsewhere };
  }

  #publish() {
    const { state, feeder } = this.lesson;
    if (state.peek().elsewhere && !this.take) return;
    const time_ms = now();
    // a closing page reports at once that it is paused
    if (!this.acknowledged && !document.hidden && time_ms - this.sent_ms < ACK_TIMEOUT_MS) return;
    if (time_ms - this.heard_ms > LESSON_TTL_MS)
      return this.refused({
        error: t("The presentation ended because you were away for too long."),
        field: "lesson",
      });
    const shown = this.#publishableState();
    if (!shown) return;
    const changed =
      !this.published || viewKey(shown) !== viewKey(this.published) || this.#hasDrifted(shown);
    if (!changed && time_ms - this.sent_ms < HEARTBEAT_MS) return;
    // monotonic across reloads
    const number = changed ? Math.max(this.number + 1, Math.round(time_ms)) : this.number;
    const sent = feeder.send({
      do: "lead",
      lesson: this.code,
      key: this.key,
      window: this.window,
      take: this.take,
      number,
      shown,
      tag: "lead",
    });
    if (!sent) return;
    Object.assign(this, { number, published: shown, sent_ms: time_ms, acknowledged: false });
    this.mirror = new LeaderClock(this.desk.duration_ns);
    this.mirror.receive(shown, 0, shown.said_ms);
  }

  /** Whether followers, who extrapolate from the last update, have drifted from this stage. */
  #hasDrifted(shown) {
    const expected_ns = this.mirror.at(shown.said_ms);
    return shown.playing
      ? Math.abs(this.mirror.between(expected_ns, shown.t_ns)) > MAX_DRIFT_S
      : expected_ns !== shown.t_ns;
  }

  /**
   * The state to publish.
   * While the run is private, that is the previous state, paused, or null if there is none.
   */
  #publishableState() {
    const shown = snapshotOf(this.desk);
    if (!isPrivate(this.desk)) return shown;
    const path = pathOf(shown);
    if (this.opening !== path) {
      this.opening = path;
      this.open().then((open) => open || this.#declined());
    }
    return (
      this.published && {
        ...this.published,
        t_ns: this.mirror.at(shown.said_ms),
        said_ms: shown.said_ms,
        playing: false,
      }
    );
  }

  /**
   * The run stays private: a new lesson is cancelled, and a running one keeps its previous state.
   */
  #declined() {
    if (!this.code) return this.lesson.finish();
    this.lesson.state.value = { ...this.lesson.state.peek(), error: this.error };
  }

  get error() {
    return isPrivate(this.desk)
      ? t("Your class cannot see this run because it is still private.")
      : "";
  }

  /**
   * Makes the run or comparison unlisted, after the usual confirmation.
   * Resolves to whether it is readable by link.
   */
  async open() {
    if (!isPrivate(this.desk)) return true;
    const url = apiOf(this.desk);
    const open = await setVisibility(this.desk, "unlisted");
    if (open) this.opened.push(url);
    return open;
  }

  /** A branch inherits its parent's visibility, so it joins `opened` too. */
  #inherit() {
    const [{ run }] = this.desk.lanes.peek();
    const comparison = this.desk.comparison.peek();
    const before = comparison
      ? `/api/comparisons/${comparison.parent}/`
      : `/api/runs/${run.parent}/`;
    const url = apiOf(this.desk);
    if (run.mine && this.opened.includes(before) && !this.opened.includes(url))
      this.opened.push(url);
  }

  /** Makes everything private again that this lesson made unlisted. */
  async close() {
    try {
      for (const url of this.opened) await askSure("PATCH", url, { visibility: "private" });
      if (this.opened.includes(apiOf(this.desk))) storeVisibility(this.desk, "private");
    } catch (error) {
      if (error.field === undefined) throw error;
      this.desk.toast(error.message, { bad: true });
    }
  }

  #remember() {
    const { code, key, opened, heard_ms } = this;
    saveLesson({
      role: "leads",
      lesson: code,
      key,
      opened,
      heard_ms,
      playing: this.desk.playing.peek(),
    });
  }
}

/** The saved state of the lesson that this window leads, or null. */
export function restoreLeader() {
  const saved = loadLesson();
  return saved?.role === "leads" ? saved : null;
}

function isPrivate(desk) {
  return desk.lanes.peek().some(({ run }) => run.visibility === "private");
}
