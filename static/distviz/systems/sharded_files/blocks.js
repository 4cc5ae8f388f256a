// The blocks that a node holds, a small square each: amber or red where replicas are down, crossed where it is corrupt, hollow
// while it arrives, with a corner where it has moved here, solid where it is the one that is looked for.

import { roundRect, textWidth } from "../../lib/canvas.js";
import { cross } from "../../marks/badge.js";

const BLOCK = { most: 32, least: 4 };
/** A number that can be read takes so much room: a digit, what is beside all of them, and their height. */
const NUMBER = { digit: 7.1, beside: 5, height: 14 };

/** [{block, corrupt, arriving}] of what a node shows; null where it shows only how many there are. */
export function blocksOf({ blocks, corrupt, arriving }) {
  if (!Array.isArray(blocks)) return null;
  const bad = new Set(listOf(corrupt));
  const coming = listOf(arriving).filter((block) => !blocks.includes(block));
  const all = [...blocks, ...[...bad].filter((block) => !blocks.includes(block) && !coming.includes(block)), ...coming];
  const still = new Set(coming);
  return all.map((block) => ({ block, corrupt: bad.has(block), arriving: still.has(block) }));
}

function listOf(value) {
  return Array.isArray(value) ? value : [];
}

/** Draw `list` (see `blocksOf`) into a box, small enough for `most` of them; digits: of the longest number of a block; chosen: the block
 *  that is looked for, or undefined; moved: Set of those that have moved here, or undefined; risks: see `blocksAtRisk`.
 *  Returns false where there is no room. */
export function drawBlocks(context, box, list, { node, chosen, moved, most, digits, risks }, theme) {
  const grid = blockGrid(most, box, digits);
  if (!grid) return false;
  const alpha = context.globalAlpha;
  context.font = `500 11px ${theme.font}`;
  context.textAlign = "center";
  context.textBaseline = "middle";
  list.forEach((one, nth) => {
    const place = blockBox(grid, nth);
    context.globalAlpha = chosen === undefined || chosen === one.block ? alpha : alpha * 0.45;
    drawBlock(context, place, { ...one, chosen: chosen === one.block, moved: moved?.has(one.block), risk: risks.get(one.block), obsolete: isObsolete(node, one.block, risks), numbered: grid.numbered }, theme);
  });
  context.globalAlpha = alpha;
  context.textAlign = "left";
  return true;
}

/** Whether a crashed node's replica is no longer needed, because its block has been deleted or re-replicated. */
export function isObsolete({ state }, block, risks) {
  return state === "down" && !risks.has(block);
}

/** One block, on a slot or in the legend. */
export function drawBlock(context, { x, y, width, height }, { block, corrupt, arriving, chosen, moved, risk, obsolete, numbered }, theme) {
  const side = Math.min(width, height);
  const colour = corrupt || risk === "missing" ? theme.failed : risk ? theme.hues[1] : obsolete ? theme.stopped : moved || arriving ? theme.hues[3] : theme.hues[0];
  const solid = chosen || (risk === "missing" && !corrupt);
  const alpha = context.globalAlpha;
  roundRect(context, x + 0.5, y + 0.5, width - 1, height - 1, side > 8 ? 2.5 : 1);
  context.fillStyle = colour;
  context.globalAlpha = alpha * (solid ? 1 : arriving ? 0 : moved || risk ? 0.55 : side < 8 ? 0.35 : 0.14);
  context.fill();
  context.globalAlpha = alpha;
  context.strokeStyle = chosen ? theme.focus : colour;
  context.lineWidth = chosen ? 2 : 1;
  if (arriving) context.setLineDash([2, 2]);
  if (side >= 5) context.stroke();
  context.setLineDash([]);
  if (moved) corner(context, { x, y, width, height }, theme);
  if (corrupt) return cross(context, x + width / 2, y + height / 2, side * 0.26, chosen ? theme.ground : theme.failed, side > 8 ? 1.75 : 1.25);
  const text = String(block);
  if (!numbered || textWidth(context, text) > width) return undefined;
  context.fillStyle = solid ? theme.ground : theme.ink;
  return context.fillText(text, x + width / 2, y + height / 2 + 0.5);
}

/** The corner of a block that has moved. */
function corner(context, { x, y, width, height }, theme) {
  const size = Math.max(2.5, Math.min(width, height) * 0.42);
  context.fillStyle = theme.ink;
  context.beginPath();
  context.moveTo(x + width - size, y);
  context.lineTo(x + width, y);
  context.lineTo(x + width, y + size);
  context.fill();
}

/** How `count` blocks stand in a box, from left to right, as large as they can be: {wide, high, columns, x, y, numbered: there is room for numbers of
 *  so many `digits`}; null where they do not fit. Where other boxes of this size hold more, give their count: then all blocks are alike. */
export function blockGrid(count, { x, y, width, height }, digits = 2) {
  const grid = (wide, high, numbered) => {
    const columns = Math.floor(width / wide);
    return columns * Math.floor(height / high) >= count ? { wide, high, columns, x, y, numbered } : null;
  };
  const least = digits * NUMBER.digit + NUMBER.beside;
  let found = null;
  for (let high = BLOCK.most; !found && high >= NUMBER.height; high -= 0.5) found = grid(Math.max(high, least), high, true);
  for (let side = BLOCK.most; !found && side >= BLOCK.least; side -= 0.5) found = grid(side, side, false);
  return found;
}

/** The box of block number `nth`. */
function blockBox({ wide, high, columns, x, y }, nth) {
  const apart = Math.max(1, Math.min(2, high * 0.14));
  return { x: x + (nth % columns) * wide, y: y + Math.floor(nth / columns) * high, width: wide - apart, height: high - apart };
}

/** The place of the block at a point, or -1. */
export function blockAt(grid, count, x, y) {
  const column = Math.floor((x - grid.x) / grid.wide);
  const line = Math.floor((y - grid.y) / grid.high);
  if (column < 0 || line < 0 || column >= grid.columns) return -1;
  const nth = line * grid.columns + column;
  return nth < count ? nth : -1;
}
