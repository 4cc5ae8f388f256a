// Copies text to the clipboard.

import { t } from "./text.js";

/**
 * Resolves to whether the text was copied.
 * Browsers allow it only shortly after a click, and only on HTTPS or localhost.
 */
export async function copied(text) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch (error) {
    if (!(error instanceof DOMException) && !(error instanceof TypeError)) throw error;
    return false;
  }
}

/** Copies the text and resolves to a status message. */
export async function copy(text, success = t("Copied.")) {
  return (await copied(text))
    ? success
    : t("The browser blocked clipboard access. Copy this manually: {text}", { text });
}
