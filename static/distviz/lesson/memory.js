// Keeps this window's lesson in session storage, across reloads and navigation between runs.

const NAME = "distviz-lesson";

/** {role: "leads" | "follows", lesson, ...}, or null. */
export function recalled() {
  try {
    return JSON.parse(sessionStorage.getItem(NAME));
  } catch (error) {
    if (error instanceof DOMException || error instanceof SyntaxError) return null; // storage is disabled
    throw error;
  }
}

/** Saves `lesson`; null clears it. */
export function remember(lesson) {
  try {
    if (lesson) sessionStorage.setItem(NAME, JSON.stringify(lesson));
    else sessionStorage.removeItem(NAME);
  } catch (error) {
    if (!(error instanceof DOMException)) throw error; // without storage, a reload ends the lesson in this window
  }
}
