// The addresses of the course's concept pages.

let urlOf = (key) => `/learn/${key}/`;

/** The URL of a concept's page, or null where there are no such pages. */
export function conceptUrl(key) {
  return urlOf?.(key) ?? null;
}

/**
 * `build(key)` returns a concept's URL. With null, terms are not linked.
 * Call it before the page renders.
 */
export function setConceptUrl(build) {
  urlOf = build;
}

/** The `target` of such a link: an embed must not navigate its frame. */
export const conceptTarget = globalThis.top === globalThis.self ? "_self" : "_blank";
