// Everything that the picture shows at one instant, with its geometry: cards, what they grow by,
// links and labels.

import { originsOf } from "../origins.js";
import { badgeBoxes, dotsOf } from "./card.js";
import { cardOf } from "./card_model.js";
import { clamp, holds, measured, overlap, padded, shortenedTo } from "./geometry.js";
import { grow } from "./growth.js";
import { placeIntruders } from "./intruders.js";
import { placeLabels } from "./labels.js";
import { linksOf } from "./links.js";
import { placeQueries } from "./origin_marks.js";
import { placeMeters } from "./pools.js";
import { routesOf } from "./routes.js";
import { smallBadgeBoxes } from "./small_card.js";

const DETAILED_FROM = 0.72; // below this zoom, the text of a full card is too small
const ANNOTATED_FROM = 0.4; // below this zoom, there are no panels and no labels
const SMALLEST_TEXT = 0.82; // panels and labels are not shown smaller than this

export class Scene {
  #routed = [];

  /**
   * Sets cards: Map(name -> card), links, detailed, and unit: how much marks are enlarged.
   * All boxes are in world coordinates.
   * `space`: {room, reserved}, the box that panels and labels stay in, and boxes that
   * they keep clear.
   * `settings`: the options of the links. `imported`: see ../origins.js.
   */
  update(pen, { diagram, transform, space, readings, shown, draft, settings, imported }) {
    const { x, y, zoom } = transform;
    const detailed = zoom >= DETAILED_FROM;
    const scale = zoom < ANNOTATED_FROM ? 0 : detailed ? 1 : SMALLEST_TEXT / zoom;
    Object.assign(this, {
      detailed,
      unit: clamp(0.7 / zoom, 1, 3),
      visible: {
        x: -x / zoom,
        y: -y / zoom,
        width: diagram.width / zoom,
        height: diagram.height / zoom,
      },
    });
    const cards = diagram.parts.map((part) => ({
      ...cardOf(part, readings, shown, draft),
      origins: originsOf(part, imported.get(part.name)),
      box: { ...diagram.boxes.get(part.name) },
      sections: [],
      panels: [],
      notes: [],
      dots: [],
    }));
    this.cards = new Map(cards.map((card) => [card.name, card]));
    grow(pen, cards, {
      ...space,
      routes: this.#routes(diagram),
      arrows: diagram.arrows,
      scale,
      detailed,
    });
    const routes = this.#routes(diagram);
    for (const card of cards)
      card.badges = detailed
        ? badgeBoxes(pen, card)
        : smallBadgeBoxes(pen, card, transform, diagram.width);
    const urgent = cards.flatMap(({ badges }) => badges.filter(({ pill }) => !pill.yields));
    for (const card of cards)
      card.badges = card.badges.filter(
        (badge) => !badge.pill.yields || !urgent.some((other) => overlap(other, badge)),
      );
    this.links = linksOf(diagram.arrows, this.cards, readings, shown, settings).map(
      (link, index) => ({
        ...link,
        route: endingBefore(this.cards.get(link.arrow.target).badges, routes[index]),
      }),
    );
    for (const card of cards) if (detailed && this.shows(card.box)) card.dots = dotsOf(pen, card);
    const links = this.links.filter(({ route }) => this.shows(route.bounds));
    const taken = [
      ...space.reserved,
      ...cards.flatMap((card) => [
        padded(card.box, 2),
        ...card.badges,
        ...card.panels.map(({ box }) => box),
      ]),
    ];
    placeMeters(pen, links, { taken, scale, unit: this.unit, detailed });
    if (scale) placeQueries(links, { taken, unit: this.unit });
    taken.push(...placeIntruders(links, { room: space.room, taken, scale, unit: this.unit }));
    if (scale) placeLabels(pen, links, { room: space.room, taken, scale, brief: !detailed });
  }

  /** Whether something in `box`, or attached to it, may be on the canvas. */
  shows(box) {
    return overlap(padded(box, 60), this.visible);
  }

  /**
   * Routing is the slow part and depends only on the boxes, so the routes of the plain and of the
   * grown cards are kept.
   */
  #routes({ arrows, structure, direction }) {
    const shapes = new Map(
      [...this.cards].map(([name, { box, panels }]) => [
        name,
        [{ ...box }, ...panels.map((panel) => panel.box)],
      ]),
    );
    const key = `${structure} ${direction} ${JSON.stringify([...shapes.values()])}`;
    const found = this.#routed.find((kept) => kept.key === key) ?? {
      key,
      routes: routesOf(arrows, shapes, direction),
    };
    this.#routed = [found, ...this.#routed.filter((kept) => kept !== found)].slice(0, 4);
    return found.routes;
  }
}

/** The route, shortened so that its arrowhead is not under a badge. */
function endingBefore(badges, route) {
  const [x, y] = route.points.at(-1);
  const badge = badges.find((box) => holds(padded(box, 6, 1), x, y));
  const [beforeX, beforeY] = route.points.at(-2);
  if (!badge || Math.abs(beforeX - x) > Math.abs(beforeY - y)) return route;
  const covered = beforeY < y ? y - badge.y : badge.y + badge.height - y;
  return route.length > covered + 12 ? measured(shortenedTo(route, route.length - covered)) : route;
}
