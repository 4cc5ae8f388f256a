// Keeps a double click from submitting a form twice.

/** A click handler for a submit button, or for an element that contains forms. */
export function ignoreSecondClick(event) {
  if (event.detail > 1 && event.target.closest("button")?.type === "submit") event.preventDefault();
}
