// Keeps what is typed into a form while the tab is open, so that a reload or a visit to another
// page loses nothing.

import { effect, html, signal } from "../lib/html.js";
import { same } from "../lib/schema.js";
import { t } from "../lib/text.js";

/**
 * For the form of something that exists: it always opens with its draft.
 * `parts`: the signals that hold the form's values, by name. `key` names the form.
 * `getBase()`: the saved values, by the same names.
 */
export function keepDraft(parts, key, getBase) {
  const place = `distviz-draft-${key}`;
  restore(parts, load(place, getBase()));
  effect(() => {
    const [base, values] = [getBase(), read(parts)];
    if (same(values, base)) sessionStorage.removeItem(place);
    else sessionStorage.setItem(place, JSON.stringify({ base, values }));
  });
}

/**
 * For a form that creates something: it opens with its draft only on reload or Back. A new visit
 * starts afresh, and returns the properties of an EarlierDraft that offers the latest one.
 */
export function keepNewDraft(parts, key) {
  const base = read(parts);
  const place = `distviz-latest-${key}`;
  const latest = JSON.parse(sessionStorage.getItem(place));
  const earlier = latest && same(latest.base, base) ? latest.values : null;
  const isChanged = signal(false);
  keepDraft(parts, keyOfVisit(key), () => base);
  effect(() => {
    const values = read(parts);
    isChanged.value = !same(values, base);
    if (isChanged.peek()) sessionStorage.setItem(place, JSON.stringify({ base, values }));
  });
  return { isChanged, restore: earlier && (() => restore(parts, earlier)) };
}

/** The key of a new form's draft in the current entry of the browser's history. */
export function keyOfVisit(key) {
  return `${key}/${identifyVisit()}`;
}

/** Discards a draft whose values another page has saved. */
export function dropDraft(key) {
  sessionStorage.removeItem(`distviz-draft-${key}`);
}

/** Disappears with the first change, which restoring would overwrite. */
export function EarlierDraft({ isChanged, restore }) {
  if (!restore || isChanged.value) return null;
  return html`<p class="note earlier-draft">
    <button type="button" class="link-button" onClick=${restore}>
      ${t("Restore the values that you last entered")}
    </button>
  </p>`;
}

/** Names the current entry of the browser's history. */
function identifyVisit() {
  const visit = history.state?.visit ?? Date.now();
  history.replaceState({ ...history.state, visit }, "");
  return visit;
}

function read(parts) {
  return Object.fromEntries(Object.entries(parts).map(([name, part]) => [name, part.value]));
}

/**
 * A draft is only valid for the values that it started from. One with a `revision` outlasts a save
 * in another tab, because Save asks before it replaces a newer one.
 */
function load(place, base) {
  const draft = JSON.parse(sessionStorage.getItem(place));
  return draft && (same(draft.base, base) || (draft.base.revision && base.revision))
    ? draft.values
    : null;
}

function restore(parts, values) {
  for (const [name, value] of Object.entries(values ?? {})) parts[name].value = value;
}
