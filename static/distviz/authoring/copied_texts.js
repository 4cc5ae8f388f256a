// The texts that a copy has from its original. They describe the original's setup, so a copy with
// another setup is saved without them, unless the author keeps them.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { sameSetup } from "../setup/scenario_document.js";

const TEXTS = ["summary", "text", "watch_for"];

/** [name, language] of each text of `copy` that no longer fits. Both are in the form's format. */
export function findOutdated(copy, original) {
  if (!original || sameSetup(copy, original)) return [];
  return TEXTS.flatMap((name) =>
    Object.entries(copy[name])
      .filter(([language, text]) => text && text === original[name][language])
      .map(([language]) => [name, language]),
  );
}

/** `copy` with those texts emptied. */
export function withoutOutdated(copy, original) {
  const cleared = structuredClone(copy);
  for (const [name, language] of findOutdated(copy, original)) cleared[name][language] = "";
  return cleared;
}

/** `isKept`: a signal. */
export function OutdatedTexts({ copy, original, isKept }) {
  if (!findOutdated(copy, original).length) return null;
  return html`<div class="note">
    <p>${t("The texts that you have not edited describe the original's setup, and are not saved.")}</p>
    <label class="check">
      <input
        type="checkbox"
        checked=${isKept.value}
        onChange=${({ target }) => (isKept.value = target.checked)}
      />
      ${t("Keep the original's texts")}
    </label>
  </div>`;
}
