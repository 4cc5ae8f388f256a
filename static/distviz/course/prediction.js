// The state of a predict-first question, and the playback that it allows: up to the pause before an
// answer, up to the end after one.

import { effect, signal } from "../lib/html.js";

const LEAD_IN_S = 5;
const OUTCOME_S = 7;

export class Prediction {
  /** `question`: see simulator/runs/course/content.py. */
  constructor(desk, question) {
    this.desk = desk;
    this.question = question;
    /** The key of the choice that was submitted, or null. */
    this.choice = signal(null);
    /** Whether the outcome has been reached, so that the answer may be shown. */
    this.revealed = signal(false);
    /** "loading", "ready", or the reason why there is no picture. */
    this.picture = signal("loading");
    this.#limit();
    desk.seek(question.from_ns);
    effect(() => {
      const t_ns = desk.cursor.value;
      if (t_ns >= question.until_ns) this.revealed.value = true;
      desk.clock.speed =
        (t_ns < question.pause_ns
          ? (question.pause_ns - question.from_ns) / LEAD_IN_S
          : (question.until_ns - question.pause_ns) / OUTCOME_S) / 1e9;
    });
  }

  /** The latest time that may be shown. */
  get end_ns() {
    return this.choice.value === null ? this.question.pause_ns : this.question.until_ns;
  }

  /** Shows an earlier answer with its result. A key that is not one of the choices is ignored. */
  restore(key) {
    if (!this.question.choices.some((choice) => choice.key === key)) return;
    this.choice.value = key;
    this.revealed.value = true;
    this.#limit();
  }

  /** Submits a choice and plays the outcome. */
  choose(key) {
    this.choice.value = key;
    this.#limit();
    if (this.picture.peek() === "ready") this.play(this.question.pause_ns);
    else if (this.picture.peek() !== "loading") this.reveal();
  }

  /**
   * Starts playback once the traces are there.
   * A learner may have chosen, or skipped to the outcome, while they were loading.
   */
  begin() {
    this.picture.value = "ready";
    if (this.desk.cursor.peek() < this.question.until_ns) this.play(this.question.from_ns);
  }

  /** Skips to the outcome. */
  reveal() {
    this.desk.pause();
    this.desk.seek(this.question.until_ns);
  }

  /** Asks the question again. */
  reset() {
    this.choice.value = null;
    this.revealed.value = false;
    this.#limit();
    this.play(this.question.from_ns);
  }

  /** Plays from `t_ns`. A viewer who prefers reduced motion gets the last frame instead. */
  play(t_ns) {
    const calm = matchMedia("(prefers-reduced-motion: reduce)").matches;
    this.desk.seek(calm ? this.end_ns : t_ns);
    if (this.desk.cursor.peek() < this.end_ns) this.desk.play();
  }

  toggle() {
    const { desk } = this;
    if (desk.playing.peek()) return desk.pause();
    if (desk.cursor.peek() >= this.end_ns) desk.seek(this.question.from_ns);
    if (desk.cursor.peek() < this.end_ns) desk.play();
  }

  /** The clock neither plays nor seeks past its duration. */
  #limit() {
    this.desk.clock.duration_ns = this.end_ns;
  }
}
