// Keeps this window's lesson in session storage, across reloads and navigation between runs.

const STORAGE_KEY = "distviz-lesson";

/** {role: "leads" | "follows", lesson, ...}, or null. */
export function loadLesson() {
  try {
    return JSON.parse(sessionStorage.getItem(STORAGE_KEY));
  } catch (error) {
    // storage is disabled
    if (error instanceof DOMException || error instanceof SyntaxError) return null;
    throw error;
  }
}

/** Saves `lesson`; null clears it. */
export function saveLesson(lesson) {
  try {
    if (lesson) sessionStorage.setItem(STORAGE_KEY, JSON.stringify(lesson));
    else sessionStorage.removeItem(STORAGE_KEY);
  } catch (error) {
    // without storage, a reload ends the lesson in this window
    if (!(error instanceof DOMException)) throw error;
  }
}
