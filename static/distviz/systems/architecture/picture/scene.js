// Everything that the picture shows at one instant, with its geometry: cards, what they grow by, links and labels.

import { dotsOf } from "./card.js";
import { cardOf } from "./card_model.js";
import { clamp, overlap, padded } from "./geometry.js";
import { linksOf } from "./links.js";
import { routesOf } from "./routes.js";

const DETAILED_FROM = 0.72; // the zoom below which the text of a full card is too small

export class Scene {
  /** Sets cards: Map(name -> card), links, detailed, unit and visible: the canvas in world coordinates. */
  update(pen, { diagram, transform, readings, shown, draft }) {
    const { x, y, zoom } = transform;
    this.detailed = zoom >= DETAILED_FROM;
    this.unit = clamp(0.7 / zoom, 1, 3);
    this.visible = { x: -x / zoom, y: -y / zoom, width: diagram.width / zoom, height: diagram.height / zoom };
    this.cards = new Map(diagram.parts.map((part) => [part.name, {
      ...cardOf(part, readings, shown, draft), box: { ...diagram.boxes.get(part.name) }, sections: [], panels: [], notes: [], dots: [],
    }]));
    this.links = linksOf(diagram.arrows, this.cards, readings, shown);
    this.#route(diagram);
    for (const card of this.cards.values()) if (this.detailed && this.shows(card.box)) card.dots = dotsOf(pen, card);
  }

  /** Whether something in `box`, or attached to it, may be on the canvas. */
  shows(box) {
    return overlap(padded(box, 60), this.visible);
  }

  /** Routing is the slow part, and depends only on the boxes. */
  #route({ arrows, structure, direction }) {
    const shapes = new Map([...this.cards].map(([name, { box, panels }]) => [name, [box, ...panels.map((panel) => panel.box)]]));
    const key = `${structure} ${direction} ${JSON.stringify([...shapes.values()])}`;
    if (key !== this.routed?.key) this.routed = { key, routes: routesOf(arrows, shapes, direction) };
    this.links.forEach((link, index) => Object.assign(link, { route: this.routed.routes[index] }));
  }
}
