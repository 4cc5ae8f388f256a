// A Gantt chart of task attempts with one row per worker: finished attempts, running ones and stragglers.

import { fitText, roundRect, textWidth } from "../../lib/canvas.js";
import { number } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { parseAttempt } from "./tasks.js";
import { cross, hatch } from "../../marks/badge.js";
import { badges, condition } from "../../marks/node.js";
import { shortId } from "../../marks/value.js";

const TICKS = 6;
const STEPS = [1, 2, 5, 10, 15, 20, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14400];

/** The x of a time in a chart {x, width, from_ns} that shows `span` ns. */
export function xOf({ x, width, from_ns: from = 0 }, span, t_ns) {
  return x + Math.max(0, Math.min(1, (t_ns - from) / span)) * width;
}

/** The row backgrounds and the time axis. */
export function drawScale(context, { chart, rows }, span, theme) {
  context.font = `400 11px ${theme.font}`;
  context.textBaseline = "middle";
  [...rows.values()].forEach(({ y, height }, nth) => {
    context.fillStyle = theme.sunken;
    context.globalAlpha = nth % 2 ? 0.45 : 0.8;
    context.fillRect(chart.x, y, chart.width, height);
  });
  context.globalAlpha = 1;
  const step = STEPS.find((seconds) => (span / 1e9 / seconds) * (chart.width < 320 ? 2 : 1) <= TICKS + 2) ?? STEPS.at(-1);
  const first = Math.ceil((chart.from_ns ?? 0) / 1e9 / step) * step;
  for (let at = first; at * 1e9 <= (chart.from_ns ?? 0) + span; at += step) {
    const x = xOf(chart, span, at * 1e9);
    context.fillStyle = theme.line2;
    context.fillRect(Math.round(x), chart.y - 5, 1, chart.height + 5);
    context.fillStyle = theme.ink3;
    context.textAlign = x < chart.x + 8 ? "left" : x > chart.x + chart.width - 16 ? "right" : "center";
    context.fillText(t("{count} s", { count: number(at) }), x, chart.y - 13);
  }
  context.textAlign = "left";
}

/** The legend below the chart. */
export function drawLegend(context, { chart }, theme) {
  const words = [[theme.lane1, t("map")], [theme.lane3, t("reducer")], [theme.stopped, t("no longer needed")]];
  let x = chart.x;
  const y = chart.y + chart.height + 13;
  context.font = `400 11px ${theme.font}`;
  context.textBaseline = "middle";
  for (const [colour, word] of words) {
    context.fillStyle = colour;
    context.fillRect(x, y - 4, 12, 8);
    context.fillStyle = theme.ink3;
    context.fillText(word, x + 17, y + 0.5);
    x += 32 + textWidth(context, word);
  }
}

/** The vertical extent of an attempt within its row. {lines, most}: the result of `linesOf`. */
export function barOf({ y, height }, attempt, { lines, most }) {
  const { kind } = parseAttempt(attempt);
  const half = (height - 3) / 2;
  const each = half / most[kind];
  return { y: y + (kind === "map" ? 0 : half + 3) + (lines.get(attempt) ?? 0) * each, height: Math.max(2, each - 1) };
}

function colourOf(attempt, theme) {
  return parseAttempt(attempt).kind === "map" ? theme.lane1 : theme.lane3;
}

/** A finished attempt. `gone`: its output was lost with its worker. */
export function drawEnded(context, box, { attempt, how }, gone, theme) {
  const colour = how === "done" ? colourOf(attempt, theme) : theme.stopped;
  const { x, y, width, height } = box;
  roundRect(context, x, y, width, height, 2.5);
  context.globalAlpha = how === "done" && !gone ? 0.9 : 0.28;
  context.fillStyle = colour;
  context.fill();
  context.globalAlpha = 1;
  if (gone) outline(context, box, theme.failed, [3, 2]);
  if (how === "failed" && width > 8) cross(context, x + width - 5, y + height / 2, Math.min(4, height / 3), theme.failed, 2);
  else if (how === "lost") outline(context, box, theme.stopped, [3, 2]);
  label(context, box, attempt, how === "done" && !gone ? theme.ground : theme.ink2, theme);
}

/** A running attempt: solid up to now, outlined up to its expected end if that is known. `late`: it is a straggler. */
export function drawRunning(context, box, until, { attempt, phase, state }, late, theme) {
  const colour = state !== "up" ? theme.stopped : late ? theme.unknown : colourOf(attempt, theme);
  const { x, y, width, height } = box;
  if (until > x + width) {
    roundRect(context, x, y, until - x, height, 2.5);
    context.globalAlpha = late ? 0.22 : 0.13;
    context.fillStyle = colour;
    context.fill();
    context.globalAlpha = 1;
    outline(context, { x, y, width: until - x, height }, colour, [4, 3]);
  }
  roundRect(context, x, y, width, height, 2.5);
  context.globalAlpha = phase === "copy" || phase === "read" ? 0.38 : 0.72;
  context.fillStyle = colour;
  context.fill();
  context.globalAlpha = 1;
  if (phase === "copy" || phase === "read") hatch(context, box, colour, 6);
  label(context, box, attempt, phase === "copy" || phase === "read" ? theme.ink : theme.ground, theme);
}

