// Keeps the unsaved values of a form while the tab is open.
//
// A draft belongs to the entry of the browser's history in which it was typed, and to the stored
// version from which it started. Reload and Back restore it. Any other visit shows what is stored,
// and only offers the latest draft of that version. Saving ends a draft.

import { batch, computed, effect, html, signal } from "../lib/html.js";
import { same } from "../lib/schema.js";
import { t } from "../lib/text.js";
import { findRecord, listRecords, putRecord, removeRecord } from "./tab_records.js";

const DRAFTS = "distviz-form-drafts";

export class Draft {
  #parts;
  /** {version, values}: what the form shows without a draft. */
  #stored;
  /** The record that the form's values came from, or null. */
  #restored = signal(null);

  /**
   * `subject` names the form and what it edits. `parts`: the signals that hold its values, by name.
   * `version`: any JSON value that tells what is stored now from what was stored before.
   */
  constructor(subject, parts, version) {
    this.#parts = parts;
    this.#stored = signal({ version, values: this.#read() });
    this.id = `${subject}/${identifyVisit()}`;
    this.subject = subject;
    this.isChanged = computed(() => !same(this.#read(), this.#stored.value.values));
    const own = findRecord(DRAFTS, this.id);
    if (own) this.restore(own);
    effect(() => this.#keep());
  }

  get isRestored() {
    return this.#restored.value !== null;
  }

  /** Whether another version was stored after the restored draft began. */
  get isOutdated() {
    return this.isRestored && !same(this.#restored.value.version, this.#stored.value.version);
  }

  /** The record that another visit left. There is none once restoring would overwrite a change. */
  findEarlier() {
    if (this.isChanged.value) return null;
    const { version, values } = this.#stored.value;
    const latest = listRecords(DRAFTS).find(
      (record) => record.subject === this.subject && same(record.version, version),
    );
    return latest && !same(latest.values, values) ? latest : null;
  }

  restore(record) {
    batch(() => {
      this.#write(record.values);
      this.#restored.value = record;
    });
  }

  discard() {
    this.#write(this.#stored.value.values);
  }

  /** Ends the draft, whose values are saved. A page that stays open gives the new `version`. */
  markSaved(version) {
    this.#stored.value = { version, values: this.#read() };
  }

  #keep() {
    if (!this.isChanged.value) {
      removeRecord(DRAFTS, this.id);
      this.#restored.value = null;
      return;
    }
    const { version } = this.#restored.value ?? this.#stored.value;
    putRecord(DRAFTS, { id: this.id, subject: this.subject, version, values: this.#read() });
  }

  #read() {
    const values = Object.entries(this.#parts).map(([name, part]) => [name, part.value]);
    return Object.fromEntries(values);
  }

  #write(values) {
    batch(() => {
      for (const [name, part] of Object.entries(this.#parts)) part.value = values[name];
    });
  }
}

/** Ends the draft `id`, whose values another page has saved. */
export function dropDraft(id) {
  removeRecord(DRAFTS, id);
}

/** Says that the form shows a draft, or offers one. */
export function DraftNote({ draft }) {
  if (draft.isRestored) return html`<${RestoredDraft} draft=${draft} />`;
  const earlier = draft.findEarlier();
  if (!earlier) return null;
  return html`<p class="note draft-note">
    <button type="button" class="link-button" onClick=${() => draft.restore(earlier)}>
      ${t("Restore the values that you last entered")}
    </button>
  </p>`;
}

function RestoredDraft({ draft }) {
  const sentence = draft.isOutdated
    ? t("This is your unsaved draft of an earlier version. The scenario has changed since.")
    : t("This is your unsaved draft.");
  return html`<p class="note draft-note ${draft.isOutdated ? "warning" : ""}" role="status">
    ${sentence}${" "}
    <button type="button" class="link-button" onClick=${() => draft.discard()}>
      ${t("Discard the draft")}
    </button>
  </p>`;
}

/** Names the current entry of the browser's history. */
function identifyVisit() {
  if (history.state?.visit) return history.state.visit;
  const visit = Date.now();
  history.replaceState({ ...history.state, visit }, "");
  return visit;
}
