// Undo and redo for a form. Consecutive edits of one field are one step.

import { batch } from "../../../lib/html.js";
import { same } from "../../../lib/schema.js";

const STEPS_KEPT = 100;

/** Each step holds the previous values, {path: value}, and the selection at that time. */
export class History {
  constructor(form) {
    this.form = form;
    this.past = [];
    this.future = [];
    this.field = null;
  }

  /** Applies `values`, {path: value}. `field`: the field being typed in, or null for a separate step. */
  change(values, chosen, field = null) {
    const news = Object.fromEntries(Object.entries(values).filter(([path, value]) => !same(value, this.form.get(path))));
    if (Object.keys(news).length === 0) return;
    const before = this.#put(news);
    if (field !== null && field === this.field) this.past.at(-1).values = { ...before, ...this.past.at(-1).values };
    else this.past = [...this.past.slice(1 - STEPS_KEPT), { values: before, chosen }];
    this.field = field;
    this.future = [];
  }

  /** Undoes the last step and returns the selection at that time. */
  undo(chosen) {
    return this.#go(this.past, this.future, chosen);
  }

  redo(chosen) {
    return this.#go(this.future, this.past, chosen);
  }

  #go(from, to, chosen) {
    const step = from.pop();
    if (!step) return chosen;
    this.field = null;
    to.push({ values: this.#put(step.values), chosen });
    return step.chosen;
  }

  #put(values) {
    const before = Object.fromEntries(Object.keys(values).map((path) => [path, this.form.get(path)]));
    batch(() => Object.entries(values).forEach(([path, value]) => this.form.set(path, value)));
    return before;
  }
}
