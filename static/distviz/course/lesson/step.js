// The state of a lesson's step: its runs, its controls' values and the learner's answer.

import { batch, computed, signal } from "../../lib/html.js";
import { DONE } from "../progress.js";
import { Playback } from "./playback.js";

export class Step {
  runs = signal(null);
  /** null, "failed", or "outdated" if the lesson was edited after the page was rendered. */
  error = signal(null);
  choice = signal(null);
  unsaved = signal(false);
  /** For screen readers; only the learner's actions change it. */
  announcement = signal("");
  playback = new Playback(() => this.#finish(DONE));
  #record;

  /**
   * `data`: see lesson_context.py. `record(key, choice)` resolves to whether the answer was stored.
   */
  constructor(data, record) {
    Object.assign(this, data);
    this.#record = record;
    this.values = signal(this.controls.map((control) => control.start));
    this.index = computed(() =>
      this.values.value.reduce(
        (index, value, at) => index * this.controls[at].labels.length + value,
        0,
      ),
    );
    this.run = computed(() => this.runs.value?.[this.index.value]);
    this.concealed = computed(() => this.question !== null && this.choice.value === null);
    this.unwatched = computed(
      () =>
        Boolean(this.progress_key) &&
        this.choice.value === null &&
        this.playback.t_ms.value < this.run.value.time.until_ms,
    );
    this.caption = computed(() =>
      this.run.value.captions.findLast((caption) => caption.at_ms <= this.playback.t_ms.value),
    );
  }

  /** Fetches the runs at once, and shows them when the promise `turn` has resolved. */
  async load(turn) {
    this.error.value = null;
    const { value: runs, error } = await fetchJson(this.runs_url);
    await turn;
    if (runs)
      this.playback.load(
        runs[this.start],
        this.concealed.peek() ? this.question.pause_ms : undefined,
      );
    else this.error.value = error;
    this.runs.value = runs;
  }

  /** Sets the control at position `at` to its value with the index `value`, and replays. */
  select(at, value) {
    batch(() => {
      this.values.value = this.values
        .peek()
        .map((old, position) => (position === at ? value : old));
      this.playback.load(this.run.peek());
      this.playback.autoplay();
      this.#announceOutcome();
    });
    this.#finish(DONE);
  }

  /**
   * Answers the question with a choice's key, or skips it with DONE.
   * `verdict` is announced before the outcome.
   */
  answer(choice, verdict) {
    if (!this.concealed.peek()) return;
    batch(() => {
      this.#finish(choice);
      this.playback.unlock();
      this.playback.autoplay();
      this.#announceOutcome(verdict);
    });
  }

  /**
   * Takes over a stored answer, which counts as skipped if the question no longer has that choice.
   */
  restore(choice) {
    if (choice === undefined) return;
    batch(() => {
      if (this.concealed.peek() && this.runs.peek()) this.playback.unlock();
      this.choice.value = this.question?.choices.some(({ key }) => key === choice) ? choice : DONE;
    });
  }

  async save() {
    this.unsaved.value = false;
    this.unsaved.value = !(await this.#record(this.progress_key, this.choice.peek()));
  }

  #finish(choice) {
    if (!this.progress_key || this.choice.peek() !== null) return;
    this.choice.value = choice;
    this.save();
  }

  #announceOutcome(verdict = "") {
    const { title, text } = this.run.peek().outcome;
    this.announcement.value = `${verdict} ${text ? `${title}: ${text}` : title}`.trim();
  }
}

/** Resolves to a `value`, or to null and one of a step's errors. */
export async function fetchJson(url) {
  const response = await fetch(url).catch(() => null);
  const value = response?.ok ? await response.json().catch(() => null) : null;
  if (value) return { value, error: null };
  return { value: null, error: [404, 409].includes(response?.status) ? "outdated" : "failed" };
}
