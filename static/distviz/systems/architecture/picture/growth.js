// Finds room for what cards explain: a section that makes the card taller, or a panel on a free
// side. Nothing covers another card.
//
// The search is greedy. Explanations choose one after the other, and each takes the cheapest of all
// free places for all of its forms. A place costs more for a poorer form, for a side other than the
// preferred one, and for each link that it is in the way of.

import { CARD, FUNCTION_CARDS } from "./auto_layout.js";
import { RADIUS } from "./card.js";
import { explanationsOf } from "./explanations.js";
import { addEnvironments } from "./function_card.js";
import { encloses, overlap, padded, passesThrough } from "./geometry.js";

const TUCK = 10; // a panel reaches this far under its card
const BADGE_ROOM = 14;
const POORER_FORM = 3; // the cost of each step from the best form
const OWN_LINK = 4;
const FOREIGN_LINK = 40; // a cost that rules a place out
const SIDES = ["below", "right", "left", "above"];

/**
 * Adds sections, panels and notes to `cards`. `space` has:
 *
 *   room       the box to stay in
 *   reserved   boxes to keep clear
 *   arrows     with `routes`, their routes between the plain cards
 *   scale      of panels, or 0 for none
 *   detailed   whether cards can have sections
 */
export function grow(pen, cards, space) {
  for (const card of cards.filter(({ part }) => part.kind === "function")) {
    enlargeIfThrottled(card, cards, space);
    addEnvironments(card);
  }
  for (const explanation of explanationsInOrder(pen, cards)) {
    const place = cheapestPlace(explanation, cards, space);
    if (place) attach(place, explanation.card);
    else explanation.otherwise();
  }
}

function enlargeIfThrottled(card, cards, space) {
  const large = { ...card.box, ...FUNCTION_CARDS.large };
  const isThrottled = card.reading.function?.throttled_per_s > 0;
  if (space.detailed && isThrottled && isFree(large, card, cards, space)) card.box = large;
}

/**
 * The explanations of all cards, each with its `card`, the most urgent card first. Those that are
 * best as sections precede all others, because they move the edges to which panels are attached.
 */
function explanationsInOrder(pen, cards) {
  const byUrgency = cards.toSorted((a, b) => urgencyOf(b) - urgencyOf(a));
  const all = byUrgency.flatMap((card) =>
    explanationsOf(pen, card).map((explanation) => ({ card, ...explanation })),
  );
  const isSection = ({ forms }) => forms.length > 0 && !forms[0].width;
  return [...all.filter(isSection), ...all.filter((explanation) => !isSection(explanation))];
}

function urgencyOf({ error, bottleneck, tone }) {
  if (error) return 3;
  if (bottleneck) return 2;
  return tone ? 1 : 0;
}

/** {box, form, cost}, for a panel also with `content`; null if there is no acceptable place. */
function cheapestPlace({ card, forms, side }, cards, space) {
  let best = null;
  for (const [rank, form] of forms.entries()) {
    const places = form.width
      ? panelPlaces(card, form, side, space)
      : sectionPlaces(card, form, space);
    for (const place of places.filter(({ box }) => isFree(box, card, cards, space))) {
      const cost = place.cost + POORER_FORM * rank + detourCost(place, card, space);
      // A validation error is shown even if links have to go around it.
      const isAcceptable = card.error || cost < FOREIGN_LINK;
      if (isAcceptable && (!best || cost < best.cost)) best = { ...place, form, cost };
    }
  }
  return best;
}

function attach(place, card) {
  if (place.content) {
    card.panels.push(place);
    return;
  }
  card.sections.push({ ...place.box, draw: place.form.draw });
  card.box.height += place.box.height;
}