function outline(context, { x, y, width, height }, colour, dash) {
  roundRect(context, x + 0.5, y + 0.5, Math.max(1, width - 1), height - 1, 2.5);
  context.strokeStyle = colour;
  context.lineWidth = 1.25;
  context.setLineDash(dash);
  context.stroke();
  context.setLineDash([]);
}

/** The task's name, and the attempt number if it is not the first. */
function label(context, { x, y, width, height }, attempt, colour, theme) {
  if (height < 10 || width < 16) return;
  const { task, nth } = parseAttempt(attempt);
  context.font = `600 ${Math.min(12, height - 1)}px ${theme.font}`;
  context.textBaseline = "middle";
  context.textAlign = "left";
  context.fillStyle = colour;
  context.fillText(fitText(context, nth ? `${task} (${nth + 1})` : task, width - 6), x + 4, y + height / 2 + 0.5);
}

/** A row's header: the worker and its faults. */
export function drawHead(context, box, { node, ills, lost, selected, hovered }, theme) {
  const { x, y, width, height } = box;
  const gone = node.state === "down" || node.state === "removed";
  roundRect(context, x + 0.5, y + 0.5, width - 1, height - 1, 5);
  context.fillStyle = gone ? theme.stoppedSoft : lost ? theme.failedSoft : ills.length ? theme.unknownSoft : theme.raised;
  context.fill();
  context.strokeStyle = selected ? theme.focus : gone ? theme.stopped : lost ? theme.failed : ills.length ? theme.unknown : hovered ? theme.ink3 : theme.line2;
  context.lineWidth = selected ? 2.5 : gone || ills.length ? 2 : 1;
  if (gone) context.setLineDash([4, 3]);
  context.stroke();
  context.setLineDash([]);
  const second = height >= 34 && width >= 80;
  const line = y + (second ? height / 2 - 7 : height / 2);
  const from = badges(context, x + 6, line, Math.min(5, height / 4), ills.slice(0, 1), theme);
  context.font = `620 12px ${theme.font}`;
  context.textAlign = "left";
  context.textBaseline = "middle";
  context.fillStyle = gone ? theme.ink3 : theme.ink;
  context.fillText(fitText(context, textWidth(context, node.id) <= x + width - from - 5 ? node.id : shortId(node.id), x + width - from - 5), from, line + 0.5);
  if (!second) return;
  context.font = `400 11px ${theme.font}`;
  context.fillStyle = theme.ink3;
  context.fillText(fitText(context, headText(node, ills, lost), width - 12), x + 6, line + 15);
}

/** A short description of a worker's state. */
export function headText(node, ills, lost) {
  if (lost) return t("marked as lost");
  if (ills.length) return condition(node, ills);
  const { slowness = 1, ailment, outputs = [] } = node.fields;
  if (ailment) return ailment === "hang" ? t("tasks hang") : t("tasks fail");
  if (slowness > 1) return t("{factor}× slower", { factor: number(slowness, 1) });
  return t("map outputs: {count}", { count: number(outputs.length) });
}

/** A worker in a large cluster, as a square: the upper half shows map tasks and the lower half reduce tasks. */
export function drawSquare(context, { x, y, width, height }, { node, ills, lost, selected, hovered }, theme) {
  const gone = node.state === "down" || node.state === "removed";
  const kinds = Object.keys(node.fields.running ?? {}).map((attempt) => parseAttempt(attempt).kind);
  const half = (height - 2) / 2;
  context.fillStyle = lost ? theme.failedSoft : gone ? theme.stoppedSoft : theme.line;
  context.fillRect(x + 0.5, y + 0.5, width - 1, height - 1);
  context.fillStyle = gone ? theme.stopped : theme.lane1;
  if (kinds.includes("map")) context.fillRect(x + 1, y + 1, width - 2, half);
  context.fillStyle = gone ? theme.stopped : theme.lane3;
  if (kinds.includes("reduce")) context.fillRect(x + 1, y + 1 + half, width - 2, half);
  if (!selected && !hovered && !lost && !gone && !ills.length) return;
  context.strokeStyle = selected ? theme.focus : lost ? theme.failed : gone ? theme.stopped : ills.length ? theme.unknown : theme.ink3;
  context.lineWidth = selected ? 2.5 : 1.5;
  context.strokeRect(x + 0.5, y + 0.5, width - 1, height - 1);
}
