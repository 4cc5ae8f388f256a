// A Gantt chart of task attempts with one row per worker: finished attempts, running ones
// and stragglers.

import { roundRect, textWidth } from "../../lib/canvas.js";
import { number } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { reducerColour } from "./labels.js";
import { parseAttempt } from "./tasks.js";
import { cross, hatch } from "../../marks/badge.js";
import { markEntry } from "../../marks/legend_entries.js";
import { badges, condition } from "../../marks/node.js";
import { CanvasPen } from "../../marks/pen.js";

const TICK_PX = 46;
const LABEL_PAD = 2.5;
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
  const step =
    STEPS.find((seconds) => (span / 1e9 / seconds) * TICK_PX <= chart.width) ?? STEPS.at(-1);
  const first = Math.ceil((chart.from_ns ?? 0) / 1e9 / step) * step;
  for (let at = first; at * 1e9 <= (chart.from_ns ?? 0) + span; at += step) {
    const x = xOf(chart, span, at * 1e9);
    context.fillStyle = theme.line2;
    context.fillRect(Math.round(x), chart.y - 5, 1, chart.height + 5);
    context.fillStyle = theme.ink3;
    context.textAlign =
      x < chart.x + 8 ? "left" : x > chart.x + chart.width - 16 ? "right" : "center";
    context.fillText(t("{count} s", { count: number(at) }), x, chart.y - 11);
  }
  context.textAlign = "left";
}

/** The vertical extent of an attempt within its row. {lines, most}: the result of `linesOf`. */
export function barOf({ y, height }, attempt, { lines, most }) {
  const { kind } = parseAttempt(attempt);
  const gap = height > 30 ? 3 : 1;
  const half = (height - gap) / 2;
  const each = half / most[kind];
  return {
    y: y + (kind === "map" ? 0 : half + gap) + (lines.get(attempt) ?? 0) * each,
    height: Math.max(2, each - (most[kind] > 1 ? 1 : 0)),
  };
}

function colourOf(attempt, theme) {
  const { kind, task } = parseAttempt(attempt);
  return kind === "map" ? theme.hues[0] : reducerColour(theme, Number(task.slice(1)));
}

/**
 * A finished attempt. `gone`: its output was lost with its worker.
 * `late`: it was killed as a straggler.
 */
export function drawEnded(context, box, { attempt, how, gone, late }, theme) {
  if (late) return drawStraggler(context, box, attempt, t("straggler, killed"), theme);
  const colour = how === "done" ? colourOf(attempt, theme) : theme.stopped;
  const { x, y, width, height } = box;
  roundRect(context, x, y, width, height, 2.5);
  context.globalAlpha = how === "done" && !gone ? 0.9 : 0.28;
  context.fillStyle = colour;
  context.fill();
  context.globalAlpha = 1;
  if (gone) outline(context, box, theme.failed, [3, 2]);
  if (how === "failed" && width > 8)
    cross(context, x + width - 5, y + height / 2, Math.min(4, height / 3), theme.failed, 2);
  markRepeated(context, box, attempt, theme);
  return label(
    context,
    how === "failed" ? { ...box, width: width - 9 } : box,
    attempt,
    how === "done" && !gone ? theme.ground : theme.ink2,
    theme,
  );
}

/**
 * A running attempt: solid up to now, outlined up to its expected end if that is known.
 * `late`: it is a straggler.
 */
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
  if (late) return drawStraggler(context, box, attempt, t("straggler"), theme);
  roundRect(context, x, y, width, height, 2.5);
  context.globalAlpha = phase === "copy" || phase === "read" ? 0.38 : 0.72;
  context.fillStyle = colour;
  context.fill();
  context.globalAlpha = 1;
  if (phase === "copy" || phase === "read") hatch(context, box, colour, 6);
  markRepeated(context, box, attempt, theme);
  return label(
    context,
    box,
    attempt,
    phase === "copy" || phase === "read" ? theme.ink : theme.ground,
    theme,
  );
}

/** A solid bar that says in `words` what it is. */
function drawStraggler(context, box, attempt, words, theme) {
  const pen = new CanvasPen(context, theme);
  pen.rect(box.x, box.y, box.width, box.height, theme.unknown, 1, 2.5);
  markRepeated(context, box, attempt, theme);
  const text = t("{what}: {value}", { what: parseAttempt(attempt).task, value: words });
  const size = [18, 14, 11].find(
    (px) => px < box.height && pen.width(text, px, 700) <= box.width - 22,
  );
  if (size)
    pen.text(box.x + 8, box.y + box.height / 2 + 0.5, text, {
      size,
      weight: 700,
      colour: theme.ground,
    });
  else label(context, box, attempt, theme.ground, theme);
}

/**
 * The attempt number in the label often has no room, so a repeated attempt also has a dark corner.
 */
function markRepeated(context, box, attempt, theme) {
  if (parseAttempt(attempt).nth > 0) drawCorner(context, box, theme);
}

const cornerSize = ({ width, height }) => Math.min(10, width, height * 0.6);

export function drawCorner(context, box, theme) {
  const [right, size] = [box.x + box.width, cornerSize(box)];
  new CanvasPen(context, theme).poly(
    [right - size, box.y, right, box.y, right, box.y + size],
    theme.ink,
  );
}

