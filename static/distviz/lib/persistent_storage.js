// Asks the browser not to evict this site's storage. It may refuse, so the pages warn either way.

const ASKED = "distviz.persistence-asked";

/**
 * Call this after saving the reader's work.
 * Firefox shows a prompt, so it asks once per tab, and only after a click or a key.
 */
export async function requestPersistence() {
  if (navigator.userActivation?.hasBeenActive === false) return;
  try {
    if (sessionStorage.getItem(ASKED)) return;
    sessionStorage.setItem(ASKED, "1");
    await navigator.storage.persist();
  } catch {
    // Storage is blocked, or the page is not a secure context and has no navigator.storage.
  }
}
