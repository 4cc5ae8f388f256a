// Wires between cards, the messages on them, and blocked links.

import { html } from "../../lib/html.js";
import { healthBox } from "./cards.js";
import { along, around } from "./geometry.js";
import { above, beside, placeLabel } from "./labels.js";
import {
  blocks,
  crossOpacity,
  describeNetwork,
  flightsOf,
  hasFailed,
  isMoving,
  linksAt,
  pairKey,
  pairsOf,
  shareAt,
} from "./messages.js";
import { dividerOf } from "./partition.js";
import { arrowhead, cross, mark, rule, stroke, tail } from "./shapes.js";
import { describeNode, healthWord, latest, lingering, presentAt, stateAt } from "./states.js";

const MAX_LABELS = 8;
const QUICK_SHARE = 0.015; // a message that takes less of the scene's time lights up its wire

/**
 * A message starts further from its card than it ends, so that a reply does not cover the request
 * that has just arrived.
 */
const pointOn = (path, share) => along(path, share, 9, 23);

function isUpright(path) {
  const [from, to] = [path[0], path.at(-1)];
  return Math.abs(from.y - to.y) > 1.5 * Math.abs(from.x - to.x);
}

export const talkingPairs = (scene) => pairsOf(scene.messages.map(({ src, dst }) => [src, dst]));
export const wiredPairs = (scene) =>
  pairsOf([...talkingPairs(scene), ...scene.cuts.flatMap((cut) => cut.links)]);

/**
 * The part of a picture that lies between its cards: {draw(t_ms), describe(t_ms)}.
 * boxes: each node's card. route(a, b): the path from a to b. area: where labels may go.
 */
export function network(scene, { boxes, route, area, time }) {
  const wires = routeWires(scene, route);
  const dividers = scene.cuts.map((cut) => placeDivider(cut, wires, boxes));
  const flights = routeFlights(scene, wires, dividers);
  const quick_ms = QUICK_SHARE * (time.until_ms - time.from_ms);
  const quick = flights.filter(
    ({ fails, sent_ms, end_ms }) => !fails && end_ms - sent_ms < quick_ms,
  );

  function draw(t_ms) {
    const line = latest(dividers, t_ms)?.line;
    const background = [
      drawGlows(quick, t_ms, time),
      drawWires(scene, wires, line, t_ms),
      line && rule(line.x, line.y, line.x + line.w, line.y + line.h, "lp-divider", "failed"),
    ];
    return [background, drawMessages(scene, flights, { boxes, area, time }, t_ms)];
  }

  function describe(t_ms) {
    const nodes = presentAt(scene.nodes, t_ms).map((node) =>
      describeNode(node, t_ms, scene.legend),
    );
    return [...nodes, ...describeNetwork(scene, flights, t_ms, time)];
  }

  return { describe, draw };
}

/** By `pairKey`: {a, b, path: from a to b, used: whether any message of the scene takes it}. */
function routeWires(scene, route) {
  const talking = new Set(talkingPairs(scene).map((pair) => pairKey(...pair)));
  const wires = new Map();
  for (const pair of wiredPairs(scene)) {
    const [a, b] = pair.toSorted();
    const key = pairKey(a, b);
    wires.set(key, { a, b, path: route(a, b), used: talking.has(key) });
  }
  return wires;
}

/** {at_ms, line: between the sides of a partition, or null if no line can show the cut}. */
function placeDivider({ at_ms, links }, wires, boxes) {
  const [open, blocked] = [[], []];
  for (const { a, b, path, used } of wires.values()) {
    if (!used) continue;
    if (blocks(links, a, b)) blocked.push(path);
    else open.push(path);
  }
  return { at_ms, line: dividerOf(links, boxes, open, blocked) };
}

/** The flights (see messages.js), each with its `wire` and the `path` from its sender. */
function routeFlights(scene, wires, dividers) {
  function findRoute({ src, dst }) {
    const wire = wires.get(pairKey(src, dst));
    return { wire, path: wire.a === src ? wire.path : wire.path.toReversed() };
  }

  function findBarrier(message) {
    const { line } = latest(dividers, message.sent_ms);
    return barrier(findRoute(message).path, line);
  }

  return flightsOf(scene, findBarrier).map((flight) => ({ ...flight, ...findRoute(flight) }));
}

