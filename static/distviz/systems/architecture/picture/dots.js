// The marks that travel along links.
// They show the mix of traffic on a link, not individual messages.

import { clamp, pointAt } from "./geometry.js";
import { headOf } from "./links.js";

const SPEED = 34; // pixels per second of playback
const GOLDEN = 0.6180339887;
// a kind of traffic that occurs at all gets at least about this share of the marks
const VISIBLE_SHARE = 0.07;

/** Each shape adds one mark of radius `r` to the path. */
const SHAPES = {
  good: { style: () => ({ fill: "ok" }), add: disc },
  failed: {
    style: () => ({ fill: "failed" }),
    add: (context, at, r) => disc(context, at, r * 1.12),
  },
  retry: {
    style: (unit) => ({ fill: "surface", stroke: "unknown", weight: 1.6 * unit }),
    add: (context, at, r) =>
      outline(context, at, r * 1.3, [
        [1, 0],
        [0, 1],
        [-1, 0],
        [0, -1],
        [1, 0],
        [0, 1],
      ]),
  },
  rejected: {
    style: (unit) => ({ stroke: "failed", weight: 1.9 * unit, cap: "round" }),
    add: (context, at, r) =>
      [1, -1].forEach((side) =>
        outline(context, at, r, [
          [-1, -side],
          [1, side],
        ]),
      ),
  },
  attack: {
    style: (unit) => ({ stroke: "attack", weight: 2.6 * unit, cap: "round" }),
    add: (context, at, r) =>
      outline(context, at, r, [
        [-0.7, -1.6],
        [0.7, 0],
        [-0.7, 1.6],
      ]),
  },
};

function disc(context, { x, y }, r) {
  context.moveTo(x + r, y);
  context.arc(x, y, r, 0, 2 * Math.PI);
}

function outline(context, { x, y, dx, dy }, r, corners) {
  corners.forEach(([ahead, aside], at) =>
    context[at ? "lineTo" : "moveTo"](
      x + r * (ahead * dx - aside * dy),
      y + r * (ahead * dy + aside * dx),
    ),
  );
}

/** The cumulative shares [[shape, up to]] of a link's traffic. */
function mixOf({ rate, retries, errors, rejected, attack_rate }) {
  const failing = (errors ?? 0) * (rate ?? 0);
  const retried = Math.min(retries ?? 0, rate ?? 0);
  const first = rate > 0 ? 1 - retried / rate : 0;
  const refused = Math.min(rejected ?? 0, rate ?? 0);
  const rates = {
    attack: attack_rate ?? 0,
    retry: retried,
    rejected: refused * first,
    failed: Math.max(0, failing - refused) * first,
    good: Math.max(0, (rate ?? 0) - Math.max(failing, refused)) * first,
  };
  const total = (rate ?? 0) + rates.attack;
  const shares = Object.entries(rates)
    .filter(([, part]) => part >= 0.005 * total && part > 0)
    .map(([shape, part]) => [shape, Math.max(VISIBLE_SHARE, part / total)]);
  const sum = shares.reduce((all, [, share]) => all + share, 0);
  let reached = 0;
  return shares.map(([shape, share]) => [shape, (reached += share / sum)]);
}

/**
 * What each frame needs to place the marks of `links`, at most about `most` of them.
 * They stop at an open circuit breaker.
 */
export function streamsOf(links, unit, most) {
  const streams = links
    .filter(({ cut }) => cut < 1)
    .map((link) => {
      const spacing =
        link.tone === "attack" ? 9.5 : link.width >= 5 ? 13 : link.reading.rate >= 5 ? 18 : 30;
      const radius = Math.max(clamp(link.width * 0.28, 1.9, 2.9), 1.9 * unit);
      return {
        route: link.route,
        mix: mixOf(link.reading),
        spacing: spacing * unit,
        radius,
        end: (link.route.length - headOf(link, unit).length) / (link.open ? 2 : 1),
      };
    })
    .filter(({ mix }) => mix.length);
  for (const { route } of links.map(({ intruder }) => intruder).filter(Boolean)) {
    streams.push({
      route,
      mix: [["attack", 1]],
      spacing: 9.5 * unit,
      radius: 2.9 * unit,
      end: route.length,
    });
  }
  const thinning = Math.max(
    1,
    Math.ceil(streams.reduce((sum, { end, spacing }) => sum + end / spacing, 0) / most),
  );
  return streams.map((stream) => ({ ...stream, spacing: stream.spacing * thinning }));
}

/** shape -> [{x, y, dx, dy, radius}] after `seconds` of playback. */
export function dotsAt(streams, seconds, unit) {
  const dots = { good: [], failed: [], retry: [], rejected: [], attack: [] };
  const travelled = seconds * SPEED * unit;
  for (const { route, mix, spacing, radius, end } of streams) {
    let serial = Math.floor(travelled / spacing);
    for (
      let distance = travelled - serial * spacing;
      distance < end;
      distance += spacing, serial -= 1
    ) {
      // it would hang over an end of the wire
      if (distance < radius || distance > end - radius / 2) continue;
      const draw = (((serial * GOLDEN) % 1) + 1) % 1;
      const dot = pointAt(route, distance);
      dot.radius = radius;
      dots[(mix.find(([, upTo]) => draw < upTo) ?? mix.at(-1))[0]].push(dot);
    }
  }
  return dots;
}

export function drawDots(pen, dots, unit) {
  for (const [shape, { style, add }] of Object.entries(SHAPES)) {
    const paint = style(unit);
    for (let first = 0; first < (dots[shape]?.length ?? 0); first += 16) {
      // short paths rasterise faster than one that spans the canvas
      pen.context.beginPath();
      for (const dot of dots[shape].slice(first, first + 16)) add(pen.context, dot, dot.radius);
      pen.paint(paint);
    }
  }
}
