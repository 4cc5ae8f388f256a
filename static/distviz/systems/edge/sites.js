// Draws the cards of an edge system (a site with its spool, the region, the cloud) and a broker's
// CONNECT queue.

import { enlarged, fitText, roundRect, textWidth } from "../../lib/canvas.js";
import { brief, number } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { isFull, isSwamped } from "./fleet.js";
import { cross } from "../../marks/badge.js";
import { connectQueueText, notesOf, spoolText } from "./format.js";
import { badges, condition, isGone } from "../../marks/node.js";

const WIDE_FROM = 92; // px of a card's width
const NAMED_FROM = 14; // the same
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
    drawBackground(pen, unscaled, view);
    if (unscaled.width >= WIDE_FROM) drawWideCard(pen, unscaled, view);
    else drawNarrowCard(pen, unscaled, view);
  });
}

function drawBackground({ context, theme }, { x, y, width, height }, view) {
  const down = isGone(view.node);
  const trouble = troubleColour(view, theme);
  const line = Math.min(width / 6, borderWidth(view, trouble));
  const radius = Math.min(9, width / 5);
  roundRect(context, x + line / 2, y + line / 2, width - line, height - line, radius);
  context.fillStyle = down ? theme.stoppedSoft : theme.raised;
  context.fill();
  context.strokeStyle = borderColour(view, trouble, theme);
  context.lineWidth = line;
  context.setLineDash(down ? [5, 3] : []);
  context.stroke();
  context.setLineDash([]);
}

/** The colour of a node's worst trouble; null if it has none. */
function troubleColour({ node, ills }, theme) {
  if (node.role === "site" && isFull(node.fields)) return theme.failed;
  return ills.length > 0 || isSwamped(node.fields) ? theme.unknown : null;
}

function borderWidth({ selected, hovered }, trouble) {
  if (selected) return 3;
  if (trouble) return 2.5;
  return hovered ? 2 : 1.25;
}

function borderColour({ node, selected, hovered }, trouble, theme) {
  if (selected) return theme.focus;
  if (isGone(node)) return theme.stopped;
  if (trouble) return trouble;
  return node.role === "site" && !hovered ? theme.line2 : theme.ink3;
}

/** The wide card: the name, a site's spool below it, and notes wherever they fit. */
function drawWideCard(pen, { x, y, width, height }, view) {
  const { context, theme } = pen;
  const { node, ills } = view;
  const [left, right] = [x + 9, x + width - 9];
  const isLow = height < 46;
  const headY = y + (isLow ? 12 : 15);
  const footY = y + height - (isLow ? 12 : 14);
  const nameX = badges(context, left, headY, 5, ills.slice(0, 2), theme);
  const name = fitted(pen, node.id, right - nameX, 14, 680);
  pen.text(nameX, headY, name, { size: 14, weight: 680, colour: theme.ink });
  const afterName = nameX + widthOf(pen, name, 14, 680) + 8;

  // In a site without room for three lines, the spool takes the foot.
  const isSite = node.role === "site";
  const hasFreeFoot = height >= (isSite ? 70 : 36);
  if (isSite && !isGone(node)) {
    const middle = hasFreeFoot ? y + height / 2 : footY;
    drawSpoolBar(pen, { x: left, y: middle - 9, width: right - left, height: 18 }, node.fields);
  }
  const head = { left: afterName, right, y: headY, flush: true };
  const foot = { left, right, y: footY };
  drawNotes(pen, hasFreeFoot ? [foot, head] : [head], listWideNotes(view));
}

/** The notes in the order in which they get room: highlighted ones, the node's faults, the rest. */
function listWideNotes({ node, ills, linked }) {
  const faults = (tone) => (ills.length ? [{ text: condition(node, ills), short: "", tone }] : []);
  if (isGone(node)) return faults("");
  const notes = notesOf(node, linked);
  if (isSwamped(node.fields)) notes.unshift({ text: t("overloaded"), short: "", tone: "warn" });
  const highlighted = notes.filter(({ tone }) => tone);
  const plain = notes.filter(({ tone }) => !tone);
  return [...highlighted, ...faults("warn"), ...plain];
}

