// Puts a text on the clipboard.

import { t } from "./text.js";

/** Whether it is there now: a browser allows it only close to a click, and with https or on its own machine. */
export async function copied(text) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch (error) {
    if (!(error instanceof DOMException) && !(error instanceof TypeError)) throw error;
    return false;
  }
}

/** Copy it; the sentence that says how that went. */
export async function copy(text) {
  return (await copied(text)) ? t("Copied.") : t("The browser blocked clipboard access. Copy this manually: {text}", { text });
}