/** The share of a path that lies just before the divider, or before the break in its middle. */
function barrier(path, line) {
  const beforeBreak = 0.3;
  if (!line) return beforeBreak;
  const isHorizontal = line.w > 0;
  const sideOf = ({ x, y }) => (isHorizontal ? y < line.y : x < line.x);
  const isBeyond = (step) => sideOf(pointOn(path, step / path.length)) !== sideOf(path[0]);
  const crossing = path.findIndex((_, step) => isBeyond(step));
  return crossing < 0 ? beforeBreak : Math.max(0, crossing - 2) / path.length;
}

/** A message can be quicker than a frame, so its wire stays lit for a moment. */
function drawGlows(quick, t_ms, time) {
  const opacityOf = ({ end_ms }) => lingering(t_ms, end_ms, time);
  const lastByWire = new Map(quick.filter(opacityOf).map((flight) => [flight.wire, flight]));
  return [...lastByWire.values()].map(
    (flight) =>
      html`<g opacity=${opacityOf(flight)}>${stroke(flight.path, "lp-glow", flight.tone)}</g>`,
  );
}

function drawWires(scene, wires, divider, t_ms) {
  const links = linksAt(scene, t_ms);
  const present = presentAt(scene.nodes, t_ms).map((node) => node.id);
  // A link without messages is drawn only if nothing else would show the cut.
  const isCutEvident = divider || links.some((link) => wires.get(pairKey(...link))?.used);
  const isShown = ({ a, b, used }) =>
    (used || !isCutEvident) && present.includes(a) && present.includes(b);
  return [...wires.values()].filter(isShown).map((wire) => drawWire(wire, links, divider));
}

/** The messages in flight, and the crosses of those that have just failed. */
function drawMessages(scene, flights, { boxes, area, time }, t_ms) {
  const opacityOf = (flight) => crossOpacity(flight, t_ms, time);
  const moving = flights.filter((flight) => isMoving(flight, t_ms));
  const fading = flights.filter(opacityOf);
  const shown = [...moving, ...fading].map((flight) => ({
    ...flight,
    point: pointOn(flight.path, shareAt(flight, t_ms)),
    failed: hasFailed(flight, t_ms),
  }));
  const tails = shown.map(({ failed, point, tone }) => !failed && tail(point, tone));
  const heads = shown.map((flight) => {
    const { failed, point, tone } = flight;
    return failed ? cross(point, opacityOf(flight)) : mark(point, { tone });
  });
  const cardsAndTags = [...boxes.values(), ...healthBoxesAt(scene, boxes, t_ms)];
  return [tails, labelMessages(shown, cardsAndTags, area), heads];
}

function healthBoxesAt(scene, boxes, t_ms) {
  return scene.nodes.flatMap((node) => {
    const state = stateAt(node, t_ms);
    return healthWord(state) ? [healthBox(boxes.get(node.id), state)] : [];
  });
}

/** The first few labels. They cover no obstacle, no message and no earlier label. */
function labelMessages(shown, obstacles, area) {
  const taken = [...obstacles, ...shown.map(({ point }) => around(point, 12))];
  const labelled = shown.filter((flight) => flight.label).slice(0, MAX_LABELS);
  return labelled.map((flight) => {
    const sides = isUpright(flight.path) ? [beside, above] : [above, beside];
    const place = (avoided) => placeLabel(flight, flight.point, taken, area, sides, avoided);
    // If it can, a label keeps its distance from messages on other wires, so that it is not
    // taken for theirs.
    const others = shown.filter((other) => other.wire !== flight.wire);
    const nearOthers = others.map(({ point }) => around(point, 30, 24));
    return place(nearOthers) ?? place([]);
  });
}

function drawWire({ a, b, path, used }, links, divided) {
  const forth = blocks(links, a, b),
    back = blocks(links, b, a);
  if (!forth && !back) return used && stroke(path, "lp-wire");
  if (divided) return stroke(path, "lp-wire lp-blocked");
  const { x, y, angle } = along(forth ? path : path.toReversed(), 0.5),
    both = forth && back;
  return [
    stroke(path, "lp-wire lp-blocked"),
    html`<g class="lp-break" transform="translate(${x} ${y}) rotate(${angle})">
      <circle r="6" />
      <path d=${both ? "M-1 -7l-4 14M5 -7l-4 14" : "M4 -7v14"} />
      ${!both && arrowhead({ x: 2, y: 0, angle: 0 }, "failed")}
    </g>`,
  ];
}
