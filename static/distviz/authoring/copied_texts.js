// The texts that a copy has from its original. They describe the original's setup, so a copy with
// another setup is saved without them, unless the author keeps them.

import { html } from "../lib/html.js";
import { set } from "../lib/schema.js";
import { t } from "../lib/text.js";
import { sameSetup } from "../setup/scenario_document.js";
import { isEmpty } from "./texts.js";

const TEXTS = ["summary", "text", "watch_for"];

/** The path of each text of `copy` that no longer fits. Both are in the form's format. */
export function findOutdated(copy, original) {
  if (!original || sameSetup(copy, original)) return [];
  const told = original.beats.map(({ text }) => text);
  return [
    ...TEXTS.flatMap((name) => findCopied(name, copy[name], [original[name]])),
    ...copy.beats.flatMap(({ text }, index) => findCopied(`beats.${index}.text`, text, told)),
  ];
}

function findCopied(path, bilingual, originals) {
  return Object.entries(bilingual)
    .filter(([language, text]) => text && originals.some((old) => old[language] === text))
    .map(([language]) => `${path}.${language}`);
}

function clearOutdated(copy, original) {
  return findOutdated(copy, original).reduce((cleared, path) => set(cleared, path, ""), copy);
}

/** The beats of `copy` that have no text of their own. */
export function findOutdatedBeats(copy, original) {
  const { beats } = clearOutdated(copy, original);
  return copy.beats.filter(({ text }, index) => !isEmpty(text) && isEmpty(beats[index].text));
}

/** `copy` with those texts emptied, and without those beats. */
export function withoutOutdated(copy, original) {
  const outdated = findOutdatedBeats(copy, original);
  const { keep_beats: _dropped, ...cleared } = clearOutdated(copy, original);
  const beats = cleared.beats.filter((_beat, index) => !outdated.includes(copy.beats[index]));
  return { ...cleared, beats };
}

/** `copy` as it is saved. The server leaves out a built-in story unless `keep_beats` is set. */
export function toSaved(copy, { original, isKept }) {
  if (!findOutdated(copy, original).length) return copy;
  return isKept.value ? { ...copy, keep_beats: true } : withoutOutdated(copy, original);
}

/** `isKept`: a signal. */
export function OutdatedTexts({ copy, original, isKept }) {
  if (!findOutdated(copy, original).length) return null;
  return html`<div class="note">
    <p>${t("The texts and beats that you have not edited describe the original's setup, and are not saved.")}</p>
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
