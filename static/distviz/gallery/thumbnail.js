// A small picture of a scenario on its card.

import { html, render } from "../lib/html.js";
import { byKernel } from "../lib/kernel.js";
import { Sketch as actors } from "./thumbnail_actors.js";
import { Sketch as edge } from "./thumbnail_edge.js";
import { Sketch as federation } from "./thumbnail_federation.js";
import { Sketch as traffic } from "./thumbnail_traffic.js";

/** The systems that are not drawn as all of their kernel. */
const OWN = new Map([["edge", edge], ["federated_learning", federation]]);

/** Fills each [data-sketch] below `root` whose card is in `cards`; requests move while the card is pointed at. */
export function drawSketches(root, cards) {
  for (const card of cards.filter((each) => each.config)) {
    for (const place of root.querySelectorAll(`[data-sketch="${CSS.escape(card.key)}"]`)) draw(place, card);
  }
}

function draw(place, card) {
  render(html`<${OWN.get(card.system) ?? byKernel(card, { actors, traffic })} card=${card} />`, place);
  if (place.dataset.drawn) return;
  place.dataset.drawn = "yes";
  const svg = place.querySelector("svg");
  svg.pauseAnimations();
  svg.setCurrentTime(0.4);
  const owner = place.closest(".card") ?? place;
  const moves = window.matchMedia("(prefers-reduced-motion: no-preference)");
  for (const event of ["pointerenter", "focusin"]) owner.addEventListener(event, () => moves.matches && svg.unpauseAnimations());
  for (const event of ["pointerleave", "focusout"]) owner.addEventListener(event, () => svg.pauseAnimations());
}
