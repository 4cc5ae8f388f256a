// Converts a scenario's `watch_for` hints to and from the form, which has one line per hint in
// each language.

import { toBilingual } from "./texts.js";

/**
 * The form representation of hints, which may be a text or a list of texts, in one or
 * two languages.
 */
export function hintsToForm(hints) {
  const { en, "zh-hans": zh } = toBilingual(Array.isArray(hints) ? hints.join("\n") : hints);
  return { en: joinLines(en), "zh-hans": joinLines(zh) };
}

function joinLines(hints) {
  return Array.isArray(hints) ? hints.join("\n") : hints;
}

/** The document representation of hints. */
export function hintsToDocument(text) {
  const [en, zh] = [splitLines(text.en), splitLines(text["zh-hans"])];
  return en.length && zh.length
    ? { en: collapsed(en), "zh-hans": collapsed(zh) }
    : collapsed(en.length ? en : zh);
}

function splitLines(text) {
  return text
    .split("\n")
    .map((line) => line.trim())
    .filter(Boolean);
}

function collapsed(list) {
  return list.length > 1 ? list : (list[0] ?? "");
}
