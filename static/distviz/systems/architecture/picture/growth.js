// Finds room for what cards explain: a section that makes the card taller, or a panel on a free
// side. Nothing covers another card.

import { CARD, FUNCTION_CARDS } from "./auto_layout.js";
import { RADIUS } from "./card.js";
import { explanationsOf } from "./explanations.js";
import { addEnvironments } from "./function_card.js";
import { encloses, overlap, padded, passesThrough } from "./geometry.js";

const TUCK = 10; // a panel reaches this far under its card
const BADGE_ROOM = 14;
const FOREIGN_LINK = 40; // a cost that rules a place out
const SIDES = ["below", "right", "left", "above"];

/**
 * Adds sections, panels and notes to `cards`. `space`: {room: the box to stay in, reserved: boxes
 * to keep clear, routes: those of the plain cards, arrows, scale: of panels, or 0 for none,
 * detailed: whether cards can have sections}.
 */
export function grow(pen, cards, space) {
  for (const card of cards.filter(({ part }) => part.kind === "function")) {
    const large = { ...card.box, ...FUNCTION_CARDS.large };
    if (
      space.detailed &&
      card.reading.function?.throttled_per_s > 0 &&
      isFree(large, card, cards, space)
    )
      card.box = large;
    addEnvironments(card);
  }
  const urgency = ({ error, bottleneck, tone }) => (error ? 3 : bottleneck ? 2 : tone ? 1 : 0);
  const wanted = cards
    .toSorted((a, b) => urgency(b) - urgency(a))
    .flatMap((card) => explanationsOf(pen, card).map((explanation) => ({ card, ...explanation })));
  const isSection = ({ forms }) => forms.length > 0 && !forms[0].width;
  for (const { card, forms, side, otherwise } of [
    ...wanted.filter(isSection),
    ...wanted.filter((explanation) => !isSection(explanation)),
  ]) {
    const places = forms.flatMap((form, rank) =>
      (form.width ? panelPlaces(card, form, side, space) : sectionPlaces(card, form, space))
        .filter(({ box }) => isFree(box, card, cards, space))
        .map((place) => ({
          ...place,
          form,
          cost: place.cost + 3 * rank + detourCost(place, card, space),
        })),
    );
    const [best] = places
      .filter(({ cost }) => card.error || cost < FOREIGN_LINK)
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
  if (
    !encloses(room, box) ||
    [...reserved, ...card.panels.map((panel) => padded(panel.box, -5))].some((other) =>
      overlap(padded(other, 4), box),
    )
  )
    return false;
  const linked = (other) =>
    arrows.some(
      ({ source, target }) =>
        (source === card.name && target === other.name) ||
        (source === other.name && target === card.name),
    );
  const near = padded(box, 48, 36);
  const crowds = (other, taken) =>
    overlap(padded(box, 16, 20), taken) ||
    (linked(other) &&
      (overlap(padded(box, 48, -TUCK - 2), taken) || overlap(padded(box, 0, 36), taken)));
  return !cards.some(
    (other) =>
      other !== card &&
      [other.box, ...other.panels.map((panel) => panel.box)].some(
        (taken) => overlap(near, taken) && crowds(other, taken),
      ),
  );
}

/** The card's own links can end at its panel, but other links would have to go around it. */
function detourCost({ box, content }, { name }, { routes, arrows }) {
  if (!content) return 0;
  const wide = padded(box, 10);
  return arrows.reduce((sum, { source, target }, index) => {
    const crossed =
      overlap(routes[index].bounds, wide) && passesThrough(routes[index].points, wide);
    return sum + (!crossed ? 0 : source === name || target === name ? 4 : FOREIGN_LINK);
  }, 0);
}

function sectionPlaces({ box }, { height }, { detailed }) {
  return detailed && box.width === CARD.width
    ? [{ box: { x: box.x, y: box.y + box.height, width: box.width, height }, cost: 0 }]
    : [];
}

/** {box: with the part under the card, content: {x, y, zoom}, cost} for each side and alignment. */
function panelPlaces({ box: card }, form, preferred, { scale }) {
  if (!scale) return [];
  const [width, height] = [form.width * scale, form.height * scale];
  const aligned = (start, length, size) =>
    size <= length
      ? [start + (length - size) / 2]
      : [start + (length - size) / 2, start, start + length - size];
  return SIDES.flatMap((side, order) => {
    const places =
      side === "left" || side === "right"
        ? aligned(card.y, card.height, height).map((y) => ({
            x: side === "left" ? card.x - width : card.x + card.width - TUCK,
            y,
            width: width + TUCK,
            height,
          }))
        : aligned(card.x, card.width, width).map((x) =>
            side === "below"
              ? { x, y: card.y + card.height - TUCK, width, height: height + TUCK }
              : { x, y: card.y - height - BADGE_ROOM, width, height: height + BADGE_ROOM + TUCK },
          );
    return places.map((box, alignment) => ({
      box,
      content: {
        x: box.x + (side === "right" ? TUCK : 0),
        y: box.y + (side === "below" ? TUCK : 0),
        zoom: scale,
      },
      cost: (side === preferred ? 0 : 1 + order / 2) + alignment / 10,
    }));
  });
}

export function drawPanel(pen, { box, content, form }) {
  pen.box(box, RADIUS, { fill: "surface" });
  pen.within({ alpha: form.style.tint }, () => pen.box(box, RADIUS, { fill: form.style.fill }));
  pen.within(content, () => form.draw(pen, form));
  pen.box(box, RADIUS, { stroke: form.style.stroke });
}
