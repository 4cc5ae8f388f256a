// One pod. Its sign shows its phase, and its border is dashed while it is out of rotation.
// The pods of the newest version are tinted, and have a filled tag.

import { roundRect } from "../../../lib/canvas.js";
import { t } from "../../../lib/text.js";
import { cross } from "../../../marks/badge.js";
import { isRefusing } from "../../../trace/servers.js";
import { phaseName, versionName } from "./pod_words.js";
import { drawFocus, drawHitBar, drawSign, faultOf, shortId, slowness } from "./server.js";
import { nameOf } from "../../../lib/node_names.js";
import { SMALLEST_TEXT, fitting, perSecond, write } from "./text.js";

/** A box of this width has room for the phase in words. */
export const SHOWS_PHASE = 220;
const SHOWS_TAG = 48;
const TAG = { width: 22, height: 15 };

/** By phase. Each draws around (0, 0) with a radius of 1. A ready pod has a server's sign. */
const SIGNS = {
  starting: (context) => fillPolygon(context, [0, -1.1], [1.1, 0.9], [-1.1, 0.9]),
  unready(context) {
    context.fillRect(-0.25, -1.15, 0.5, 1.4);
    context.fillRect(-0.25, 0.65, 0.5, 0.5);
  },
  terminating: (context) => fillPolygon(context, [0, 1.1], [1.1, -0.9], [-1.1, -0.9]),
  stopping: (context) => context.fillRect(-0.9, -0.9, 1.8, 1.8),
  gone: (context) => cross(context, 0, 0, 0.85, context.fillStyle, 0.42),
  restarting(context) {
    context.lineWidth = 0.38;
    context.beginPath();
    context.arc(0, 0, 0.9, 0.1 * Math.PI, 1.55 * Math.PI);
    context.stroke();
    fillPolygon(context, [0, -1.5], [0.95, -0.8], [0, -0.2]);
  },
};

/** [[draw(context, theme) around (10, 10), meaning]] for a legend. */
export function podSigns() {
  const phases = Object.keys(SIGNS).map((phase) => [
    (context, theme) => drawPhase(context, { x: 10, y: 10, size: 5 }, phase, theme.ink2),
    phaseName(phase),
  ]);
  return [...phases, [drawDashedBox, t("out of rotation")]];
}

/** `view`: see `drawServer`. */
export function drawPod(context, box, view, deployment, theme) {
  const { server, busy, hitRate } = view;
  const isNew = deployment.version > 0 && server.version === deployment.version;
  const colours = chooseColours(server, isNew, theme);
  drawBox(context, box, server, colours);

  const size = Math.min(5, box.height * 0.28, box.width * 0.28);
  const hasText = box.height >= SMALLEST_TEXT && box.width >= 34;
  const x = box.x + (hasText ? (box.width >= 100 ? 9 : 5) + size : box.width / 2);
  const y = box.y + box.height / 2;
  const hasServerSign = server.pod === "ready" || server.state === "paused" || colours.isSolid;
  if (hasServerSign) drawSign(context, x, y, size, server, busy, theme);
  else drawPhase(context, { x, y, size }, server.pod, colours.text);

  if (box.width >= SHOWS_TAG && hasText) drawTag(context, box, server, isNew, colours, theme);
  else if (isNew) drawCorner(context, box, theme.accent);
  if (hasText) drawLabel(context, box, x + size + 4, view, colours.text, theme);
  // With reduced motion, no request lingers where it failed.
  if (isRefusing(server) && view.rate && box.width >= 100)
    cross(context, box.x, y, 4, theme.failed);
  if (hitRate >= 0) drawHitBar(context, box, hitRate, theme.accent);
  drawFocus(context, box, view, theme);
}

