// Attackers that sit on a link and are not components of the diagram, and the signs on a link that
// is attacked, cut or open.

import { t } from "../../../lib/text.js";
import { RADIUS, drawTile } from "./card.js";
import { encloses, measured, overlap, padded, passesThrough, pointAt } from "./geometry.js";
import { SIGNS } from "./icons.js";

const SIGN_RADIUS = 11;
/** How far from its sign an intruder's card may be, in order of preference. */
const DISTANCES = [50, 84, 120, 170];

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
    const look = lookOf(link);
    if (!look) continue;
    const point = signPoint(link, unit);
    const centre = { x: point.x, y: point.y, width: 0, height: 0 };
    link.sign = { box: padded(centre, SIGN_RADIUS * unit), ...look };

    const hasIntruder = link.threats.length > 0 && scale;
    if (hasIntruder) {
      // These lack the link's own sign, to which the intruder's route must lead.
      const obstacles = [...taken, ...boxes];
      const places = intruderPlaces(point, link.threats.length, scale);
      link.intruder = places.find((place) => isFree(place, room, links, obstacles));
    }
    boxes.push(link.sign.box);
    if (hasIntruder && link.intruder)
      boxes.push(link.intruder.box, padded(link.intruder.route.bounds, 7));
  }
  return boxes;
}

/** {icon, fill} of the one sign that a link gets, or null. */
function lookOf({ cut, open, reading, threats, altered }) {
  if (cut > 0) return { icon: SIGNS.cut, fill: cut === 1 ? "failed" : "unknown" };
  if (open) return { icon: SIGNS.breaker, fill: "failed" };
  if (reading.breaker === "half_open") return { icon: SIGNS.breaker, fill: "unknown" };
  if (threats.length) return { icon: SIGNS.attack, fill: "attack" };
  return altered ? { icon: SIGNS.error, fill: "unknown" } : null;
}

/** The point of a link for its sign: near the middle, but past the meter of its pool. */
function signPoint({ route, meter }, unit) {
  let distance = Math.max(0, (route.length - 12) / 2);
  if (meter) {
    const meterEnd = meter.distance + Math.max(meter.box.width, meter.box.height) / 2;
    distance = Math.max(distance, meterEnd + SIGN_RADIUS * unit);
  }
  return pointAt(route, Math.min(route.length, distance));
}

/**
 * The places {box, scale, route: from the card to the sign} for an intruder, nearest first.
 * They are above and below a link that runs across at the sign, and beside any other.
 */
function intruderPlaces({ x, y, dx, dy }, threatCount, scale) {
  const width = 176 * scale;
  const height = (58 + 17 * threatCount) * scale;
  const placeAt = (left, top, start) => ({
    box: { x: left, y: top, width, height },
    scale,
    route: measured([start, [x, y]]),
  });
  const runsAcross = Math.abs(dx) >= Math.abs(dy);
  return DISTANCES.flatMap((distance) => {
    if (runsAcross) {
      const [below, above] = [y + distance, y - distance];
      const left = x - width / 2;
      return [placeAt(left, below, [x, below]), placeAt(left, above - height, [x, above])];
    }
    const [right, left] = [x + distance * 1.4, x - distance * 1.4];
    const top = y - height / 2;
    return [placeAt(right, top, [right, y]), placeAt(left - width, top, [left, y])];
  });
}

function isFree({ box, route }, room, links, obstacles) {
  if (!encloses(room, box)) return false;
  if (links.some((link) => passesThrough(link.route.points, padded(box, 12)))) return false;
  if (obstacles.some((other) => overlap(padded(box, 14), other))) return false;
  return !obstacles.some((other) => passesThrough(route.points, padded(other, 6)));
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
