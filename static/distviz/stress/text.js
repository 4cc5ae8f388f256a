// Sets the sentences of a stress test.

import { html } from "../lib/html.js";

/** Keeps a number with its unit and its interval on one line. */
export function keepUnits(text) {
  return text
    .replace(/(\d) (%|ms|s|min)(?![a-z])/g, "$1\u00a0$2")
    .replaceAll(" ± ", "\u00a0±\u00a0");
}

/** `text` with its first percentage, and the interval of that, in bold. */
export function emphasizeValue(text) {
  const [before, value, after] = keepUnits(text).split(
    /((?:< )?[\d.]+\s?%(?:\s±\s\d+(?:\.\d)?)?)(.*)/,
  );
  return value ? html`${before}<b>${value}</b>${after}` : before;
}

/**
 * `text` with the names of rows in their colours. names: by the key of a row.
 * Only whole words count, and the longest name wins.
 */
export function colourNames(text, names, colourOf) {
  const named = Object.entries(names)
    .filter(([key, name]) => name && colourOf(key))
    .sort(([, a], [, b]) => b.length - a.length);
  if (named.length === 0) return keepUnits(text);
  const pattern = named.map(([, name]) => name.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")).join("|");
  return text.split(new RegExp(`(?<![\\w-])(${pattern})(?![\\w-])`)).map((part, index) => {
    if (index % 2 === 0) return keepUnits(part);
    const [key] = named.find(([, name]) => name === part);
    return html`<span style=${{ color: colourOf(key) }}>${part}</span>`;
  });
}
