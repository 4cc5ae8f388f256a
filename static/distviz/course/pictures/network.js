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

const MAX_LABELS = 8,
  QUICK_SHARE = 0.015;

/**
 * A message starts further from its card than it ends, so that a reply does not cover the request
 * that has just arrived.
 */
const pointOn = (path, share) => along(path, share, 9, 23);
const isUpright = (path) =>
  Math.abs(path[0].y - path.at(-1).y) > 1.5 * Math.abs(path[0].x - path.at(-1).x);

export const talkingPairs = (scene) => pairsOf(scene.messages.map(({ src, dst }) => [src, dst]));
export const wiredPairs = (scene) =>
  pairsOf([...talkingPairs(scene), ...scene.cuts.flatMap((cut) => cut.links)]);

/** boxes: each node's card. route(a, b): the path from a to b. */
export function network(scene, { boxes, route, area, time }) {
  const talking = new Set(talkingPairs(scene).map((pair) => pairKey(...pair)));
  const wires = wiredPairs(scene)
    .map((pair) => pair.toSorted())
    .map(([a, b]) => ({ a, b, path: route(a, b), used: talking.has(pairKey(a, b)) }));
  const wireOf = ({ src, dst }) =>
    wires.find(({ a, b }) => (a === src && b === dst) || (a === dst && b === src));
  const pathOf = (message, wire = wireOf(message)) =>
    wire.a === message.src ? wire.path : wire.path.toReversed();
  const dividers = scene.cuts.map(({ at_ms, links }) => {
    const paths = (blocked) =>
      wires
        .filter(({ a, b, used }) => used && blocks(links, a, b) === blocked)
        .map((wire) => wire.path);
    return { at_ms, line: dividerOf(links, boxes, paths(false), paths(true)) };
  });
  const flights = flightsOf(scene, (message) =>
    barrier(pathOf(message), latest(dividers, message.sent_ms).line),
  ).map((flight) => ({ ...flight, wire: wireOf(flight), path: pathOf(flight) }));
  const quick = flights.filter(
    (one) => !one.fails && one.end_ms - one.sent_ms < QUICK_SHARE * (time.until_ms - time.from_ms),
  );

  function drawWires(t_ms) {
    const links = linksAt(scene, t_ms),
      line = latest(dividers, t_ms)?.line,
      present = presentAt(scene.nodes, t_ms).map((node) => node.id);
    // A link without messages is drawn only if nothing else would show the cut.
    const evident = line || links.some((link) => talking.has(pairKey(...link)));
    const shown = wires.filter(
      ({ a, b, used }) => (used || !evident) && present.includes(a) && present.includes(b),
    );
    // A message can be quicker than a frame, so its wire stays lit for a moment.
    const lit = new Map(
      quick.filter((one) => lingering(t_ms, one.end_ms, time)).map((one) => [one.wire, one]),
    );
    const glow = ({ path, tone, end_ms }) =>
      html`<g opacity=${lingering(t_ms, end_ms, time)}>${stroke(path, "lp-glow", tone)}</g>`;
    const divider =
      line && rule(line.x, line.y, line.x + line.w, line.y + line.h, "lp-divider", "failed");
    return [[...lit.values()].map(glow), shown.map((wire) => drawWire(wire, links, line)), divider];
  }

  function drawMessages(t_ms) {
    const fading = (flight) => crossOpacity(flight, t_ms, time);
    const shown = [...flights.filter((one) => isMoving(one, t_ms)), ...flights.filter(fading)].map(
      (flight) => ({ ...flight, point: pointOn(flight.path, shareAt(flight, t_ms)) }),
    );
    const tags = scene.nodes
      .map((node) => [boxes.get(node.id), stateAt(node, t_ms)])
      .filter(([, state]) => healthWord(state));
    const taken = [
      ...boxes.values(),
      ...tags.map((tag) => healthBox(...tag)),
      ...shown.map(({ point }) => around(point, 12)),
    ];
    // If it can, a label keeps its distance from other messages, so that it is not
    // taken for theirs.
    const label = (one) => {
      const place = (avoided) =>
        placeLabel(
          one,
          one.point,
          taken,
          area,
          isUpright(one.path) ? [beside, above] : [above, beside],
          avoided,
        );
      return (
        place(
          shown
            .filter((other) => other.wire !== one.wire)
            .map(({ point }) => around(point, 30, 24)),
        ) ?? place([])
      );
    };
    return [
      shown.map((one) => !hasFailed(one, t_ms) && tail(one.point, one.tone)),
      shown
        .filter((one) => one.label)
        .slice(0, MAX_LABELS)
        .map(label),
      shown.map((one) =>
        hasFailed(one, t_ms) ? cross(one.point, fading(one)) : mark(one.point, { tone: one.tone }),
      ),
    ];
  }

  const describe = (t_ms) => [
    ...presentAt(scene.nodes, t_ms).map((node) => describeNode(node, t_ms, scene.legend)),
    ...describeNetwork(scene, flights, t_ms, time),
  ];
  return { describe, draw: (t_ms) => [drawWires(t_ms), drawMessages(t_ms)] };
}

/** The share of a path that lies just before the divider, or before the break in its middle. */
function barrier(path, line) {
  const side = ({ x, y }) => (line.w ? y < line.y : x < line.x);
  const step = line
    ? path.findIndex((_, index) => side(pointOn(path, index / path.length)) !== side(path[0]))
    : -1;
  return step < 0 ? 0.3 : Math.max(0, step - 2) / path.length;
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