function outline(context, { x, y, width, height }, colour, dash) {
  roundRect(context, x + 0.5, y + 0.5, Math.max(1, width - 1), height - 1, 2.5);
  context.strokeStyle = colour;
  context.lineWidth = 1.25;
  context.setLineDash(dash);
  context.stroke();
  context.setLineDash([]);
}

/**
 * The task's name with the attempt number if it is not the first, or as little as the task's
 * number. It stays clear of the bar's ends and of its dark corner.
 */
function label(context, box, attempt, colour, theme) {
  const { x, y, height } = box;
  if (height < 10) return;
  const { task, nth } = parseAttempt(attempt);
  const width = box.width - (nth ? Math.max(0, cornerSize(box) - (height / 2 - 4) - LABEL_PAD) : 0);
  context.font = `600 11px ${theme.font}`;
  context.textBaseline = "middle";
  context.textAlign = "left";
  context.fillStyle = colour;
  const text = [...(nth ? [`${task} (${nth + 1})`] : []), task, task.slice(1)].find(
    (candidate) => textWidth(context, candidate) <= width - 2 * LABEL_PAD,
  );
  if (text)
    context.fillText(
      text,
      x + Math.min(5, (width - textWidth(context, text)) / 2),
      y + height / 2 + 0.5,
    );
}

/**
 * A row's header: the worker and its faults.
 * `unreachable`: a node to which its link is down, or "".
 */
export function drawHead(
  context,
  box,
  { node, ills, lost, unreachable, selected, hovered },
  theme,
) {
  const { x, y, width, height } = box;
  const failed = node.state === "down" || lost || unreachable;
  const slow = ills.length > 0 || node.fields.slowness > 1 || node.fields.ailment;
  const alarm = failed ? theme.failed : slow && theme.unknown;
  roundRect(context, x + 0.5, y + 0.5, width - 1, height - 1, 5);
  context.fillStyle = failed ? theme.failedSoft : slow ? theme.unknownSoft : theme.raised;
  context.fill();
  context.strokeStyle = selected ? theme.focus : alarm || (hovered ? theme.ink3 : theme.line2);
  context.lineWidth = selected ? 2.5 : alarm && height > 20 ? 1.75 : 1;
  context.stroke();
  context.font = `${alarm ? 600 : 400} 11px ${theme.font}`;
  const second =
    height >= 25 &&
    headTexts(node, ills, lost, unreachable).find((text) => textWidth(context, text) <= width - 8);
  const line = y + height / 2 - (second ? Math.min(7, height / 4 - 0.5) : 0);
  Object.assign(context, {
    textAlign: "left",
    textBaseline: "middle",
    fillStyle: alarm || theme.ink3,
  });
  if (second) context.fillText(second, x + 5, y + height - (line - y) + 0.5);
  const from = badges(context, x + 4, line, width < 90 ? 3 : 4, ills.slice(0, 1), theme);
  Object.assign(context, {
    font: `${width < 90 ? 450 : 620} 11px ${theme.font}`,
    fillStyle: theme.ink,
  });
  context.fillText(node.id, from + (ills.length ? -1 : 1), line + 0.5);
}

/** Descriptions of a worker's state, longest first. */
export function headTexts(node, ills, lost, unreachable) {
  const { slowness = 1, ailment, outputs = [] } = node.fields;
  if (node.state === "down") return [t("crashed")];
  if (lost) return [t("marked as lost"), t("lost")];
  if (ills.length) return [condition(node, ills), markEntry(ills[0]).words];
  if (unreachable) return [t("no link to {node}", { node: unreachable }), t("link down")];
  if (ailment) return [ailment === "hang" ? t("tasks hang") : t("tasks fail")];
  if (slowness > 1) return [t("{factor}× slower", { factor: number(slowness, 1) })];
  const values = { count: number(outputs.length) };
  return [t("map outputs: {count}", values), t("outputs: {count}", values)];
}

/**
 * A worker in a large cluster, as a square: the upper half shows map tasks and the lower
 * half reduce tasks.
 */
export function drawSquare(
  context,
  { x, y, width, height },
  { node, ills, lost, selected, hovered },
  theme,
) {
  const gone = node.state === "down" || node.state === "removed";
  const kinds = Object.keys(node.fields.running ?? {}).map((attempt) => parseAttempt(attempt).kind);
  const half = (height - 2) / 2;
  context.fillStyle = lost ? theme.failedSoft : gone ? theme.stoppedSoft : theme.line;
  context.fillRect(x + 0.5, y + 0.5, width - 1, height - 1);
  context.fillStyle = gone ? theme.stopped : theme.hues[0];
  if (kinds.includes("map")) context.fillRect(x + 1, y + 1, width - 2, half);
  context.fillStyle = gone ? theme.stopped : theme.hues[2];
  if (kinds.includes("reduce")) context.fillRect(x + 1, y + 1 + half, width - 2, half);
  if (!selected && !hovered && !lost && !gone && !ills.length) return;
  context.strokeStyle = selected
    ? theme.focus
    : lost
      ? theme.failed
      : gone
        ? theme.stopped
        : ills.length
          ? theme.unknown
          : theme.ink3;
  context.lineWidth = selected ? 2.5 : 1.5;
  context.strokeRect(x + 0.5, y + 0.5, width - 1, height - 1);
}
