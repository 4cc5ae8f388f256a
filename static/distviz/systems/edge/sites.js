// Draws the cards of an edge system (a site with its spool, the region, the cloud) and a broker's
// CONNECT queue.

import { enlarged, fitText, roundRect, textWidth } from "../../lib/canvas.js";
import { brief, number } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { isFull, isSwamped } from "./fleet.js";
import { cross } from "../../marks/badge.js";
import { connectQueueText, notesOf, spoolText } from "./format.js";
import { badges, condition, isGone } from "../../marks/node.js";

const WIDE_FROM = 92;
const NAMED_FROM = 14;
const LINE = 19;
const [MIN_DOT_PITCH, MAX_DOT_PITCH] = [3, 9];

/** `text` truncated to `room` px. */
export function fitted({ context, theme }, text, room, size, weight) {
  context.font = `${weight} ${size}px ${theme.font}`;
  return fitText(context, text, room);
}

export function widthOf({ context, theme }, text, size, weight) {
  context.font = `${weight} ${size}px ${theme.font}`;
  return textWidth(context, text);
}

/** [foreground, background] of a note. */
function coloursOf(tone, theme) {
  return (
    {
      bad: [theme.failed, theme.failedSoft],
      warn: [theme.unknown, theme.unknownSoft],
      value: [theme.accent, theme.accentSoft],
      task: [theme.surface, theme.hues[7]],
    }[tone] ?? [theme.ink2, null]
  );
}

/**
 * Draws a site, the region or the cloud.
 * `view`: {node, ills, selected, hovered, linked: see `notesOf`}.
 */
export function drawCard(pen, box, view, scale) {
  enlarged(pen.context, { ...box, scale }, (unscaled) => {
    body(pen, unscaled, view);
    (unscaled.width >= WIDE_FROM ? wide : narrow)(pen, unscaled, view);
  });
}

function body({ context, theme }, { x, y, width, height }, { node, ills, selected, hovered }) {
  const down = isGone(node);
  const trouble =
    node.role === "site" && isFull(node.fields)
      ? theme.failed
      : (ills.length > 0 || isSwamped(node.fields)) && theme.unknown;
  const line = Math.min(width / 6, selected ? 3 : trouble ? 2.5 : hovered ? 2 : 1.25);
  roundRect(
    context,
    x + line / 2,
    y + line / 2,
    width - line,
    height - line,
    Math.min(9, width / 5),
  );
  context.fillStyle = down ? theme.stoppedSoft : theme.raised;
  context.fill();
  context.strokeStyle = selected
    ? theme.focus
    : down
      ? theme.stopped
      : trouble || (node.role === "site" && !hovered ? theme.line2 : theme.ink3);
  context.lineWidth = line;
  context.setLineDash(down ? [5, 3] : []);
  context.stroke();
  context.setLineDash([]);
}

/** The wide card: the name, a site's spool below it, and notes wherever they fit. */
function wide(pen, { x, y, width, height }, { node, ills, linked }) {
  const { context, theme } = pen;
  const [left, right] = [x + 9, x + width - 9];
  const isSite = node.role === "site";
  const [head, foot] = [y + (height < 46 ? 12 : 15), y + height - (height < 46 ? 12 : 14)];
  const from = badges(context, left, head, 5, ills.slice(0, 2), theme);
  const name = fitted(pen, node.id, right - from, 14, 680);
  pen.text(from, head, name, { size: 14, weight: 680, colour: theme.ink });
  const lines = [{ left: from + widthOf(pen, name, 14, 680) + 8, right, y: head, flush: true }];
  if (height >= (isSite ? 70 : 36)) lines.unshift({ left, right, y: foot });
  const ill = ills.length
    ? [{ text: condition(node, ills), short: "", tone: isGone(node) ? "" : "warn" }]
    : [];
  if (isSite && !isGone(node))
    spoolBar(
      pen,
      { x: left, y: (height >= 70 ? y + height / 2 : foot) - 9, width: right - left, height: 18 },
      node.fields,
    );
  const overload = isSwamped(node.fields)
    ? [{ text: t("overloaded"), short: "", tone: "warn" }]
    : [];
  const notes = isGone(node) ? [] : [...overload, ...notesOf(node, linked)];
  flow(pen, lines, [
    ...notes.filter(({ tone }) => tone),
    ...ill,
    ...notes.filter(({ tone }) => !tone),
  ]);
}

