// The story of a run: its beats, the current beat at the cursor, and playback up to the next one.

import { finishScenario, openProgress } from "../course/progress.js";
import { computed, effect, signal } from "../lib/html.js";

/**
 * A beat in a run with this journal.
 * If its action has been applied (`taken`), the beat moves to the action's time.
 * `done`: it has been applied, at whatever time.
 */
function entry(beat, number, journal) {
  const action = beat.turn?.action;
  const action_ns = action?.at_ns ?? beat.at_ns;
  const alike = journal.filter(
    ({ kind, target }) => kind === action?.kind && target === action.target,
  );
  const taken = alike.some(({ at_ns }) => at_ns === action_ns);
  return { ...beat, number, taken, done: alike.length > 0, at_ns: taken ? action_ns : beat.at_ns };
}

/**
 * Written and added beats in order of time, numbered anew.
 * An opening beat comes first, and any other follows the written one of its time.
 */
function merged(written, added) {
  const [opening, ...later] = added;
  return [opening, ...written, ...later]
    .sort((a, b) => a.at_ns - b.at_ns)
    .map((beat, index) => ({ ...beat, number: index + 1 }));
}

export class Story {
  /**
   * `beats`: [{at_ns, title, text, turn: {label, action | compare | view} | null}], sorted by time
   * (scenarios/content.py).
   * The last argument is the course's part of the page data (simulator/web/course/next_step.py).
   */
  constructor(desk, beats, { story_of = null, next = null, concept = null } = {}) {
    this.desk = desk;
    this.written = signal(beats);
    this.following = next;
    this.concept = concept;
    /** The index of the beat at which playback stops, or null. */
    this.until = signal(null);
    /**
     * The beats that still apply, each with its `number`.
     * A user's action ends the story, unless the last beat asked for it.
     */
    const written = computed(() => {
      const { journal } = desk.lanes.value[0].run;
      const changed_ns = Math.min(Infinity, ...journal.map(({ at_ns }) => at_ns));
      return this.written.value
        .map((beat, index) => entry(beat, index + 1, journal))
        .filter(({ at_ns }) => at_ns <= changed_ns);
    });
    /** The beats that the kernel derives from the runs themselves. */
    this.added = computed(() => desk.kernel.addedBeats?.(desk, written.value) ?? []);
    /** Both kinds of beat, in order of time. */
    this.applicable = computed(() =>
      this.added.value.length ? merged(written.value, this.added.value) : written.value,
    );
    /** The index of the current beat; -1 before the first one. */
    this.current = computed(() =>
      this.applicable.value.findLastIndex(({ at_ns }) => at_ns <= desk.readout.value),
    );
    effect(() => this.#stop(desk.cursor.value, desk.playing.value));
    /** Whether the last beat has been reached. It stays true after rewinding or branching. */
    this.finished = signal(false);
    effect(() => {
      if (
        this.finished.peek() ||
        this.applicable.value[this.current.value]?.number !== this.beats.length
      )
        return;
      this.finished.value = true;
      if (!story_of) return;
      // no server stores this reader's progress, so the browser does
      if (!desk.who?.may_create) openProgress(null);
      finishScenario(story_of);
    });
  }

  /** The whole story. With added beats it has no part that the user could have left. */
  get beats() {
    return this.added.value.length ? this.applicable.value : this.written.value;
  }

  set beats(beats) {
    this.written.value = beats;
  }

  /**
   * Plays up to the next beat and stops.
   * Seeks there at once if called again on the way, or with reduced motion.
   */
  next() {
    const current = this.current.peek() + 1;
    const beat = this.applicable.peek()[current];
    if (!beat || beat.at_ns > this.desk.end_ns) return;
    if (this.until.peek() === current || matchMedia("(prefers-reduced-motion: reduce)").matches)
      return this.show(current);
    this.until.value = current;
    this.desk.play();
  }

  back() {
    this.show(Math.max(0, this.current.peek() - 1));
  }

  /** Pauses at a beat. */
  show(current) {
    const beat = this.applicable.peek()[current];
    if (!beat) return;
    this.until.value = null;
    this.desk.pause();
    this.desk.seek(beat.at_ns);
  }

  #stop(cursor_ns, playing) {
    const current = this.until.peek();
    if (current === null) return;
    if (cursor_ns >= this.applicable.peek()[current]?.at_ns)
      queueMicrotask(() => this.until.peek() === current && this.show(current));
    else if (!playing && !this.desk.clock.playing) this.until.value = null; // the user paused before the beat
  }
}
