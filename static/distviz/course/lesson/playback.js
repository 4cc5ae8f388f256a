// The clock of a figure: plays a run once, only while it is visible, and rests at its captions.

import { signal } from "../../lib/html.js";
import { paceOf, readingSeconds } from "./pace.js";

// a background tab gets no frames, and must not skip ahead when it returns
const MAX_FRAME_S = 0.25;
const GLANCE_S = 0.4;
const STILL_FRAME_MS = 4000;
const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

export class Playback {
  t_ms = signal(0);
  limit_ms = signal(0);
  playing = signal(false);
  #started = false;
  #visible = false;
  #frame = null;
  #timer = null;
  #rest_s = 0;
  #read = new Set();
  #watched;

  /** `watched()` is called whenever the learner has seen the run's end. */
  constructor(watched) {
    this.#watched = watched;
    reducedMotion.addEventListener(
      "change",
      ({ matches }) => matches && this.run && this.#showStill(),
    );
  }

  /**
   * Shows the first frame of `run`, or with reduced motion the last.
   * Nothing after `limit_ms` can be reached.
   */
  load(run, limit_ms = run.time.until_ms) {
    this.run = run;
    this.pace = paceOf(run);
    this.limit_ms.value = limit_ms;
    if (reducedMotion.matches) this.#showStill();
    else this.#arrive(run.time.from_ms);
  }

  /** Lifts the limit. */
  unlock() {
    this.limit_ms.value = this.run.time.until_ms;
    this.#rest_s = 0;
    if (reducedMotion.matches) this.#showStill();
  }

  /** `visible`: some of the picture is on screen. `inView`: enough of it to start. */
  setVisibility(visible, inView) {
    this.#visible = visible;
    clearTimeout(this.#timer);
    if (inView && reducedMotion.matches)
      this.#timer = setTimeout(() => this.#reportEnd(), STILL_FRAME_MS);
    if (inView && !this.#started) this.autoplay();
    this.#schedule();
  }

  autoplay() {
    if (!reducedMotion.matches) this.#play();
  }

  /** Pauses, resumes, or at the limit replays. */
  toggle() {
    if (this.playing.peek()) return this.seek(this.t_ms.peek());
    if (this.t_ms.peek() >= this.limit_ms.peek()) {
      this.#read.clear();
      this.#arrive(this.run.time.from_ms);
    }
    this.#play();
  }

  /** Pauses at `t_ms`, or at the limit if that is earlier. */
  seek(t_ms) {
    this.#started = true;
    this.#rest_s = 0;
    this.playing.value = false;
    this.t_ms.value = Math.min(t_ms, this.limit_ms.peek());
    this.#reportEnd();
  }

  /** The time of the next caption, or the limit. */
  get next_ms() {
    return Math.min(
      this.run.captions.find((caption) => caption.at_ms > this.t_ms.peek())?.at_ms ?? Infinity,
      this.limit_ms.peek(),
    );
  }

  /** The time of the last caption before now, or the start. */
  get previous_ms() {
    return (
      this.run.captions.findLast((caption) => caption.at_ms < this.t_ms.peek())?.at_ms ??
      this.run.time.from_ms
    );
  }

  /** Moves on by `elapsed_s` of real time, but never past a caption. */
  advance(elapsed_s) {
    this.#rest_s -= elapsed_s;
    if (this.#rest_s > 0) return;
    const t_ms = Math.min(
      this.next_ms,
      this.pace.timeAt(this.pace.secondsAt(this.t_ms.peek()) + elapsed_s),
    );
    if (t_ms >= this.limit_ms.peek()) this.seek(t_ms);
    else if (t_ms > this.t_ms.peek()) this.#arrive(t_ms);
  }

  /**
   * A caption that another run already had gets only a glance, so that trying a control's
   * values is quick.
   */
  #arrive(t_ms) {
    const text = this.run.captions.find((caption) => caption.at_ms === t_ms)?.text;
    this.#rest_s = !text ? 0 : this.#read.has(text) ? GLANCE_S : readingSeconds(text);
    this.#read.add(text);
    this.t_ms.value = t_ms;
  }

  #showStill() {
    this.playing.value = false;
    this.t_ms.value = this.limit_ms.peek();
  }

  #reportEnd() {
    if (this.t_ms.peek() >= this.run.time.until_ms) this.#watched();
  }

  #play() {
    this.#started = true;
    this.playing.value = this.t_ms.peek() < this.limit_ms.peek();
    this.#schedule();
  }

  #schedule(last_ms) {
    if (!this.playing.peek() || !this.#visible) return;
    this.#frame ??= requestAnimationFrame((now_ms) => {
      this.#frame = null;
      if (this.playing.peek())
        this.advance(Math.min(MAX_FRAME_S, (now_ms - (last_ms ?? now_ms)) / 1000));
      this.#schedule(now_ms);
    });
  }
}
