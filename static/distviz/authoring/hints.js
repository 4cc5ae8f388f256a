// Converts a scenario's `watch_for` hints to and from the form, which has one line per hint in each language.

import { both } from "./texts.js";

/** The form representation of hints, which may be a text or a list of texts, in one or two languages. */
export function openedHints(hints) {
  const { en, "zh-hans": zh } = both(Array.isArray(hints) ? hints.join("\n") : hints);
  return { en: lines(en), "zh-hans": lines(zh) };
}

function lines(hints) {
  return Array.isArray(hints) ? hints.join("\n") : hints;
}

/** The document representation of hints. */
export function closedHints(text) {
  const [en, zh] = [points(text.en), points(text["zh-hans"])];
  return en.length && zh.length ? { en: kept(en), "zh-hans": kept(zh) } : kept(en.length ? en : zh);
}

function points(text) {
  return text.split("\n").map((line) => line.trim()).filter(Boolean);
}

function kept(list) {
  return list.length > 1 ? list : list[0] ?? "";
}
