// Fills in the steps of a lesson that the server is still building.

import { html, render } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { Pending } from "./figure.js";
import { fetchJson } from "./step.js";

/**
 * Loads the steps in order, so that none moves one that is in use.
 * `add(data)` resolves when the step's figure is shown.
 */
export async function loadLateSteps(steps, add) {
  for (const step of steps) clear(placeOf(step));
  showPending(steps);
  for (const [index, step] of steps.entries()) {
    const { value, error } = await fetchJson(step.url);
    if (error) {
      const missing = steps.slice(index);
      showPending(missing, error, () => loadLateSteps(missing, add));
      return;
    }
    const place = placeOf(step);
    clear(place);
    place.outerHTML = value.html; // from the page's own template, which escapes the author's text
    await add(value.step);
  }
}

function showPending(steps, error, retry) {
  const status = t("Simulating this step for the first time…");
  for (const step of steps)
    render(html`<${Pending} status=${status} error=${error} retry=${retry} />`, placeOf(step));
}

function placeOf(step) {
  return document.getElementById(step.anchor).querySelector("[data-figure]");
}

function clear(place) {
  render(null, place);
  place.textContent = "";
}