/** Puts each note on the first line where it fits, abbreviated if necessary. */
function drawNotes(pen, lines, notes) {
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
function drawSpoolBar(pen, { x, y, width, height }, fields) {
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
function drawNarrowCard(pen, box, { node, ills }) {
  const { context, theme } = pen;
  const { x, y, width, height } = box;
  const middle = x + width / 2;
  const level = drawSpoolLevel(pen, box, node);
  const size = Math.min(5, width * 0.25);
  if (ills.length) badges(context, middle - size, y + height - 12, size, ills.slice(0, 1), theme);
  if (width < NAMED_FROM) return;
  drawNarrowName(pen, box, node.id);
  if (ills.length) return; // the badge is where the notes would be

  // Over a spool's own colour, coloured text would be hard to read.
  const isOverSpool = level > height / 4;
  const notes = fitNarrowNotes(pen, node, width - 4).slice(0, height >= 46 ? 2 : 1);
  notes.forEach(({ words, weight, tone }, row) => {
    const ink = isOverSpool ? theme.ink : coloursOf(tone, theme)[0];
    // A task's foreground is meant for its filled background, which a narrow card omits.
    const colour = tone === "task" ? theme.hues[7] : ink;
    pen.text(middle, y + 26 + 12 * row, words, { size: 11, weight, colour, align: "center" });
  });
}

/** Fills a card from the bottom, and returns the height filled. It is pale if text goes over it. */
function drawSpoolLevel(pen, { x, y, width, height }, node) {
  const { fields } = node;
  const hasLevel = fields.spool > 0 && !isGone(node);
  if (!hasLevel) return 0;
  const inset = Math.min(3, width / 6);
  const level = Math.max(2, (height - 2 * inset) * Math.min(1, fields.spool));
  const top = y + height - inset - level;
  const alpha = width < NAMED_FROM ? 1 : 0.34;
  pen.rect(x + inset, top, width - 2 * inset, level, spoolColour(fields, pen.theme), alpha, 2);
  return level;
}

/** The node's name, or else only its number, or nothing. */
function drawNarrowName(pen, { x, y, width }, id) {
  const look = width < 20 ? { size: 11, weight: 450 } : { size: 11.5, weight: 680 };
  const fits = (text) => {
    const padding = text === id ? 8 : 1;
    return widthOf(pen, text, look.size, look.weight) <= width - padding;
  };
  const name = [id, id.split("-").at(-1)].find(fits) ?? "";
  pen.text(x + width / 2, y + 12, name, { ...look, colour: pen.theme.ink, align: "center" });
}

/** The notes that fit into `room` px, each in its longest form: [{words, weight, tone}]. */
function fitNarrowNotes(pen, node, room) {
  const { queued } = node.fields;
  const notes = notesOf(node).filter(({ tone }) => tone);
  if (queued > 0) {
    const text = t("{count} queued", { count: number(queued) });
    notes.push({ text, short: brief(queued), tone: "warn" });
  }
  notes.push({ text: spoolText(node.fields), short: "", tone: "" });
  return notes.flatMap(({ text, short, tone }) => {
    const weight = tone ? 650 : 450;
    const conflictSign = short.includes("≠") ? "≠" : "";
    const forms = [text, short, conflictSign].filter(Boolean);
    const words = forms.find((form) => widthOf(pen, form, 11, weight) <= room);
    return words ? [{ words, weight, tone }] : [];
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
export function drawConnectQueue(pen, area, count, scale) {
  const { theme } = pen;
  const { x, y, width, height } = area;
  const [words, size] = chooseQueueLabel(pen, area, count, scale);
  const labelHeight = words ? size + 7 : 0;
  const grid = arrangeQueueDots(count, width, height - labelHeight, scale);
  drawQueueDots(pen, area, grid);

  const bottom = y + grid.rows * grid.pitch;
  if (words) {
    const length = widthOf(pen, words, size, 700) + 8;
    pen.rect(x + (width - length) / 2, bottom + 4, length, size + 4, theme.surface, 0.9, 4);
  }
  const look = { size, weight: 700, colour: theme.hues[3], align: "center" };
  pen.text(x + width / 2, bottom + size / 2 + 6, words, look);
}

/** [words, font size] of the most detailed label that fits; no words if none does. */
function chooseQueueLabel(pen, { width, height }, count, scale) {
  const large = (height > 60 ? 16 : 14) * scale;
  const labels = [
    [connectQueueText(count), large],
    [connectQueueText(count), 13 * scale],
    [t("{count} queued", { count: number(count) }), large],
    [brief(count), large],
  ];
  return labels.find(([words, size]) => widthOf(pen, words, size, 700) <= width) ?? ["", large];
}

/** The grid for `count` dots: {pitch, rows, columns, shown: how many of them it holds}. */
function arrangeQueueDots(count, width, height, scale) {
  const fillingPitch = Math.sqrt((width * Math.max(0, height)) / count);
  const wantedPitch = Math.min(fillingPitch, MAX_DOT_PITCH * scale, width / 2);
  const pitch = Math.floor(Math.max(MIN_DOT_PITCH, wantedPitch));
  const mostColumns = Math.max(1, Math.floor(width / pitch));
  const mostRows = Math.floor(height / pitch);
  const rows = Math.max(1, Math.min(Math.ceil(count / mostColumns), mostRows));
  // The rows are evened out, because a short last row would look as if the label covered it.
  const columns = Math.min(mostColumns, Math.ceil(count / rows));
  return { pitch, rows, columns, shown: Math.min(count, rows * columns) };
}

/** A row of dots is one dashed line: its dashes have no length, so only their round caps show. */
function drawQueueDots(pen, { x, y, width }, { pitch, rows, columns, shown }) {
  const { context, theme } = pen;
  const gridWidth = Math.min(shown, columns) * pitch;
  const left = Math.round(x + (width - gridWidth) / 2);
  pen.rect(left - 1, y - 1, gridWidth + 2, rows * pitch + 2, theme.surface, 0.9, 3);
  const diameter = pitch * 0.76;
  context.lineCap = "round";
  for (let row = 0; row < rows; row += 1) {
    const dots = Math.min(columns, shown - row * columns);
    const rowY = y + (row + 0.5) * pitch;
    const end = left + pitch * (dots - 0.4); // just past the middle of the last dot
    pen.line(left + pitch / 2, rowY, end, rowY, theme.hues[3], diameter, 1, [0, pitch]);
  }
}
