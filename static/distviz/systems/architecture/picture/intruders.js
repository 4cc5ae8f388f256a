// Attackers that sit on a link and are not components of the diagram, and the signs on a link that
// is attacked, cut or open.

import { t } from "../../../lib/text.js";
import { RADIUS, drawTile } from "./card.js";
import { encloses, measured, overlap, padded, passesThrough, pointAt } from "./geometry.js";
import { SIGNS } from "./icons.js";

export function threatTitle(type) {
  return (
    {
      spoofing: t("Spoofed responses"),
      tampering: t("Message tampering"),
      replay: t("Replay attack"),
    }[type] ?? type
  );
}

/**
 * Sets `sign` = {box, icon, fill} on links with a fault, and `intruder` = {box, route, scale} on
 * attacked links that have room for it.
 * Returns the boxes that these take.
 */
export function placeIntruders(links, { room, taken, scale, unit }) {
  const boxes = [];
  for (const link of links) {
    const { distance: start = 0, box: meter } = link.meter ?? {};
    const pastMeter = meter ? start + Math.max(meter.width, meter.height) / 2 + 11 * unit : 0;
    const { x, y, dx, dy } = pointAt(
      link.route,
      Math.min(link.route.length, Math.max(pastMeter, (link.route.length - 12) / 2)),
    );
    const look =
      link.cut > 0
        ? [SIGNS.cut, link.cut === 1 ? "failed" : "unknown"]
        : link.open
          ? [SIGNS.breaker, "failed"]
          : link.reading.breaker === "half_open"
            ? [SIGNS.breaker, "unknown"]
            : link.threats.length
              ? [SIGNS.attack, "attack"]
              : link.altered && [SIGNS.error, "unknown"];
    if (!look) continue;
    link.sign = {
      box: padded({ x, y, width: 0, height: 0 }, 11 * unit),
      icon: look[0],
      fill: look[1],
    };
    boxes.push(link.sign.box);
    if (!link.threats.length || !scale) continue;
    const [width, height] = [176 * scale, (58 + 17 * link.threats.length) * scale];
    const level = Math.abs(dx) >= Math.abs(dy);
    const places = [50, 84, 120, 170].flatMap((distance) =>
      [1, -1].map((side) => {
        const [endX, endY] = level ? [x, y + side * distance] : [x + side * distance * 1.4, y];
        const box = level
          ? { x: x - width / 2, y: side > 0 ? endY : endY - height, width, height }
          : { x: side > 0 ? endX : endX - width, y: y - height / 2, width, height };
        return {
          box,
          scale,
          route: measured([
            [endX, endY],
            [x, y],
          ]),
        };
      }),
    );
    link.intruder = places.find(
      ({ box, route }) =>
        encloses(room, box) &&
        !links.some((other) => passesThrough(other.route.points, padded(box, 12))) &&
        ![...taken, ...boxes.slice(0, -1)].some(
          (other) =>
            overlap(padded(box, 14), other) || passesThrough(route.points, padded(other, 6)),
        ),
    );
    if (link.intruder) boxes.push(link.intruder.box, padded(link.intruder.route.bounds, 7));
  }
  return boxes;
}

export function drawIntrusion(pen, { sign, intruder, threats }) {
  const { x, y, width } = sign.box;
  pen.disc(x + width / 2, y + width / 2, width / 2, {
    fill: sign.fill,
    stroke: "surface",
    weight: width / 11,
  });
  pen.icon(
    sign.icon,
    x + width * 0.18,
    y + width * 0.18,
    width * 0.64,
    sign.fill === "attack" ? "onAttack" : "surface",
    2.4,
  );
  if (!intruder) return;
  pen.box(intruder.box, RADIUS, { fill: pen.theme.kinds.attacker[1] });
  pen.within({ ...intruder.box, zoom: intruder.scale }, () => {
    drawTile(pen, "attacker", 10, 10, 32);
    pen.text(t("Attacker"), 49, 23, { size: 13.5, bold: true, colour: "onAttack", width: 118 });
    pen.text(t("on the network"), 49, 39, { colour: "onAttack2", width: 118 });
    threats.forEach(({ type }, row) =>
      pen.text(threatTitle(type), 12, 63 + 17 * row, {
        size: 12.5,
        bold: true,
        colour: "onAttack",
        width: 152,
      }),
    );
  });
}
