// The blocks below a line of the text: the note of a failing cell, and an error.

import { html } from "../lib/html.js";
import { markOutdated } from "../lib/outdated.js";
import { t } from "../lib/text.js";

/** The note of the selected cell. Until the user selects one, any note is better than none. */
export function findNote(notes, selection, focus) {
  const [pool, test] = selection ?? focus ?? [];
  const own = notes.find((note) => note.pool === pool && note.test === test);
  return own ?? (selection ? null : (notes[0] ?? null));
}

/** A remedy has whole texts, so it applies only to those that it was made for. */
export function NoteBlock({ note, analysis, onApplied }) {
  const { title, text, remedy, is_pending, error } = note;
  const isCurrent = analysis.isCurrent(analysis.notes.value);
  const apply = () => {
    if (!isCurrent) return;
    analysis.apply(remedy.files, t("Remedy applied"));
    onApplied();
  };
  const isSearching = is_pending && !analysis.isOffline;
  const retry = () => isCurrent && analysis.retryNote(note);
  return html`<div class="config-note" role="note" tabindex="-1" ...${markOutdated(!isCurrent)}>
    <p><b>${title}</b> ${text}</p>
    ${isSearching && html`<p class="quiet-text">${t("Looking for a remedy…")}</p>`}
    ${
      error &&
      html`<p>
        <span class="quiet-text">${error}</span>${" "}
        <button type="button" class="config-link" aria-disabled=${!isCurrent} onClick=${retry}>
          ${t("Try again")}
        </button>
      </p>`
    }
    ${
      remedy &&
      html`<pre translate="no">${remedy.lines.join("\n")}</pre>
        <p>
          <span class="quiet-text">${remedy.outcome}</span>${" "}
          <button type="button" class="config-link" aria-disabled=${!isCurrent} onClick=${apply}>
            ${t("Apply")}
          </button>
        </p>`
    }
  </div>`;
}

export function ErrorBlock({ error, analysis }) {
  return html`<p class="config-note is-error" ...${markOutdated(!analysis.isCurrent(error))}>
    ${error.message}
  </p>`;
}
