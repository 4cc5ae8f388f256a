// Ranks scenarios for a query.
// A term of the glossary finds the scenarios tagged with its concept; other words search the texts.

import { conceptUrl } from "../lib/concept_links.js";

const SCORE = { start: 160, tag: 100, system: 50, title: 30, summary: 12, heading: 8, text: 4 };
const PARTIAL = 0.4; // the weight of a concept that a word only begins, or is only a part of
const STOP_WORDS = new Set(
  "a an and are do does how in is of on or the to versus vs what why with 的 和 与 是 什 么".split(
    " ",
  ),
);
const GENERIC_WORDS = new Set(
  "algorithm protocol model pattern problem theorem system distributed".split(" ").map(stem),
);
const GENERIC_CHINESE = /算法|协议|模型|模式|问题|定理|系统|机制|原理|分布式/g;

/**
 * Lower-case stems, and one token for each Chinese character, so that a phrase in either language
 * is a run of tokens.
 */
export function tokens(text) {
  const words = text
    .normalize("NFKC")
    .toLowerCase()
    .replace(/['’]s\b/g, "")
    .match(/\p{Script=Han}|(?:(?!\p{Script=Han})[\p{L}\p{N}])+/gu);
  return (words ?? []).map(stem);
}

/** Enough to equate singular and plural, and British and American spelling. */
function stem(word) {
  return word
    .replace(/is(e|ed|es|ing|ation|ability|able)$/, "iz$1")
    .replace(/(?<=\w\w)ies$/, "y")
    .replace(/(?<=\w\w[^su])s$/, "");
}

const padded = (words) => ` ${words.join(" ")} `;

/**
 * `concepts`: {key: {title, definition, terms, start, systems}}.
 * `scenarios`: [{key, system, tags, title, summary, heading, text}].
 * Returns search(query) -> {concepts: those that the query names, each with its `url`, scenarios:
 * the matches, best first}.
 */
export function searcher(concepts, scenarios) {
  const terms = Object.entries(concepts).flatMap(([key, concept]) =>
    concept.terms.map((term) => ({ key, words: tokens(term) })),
  );
  // without spaces: "fail over" is "failover"
  const byTerm = new Map(terms.map(({ key, words }) => [words.join(""), key]));
  const entries = scenarios.map((scenario) => {
    const text = [
      scenario.text,
      ...scenario.tags.filter((tag) => !Object.hasOwn(concepts, tag)),
    ].join(" ");
    const fields = Object.entries({
      title: scenario.title,
      summary: scenario.summary,
      heading: scenario.heading,
      text,
    });
    return {
      scenario,
      fields: fields.map(([name, value]) => [SCORE[name], padded(tokens(value))]),
    };
  });

  function conceptScore(key, scenario) {
    if (concepts[key].start === scenario.key) return SCORE.start;
    return scenario.tags.includes(key)
      ? SCORE.tag
      : concepts[key].systems.includes(scenario.system)
        ? SCORE.system
        : 0;
  }

  /**
   * score(entry) for one part of a query.
   * A term matches whole words only ("CAP" is not "capacity"); other words may be unfinished.
   */
  function scorer({ words, concept }) {
    const phrase = concept ? padded(words) : padded(words).trimEnd();
    const related = concept
      ? [concept]
      : terms.filter((term) => padded(term.words).includes(phrase)).map((term) => term.key);
    return ({ scenario, fields }) =>
      (concept ? 1 : PARTIAL) * Math.max(0, ...related.map((key) => conceptScore(key, scenario))) +
      fields.reduce((sum, [score, text]) => sum + (text.includes(phrase) ? score : 0), 0);
  }

  return (query) => {
    const parts = significant(split(tokens(query), byTerm));
    const scorers = parts.map(scorer);
    const scored = entries.map((entry) => ({
      scenario: entry.scenario,
      scores: scorers.map((score) => score(entry)),
    }));
    const total = ({ scores }) => scores.reduce((sum, score) => sum + score, 0);
    return {
      concepts: [...new Set(parts.filter((part) => part.concept).map((part) => part.concept))].map(
        (key) => ({ ...concepts[key], url: conceptUrl(key) }),
      ),
      scenarios: scored
        .filter(({ scores }) => scores.length && scores.every(Boolean))
        .sort((a, b) => total(b) - total(a))
        .map(({ scenario }) => scenario),
    };
  };
}

/**
 * The query as [{words, concept?}]: from left to right the longest term, else a single word or a
 * run of Chinese characters.
 */
function split(words, byTerm) {
  const parts = [];
  for (let start = 0; start < words.length;) {
    let end = Math.min(words.length, start + 12);
    while (end > start && !byTerm.has(words.slice(start, end).join(""))) end -= 1;
    const last = parts.at(-1);
    if (end > start)
      parts.push({
        words: words.slice(start, end),
        concept: byTerm.get(words.slice(start, end).join("")),
      });
    else if (last && !last.concept && isChinese(last.words[0]) && isChinese(words[start]))
      last.words.push(words[start]);
    else parts.push({ words: [words[start]] });
    start = Math.max(end, start + 1);
  }
  return parts;
}

const isChinese = (word) => /\p{Script=Han}/u.test(word);

/**
 * Drops stop words unless nothing else is left, and beside a term also the generic nouns of "Raft
 * consensus algorithm".
 */
function significant(parts) {
  const hasTerm = parts.some((part) => part.concept);
  const isFiller = ({ words }) => {
    const rest =
      hasTerm && isChinese(words[0]) ? [...words.join("").replace(GENERIC_CHINESE, "")] : words;
    return rest.every((word) => STOP_WORDS.has(word) || (hasTerm && GENERIC_WORDS.has(word)));
  };
  const kept = parts.filter((part) => part.concept || !isFiller(part));
  return kept.length ? kept : parts;
}
