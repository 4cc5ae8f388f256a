// Ranks scenarios for a query.
// A term of the glossary finds the scenarios tagged with its concept; other words search the texts.

import { conceptUrl } from "../lib/concept_links.js";

const SCORE = { start: 160, tag: 100, system: 50, title: 30, summary: 12, heading: 8, text: 4 };
const PARTIAL = 0.4; // the weight of a concept that a word only begins, or is only a part of
const LONGEST_TERM = 12; // tokens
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

/** With a space on each side of every token, a search for a substring can demand whole words. */
const padded = (words) => ` ${words.join(" ")} `;

/**
 * `concepts`: {key: {title, definition, terms, start, systems}}.
 * `scenarios`: [{key, system, tags, title, summary, heading, text}].
 * Returns search(query) -> {concepts: those that the query names, each with its `url`, scenarios:
 * the matches, best first}.
 *
 * A query is split into parts, each a term or another word. A scenario must score for every part,
 * and its rank is the sum.
 */
export function searcher(concepts, scenarios) {
  const terms = Object.entries(concepts).flatMap(([key, concept]) =>
    concept.terms.map((term) => ({ key, words: tokens(term) })),
  );
  // without spaces: "fail over" is "failover"
  const byTerm = new Map(terms.map(({ key, words }) => [words.join(""), key]));
  const entries = scenarios.map((scenario) => ({
    scenario,
    fields: indexFields(scenario, concepts),
  }));

  return function search(query) {
    const parts = significant(split(tokens(query), byTerm));
    const named = new Set(parts.map(({ concept }) => concept).filter(Boolean));
    const scorers = parts.map((part) => scorerOf(part, terms, concepts));
    return {
      concepts: [...named].map((key) => ({ ...concepts[key], url: conceptUrl(key) })),
      scenarios: rank(entries, scorers),
    };
  };
}

/** [{text: its padded tokens, score: for a match in it}] of a scenario. */
function indexFields({ title, summary, heading, text, tags }, concepts) {
  // A tag that is no concept is searched like any other word.
  const otherTags = tags.filter((tag) => !Object.hasOwn(concepts, tag));
  const fields = { title, summary, heading, text: [text, ...otherTags].join(" ") };
  return Object.entries(fields).map(([name, value]) => ({
    text: padded(tokens(value)),
    score: SCORE[name],
  }));
}

/**
 * score(entry) for one part of a query: that of its best concept, plus those of the fields that
 * contain it. A term matches whole words only ("CAP" is not "capacity"); other words may be
 * unfinished.
 */
function scorerOf({ words, concept }, terms, concepts) {
  const phrase = concept ? padded(words) : padded(words).trimEnd();
  const containsPhrase = (term) => padded(term.words).includes(phrase);
  const related = concept ? [concept] : terms.filter(containsPhrase).map(({ key }) => key);
  const weight = concept ? 1 : PARTIAL;
  return ({ scenario, fields }) => {
    const conceptScores = related.map((key) => conceptScore(key, concepts[key], scenario));
    const matching = fields.filter(({ text }) => text.includes(phrase));
    return weight * Math.max(0, ...conceptScores) + sum(matching.map(({ score }) => score));
  };
}

function conceptScore(key, { start, systems }, scenario) {
  if (start === scenario.key) return SCORE.start;
  if (scenario.tags.includes(key)) return SCORE.tag;
  return systems.includes(scenario.system) ? SCORE.system : 0;
}

/** The scenarios to which all `scorers` give a score, best first. Ties keep their order. */
function rank(entries, scorers) {
  if (!scorers.length) return [];
  const matches = [];
  for (const entry of entries) {
    const scores = scorers.map((score) => score(entry));
    if (scores.every(Boolean)) matches.push({ scenario: entry.scenario, total: sum(scores) });
  }
  return matches.sort((a, b) => b.total - a.total).map(({ scenario }) => scenario);
}

const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);

/**
 * The query as [{words, concept?}]: from left to right the longest term, else a single word or a
 * run of Chinese characters.
 */
function split(words, byTerm) {
  const parts = [];
  for (let start = 0; start < words.length;) {
    const term = longestTermAt(words, start, byTerm);
    const word = words[start];
    const last = parts.at(-1);
    const continuesRun = last && !last.concept && isChinese(last.words[0]) && isChinese(word);
    if (term) parts.push(term);
    else if (continuesRun) last.words.push(word);
    else parts.push({ words: [word] });
    start += term ? term.words.length : 1;
  }
  return parts;
}

/** {words, concept} of the longest term that begins at `start`, or null. */
function longestTermAt(words, start, byTerm) {
  for (let end = Math.min(words.length, start + LONGEST_TERM); end > start; end -= 1) {
    const candidate = words.slice(start, end);
    const concept = byTerm.get(candidate.join(""));
    if (concept) return { words: candidate, concept };
  }
  return null;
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
