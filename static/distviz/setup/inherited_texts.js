// A scenario's texts describe its own setup.
// This is the one rule for what a run, comparison, experiment or copy of an edited setup keeps.

import { same } from "../lib/schema.js";
import { t } from "../lib/text.js";
import { sameSetup } from "./scenario_document.js";

const STORY = ["beats", "summary"];
const TEXTS = ["title", "text", "watch_for"];

/**
 * `document` without the texts that it has from `base`, if its setup differs; a neutral title
 * replaces an inherited one.
 * `page`: {system, scenario: the CARD of `base` or null, inherited?: which texts of the user's own
 * scenario are a built-in one's}.
 */
export function withoutInherited(document, base, { system, scenario, inherited = [] }) {
  if (sameSetup(document, base)) return document;
  const isOwn = !scenario || scenario.mine || scenario.unsaved;
  const outdated = [...STORY, ...(isOwn ? inherited : TEXTS)].filter((key) =>
    same(document[key], base[key]),
  );
  const kept = Object.fromEntries(
    Object.entries(document).filter(([key]) => !outdated.includes(key)),
  );
  return { title: t("{system}: custom setup", { system: system.title }), ...kept };
}

/**
 * `document` with the story that it lost, so that a form does not list that as the user's change.
 */
export function withStoryOf(base, document) {
  return {
    ...document,
    ...Object.fromEntries(
      STORY.filter((key) => base[key] && !Object.keys(document[key] ?? {}).length).map((key) => [
        key,
        base[key],
      ]),
    ),
  };
}
