// The legend of the picture: all of it for the help (see `signs` in stage/adapters.js), and the key
// to dots and marks on the canvas.

import { t } from "../../../lib/text.js";
import { SYMBOLS, originTitles } from "../origins.js";
import { drawDot, lookOf } from "./card.js";
import { withDiagramColours } from "./colours.js";
import { drawDots } from "./dots.js";
import { measured, overlap, padded, passesThrough } from "./geometry.js";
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
 * {box, rows: [{width, entries: [{look, text, x}]}]} in screen coordinates: the key to the dots and
 * origins that `scene` shows, in a free corner of the canvas; or null.
 */
export function canvasKey(pen, { scene, transform, panel, width, height }) {
  const cards = [...scene.cards.values()];
  const looks = new Set(
    cards.flatMap((card) => card.dots.map((dot) => lookOf(dot.instance, card))),
  );
  const origins = new Set(
    [...cards, ...scene.links].flatMap((item) => item.origins.map((found) => found.origin)),
  );
  const rows = [
    keyRow(pen, "", originTitles(), origins),
    keyRow(pen, t("instances:"), instanceTitles(), looks),
  ].filter((row) => row && row.width <= width - 24);
  if (!rows.length) return null;
  const taken = [
    ...cards.flatMap((card) => [card, ...card.panels]),
    ...scene.links.flatMap(({ label, intruder, meter }) => [label, intruder, meter]),
  ]
    .filter(Boolean)
    .map(({ box }) => box)
    .concat(cards.flatMap(({ badges }) => badges));
  const { x: left, y: top, zoom } = transform;
  const isFree = (box) => {
    const inWorld = padded(
      {
        x: (box.x - left) / zoom,
        y: (box.y - top) / zoom,
        width: box.width / zoom,
        height: box.height / zoom,
      },
      3,
    );
    return (
      !overlap(box, panel) &&
      !taken.some((other) => overlap(other, inWorld)) &&
      !scene.links.some(({ route }) => passesThrough(route.points, inWorld))
    );
  };
  const placed = (shown) => {
    const size = {
      width: Math.max(...shown.map((row) => row.width)),
      height: KEY_ROW * shown.length - 1,
    };
    const [right, bottom] = [width - size.width - 12, height - size.height - 5];
    const box = [
      [right, bottom],
      [right, 14],
      [12, bottom],
    ]
      .map(([x, y]) => ({ x, y, ...size }))
      .find(isFree);
    return box && { box, rows: shown };
  };
  return placed(rows) ?? placed(rows.slice(0, 1)) ?? null;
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
