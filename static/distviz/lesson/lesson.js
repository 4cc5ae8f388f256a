// The lesson that this window leads or follows, if any.

import { signal } from "../lib/html.js";
import { t } from "../lib/text.js";
import { Follower, followedBefore } from "./follower.js";
import { Leader, ledBefore } from "./leader.js";
import { remember } from "./memory.js";
import { Pulse } from "./pulse.js";

export class Lesson {
  constructor(desk, acting, feeder) {
    Object.assign(this, { desk, acting, feeder, end: null });
    /** null; {role: "leads", lesson: code, "" at first, followers, trouble, elsewhere?: another window leads};
     *  or {role: "follows", lesson, alone, state: "joining" | "led" | "away" | "silent" | "lost" | "over"}. */
    this.state = signal(null);
    /** The selection that the teacher has made on this stage. */
    this.pointed = null;
    desk.touched = () => this.end?.breakAway?.();
    feeder.connection.subscribe(({ state }) => state !== "live" && this.end?.lost());
    this.pulse = new Pulse(feeder, { beats: () => this.end !== null, lost: () => this.end?.lost(), back: () => this.end?.again() });
  }

  /** Resumes the lesson that this window leads or follows. `urlCode`: the lesson code in the URL. */
  resume(asked) {
    const led = ledBefore();
    const code = asked?.replace(/[^0-9A-Z]/gi, "");
    const followed = followedBefore(code);
    if (led && (!code || code === led.lesson)) this.#lead(led);
    else if (followed) this.end = new Follower(this, followed.lesson, followed.alone);
    if (asked) history.replaceState({}, "", this.desk.address()); // a copied URL should link to this moment
  }

  /** "Follow me": starts a lesson, or shows the link of the running one. */
  lead() {
    const { desk } = this;
    if (this.state.peek()?.role === "leads") return void (desk.dialog.value = "lesson");
    if (this.feeder.connection.peek().state !== "live") return desk.toast(t("This needs a live connection to the server: try again in a moment."), { bad: true });
    this.finish();
    this.#lead(null);
  }

  #lead(kept) {
    this.state.value = { role: "leads", lesson: kept?.lesson ?? "", followers: 0, trouble: "" };
    this.end = new Leader(this, kept);
  }

  /** Takes the lead back from another window. */
  take() {
    this.state.value = { ...this.state.peek(), elsewhere: false };
    this.end.again({ take: true });
  }

  /** Ends the lesson for everyone. */
  dismiss() {
    const leader = this.end;
    if (!leader.end()) return this.desk.toast(t("This needs a live connection to the server: try again in a moment."), { bad: true });
    this.finish();
    const also = leader.opened.length ? { title: t("Make them private again"), run: () => leader.close() } : null;
    this.desk.toast(also ? t("The lesson has ended. The runs you showed are still accessible through their links.") : t("The lesson has ended."), { also });
  }

  /** Leaves the lesson in this window. */
  finish() {
    this.end?.stop();
    this.end = null;
    this.state.value = null;
    remember(null);
  }

  /** Called when the socket opens. */
  open() {
    this.end?.again();
  }

  /** Handles a lesson message. */
  hear(message) {
    if (message.is === "led") this.end?.led?.(message);
    else if (message.is === "lesson") this.end?.hear?.(message);
  }

  /** Handles an error message and returns whether it concerned the lesson. */
  refused(message) {
    const ours = message.tag === "lead" || message.tag === "lesson";
    if (ours) this.end?.refused(message);
    return ours;
  }

  /** Handles a run update. */
  run(run) {
    this.end?.passage?.run(run);
  }

  /** Called when a segment arrives. */
  stored() {
    this.end?.passage?.stored();
  }
}
