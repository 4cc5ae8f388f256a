// The legend of the picture: all of it for the help (see `signs` in stage/adapters.js), and the key to the instance dots on the canvas.

import { t } from "../../../lib/text.js";
import { drawDot, lookOf } from "./card.js";
import { withDiagramColours } from "./colours.js";
import { drawDots } from "./dots.js";
import { measured, overlap, padded, passesThrough } from "./geometry.js";
import { drawLink } from "./links.js";
import { Pen } from "./pen.js";

const KEY_SIZE = 11.5;

const sign = (draw) => (context, theme) => draw(new Pen(context, withDiagramColours(theme)));
const link = (tone) => sign((pen) => drawLink(pen, { route: measured([[0, 10], [20, 10]]), tone, width: 6, reading: {} }, 1, false));
const mark = (shape) => sign((pen) => drawDots(pen, { [shape]: [{ x: 10, y: 10, dx: 1, dy: 0, radius: 3.8 }] }, 1));
const instance = (state) => sign((pen) => drawDot(pen, state, { x: 10, y: 10, radius: 5 }));

const instanceTitles = () => ({
  up: t("up"), overloaded: t("overloaded"), slow: t("slow or blocked"), starting: t("starting"), draining: t("draining"), paused: t("paused"), down: t("crashed"),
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
  ...Object.entries(instanceTitles()).map(([look, state]) => [instance(look), t("instance: {state}", { state })]),
];

export const signNotes = () => [
  t("Dots show the mix of traffic on a link, not individual requests."),
  t("Numbers on arrows give the order of a service's calls. Two bars mark calls that run in parallel."),
];

/** {box, entries: [{look, text, x}]} in screen coordinates: the key to the dots that `scene` shows, in a free corner of the canvas; or null. */
export function instanceKey(pen, { scene, transform, panel, width, height }) {
  const cards = [...scene.cards.values()];
  const looks = new Set(cards.flatMap((card) => card.dots.map((dot) => lookOf(dot.instance, card))));
  const shown = Object.entries(instanceTitles()).filter(([look]) => looks.has(look));
  let used = 0;
  const entries = [[null, t("instances:")], ...shown].map(([look, text]) => {
    const x = used + (look ? 20 : 0);
    used = x + pen.widthOf([[text]], KEY_SIZE);
    return { look, text, x };
  });
  if (!shown.length || used > width - 24) return null;
  const taken = [...cards.flatMap((card) => [card, ...card.panels]), ...scene.links.flatMap(({ label, intruder }) => [label, intruder])]
    .filter(Boolean).map(({ box }) => box).concat(cards.flatMap(({ badges }) => badges));
  const { x: left, y: top, zoom } = transform;
  const isFree = (box) => {
    const inWorld = padded({ x: (box.x - left) / zoom, y: (box.y - top) / zoom, width: box.width / zoom, height: box.height / zoom }, 3);
    return !overlap(box, panel) && !taken.some((other) => overlap(other, inWorld)) && !scene.links.some(({ route }) => passesThrough(route.points, inWorld));
  };
  const box = [[width - used - 12, height - 20], [width - used - 12, 14], [12, height - 20]].map(([x, y]) => ({ x, y, width: used, height: 15 })).find(isFree);
  return box ? { box, entries } : null;
}

export function drawInstanceKey(pen, { box, entries }) {
  for (const { look, text, x } of entries) {
    if (look) drawDot(pen, look, { x: box.x + x - 7.5, y: box.y + 7, radius: 3.6 });
    pen.text(text, box.x + x, box.y + 11, { size: KEY_SIZE, colour: "ink2" });
  }
}
