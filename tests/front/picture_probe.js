// Draws the architecture picture on canvases that record their text, and reports geometric faults.
// Used by architecture_picture.py.

import { readTheme } from "/static/distviz/lib/canvas.js";
import { Picture } from "/static/distviz/systems/architecture/picture/picture.js";

/**
 * A picture whose `texts` are those last written on its top canvas: [{text, x, y, width, height}]
 * on the screen.
 */
export function recording(width, height) {
  const picture = new Picture([0, 1, 2].map(() => document.createElement("canvas")));
  picture.setTheme(readTheme());
  picture.resize(width, height);
  const context = picture.contexts[2];
  const [write, clear] = [context.fillText.bind(context), context.clearRect.bind(context)];
  picture.paints = 0;
  context.clearRect = (...area) => {
    Object.assign(picture, { texts: [], paints: picture.paints + 1 });
    clear(...area);
  };
  context.fillText = (text, x, y) => {
    const { a, e, f } = context.getTransform();
    const { width: across, actualBoundingBoxAscent: rise } = context.measureText(text);
    if (text.trim())
      picture.texts.push({
        text,
        x: a * x + e,
        y: a * (y - rise) + f,
        width: a * across,
        height: a * rise,
      });
    write(text, x, y);
  };
  return picture;
}

const shared = (a, b, start, size) =>
  Math.min(a[start] + a[size], b[start] + b[size]) - Math.max(a[start], b[start]);
const meet = (a, b) => shared(a, b, "x", "width") > 0.6 && shared(a, b, "y", "height") > 0.6;
const inside = (a, b) =>
  shared(a, b, "x", "width") >= a.width - 1 && shared(a, b, "y", "height") >= a.height - 1;
const pairs = (list) => list.flatMap((a, at) => list.slice(at + 1).map((b) => [a, b]));

/** What is wrong with the last drawing, as sentences. */
export function faults(picture) {
  const {
    scene,
    transform: { x, y, zoom },
    texts,
    panel,
    dots,
    canvases,
  } = picture;
  const screen = (box) => ({
    x: box.x * zoom + x,
    y: box.y * zoom + y,
    width: box.width * zoom,
    height: box.height * zoom,
  });
  const cards = [...scene.cards.values()];
  const owned = (owner, marks) =>
    marks.filter(Boolean).map(({ box }) => ({ owner, ...screen(box) }));
  const shapes = [
    { owner: "the goodput panel", ...panel },
    ...(picture.key ? [{ owner: "the key", ...picture.key.box }] : []),
    ...cards.flatMap((card) => owned(card.name, [card, ...card.panels])),
    ...scene.links.flatMap(({ arrow, label, intruder, meter, query }) =>
      owned(`${arrow.source} -> ${arrow.target}`, [label, intruder, meter, query]),
    ),
  ];
  const frames = [...shapes, ...cards.flatMap(({ badges }) => badges.map(screen))];
  // reading one canvas repeatedly logs a warning
  const copy = new OffscreenCanvas(picture.width, picture.height).getContext("2d");
  copy.drawImage(canvases[0], 0, 0);
  const wires = copy.getImageData(0, 0, picture.width, picture.height).data;
  const wired = (dot) =>
    wires[4 * (Math.floor(dot.y * zoom + y) * picture.width + Math.floor(dot.x * zoom + x)) + 3] >
    0;
  // an intruder's marks have no wire, an open circuit a dashed one
  const solid = scene.links.every(({ open, intruder }) => !open && !intruder);
  const samples = ({ points }) =>
    points.slice(1).flatMap((b, at) =>
      [0.25, 0.5, 0.75].map((s) => ({
        x: points[at][0] + s * (b[0] - points[at][0]) - 0.5,
        y: points[at][1] + s * (b[1] - points[at][1]) - 0.5,
        width: 1,
        height: 1,
      })),
    );
  return [
    ...pairs(shapes)
      .filter(([a, b]) => a.owner !== b.owner && meet(a, b))
      .map(([a, b]) => `${a.owner} overlaps ${b.owner}`),
    ...shapes
      .filter(
        (shape) => !inside(shape, { x: 0, y: 0, width: picture.width, height: picture.height }),
      )
      .map(({ owner }) => `${owner} leaves the canvas`),
    ...texts
      .filter((text) => !frames.some((frame) => inside(text, frame)))
      .map(({ text }) => `"${text}" sticks out`),
    ...cards
      .filter(({ badges }) => badges.some((badge) => meet(screen(badge), panel)))
      .map(({ name }) => `a badge of ${name} is under the goodput panel`),
    ...pairs(texts)
      .filter(([a, b]) => meet(a, b))
      .map(([a, b]) => `"${a.text}" is written over "${b.text}"`),
    ...(solid ? Object.values(dots).flat() : [])
      .filter((dot) => !wired(dot))
      .map(() => "a dot is off its wire"),
    ...scene.links.flatMap(({ arrow, route }) =>
      cards
        .filter(({ box }) => samples(route).some((point) => meet(point, box)))
        .map(({ name }) => `${arrow.source} -> ${arrow.target} passes behind ${name}`),
    ),
  ];
}
