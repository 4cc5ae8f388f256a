// Draws an instance of a component: its busy cores and its queue.

import { fitText, roundRect } from "../../lib/canvas.js";
import { number } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { bars, cross } from "../../marks/badge.js";
import { LONG, queueHeap, slotBoxes } from "../../marks/queue.js";

const CORES_DRAWN = 16;

/** Draws `view`, {node, busy, waiting, taken: threads in use, selected, hovered}, into `box`. */
export function drawInstance(context, box, view, theme) {
  const { node, selected, hovered } = view;
  const { x, y, width, height } = box;
  const gone = node.state === "down" || node.state === "removed";
  roundRect(context, x + 0.5, y + 0.5, width - 1, height - 1, Math.min(6, height / 4));
  context.fillStyle = gone ? theme.stoppedSoft : theme.surface;
  context.fill();
  context.lineWidth = selected ? 2 : 1;
  context.strokeStyle = selected ? theme.focus : gone ? theme.stopped : node.fields.slower > 1 ? theme.unknown : hovered ? theme.ink3 : theme.line2;
  context.stroke();
  const size = Math.min(7, width / 4, height / 4);
  if (gone) return cross(context, x + width / 2, y + height / 2, size, theme.stopped);
  if (node.state === "paused") return bars(context, x + width / 2, y + height / 2, size, theme.ink3);
  return node.fields.kind === "clients" ? drawClients(context, box, view, theme) : drawWork(context, box, view, theme);
}

/** The sprite cache key of `view`; null if it shows a count or a queue, which seldom repeat. */
export function spriteKey({ node: { state, fields }, busy, waiting, selected, hovered }) {
  if (fields.kind === "clients" || fields.kind === "function" || fields.threads || waiting > 0 || fields.cores > CORES_DRAWN) return null;
  return `${state} ${fields.slower > 1} ${fields.cores} ${busy} ${selected} ${hovered}`;
}

function drawClients(context, { x, y, width, height }, { waiting }, theme) {
  if (height < 16) return;
  context.font = `600 12px ${theme.font}`;
  context.textAlign = "center";
  context.textBaseline = "middle";
  context.fillStyle = theme.ink2;
  context.fillText(fitText(context, number(waiting), width - 6), x + width / 2, y + height / 2 + 0.5);
  context.textAlign = "left";
}

function drawWork(context, { x, y, width, height }, { node, busy, waiting, taken }, theme) {
  const inner = { x: x + 5, y: y + 5, width: width - 10, height: height - 10 };
  const [all, hasLimit] = node.fields.kind === "function" ? [node.fields.environments, "limit" in node.fields] : [node.fields.cores, false];
  const share = Math.min(1, busy / Math.max(1, all));
  if (inner.width < 8 || inner.height < 6) return fillUp(context, { x, y, width, height }, share, theme);
  const slots = Math.min(CORES_DRAWN, all);
  const below = Math.min(12, inner.height * 0.45);
  if (slots) slotBoxes(context, { ...inner, y: inner.y + inner.height - below, height: below }, share * slots, slots, theme);
  const room = { ...inner, height: inner.height - below - 3 };
  if ((node.fields.threads || hasLimit) && room.height >= 11 && room.width > 40) {
    context.font = `500 10px ${theme.font}`;
    context.textBaseline = "middle";
    context.fillStyle = (hasLimit ? busy >= node.fields.limit : taken >= node.fields.threads) ? theme.failed : theme.ink3;
    const text = hasLimit ? t("{busy} busy, limit {limit}", { busy: number(busy), limit: number(node.fields.limit) }) : t("{taken} of {all} in use", { taken: number(taken), all: number(node.fields.threads) });
    context.fillText(fitText(context, text, room.width), room.x, room.y + 6);
    Object.assign(room, { y: room.y + 13, height: room.height - 13 });
  }
  if (waiting > 0 && room.height >= 4) queueHeap(context, room, waiting, waiting > LONG * node.fields.cores, theme);
  return undefined;
}

function fillUp(context, { x, y, width, height }, share, theme) {
  context.fillStyle = theme.accent;
  context.globalAlpha = 0.6;
  context.fillRect(x + 1, y + 1 + (height - 2) * (1 - share), width - 2, (height - 2) * share);
  context.globalAlpha = 1;
}
