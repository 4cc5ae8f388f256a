// Links from the stage to the concept pages.
// `desk.concepts` comes from simulator/stage/concept_links.py.

import { conceptTarget, conceptUrl } from "../lib/concept_links.js";
import { html, useEffect, useState } from "../lib/html.js";
import { backend } from "../lib/rest.js";
import { t } from "../lib/text.js";

const COMMANDS_AT_MOST = 4;

/** One of the page's texts, with its terms linked. */
export function Linked({ desk, text }) {
  const pieces = desk.concepts?.texts.find(
    (parts) => parts.map(([part]) => part).join("") === text,
  ) ?? [[text, null]];
  return pieces.map(([part, key]) => (key && conceptUrl(key) ? link(desk, key, part) : part));
}

/** What to look for in the scenario, or else its text. Renders nothing if it has neither. */
export function WatchFor({ desk }) {
  const { watch_for: watch, text } = desk.scenario;
  if (!watch?.length && !text) return null;
  return html`<section class="inspector-text">
    <h3>${t("What to look for")}</h3>
    <p class="quiet-text small">${t("With the scenario's original options, seed and faults:")}</p>
    ${
      watch?.length
        ? html`<ul>
            ${watch.map(
              (sentence) =>
                html`<li key=${sentence}><${Linked} desk=${desk} text=${sentence} /></li>`,
            )}
          </ul>`
        : html`<p><${Linked} desk=${desk} text=${text} /></p>`
    }
  </section>`;
}

/** The concepts that the scenario is tagged with. */
export function ScenarioConcepts({ desk }) {
  const tags = desk.concepts?.tags.filter(conceptUrl) ?? [];
  if (!tags.length) return null;
  return html`<ul class="tags" aria-label=${t("Concepts")}>
    ${tags.map(
      (key) => html`<li key=${key}>${link(desk, key, desk.concepts.entries[key].title)}</li>`,
    )}
  </ul>`;
}

/** Commands that open the pages of the concepts named by `query`. */
export function useConceptCommands(desk, query) {
  const words = query
    .toLowerCase()
    .split(/[\s-]+/)
    .filter(Boolean);
  const known = useKnownConcepts(desk, words.length > 0);
  if (!words.length) return [];

  const matches = (term) => words.every((word) => containsWord(term, word));
  const found = Object.entries(known).filter(
    ([key, { title, terms = [title] }]) => conceptUrl(key) && terms.some(matches),
  );
  // Matching titles come first, the shortest first. Two others give NaN, and keep their order.
  const rank = ({ title }) => (matches(title) ? title.length : Infinity);
  found.sort(([, a], [, b]) => rank(a) - rank(b) || 0);
  return found.slice(0, COMMANDS_AT_MOST).map(([key, { title }]) => ({
    key: `concept-${key}`,
    keys: [],
    reason: "",
    title: t("Learn: {concept}", { concept: title }),
    run: () => globalThis.open(conceptUrl(key), conceptTarget),
  }));
}

/**
 * The concepts by key. At first these are the stage's own. A stage with a server loads all of them
 * once they are `wanted`.
 */
function useKnownConcepts(desk, wanted) {
  const [known, setKnown] = useState(desk.concepts?.entries ?? {});
  useEffect(() => {
    if (!wanted || !desk.concepts || desk.reader || backend.local) return;
    // The desk keeps the promise, so a palette that is opened again before the response has come
    // shares the request. After a failure it is forgotten, and the next query tries again.
    desk.allConcepts ??= fetch("/search-index/")
      .then((response) => response.json())
      .then(({ concepts }) => concepts);
    desk.allConcepts.then(setKnown, () => (desk.allConcepts = null));
  }, [wanted]);
  return known;
}

/** A Latin word must begin a word of the term. Chinese has no spaces, so it may be anywhere. */
function containsWord(term, word) {
  if (!/^\w/.test(word)) return term.includes(word);
  const spaced = ` ${term.toLowerCase().replaceAll("-", " ")}`;
  return spaced.includes(` ${word}`);
}

function link(desk, key, text) {
  return html`<a
    class="term"
    href=${conceptUrl(key)}
    target=${conceptTarget}
    title=${desk.concepts.entries[key].definition}
  >
    ${text}
  </a>`;
}
