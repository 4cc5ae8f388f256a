// The legend entries of the marks that actor pictures share. An entry is {key, words, draw(context,
// x, y, theme)}: `draw` paints a sample of about 12 x 12 px centred at x, y, and an entry without
// it is text only. `wider`: px by which the sample extends further to the right.

import { roundRect } from "../lib/canvas.js";
import { t } from "../lib/text.js";
import { plainWord } from "./field_labels.js";
import { drum } from "./fields.js";
import { dead, timerRing, waiting } from "./letter.js";
import { PLAIN, drawSymbol } from "./message.js";
import { badges } from "./node.js";
import { shortId } from "./value.js";
import { cutChip, drawWire, oneWayChip } from "./wire.js";

const SYMBOL_PX = 14;

const badge = (ill) => (context, x, y, theme) => badges(context, x - 4, y, 4, [ill], theme);

const MARKS = {
  lost: [
    () => t("lost message"),
    (context, x, y, theme) => dead(context, x, y, 5, theme.failed, theme),
  ],
  queued: [
    () => t("queued message"),
    (context, x, y, theme) => waiting(context, x, y, 5.5, theme.ink3),
  ],
  delivered: [() => t("faded: delivered")],
  timer: [
    () => t("next timeout"),
    (context, x, y, theme) => timerRing(context, x, y, 5, 0.65, theme),
  ],
  cut: [() => t("link down"), drawCutSample],
  one_way: [
    () => t("link down one way"),
    (context, x, y, theme) => oneWayChip(context, x, y, 6.5, 0, theme),
  ],
  altered: [
    () => t("slow or lossy link"),
    (context, x, y, theme) => drawWire(context, [x - 6, y, x + 6, y], theme.unknown, 1.5),
  ],
  disk: [() => t("on disk"), (context, x, y, theme) => drum(context, x, y, true, theme)],
  unsynced: [
    () => t("not yet on disk"),
    (context, x, y, theme) => drum(context, x, y, false, theme),
  ],
  log: [() => t("log entry (hollow: not yet on disk)"), swatch((theme) => theme.ink3)],
  down: [() => t("crashed"), badge("down")],
  removed: [() => t("removed"), badge("removed")],
  paused: [() => t("paused"), badge("paused")],
  slow: [() => t("slow"), badge("slow")],
  slow_disk: [() => t("slow disk"), badge("slow_disk")],
  skewed: [() => t("clock skew"), badge("skewed")],
};

function drawCutSample(context, x, y, theme) {
  drawWire(context, [x - 8, y, x + 8, y], theme.failed, 1, [2, 1.5]);
  cutChip(context, x, y, 5, theme);
}

/** The entry of a shared mark, by its key in MARKS. */
export function markEntry(key) {
  const [words, draw] = MARKS[key];
  return { key, words: words(), draw };
}

/** The entry of a kind of message, or of a request and its reply; see marks/message.js. */
export function messageEntry(words, shapes, colour) {
  const draw = (context, x, y, theme) =>
    shapes.forEach((shape, nth) =>
      drawSymbol(context, x + SYMBOL_PX * nth, y, shape === PLAIN ? 3 : 5.5, shape, colour, theme),
    );
  return { key: `message ${shapes}`, words, draw, wider: SYMBOL_PX * (shapes.length - 1) };
}

/** Explains that colours stand for the field `name`, such as the term. */
export function hueEntry(name) {
  const draw = (context, x, y, theme) =>
    theme.hues.slice(0, 3).forEach((colour, nth) => {
      context.fillStyle = colour;
      context.fillRect(x - 6 + 4 * nth, y - 5, 4, 10);
    });
  return { key: "hue", words: t("colour: {name}", { name: plainWord(name) }), draw };
}

/** Spells out the short name of a node, for all nodes of its role: "a0 = acceptor-0". */
export function shortNameEntry({ id, role }, short = shortId(id)) {
  return { key: `name ${role}`, words: `${short} = ${id}` };
}

/**
 * The `draw` of a small rectangle.
 * `fill` and `edge` are functions from the theme to a colour, or null; `dash` applies to the edge.
 */
export function swatch(fill, edge = null, dash = []) {
  return (context, x, y, theme) => {
    roundRect(context, x - 5.5, y - 5, 11, 10, 2.5);
    if (fill) Object.assign(context, { fillStyle: fill(theme) }).fill();
    if (!edge) return;
    Object.assign(context, {
      strokeStyle: edge(theme),
      lineWidth: 1.5,
      lineCap: "butt",
    }).setLineDash(dash);
    context.stroke();
    context.setLineDash([]);
  };
}
