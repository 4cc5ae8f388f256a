// Finds room for what cards explain: a section that makes the card taller, or a panel on a free side. Nothing covers another card.

import { CARD } from "./auto_layout.js";
import { RADIUS } from "./card.js";
import { explanationsOf } from "./explanations.js";
import { addEnvironments } from "./function_card.js";
import { encloses, overlap, padded, passesThrough } from "./geometry.js";

const TUCK = 10; // a panel reaches this far under its card
const BADGE_ROOM = 14;
const SIDES = ["below", "right", "left", "above"];

/** Adds sections, panels and notes to `cards`. `space`: {room: the box to stay in, reserved: boxes to keep clear, routes: those of the
 *  plain cards, arrows, scale: of panels, or 0 for none, detailed: whether cards can have sections}. */
export function grow(pen, cards, space) {
  for (const card of cards) if (card.part.kind === "function") addEnvironments(card);
  const urgency = ({ error, bottleneck, tone }) => (error ? 3 : bottleneck ? 2 : tone ? 1 : 0);
  const wanted = cards.toSorted((a, b) => urgency(b) - urgency(a)).flatMap((card) => explanationsOf(pen, card).map((explanation) => ({ card, ...explanation })));
  const isSection = ({ forms }) => forms.length > 0 && !forms[0].width;
  for (const { card, forms, side, otherwise } of [...wanted.filter(isSection), ...wanted.filter((explanation) => !isSection(explanation))]) {
    const [best] = forms.flatMap((form, rank) => (form.width ? panelPlaces(card, form, side, space) : sectionPlaces(card, form, space)).map((place) => ({ ...place, form, cost: place.cost + 3 * rank })))
      .filter(({ box }) => isFree(box, card, cards, space))
      .map((place) => ({ ...place, cost: place.cost + (place.content ? 4 * space.routes.filter(({ points, bounds }) => overlap(bounds, place.box) && passesThrough(points, padded(place.box, 10))).length : 0) }))
      .sort((a, b) => a.cost - b.cost);
    if (!best) otherwise();
    else if (best.content) card.panels.push(best);
    else {
      card.sections.push({ ...best.box, draw: best.form.draw });
      card.box.height += best.box.height;
    }
  }
}

function isFree(box, card, cards, { room, reserved, arrows }) {
  if (!encloses(room, box) || [...reserved, ...card.panels.map((panel) => panel.box)].some((other) => overlap(padded(other, 4), box))) return false;
  const linked = (other) => arrows.some(({ source, target }) => (source === card.name && target === other.name) || (source === other.name && target === card.name));
  const near = padded(box, 56, 36);
  return !cards.some((other) => other !== card && [other.box, ...other.panels.map((panel) => panel.box)]
    .some((taken) => overlap(near, taken) && (linked(other) || overlap(padded(box, 16, 20), taken))));
}

function sectionPlaces({ box }, { height }, { detailed }) {
  return detailed && box.width === CARD.width ? [{ box: { x: box.x, y: box.y + box.height, width: box.width, height }, cost: 0 }] : [];
}

/** {box: with the part under the card, content: {x, y, zoom}, cost} for each side and alignment. */
function panelPlaces({ box: card }, form, preferred, { scale }) {
  if (!scale) return [];
  const [width, height] = [form.width * scale, form.height * scale];
  const aligned = (start, length, size) => (size <= length ? [start + (length - size) / 2] : [start + (length - size) / 2, start + 8, start + length - size - 8]);
  return SIDES.flatMap((side, order) => {
    const places = side === "left" || side === "right"
      ? aligned(card.y, card.height, height).map((y) => ({ x: side === "left" ? card.x - width : card.x + card.width - TUCK, y, width: width + TUCK, height }))
      : aligned(card.x, card.width, width).map((x) => (side === "below" ? { x, y: card.y + card.height - TUCK, width, height: height + TUCK }
        : { x, y: card.y - height - BADGE_ROOM, width, height: height + BADGE_ROOM + TUCK }));
    return places.map((box, alignment) => ({
      box, content: { x: box.x + (side === "right" ? TUCK : 0), y: box.y + (side === "below" ? TUCK : 0), zoom: scale }, cost: (side === preferred ? 0 : 1 + order / 2) + alignment / 10,
    }));
  });
}

export function drawPanel(pen, { box, content, form }) {
  pen.box(box, RADIUS, { fill: form.style.fill });
  pen.within(content, () => form.draw(pen, form));
  pen.box(box, RADIUS, { stroke: form.style.stroke });
}