/** Puts each note on the first line where it fits, abbreviated if necessary. */
function flow(pen, lines, notes) {
  for (const { text, short, tone } of notes) {
    const [ink, ground] = coloursOf(tone, pen.theme);
    const [weight, padding] = ground ? [650, 5] : [450, 0];
    const [found] = [text, short].filter(Boolean).flatMap((words) => {
      const width = widthOf(pen, words, 12, weight) + 2 * padding;
      return lines
        .filter(({ left, right }) => right - left >= width)
        .map((line) => ({ words, width, line }));
    });
    if (!found) continue;
    const { words, width, line } = found;
    const x = line.flush ? line.right - width : line.left;
    if (ground) pen.rect(x, line.y - LINE / 2 + 1, width, LINE - 2, ground, 1, 5);
    pen.text(x + padding, line.y + 0.5, words, { size: 12, weight, colour: ink });
    const taken = width + (ground ? 6 : 12);
    if (line.flush) line.right -= taken;
    else line.left += taken;
  }
}

function spoolColour(fields, theme) {
  return isFull(fields) ? theme.failed : theme.unknown;
}

/** The spool as a progress bar. Its label changes colour over the filled part. */
function spoolBar(pen, { x, y, width, height }, fields) {
  const { theme } = pen;
  const filled = fields.spool > 0 ? Math.max(2, width * Math.min(1, fields.spool)) : 0;
  const share = spoolText(fields);
  const room = width - 18 - widthOf(pen, share, 11.5, 600);
  const count =
    [t("{count} queued", { count: number(fields.queued) }), brief(fields.queued)].find(
      (text) => fields.queued > 0 && widthOf(pen, text, 11.5, 600) <= room,
    ) ?? "";
  const paint = (ground, colour) => {
    pen.rect(x, y, width, height, ground, 1, 4);
    pen.text(x + 6, y + height / 2 + 0.5, fitted(pen, share, width - 8, 11.5, 600), {
      size: 11.5,
      weight: 600,
      colour,
    });
    pen.text(x + width - 6, y + height / 2 + 0.5, count, {
      size: 11.5,
      weight: 600,
      colour,
      align: "right",
    });
  };
  paint(theme.sunken, filled ? theme.ink : theme.ink3);
  if (!filled) return;
  pen.clip(x, y, filled, height);
  paint(spoolColour(fields, theme), theme.surface);
  pen.unclip();
}

/** The narrow card, for many sites: the card itself shows the spool level. */
function narrow(pen, { x, y, width, height }, { node, ills }) {
  const { context, theme } = pen;
  const { fields } = node;
  const middle = x + width / 2;
  const inset = Math.min(3, width / 6);
  const filled =
    fields.spool > 0 && !isGone(node)
      ? Math.max(2, (height - 2 * inset) * Math.min(1, fields.spool))
      : 0;
  if (filled)
    pen.rect(
      x + inset,
      y + height - inset - filled,
      width - 2 * inset,
      filled,
      spoolColour(fields, theme),
      width < NAMED_FROM ? 1 : 0.34,
      2,
    );
  const size = Math.min(5, width * 0.25);
  if (ills.length) badges(context, middle - size, y + height - 12, size, ills.slice(0, 1), theme);
  if (width < NAMED_FROM) return;
  const look = width < 20 ? { size: 11, weight: 450 } : { size: 11.5, weight: 680 };
  const name =
    [node.id, node.id.split("-").at(-1)].find(
      (text) => widthOf(pen, text, look.size, look.weight) <= width - (text === node.id ? 8 : 1),
    ) ?? "";
  pen.text(middle, y + 12, name, { ...look, colour: theme.ink, align: "center" });
  if (ills.length) return;
  const queue =
    fields.queued > 0
      ? [
          {
            text: t("{count} queued", { count: number(fields.queued) }),
            short: brief(fields.queued),
            tone: "warn",
          },
        ]
      : [];
  const fitting = ({ text, short, tone }) => {
    const words = [text, short, short.includes("≠") && "≠"].find(
      (candidate) => candidate && widthOf(pen, candidate, 11, tone ? 650 : 450) <= width - 4,
    );
    return words ? [{ words, tone }] : [];
  };
  const notes = [
    ...notesOf(node).filter(({ tone }) => tone),
    ...queue,
    { text: spoolText(fields), short: "", tone: "" },
  ].flatMap(fitting);
  notes.slice(0, height >= 46 ? 2 : 1).forEach(({ words, tone }, row) => {
    const colour =
      tone === "task" ? theme.hues[7] : filled > height / 4 ? theme.ink : coloursOf(tone, theme)[0];
    pen.text(middle, y + 26 + 12 * row, words, {
      size: 11,
      weight: tone ? 650 : 450,
      colour,
      align: "center",
    });
  });
}

