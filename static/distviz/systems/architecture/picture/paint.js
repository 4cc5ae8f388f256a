// Paints a scene onto the two canvases that change only with the readings: links at the bottom,
// cards and all text on top.

import { t } from "../../../lib/text.js";
import { RADIUS, drawCard } from "./card.js";
import { padded } from "./geometry.js";
import { drawGoodput } from "./goodput.js";
import { drawPanel } from "./growth.js";
import { drawIntrusion } from "./intruders.js";
import { drawLabel } from "./labels.js";
import { drawKey } from "./legend.js";
import { drawLink } from "./links.js";
import { drawOrigin } from "./origin_marks.js";
import { drawMeter } from "./pools.js";
import { drawSmallCard } from "./small_card.js";

/** A box in world coordinates, on the screen. */
export function onScreen(box, { x, y, zoom }) {
  return {
    x: box.x * zoom + x,
    y: box.y * zoom + y,
    width: box.width * zoom,
    height: box.height * zoom,
  };
}

export function paintLinks(pen, { scene, diagram, transform }, marks) {
  for (const band of diagram.bandBoxes()) {
    const box = onScreen(band, transform);
    pen.box(box, 12, { fill: "ground", stroke: "line" });
    pen.text(
      [t("Application"), t("Middleware"), t("Infrastructure")][band.layer],
      box.x + 12,
      box.y + 16,
      { size: scene.detailed ? 12 : 10, bold: true },
    );
  }
  pen.within(transform, () => {
    for (const link of scene.links.filter(({ route }) => scene.shows(route.bounds))) {
      drawLink(
        pen,
        link,
        scene.unit,
        marks.arrows.some(
          ([source, target]) => source === link.arrow.source && target === link.arrow.target,
        ),
      );
    }
  });
}

export function paintCards(pen, { scene, transform, panel, readings, key }, marks) {
  const cards = [...scene.cards.values()].filter(
    ({ box, panels }) => scene.shows(box) || panels.length,
  );
  pen.within(transform, () => {
    for (const link of scene.links) {
      if (link.label) drawLabel(pen, link.label);
      if (link.meter) drawMeter(pen, link);
      if (link.query) drawOrigin(pen, "unknown", link.query.box);
      if (link.sign) drawIntrusion(pen, link);
    }
    for (const attached of cards.flatMap(({ panels }) => panels)) drawPanel(pen, attached);
  });
  if (scene.detailed)
    pen.within(transform, () => cards.forEach((card) => drawCard(pen, card, marks)));
  else for (const card of cards) drawSmallCard(pen, card, onScreen(card.box, transform));
  for (const { box } of cards.filter(({ name }) => marks.names.has(name))) {
    pen.box(padded(onScreen(box, transform), 4), RADIUS * Math.min(transform.zoom, 2) + 3, {
      stroke: "accent",
      weight: 2,
    });
  }
  for (const badge of cards.flatMap(({ badges }) => badges)) {
    const { x, y, width, height } = onScreen(badge, transform);
    pen.pill(badge.pill, x, y + height / 2, { size: badge.size * transform.zoom, width });
  }
  if (key) drawKey(pen, key);
  if (readings && cards.length)
    drawGoodput(
      pen,
      panel,
      readings,
      [...scene.cards.values()].some(({ kind }) => kind === "attacker"),
    );
}
