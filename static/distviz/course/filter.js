// Filters the glossary, and the static site's list of scenarios, as the reader types.

import { t, tn } from "../lib/text.js";

export function start(root) {
  const input = root.querySelector("input[type=search]");
  const entries = [...root.querySelectorAll("li[data-words]")].map((item) => ({
    item,
    names: folded(`${item.querySelector("h3").textContent} ${item.dataset.words}`),
    text: folded(`${item.textContent} ${item.dataset.words}`),
  }));
  const filter = () => {
    const found = matches(entries, folded(input.value).split(/\s+/).filter(Boolean));
    for (const entry of entries) entry.item.hidden = !found.includes(entry);
    for (const section of root.querySelectorAll("section"))
      section.hidden = !section.querySelector("li:not([hidden])");
    const count = found.length;
    root.querySelector("[role=status]").textContent = count
      ? tn("{count} entry", "{count} entries", count)
      : t("Nothing matches. Try a shorter word.");
  };
  input.addEventListener("input", filter);
  filter();
}

/**
 * Entries whose names have all `words` as whole words; failing that, as parts of words; failing
 * that, anywhere in their text.
 */
function matches(entries, words) {
  const tests = [
    ({ names }, word) => names.split(/[\s:,()]+/).includes(word),
    ({ names }, word) => names.includes(word),
    ({ text }, word) => text.includes(word),
  ];
  return (
    tests
      .map((test) => entries.filter((entry) => words.every((word) => test(entry, word))))
      .find((found) => found.length) ?? []
  );
}

function folded(text) {
  return text.normalize("NFKC").toLowerCase().replaceAll("-", " ");
}
