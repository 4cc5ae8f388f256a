// The lesson that this window leads or follows, if any.

import { signal } from "../lib/html.js";
import { t } from "../lib/text.js";
import { Follower, restoreFollower } from "./follower.js";
import { Leader, restoreLeader } from "./leader.js";
import { saveLesson } from "./storage.js";
import { Heartbeat } from "./heartbeat.js";

export class Lesson {
  constructor(desk, acting, feeder) {
    Object.assign(this, { desk, acting, feeder, end: null });
    /**
     * null; {role: "leads", lesson: code, "" at first, followers, error, elsewhere?: another
     * window leads};
     * or {role: "follows", lesson, alone, state: "joining" | "led" | "away" | "silent" |
     * "lost" | "over"}.
     */
    this.state = signal(null);
    /** The selection that the teacher has made on this stage. */
    this.pointed = null;
    desk.touched = () => this.end?.detach?.();
    feeder.connection.subscribe(({ state }) => state !== "live" && this.end?.lost());
    this.heartbeat = new Heartbeat(feeder, {
      beats: () => this.end !== null,
      lost: () => this.end?.lost(),
      back: () => this.end?.reconnect(),
    });
  }

  /**
   * Resumes the lesson that this window leads or follows. `urlCode`: the lesson code in the URL.
   */
  resume(urlCode) {
    const led = restoreLeader();
    const code = urlCode?.replace(/[^0-9A-Z]/gi, "");
    const followed = restoreFollower(code);
    if (led && (!code || code === led.lesson)) this.#lead(led);
    else if (followed) this.end = new Follower(this, followed.lesson, followed.alone);
    // a copied URL should link to this moment
    if (urlCode) history.replaceState({}, "", this.desk.address());
  }

  /** "Follow me": starts a lesson, or shows the link of the running one. */
  lead() {
    const { desk } = this;
    if (this.state.peek()?.role === "leads") return void (desk.dialog.value = "lesson");
    if (this.feeder.connection.peek().state !== "live")
      return desk.toast(t("This needs a live connection to the server: try again in a moment."), {
        bad: true,
      });
    this.finish();
    this.#lead(null);
  }

  #lead(saved) {
    this.state.value = { role: "leads", lesson: saved?.lesson ?? "", followers: 0, error: "" };
    this.end = new Leader(this, saved);
  }

  /** Takes the lead back from another window. */
  take() {
    this.state.value = { ...this.state.peek(), elsewhere: false };
    this.end.reconnect({ take: true });
  }

  /** Ends the lesson for everyone. */
  dismiss() {
    const leader = this.end;
    if (!leader.end())
      return this.desk.toast(
        t("This needs a live connection to the server: try again in a moment."),
        { bad: true },
      );
    this.finish();
    const also = leader.opened.length
      ? { title: t("Make them private again"), run: () => leader.close() }
      : null;
    this.desk.toast(
      also
        ? t(
            "The presentation has ended. The runs you showed are still accessible through their links.",
          )
        : t("The presentation has ended."),
      { also },
    );
  }

  /** Leaves the lesson in this window. */
  finish() {
    this.end?.stop();
    this.end = null;
    this.state.value = null;
    saveLesson(null);
  }

  /** Called when the socket opens. */
  open() {
    this.end?.reconnect();
  }

  /** Handles a lesson message. */
  receive(message) {
    if (message.is === "led") this.end?.led?.(message);
    else if (message.is === "lesson") this.end?.receive?.(message);
  }

  /** Handles an error message and returns whether it concerned the lesson. */
  refused(message) {
    const ours = message.tag === "lead" || message.tag === "lesson";
    if (ours) this.end?.refused(message);
    return ours;
  }

  /** Handles a run update. */
  run(run) {
    this.end?.runSwitch?.run(run);
  }

  /** Called when a segment arrives. */
  stored() {
    this.end?.runSwitch?.stored();
  }
}