/** Crosses that fall from an overflowing spool. `phase` increases by 1 per fall. */
export function drawSpill({ context, theme }, { x, y, width, height }, phase, scale) {
  const size = Math.min(4.5 * scale, width / 4);
  for (let nth = 0; nth < 3; nth += 1) {
    const fallen = (phase + nth / 3) % 1;
    context.globalAlpha = 1 - fallen * 0.7;
    cross(
      context,
      x + width - size * (2.5 - 1.5 * fallen),
      y + height + (3 + 26 * fallen) * scale,
      size,
      theme.failed,
      Math.max(1.2, size / 2),
    );
  }
  context.globalAlpha = 1;
}

/**
 * A broker's queued CONNECTs as dots in `area`, with their count below.
 * The dots shrink to fit, down to a minimum size.
 */
export function drawConnectQueue(pen, { x, y, width, height }, count, scale) {
  const { theme } = pen;
  const large = (height > 60 ? 16 : 14) * scale;
  const labels = [
    [connectQueueText(count), large],
    [connectQueueText(count), 13 * scale],
    [t("{count} queued", { count: number(count) }), large],
    [brief(count), large],
  ];
  const [words, size] = labels.find((label) => widthOf(pen, ...label, 700) <= width) ?? ["", large];
  const room = height - (words ? size + 7 : 0);
  const pitch = Math.floor(
    Math.max(
      MIN_DOT_PITCH,
      Math.min(Math.sqrt((width * Math.max(0, room)) / count), MAX_DOT_PITCH * scale, width / 2),
    ),
  );
  const fitting = Math.max(1, Math.floor(width / pitch));
  const rows = Math.max(1, Math.min(Math.ceil(count / fitting), Math.floor(room / pitch)));
  // a short last row would look as if the label covered it
  const columns = Math.min(fitting, Math.ceil(count / rows));
  const shown = Math.min(count, rows * columns);
  const used = Math.min(shown, columns) * pitch;
  const left = Math.round(x + (width - used) / 2);
  pen.rect(left - 1, y - 1, used + 2, rows * pitch + 2, theme.surface, 0.9, 3);
  for (let row = 0; row < rows; row += 1) {
    const across = Math.min(columns, shown - row * columns);
    pen.context.lineCap = "round";
    pen.line(
      left + pitch / 2,
      y + (row + 0.5) * pitch,
      left + pitch * (across - 0.4),
      y + (row + 0.5) * pitch,
      theme.hues[3],
      pitch * 0.76,
      1,
      [0, pitch],
    );
  }
  const length = widthOf(pen, words, size, 700) + 8;
  if (words)
    pen.rect(
      x + (width - length) / 2,
      y + rows * pitch + 4,
      length,
      size + 4,
      theme.surface,
      0.9,
      4,
    );
  pen.text(x + width / 2, y + rows * pitch + size / 2 + 6, words, {
    size,
    weight: 700,
    colour: theme.hues[3],
    align: "center",
  });
}
