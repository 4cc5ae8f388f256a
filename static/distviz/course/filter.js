// Filters the glossary, and the static site's list of scenarios, as the reader types.

import { t, tn } from "../lib/text.js";

export function start(root) {
  const input = root.querySelector("input[type=search]");
  const entries = [...root.querySelectorAll("li[data-words]")].map((item) => ({ item, text: folded(`${item.textContent} ${item.dataset.words}`) }));
  const filter = () => {
    const words = folded(input.value).split(/\s+/).filter(Boolean);
    for (const { item, text } of entries) item.hidden = !words.every((word) => text.includes(word));
    for (const section of root.querySelectorAll("section")) section.hidden = !section.querySelector("li:not([hidden])");
    const count = entries.filter(({ item }) => !item.hidden).length;
    root.querySelector("[role=status]").textContent = count ? tn("{count} entry", "{count} entries", count) : t("Nothing matches. Try a shorter word.");
  };
  input.addEventListener("input", filter);
  filter();
}

function folded(text) {
  return text.normalize("NFKC").toLowerCase().replaceAll("-", " ");
}
