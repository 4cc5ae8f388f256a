// A hash ring. An owner has the arc that ends at its position; the keys are inside.
// A position is a share of a full turn, clockwise from the top.

import { html } from "../../lib/html.js";
import { percent } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { around, clamp, overlap, sum } from "./geometry.js";
import { shortened, STRONG, TAG, text, widest, widthOf } from "./labels.js";
import { arrowhead, mark, stroke } from "./shapes.js";
import { describeCell, detailed, frameAt, tallied } from "./states.js";

const CROWDED_ABOVE = 16; // owners; with more, each label appears only once
const MAX_OWNER_MARKS = 64;
const STEPS_PER_TURN = 120;
const LABEL_HEIGHT = 13;
const [OUTWARDS, INWARDS] = [1, -1];

const nameOf = ({ label, note }) => `${label} ${note}`.trim();

export function ring(scene, { width, siblings }) {
  const frames = siblings.flatMap((other) => other.frames);
  const names = frames.flatMap((frame) => frame.owners.map(nameOf));
  const radius = clamp(width / 2 - widest(names, STRONG) - 20, 80, 112);
  const height = 2 * radius + 72;
  const drawn = new Map();

  /** The point at `position`, `r` px from the centre. */
  function pointAt(position, r) {
    const angle = 2 * Math.PI * position;
    return { x: width / 2 + r * Math.sin(angle), y: height / 2 - r * Math.cos(angle) };
  }

  function draw(t_ms) {
    const frame = frameAt(scene, t_ms);
    if (!drawn.has(frame)) drawn.set(frame, drawFrame(frame, { pointAt, radius, width }));
    return drawn.get(frame);
  }

  const describe = (t_ms) => describeFrame(frameAt(scene, t_ms), scene.legend);
  return { height, draw, describe };
}

/** The owners in order, each with the `start` of its arc. The first arc starts below 0. */
function arcsOf(owners) {
  const sorted = owners.toSorted((a, b) => a.position - b.position);
  return sorted.map((owner, index) => ({
    ...owner,
    start: index ? sorted[index - 1].position : sorted.at(-1).position - 1,
  }));
}

/** For each owner's name: its share of the ring, over all its arcs, and its keys. */
function describeFrame({ owners, keys }, legend) {
  const explained = [...owners, ...legend];
  const arcs = arcsOf(owners).map((arc) => ({ ...arc, name: findName(arc, explained) }));
  // A key past the last owner wraps around to the first.
  const arcOf = (key) => arcs.find((arc) => arc.position >= key.position) ?? arcs[0];
  const describeKey = (key) => describeCell({ ...key, label: key.label || t("key") }, legend);
  const names = new Set(arcs.map((arc) => arc.name));
  return [...names].map((name) => {
    const ownArcs = arcs.filter((arc) => arc.name === name);
    const ownKeys = keys.filter((key) => arcOf(key).name === name);
    const share = percent(sum(ownArcs.map((arc) => arc.position - arc.start)));
    const keyTexts = tallied(ownKeys.map(describeKey));
    return detailed(name, [t("{share} of the ring", { share }), ...keyTexts]);
  });
}

/** An owner without a label is named after another owner or a legend item of its colour. */
function findName({ label, tone }, explained) {
  if (label) return label;
  const alike = explained.filter((item) => item.tone === tone);
  return alike.map((item) => item.text || item.label).find(Boolean) ?? "";
}

/** `circle`: {pointAt, radius, width: of the picture}. */
function drawFrame({ owners, keys }, circle) {
  const { pointAt, radius } = circle;
  const keyRadius = keys.length > 100 ? 3 : 4.5;
  const placed = placeKeys(keys, keyRadius, circle);
  const drawArc = ({ start, position, tone }) =>
    stroke(arcPath(start, position, radius, circle), "lp-arc", tone);
  const drawKey = ({ position, r, tone, filled }) =>
    mark(pointAt(position, r), { tone, filled, radius: keyRadius, stage: "key" });
  return html`<g>
    ${stroke(arcPath(0, 1, radius, circle), "lp-wire")}
    ${owners.length > 0 && drawClockwiseArrow(circle)}
    ${arcsOf(owners).map(drawArc)}
    ${owners.length <= MAX_OWNER_MARKS && drawOwners(owners, circle)}
    ${placed.map(drawKey)}
    ${drawLabels(owners, placed, circle)}
  </g>`;
}