/** Whether `card` can grow by `box`. */
function isFree(box, card, cards, { room, reserved, arrows }) {
  if (!encloses(room, box)) return false;
  // Its own panels may touch the box.
  const ownPanels = card.panels.map((panel) => padded(panel.box, -5));
  if ([...reserved, ...ownPanels].some((other) => overlap(padded(other, 4), box))) return false;
  return !cards.some((other) => other !== card && crowds(box, card, other, arrows));
}

/**
 * Whether `box`, a part of `card`, is too close to the card `other` or its panels.
 * Cards with an arrow between them need a wider gap for it, straight across or straight down.
 */
function crowds(box, card, other, arrows) {
  const taken = [other.box, ...other.panels.map((panel) => panel.box)];
  const isWithin = (across, down) => {
    const area = padded(box, across, down);
    return taken.some((part) => overlap(area, part));
  };
  if (!isWithin(48, 36)) return false; // spares most cards the search of the arrows
  if (isWithin(16, 20)) return true;
  return areLinked(card.name, other.name, arrows) && (isWithin(48, -TUCK - 2) || isWithin(0, 36));
}

function areLinked(a, b, arrows) {
  return arrows.some(
    ({ source, target }) => (source === a && target === b) || (source === b && target === a),
  );
}

/** The card's own links can end at its panel, but other links would have to go around it. */
function detourCost({ box, content }, { name }, { routes, arrows }) {
  if (!content) return 0;
  const wide = padded(box, 10);
  let cost = 0;
  arrows.forEach(({ source, target }, index) => {
    const { bounds, points } = routes[index];
    if (!overlap(bounds, wide) || !passesThrough(points, wide)) return;
    cost += source === name || target === name ? OWN_LINK : FOREIGN_LINK;
  });
  return cost;
}

function sectionPlaces({ box }, { height }, { detailed }) {
  return detailed && box.width === CARD.width
    ? [{ box: { x: box.x, y: box.y + box.height, width: box.width, height }, cost: 0 }]
    : [];
}

/** {box: with the part under the card, content: {x, y, zoom}, cost} for each side and alignment. */
function panelPlaces(card, form, preferred, { scale }) {
  if (!scale) return [];
  const size = { width: form.width * scale, height: form.height * scale };
  return SIDES.flatMap((side, order) => {
    const sideCost = side === preferred ? 0 : 1 + order / 2;
    // On these two sides, the part under the card comes first.
    const insetX = side === "right" ? TUCK : 0;
    const insetY = side === "below" ? TUCK : 0;
    return panelBoxes(card.box, size, side).map((box, alignment) => ({
      box,
      content: { x: box.x + insetX, y: box.y + insetY, zoom: scale },
      cost: sideCost + alignment / 10,
    }));
  });
}

/** The boxes of a panel on one `side` of the box `card`, in the order of `alignments`. */
function panelBoxes(card, { width, height }, side) {
  if (side === "left" || side === "right") {
    const x = side === "left" ? card.x - width : card.x + card.width - TUCK;
    return alignments(card.y, card.height, height).map((y) => ({
      x,
      y,
      width: width + TUCK,
      height,
    }));
  }
  const badgeRoom = side === "above" ? BADGE_ROOM : 0;
  const y = side === "above" ? card.y - height - badgeRoom : card.y + card.height - TUCK;
  const fullHeight = height + badgeRoom + TUCK;
  return alignments(card.x, card.width, width).map((x) => ({ x, y, width, height: fullHeight }));
}

/**
 * Where something of `size` can start along an edge: centred, and if it is longer than the edge,
 * also flush with either end.
 */
function alignments(start, length, size) {
  const centred = start + (length - size) / 2;
  return size <= length ? [centred] : [centred, start, start + length - size];
}

export function drawPanel(pen, { box, content, form }) {
  pen.box(box, RADIUS, { fill: "surface" });
  pen.within({ alpha: form.style.tint }, () => pen.box(box, RADIUS, { fill: form.style.fill }));
  pen.within(content, () => form.draw(pen, form));
  pen.box(box, RADIUS, { stroke: form.style.stroke });
}
