// The legend of the picture: all of it for the help (see `signs` in stage/adapters.js), and the key
// to dots and marks on the canvas.

import { t } from "../../../lib/text.js";
import { SYMBOLS, originTitles } from "../origins.js";
import { drawDot, lookOf } from "./card.js";
import { withDiagramColours } from "./colours.js";
import { drawDots } from "./dots.js";
import { inWorld, measured, overlap, padded, passesThrough } from "./geometry.js";
import { drawLink } from "./links.js";
import { drawOrigin } from "./origin_marks.js";
import { Pen } from "./pen.js";
import { drawMeter } from "./pools.js";

const KEY_SIZE = 11.5;
const KEY_ROW = 16;

const sign = (draw) => (context, theme) => draw(new Pen(context, withDiagramColours(theme)));
const link = (tone) =>
  sign((pen) =>
    drawLink(
      pen,
      {
        route: measured([
          [0, 10],
          [20, 10],
        ]),
        tone,
        width: 6,
        reading: {},
      },
      1,
      false,
    ),
  );
const mark = (shape) =>
  sign((pen) => drawDots(pen, { [shape]: [{ x: 10, y: 10, dx: 1, dy: 0, radius: 3.8 }] }, 1));
const instance = (state) => sign((pen) => drawDot(pen, state, { x: 10, y: 10, radius: 5 }));
const origin = (name) => sign((pen) => drawOrigin(pen, name, { x: 3, y: 3, width: 14 }));
const pool = (used, tone) =>
  sign((pen) =>
    drawMeter(pen, {
      pool: { used, size: 5, tone },
      meter: { box: { x: 1, y: 3.5, width: 18, height: 13 }, scale: 0.62 },
    }),
  );

const instanceTitles = () => ({
  up: t("up"),
  overloaded: t("overloaded"),
  slow: t("slow or blocked"),
  starting: t("starting"),
  draining: t("draining"),
  paused: t("paused"),
  down: t("crashed"),
  unready: t("not ready"),
  failing: t("returning errors"),
});

export const signs = () => [
  [link("ok"), t("less than 1 % of calls fail; the width shows the rate")],
  [link("warn"), t("1 to 10 % of calls fail")],
  [link("bad"), t("more than 10 % of calls fail")],
  [mark("good"), t("successful requests")],
  [mark("failed"), t("failed requests")],
  [mark("retry"), t("retries")],
  [mark("rejected"), t("requests that fail because they are rejected, throttled or dropped")],
  [mark("attack"), t("attack traffic")],
  ...Object.entries(instanceTitles()).map(([look, state]) => [
    instance(look),
    t("instance: {state}", { state }),
  ]),
  [pool(2, null), t("connection pool: connections in use, of those of all calling instances")],
  [pool(5, "warn"), t("calls are queued at the caller for a connection")],
  [pool(5, "bad"), t("the connection pool is the bottleneck")],
  [origin("measured"), t("measured in the traces")],
  [origin("inferred"), t("inferred from queueing in the traces")],
  [
    origin("unknown"),
    t("unknown: the traces give only a lower bound (on an arrow: of its pool size)"),
  ],
];

export const signNotes = () => [
  t("Dots show the mix of traffic on a link, not individual requests."),
  t(
    "Numbers on arrows give the order of a service's calls. Two bars mark calls that run in parallel.",
  ),
];

/**
 * The key to the dots and origins that the `picture` shows, in a free corner of the canvas, or
 * null: {box, rows: [{width, entries: [{look, text, x}]}]} in screen coordinates.
 */
export function canvasKey(pen, picture) {
  const rows = keyRows(pen, picture.scene).filter((row) => row.width <= picture.width - 24);
  if (!rows.length) return null;
  const taken = takenBoxes(picture.scene);
  return placeKey(rows, picture, taken) ?? placeKey(rows.slice(0, 1), picture, taken);
}

function keyRows(pen, scene) {
  const cards = [...scene.cards.values()];
  const looks = cards.flatMap((card) => card.dots.map((dot) => lookOf(dot.instance, card)));
  const marks = [...cards, ...scene.links].flatMap(({ origins }) => origins);
  const origins = marks.map((found) => found.origin);
  return [
    keyRow(pen, "", originTitles(), new Set(origins)),
    keyRow(pen, t("instances:"), instanceTitles(), new Set(looks)),
  ].filter(Boolean);
}

/** The boxes of everything in the scene except the links' lines, in world coordinates. */
function takenBoxes(scene) {
  const cards = [...scene.cards.values()];
  const onLinks = scene.links.flatMap(({ label, intruder, meter }) => [label, intruder, meter]);
  const things = [...cards, ...cards.flatMap(({ panels }) => panels), ...onLinks.filter(Boolean)];
  return [...things.map(({ box }) => box), ...cards.flatMap(({ badges }) => badges)];
}

/** {box, rows} in the first free corner of three, or null. */
function placeKey(rows, picture, taken) {
  const width = Math.max(...rows.map((row) => row.width));
  const height = KEY_ROW * rows.length - 1;
  const right = picture.width - width - 12;
  const bottom = picture.height - height - 5;
  const corners = [
    { x: right, y: bottom, width, height },
    { x: right, y: 14, width, height },
    { x: 12, y: bottom, width, height },
  ];
  const box = corners.find((corner) => isFree(corner, picture, taken));
  return box ? { box, rows } : null;
}

/** Whether a box on the screen covers nothing. */
function isFree(box, { scene, transform, panel }, taken) {
  if (overlap(box, panel)) return false;
  const needed = padded(inWorld(box, transform), 3);
  if (taken.some((other) => overlap(other, needed))) return false;
  return !scene.links.some(({ route }) => passesThrough(route.points, needed));
}

/** The row for those of `titles` that are among `present`, or null. */
function keyRow(pen, heading, titles, present) {
  const shown = Object.entries(titles).filter(([look]) => present.has(look));
  let width = 0;
  const entries = [...(heading ? [[null, heading]] : []), ...shown].map(([look, text]) => {
    const x = width + (!look ? 0 : heading ? 20 : 25);
    width = x + pen.widthOf([[text]], KEY_SIZE);
    return { look, text, x };
  });
  return shown.length ? { width, entries } : null;
}

export function drawKey(pen, { box, rows }) {
  rows.forEach(({ width, entries }, row) => {
    const [left, top] = [box.x + box.width - width, box.y + KEY_ROW * row];
    for (const { look, text, x } of entries) {
      if (look in SYMBOLS) drawOrigin(pen, look, { x: left + x - 15, y: top + 1, width: 12 });
      else if (look) drawDot(pen, look, { x: left + x - 7.5, y: top + 7, radius: 3.6 });
      pen.text(text, left + x, top + 11, { size: KEY_SIZE, colour: "ink2" });
    }
  });
}
