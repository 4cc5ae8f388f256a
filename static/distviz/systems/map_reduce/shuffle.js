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
  const { x, width } = layout.columns.shuffle;
  const moving = transfers
    .filter(({ from_ns, until_ns }) => from_ns <= t_ns && t_ns <= until_ns)
    .map(({ split, part, key, from_ns, until_ns }) => {
      const [line, colour] = [ends(layout, split, part), reducerColour(pen.theme, part)];
      const word = chip(pen, keyText(key), "", colour, 11, width - 8);
      const margin = (Number.isFinite(word.width) ? word.width / 2 + 1 : 4) / width;
      stroke(pen.context, line, colour, 1.5, 0.9);
      return {
        word,
        colour,
        at: pointAt(
          line,
          margin + ((1 - 2 * margin) * (t_ns - from_ns)) / (until_ns - from_ns || 1),
        ),
      };
    });
  const labelled = [];
  for (const transfer of moving) {
    const { word, at, colour } = transfer;
    const covers = (other) =>
      Math.abs(other.at[1] - at[1]) < 15 &&
      Math.abs(other.at[0] - at[0]) < (other.word.width + word.width) / 2 + 2;
    if (Number.isFinite(word.width) && !labelled.some(covers)) labelled.push(transfer);
    else pen.ring(...at, 3, colour, 0, colour);
  }
  for (const { word, at } of labelled) word.draw(Math.max(x, at[0] - word.width / 2), at[1]);
}
