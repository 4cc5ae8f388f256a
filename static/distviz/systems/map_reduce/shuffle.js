// Draws the shuffle: a line for each partition that a reducer has fetched, is fetching or has
// failed to fetch.

import { cutChip } from "../../marks/wire.js";
import { chip, reducerColour } from "./labels.js";
import { keyText } from "./records.js";

/**
 * [x0, y0, x1, y1] of the line from a map task to a reducer.
 * The lines to one reducer end side by side.
 */
function ends({ columns: { shuffle }, maps, reducers }, split, part) {
  const [from, to] = [maps[split], reducers[part]];
  return [
    shuffle.x,
    from.y + from.height / 2,
    shuffle.x + shuffle.width,
    to.y + to.height * (0.3 + (0.4 * (split + 0.5)) / maps.length),
  ];
}

function pointAt([x0, y0, x1, y1], share) {
  const eased = share * share * (3 - 2 * share);
  return [x0 + (x1 - x0) * share, y0 + (y1 - y0) * eased];
}

function stroke(context, [x0, y0, x1, y1], colour, width, alpha, dash = []) {
  Object.assign(context, { strokeStyle: colour, lineWidth: width, globalAlpha: alpha });
  context.setLineDash(dash);
  context.beginPath();
  context.moveTo(x0, y0);
  context.bezierCurveTo(x0 + (x1 - x0) / 3, y0, x1 - (x1 - x0) / 3, y1, x1, y1);
  context.stroke();
  context.setLineDash([]);
  context.globalAlpha = 1;
}

/** The fetched partitions, as wide as they are large, and the failed fetches. */
export function drawShuffle({ context, theme }, layout, { maps, reducers, failures }) {
  const largest = Math.max(1, ...maps.flatMap(({ output }) => output?.sizes ?? []));
  const widest = maps.length * reducers.length > 100 ? 2.5 : 3.5;
  for (const { part, input, tone } of reducers) {
    for (const split of input?.splits ?? []) {
      const size = maps[split].output?.sizes[part];
      if (size)
        stroke(
          context,
          ends(layout, split, part),
          reducerColour(theme, part),
          Math.max(0.5, (widest * size) / largest),
          tone === "warn" ? 0.6 : 0.3,
        );
    }
  }
  for (const { split, part } of failures)
    stroke(context, ends(layout, split, part), theme.failed, 2, 1, [5, 4]);
  for (const { split, part } of failures)
    cutChip(context, ...pointAt(ends(layout, split, part), 0.5), 7, theme);
}

/**
 * Each partition in transit moves along its line as its most frequent key, or as a dot where that
 * would cover another key.
 */
export function drawTransfers(pen, layout, { transfers }, t_ns) {
  const moving = transfers
    .filter(({ from_ns, until_ns }) => from_ns <= t_ns && t_ns <= until_ns)
    .map((transfer) => placeTransfer(pen, layout, transfer, t_ns));
  for (const { line, colour } of moving) stroke(pen.context, line, colour, 1.5, 0.9);
  const labelled = [];
  for (const transfer of moving) {
    const { x, y, colour, fits } = transfer;
    if (fits && !labelled.some((other) => chipsOverlap(transfer, other))) labelled.push(transfer);
    else pen.ring(x, y, 3, colour, 0, colour);
  }
  // The chips come last, so that no line or dot covers them.
  const left = layout.columns.shuffle.x;
  for (const { word, x, y } of labelled) word.draw(Math.max(left, x - word.width / 2), y);
}

/** A transfer at `t_ns`: {line, colour, word: its key's chip, fits: whether that does, x, y}. */
function placeTransfer(pen, layout, { split, part, key, from_ns, until_ns }, t_ns) {
  const { width } = layout.columns.shuffle;
  const line = ends(layout, split, part);
  const colour = reducerColour(pen.theme, part);
  const word = chip(pen, keyText(key), "", colour, 11, width - 8);
  const fits = Number.isFinite(word.width);
  // Its middle stays this share of the line from both ends, which keeps it inside the column.
  const margin = (fits ? word.width / 2 + 1 : 4) / width;
  const duration_ns = until_ns - from_ns || 1;
  const travelled = ((1 - 2 * margin) * (t_ns - from_ns)) / duration_ns;
  const [x, y] = pointAt(line, margin + travelled);
  return { line, colour, word, fits, x, y };
}

function chipsOverlap(a, b) {
  const leastApart = (a.word.width + b.word.width) / 2 + 2;
  return Math.abs(a.y - b.y) < 15 && Math.abs(a.x - b.x) < leastApart;
}
