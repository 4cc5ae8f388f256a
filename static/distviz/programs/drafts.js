// The reader's program for each exercise, in localStorage: a PROGRAM (code_link.js) with the
// exercise's `title` and `saved_at`.

import { requestPersistence } from "../lib/persistent_storage.js";
import { asProgram } from "./code_link.js";

export const PREFIX = "distviz.draft.";

/** Null if there is none, or it cannot be read. */
export function loadDraft(exercise) {
  return withStorage((storage) => {
    const stored = JSON.parse(storage.getItem(PREFIX + exercise));
    return (
      asProgram(stored) && {
        ...asProgram(stored),
        title: String(stored.title),
        saved_at: Number(stored.saved_at),
      }
    );
  });
}

/** Returns whether the browser stored it. */
export function saveDraft(exercise, title, program, saved_at = Date.now()) {
  const text = JSON.stringify({ ...program, title, saved_at });
  const isSaved = withStorage((storage) => storage.setItem(PREFIX + exercise, text)) !== null;
  if (isSaved) requestPersistence();
  return isSaved;
}

export function removeDraft(exercise) {
  withStorage((storage) => storage.removeItem(PREFIX + exercise));
}

/** Every draft, with its `exercise`. */
export function allDrafts() {
  const exercises = (withStorage(Object.keys) ?? [])
    .filter((key) => key.startsWith(PREFIX))
    .map((key) => key.slice(PREFIX.length));
  return exercises
    .map((exercise) => ({ exercise, ...loadDraft(exercise) }))
    .filter((draft) => "source" in draft);
}

/**
 * Calls `changed(draft)` when another tab saves it, and after Back, where the page has missed that.
 */
export function watchDraft(exercise, changed) {
  const read = () => {
    const draft = loadDraft(exercise);
    if (draft) changed(draft);
  };
  addEventListener("storage", ({ key }) => key === PREFIX + exercise && read());
  addEventListener("pageshow", ({ persisted }) => persisted && read());
}

/** Null if storage is blocked or full. */
function withStorage(use) {
  try {
    return use(localStorage);
  } catch {
    return null;
  }
}