function arcPath(from, until, r, { pointAt }) {
  const turns = until - from;
  const steps = Math.ceil(turns * STEPS_PER_TURN) + 1;
  return Array.from({ length: steps + 1 }, (_, step) => pointAt(from + (turns * step) / steps, r));
}

/** In the centre: the direction in which a key finds its owner. */
function drawClockwiseArrow(circle) {
  const shaft = stroke(arcPath(0.15, 0.96, 14, circle), "lp-arrow");
  return [shaft, arrowhead({ ...circle.pointAt(0.05, 15), angle: 0 }, "muted")];
}

/** Of owners that coincide, the first gets the label, so it is drawn last, on top. */
function drawOwners(owners, { pointAt, radius }) {
  const look = { radius: clamp(60 / owners.length, 4, 8.5), stage: "owner" };
  const drawOwner = ({ position, tone, filled }) =>
    mark(pointAt(position, radius), { ...look, tone, filled });
  return owners.toReversed().map(drawOwner);
}

/**
 * The keys with their distance `r` from the centre and their `box`. Each takes the outermost of
 * five circles on which it covers no earlier key, or else the outermost of all.
 */
function placeKeys(keys, keyRadius, { pointAt, radius }) {
  const distances = [0, 1, 2, 3, 4].map((depth) => radius - 17 - depth * 2.2 * keyRadius);
  const taken = [];
  return keys.map((key) => {
    const boxAt = (r) => around(pointAt(key.position, r), 1.6 * keyRadius);
    const r = distances.find((distance) => isFree(boxAt(distance), taken)) ?? distances[0];
    const box = boxAt(r);
    taken.push(box);
    return { ...key, r, box };
  });
}

function isFree(box, taken) {
  return !taken.some((other) => overlap(box, other));
}

/**
 * Owners are labelled outside the ring, and then keys towards the centre. A label moves up to 16 px
 * further that way to clear the keys and earlier labels, and is left out if that is not enough.
 */
function drawLabels(owners, keys, circle) {
  const { radius, width } = circle;
  const isCrowded = owners.length > CROWDED_ABOVE;
  const taken = keys.map((key) => key.box);
  const written = new Set();

  function drawLabel(item, r, direction, font) {
    const words = shortened(nameOf(item), width / 2 - radius - 8, font);
    if (!words || (isCrowded && written.has(words))) return null;
    const w = widthOf(words, font) + 2;
    const boxAt = (extra) => labelBox(item.position, r + direction * extra, direction, w, circle);
    const box = [0, 8, 16].map(boxAt).find((candidate) => isFree(candidate, taken));
    if (!box) return null;
    taken.push(box);
    written.add(words);
    return text(words, box.x + 1, box.y + box.h / 2, { font, tone: item.tone });
  }

  const ofOwners = owners.map((owner) => drawLabel(owner, radius + 13, OUTWARDS, STRONG));
  const ofKeys = keys.map((key) => drawLabel(key, key.r - 7, INWARDS, TAG));
  return [ofOwners, ofKeys];
}

/**
 * A box `w` px wide that extends from a point in `direction`. At the sides of the ring it starts or
 * ends at the point; at the top and bottom it is centred above or below it.
 */
function labelBox(position, r, direction, w, { pointAt, width }) {
  const point = pointAt(position, r);
  const angle = 2 * Math.PI * position;
  const sideways = direction * clamp(2 * Math.sin(angle), -1, 1);
  const upwards = direction * Math.cos(angle);
  const x = clamp(point.x + (sideways * w) / 2, w / 2, width - w / 2);
  const y = Math.max(7, point.y - upwards * 7);
  return around({ x, y }, w, LABEL_HEIGHT);
}
