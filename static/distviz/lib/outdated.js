// The one look of a result that belongs to an older input (style/base.css).

import { t } from "./text.js";

/**
 * The attributes that dim an element, and give screen readers a word before its content.
 * A child with the class "not-outdated", such as a form among the results, is not dimmed.
 */
export function markOutdated(isOutdated) {
  return { "data-outdated": isOutdated ? t("Outdated result:") : null };
}

/** Does the same to an element that Preact does not render. */
export function setOutdated(element, isOutdated) {
  if (isOutdated) element.dataset.outdated = t("Outdated result:");
  else delete element.dataset.outdated;
}