function chooseColours(server, isNew, theme) {
  const alike = (fill, colour) => ({ fill, border: colour, text: colour });
  if (isRefusing(server)) return { ...alike(theme.failedSoft, theme.failed), isBold: true };
  if (faultOf(server) && server.state !== "down" && server.state !== "starting")
    return { fill: theme.failed, border: theme.failed, text: theme.surface, isSolid: true };
  if (["unready", "restarting"].includes(server.pod) || slowness(server) > 1)
    return { ...alike(theme.unknownSoft, theme.unknown), isBold: true };
  if (["terminating", "stopping", "gone"].includes(server.pod) || server.state === "paused")
    return { fill: theme.stoppedSoft, border: theme.stopped, text: theme.ink2 };
  if (isNew) return { fill: theme.accentSoft, border: theme.accent, text: theme.ink };
  return { fill: theme.raised, border: theme.ink3, text: theme.ink };
}

/** A pod that has exited is a ghost: only a dotted outline is left. */
function drawBox(context, box, { pod: phase, known_down: isOut }, { fill, border, isBold }) {
  roundRect(context, box.x, box.y, box.width, box.height, Math.min(6, box.height / 4));
  Object.assign(context, { fillStyle: fill, strokeStyle: border, lineWidth: isBold ? 2 : 1.2 });
  if (phase !== "gone") context.fill();
  context.lineCap = phase === "gone" ? "round" : "butt";
  if (phase === "gone") context.setLineDash([0.1, 4]);
  else if (isOut) context.setLineDash([4, 3]);
  context.stroke();
  context.setLineDash([]);
}

function drawPhase(context, { x, y, size }, phase, colour) {
  context.save();
  context.translate(x, y);
  context.scale(size, size);
  context.fillStyle = context.strokeStyle = colour;
  SIGNS[phase](context);
  context.restore();
}

function drawTag(context, box, server, isNew, { text }, theme) {
  const height = Math.min(TAG.height, box.height - 2);
  const [x, y] = [box.x + box.width - TAG.width - 3, box.y + box.height / 2];
  context.fillStyle = theme.accent;
  roundRect(context, x, y - height / 2, TAG.width, height, 4);
  if (isNew) context.fill();
  const style = { size: 11, weight: isNew ? 700 : 450, colour: isNew ? theme.accentInk : text };
  const centred = { ...style, align: "center" };
  write(context, versionName(server), x + TAG.width / 2, y + 0.5, centred, theme);
}

/** Marks the newest version where there is no room for a tag. */
function drawCorner(context, { x, y, width, height }, colour) {
  const [right, side] = [x + width, Math.min(8, 0.45 * Math.min(width, height))];
  context.fillStyle = colour;
  fillPolygon(context, [right - side, y], [right, y], [right, y + side]);
}

/** The name, and as much as fits of the phase and the rate. */
function drawLabel(context, box, left, { server, rate }, colour, theme) {
  const right = box.x + box.width - (box.width >= SHOWS_TAG ? TAG.width + 7 : 2);
  const y = box.y + box.height / 2 + 0.5;
  const style = { size: Math.min(box.width > 160 ? 14 : 11.5, box.height * 0.6 + 3), colour };
  const name = fitting(context, [nameOf(server), shortId(server.id)], right - left, style, theme);
  const room = right - left - write(context, name, left, y, style, theme) - 7;

  const phase = box.width >= SHOWS_PHASE && server.pod !== "ready" ? phaseName(server.pod) : "";
  const load = rate && !server.known_down ? perSecond(rate) : "";
  const isWaiting = box.width >= SHOWS_PHASE && server.pod === "ready" && server.known_down;
  const both = phase && load ? [`${phase} · ${load}`] : [];
  const texts = isWaiting
    ? [t("ready, not yet in rotation"), t("ready")]
    : [...both, phase || load];
  const quiet = { size: style.size - 1.5, colour, align: "right" };
  write(context, fitting(context, texts, room, quiet, theme), right, y, quiet, theme);
}

function drawDashedBox(context, theme) {
  const box = { x: 2, y: 5, width: 16, height: 10 };
  drawBox(context, box, { known_down: true }, { fill: theme.raised, border: theme.ink2 });
}

function fillPolygon(context, ...points) {
  context.beginPath();
  for (const [x, y] of points) context.lineTo(x, y);
  context.fill();
}
