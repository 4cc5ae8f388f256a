// One server, with as much detail as its box has room for.

import { roundRect } from "../../../lib/canvas.js";
import { number } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";
import { bars, cross, hatch } from "../../../marks/badge.js";
import { SMALLEST_TEXT, fitting, perSecond, write } from "./text.js";

/** How many times slower than usual a server works: made so, or built so. */
export function slowness({ slow, speed = 1 }) {
  return slow / Math.min(1, speed);
}

/** The condition of a server in words: "up", "crashed", "slow, 5×", ... */
export function condition({ state, slow, speed, known_down: noticed }) {
  const words = [];
  if (state === "down") words.push(noticed ? t("crashed") : t("crashed, not yet detected"));
  else if (state === "paused") words.push(t("paused"));
  else if (state === "draining") words.push(t("draining"));
  else if (state === "removed") words.push(t("removed"));
  else if (state === "starting") words.push(t("starting"));
  else if (noticed) words.push(t("marked unhealthy"));
  const factor = slowness({ slow, speed });
  if (factor > 1) words.push(t("{factor}× slower", { factor: number(factor, 1) }));
  if (slow < 1) words.push(t("{factor}× faster", { factor: number(1 / slow, 1) }));
  return words.join(t(", ")) || t("up");
}

/** Draws `view` = {server, busy: its slots in use, rate: what it is sent per second or null, selected, hovered} into `box`. */
export function drawServer(context, box, view, theme) {
  const { server, busy } = view;
  const off = ["down", "removed", "starting"].includes(server.state);
  const slow = !off && slowness(server) > 1;
  const labelled = box.height >= SMALLEST_TEXT && box.width >= 22;
  const faulty = off || slow || server.state === "paused";
  const colour = server.state === "down" ? theme.failed : slow ? theme.unknown : faulty ? theme.stopped : null;
  context.globalAlpha = server.state === "removed" ? 0.4 : 1;
  roundRect(context, box.x, box.y, box.width, box.height, Math.min(6, box.height / 4));
  context.fillStyle = server.state === "down" ? theme.failedSoft : slow ? theme.unknownSoft : faulty ? theme.stoppedSoft : theme.raised;
  context.fill();
  context.strokeStyle = colour ?? (labelled ? theme.ink3 : theme.line2);
  context.lineWidth = faulty ? 2 : 1;
  context.setLineDash(off && labelled ? [4, 3] : []);
  context.stroke();
  context.setLineDash([]);
  if (server.state === "draining") hatch(context, box, theme.line2);
  const size = Math.min(4.5, box.height * 0.28, box.width * 0.28);
  const signed = !labelled || box.width >= 34;
  if (signed) drawSign(context, box.x + (labelled || box.width > 3 * box.height ? 6 + size : box.width / 2), box.y + box.height / 2, size, server, busy, theme);
  if (labelled) drawLabel(context, box, signed ? 10 + 2 * size : 5, view, colour, theme);
  context.globalAlpha = 1;
  drawFocus(context, box, view, theme);
}

/** A cross if crashed, bars if paused, otherwise a circle that is filled by the share of busy slots. */
function drawSign(context, x, y, size, server, busy, theme) {
  if (server.state === "down") return cross(context, x, y, size * 0.85, theme.failed);
  if (server.state === "paused") return bars(context, x, y, size, theme.stopped);
  const share = Math.min(1, busy / server.slots);
  context.fillStyle = context.strokeStyle = slowness(server) > 1 ? theme.unknown : theme.accent;
  context.lineWidth = Math.min(1.3, size / 3);
  context.beginPath();
  context.arc(x, y, size, 0, 2 * Math.PI);
  context.stroke();
  if (share > 0 && share < 1) {
    context.beginPath();
    context.moveTo(x, y);
    context.arc(x, y, size, -Math.PI / 2, (2 * share - 0.5) * Math.PI);
  }
  return share > 0 && context.fill();
}

function drawLabel(context, box, inset, { server, rate }, colour, theme) {
  const size = Math.min(box.width > 140 ? 14 : 11.5, box.height * 0.6 + 3);
  const style = { size, weight: colour ? 650 : 450, colour: colour ?? theme.ink };
  const y = box.y + box.height / 2 + 0.5;
  const room = box.width - inset - 2;
  const hasRate = rate !== null && rate !== undefined;
  const rateBelow = hasRate && box.width < 100 && box.height >= 26;
  const used = write(context, fitting(context, [server.id, shortId(server.id)], room, style, theme), box.x + inset, rateBelow ? y - 6 : y, style, theme);
  if (!hasRate) return;
  const quiet = { ...style, size: size - 0.5, colour: colour ?? theme.ink3, align: rateBelow ? "left" : "right" };
  const text = fitting(context, [perSecond(rate)], rateBelow ? room : room - used - 7, quiet, theme);
  write(context, text, rateBelow ? box.x + inset : box.x + box.width - 5, rateBelow ? y + 6 : y, quiet, theme);
}

/** The outline of a node that is selected or hovered. */
export function drawFocus(context, box, { selected, hovered }, theme, radius = 7) {
  if (!selected && !hovered) return;
  roundRect(context, box.x - 1.5, box.y - 1.5, box.width + 3, box.height + 3, radius);
  context.strokeStyle = selected ? theme.focus : theme.ink3;
  context.lineWidth = selected ? 2.5 : 1.25;
  context.stroke();
}

/** "server-12" is "12" where room is scarce. */
export function shortId(id) {
  return id.match(/\d+$/)?.[0] ?? id;
}
