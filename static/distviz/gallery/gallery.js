// The gallery: pictures and facts on the cards that the server has written.

import { span } from "../lib/format.js";
import { systemPart } from "../lib/kernel.js";
import { runInPlace } from "../lib/run_form.js";
import { expect } from "../lib/visit.js";
import { facts } from "./facts_actors.js";
import { drawSketches } from "./thumbnail.js";

/** Adds to every card below `root` what only the script can draw. */
export function dressCards(root, cards) {
  for (const card of cards.filter((each) => each.config)) {
    for (const line of root.querySelectorAll(`[data-facts="${CSS.escape(card.key)}"]`)) {
      line.querySelector("[data-duration]").textContent = span(card.duration_s * 1e9);
      line.append(...(systemPart(card.system, "thumbnail").facts ?? facts)(card).map(chip));
    }
  }
  drawSketches(root, cards);
  for (const form of root.querySelectorAll("form[data-once]")) {
    expectStage(form, cards.find(({ url }) => url === new URL(form.action).pathname));
    runInPlace(form);
  }
}

/** The stage is loaded from the moment at which somebody turns to the card: once Run is pressed, every millisecond is waited for. */
function expectStage(form, card) {
  const place = form.closest(".card") ?? form;
  for (const sign of ["pointerenter", "focusin"]) place.addEventListener(sign, () => expect("stage", { system: card }), { once: true });
}

function chip(text) {
  const place = document.createElement("span");
  place.textContent = text;
  return place;
}

export function start(root, data) {
  dressCards(root, data.scenarios ?? []);
}
