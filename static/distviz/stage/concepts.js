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

/**
 * Commands that open the pages of the concepts named by `query`.
 * A stage with a server knows all concepts, any other only its own.
 */
export function useConceptCommands(desk, query) {
  const [known, setKnown] = useState(desk.concepts?.entries ?? {});
  const words = query
    .toLowerCase()
    .split(/[\s-]+/)
    .filter(Boolean);
  const typed = words.length > 0;
  useEffect(() => {
    if (!typed || !desk.concepts || desk.reader || backend.local) return;
    desk.allConcepts ??= fetch("/search-index/")
      .then((response) => response.json())
      .then(({ concepts }) => concepts);
    desk.allConcepts.then(setKnown, () => (desk.allConcepts = null));
  }, [typed]);
  const names = (term) =>
    words.every((word) =>
      /^\w/.test(word)
        ? ` ${term.toLowerCase().replaceAll("-", " ")}`.includes(` ${word}`)
        : term.includes(word),
    );
  const rank = ({ title }) => (names(title) ? title.length : Infinity);
  return Object.entries(typed ? known : {})
    .filter(([key, { title, terms = [title] }]) => conceptUrl(key) && terms.some(names))
    .sort(([, a], [, b]) => rank(a) - rank(b) || 0)
    .slice(0, COMMANDS_AT_MOST)
    .map(([key, { title }]) => ({
      key: `concept-${key}`,
      keys: [],
      reason: "",
      title: t("Learn: {concept}", { concept: title }),
      run: () => globalThis.open(conceptUrl(key), conceptTarget),
    }));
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
