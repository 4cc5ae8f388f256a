// Undo and redo for a form. Consecutive edits of one field are one step.

import { batch } from "../../../lib/html.js";
import { same } from "../../../lib/schema.js";

const MAX_STEPS = 100;

/** Each step holds the previous values, {path: value}, and the selection at that time. */
export class UndoHistory {
  constructor(form) {
    this.form = form;
    this.past = [];
    this.future = [];
    this.field = null;
  }

  /**
   * Applies `values`, {path: value}.
   * `field`: the field being typed in, or null for a separate step.
   */
  change(values, selection, field = null) {
    const changed = Object.fromEntries(
      Object.entries(values).filter(([path, value]) => !same(value, this.form.get(path))),
    );
    if (Object.keys(changed).length === 0) return;
    const before = this.#put(changed);
    if (field !== null && field === this.field)
      this.past.at(-1).values = { ...before, ...this.past.at(-1).values };
    else this.past = [...this.past.slice(1 - MAX_STEPS), { values: before, selection }];
    this.field = field;
    this.future = [];
  }

  /** Applies `values` as a consequence of the last step, with which they are undone. */
  amend(values) {
    const [step, before] = [this.past.at(-1), this.#put(values)];
    if (step) step.values = { ...before, ...step.values };
  }

  /** Undoes the last step and returns the selection at that time. */
  undo(selection) {
    return this.#go(this.past, this.future, selection);
  }

  redo(selection) {
    return this.#go(this.future, this.past, selection);
  }

  #go(from, to, selection) {
    const step = from.pop();
    if (!step) return selection;
    this.field = null;
    to.push({ values: this.#put(step.values), selection });
    return step.selection;
  }

  #put(values) {
    const before = Object.fromEntries(
      Object.keys(values).map((path) => [path, this.form.get(path)]),
    );
    batch(() => Object.entries(values).forEach(([path, value]) => this.form.set(path, value)));
    return before;
  }
}
