// The card of a node in a protocol: its name, its state, and a few lines of plain words.

import { roundRect, textWidth } from "../../lib/canvas.js";
import { hatch } from "../../marks/badge.js";
import { hueColour } from "../../marks/hue.js";
import { badges, isGone } from "../../marks/node.js";
import { LINE, PADDING } from "./layout.js";

const LEAST_FONT = 11;
const NAMED_FROM = { width: 24, height: 14 };
const TIMED_FROM = 112;

/** The colours of a tone: [text and border, background]. */
export function toneColours(tone, theme) {
  return (
    {
      bad: [theme.failed, theme.failedSoft],
      warn: [theme.unknown, theme.unknownSoft],
      good: [theme.ok, theme.okSoft],
    }[tone] ?? []
  );
}

/** [x, y, radius] of the timer ring of a card; null if it is too small for one. */
export function timerSpot({ x, y, width, height, font = LEAST_FONT }) {
  return width < TIMED_FROM || height < 30
    ? null
    : [x + width - font * 0.95, y + (font * (PADDING + LINE)) / 2, font * 0.45];
}

/**
 * Draws `card` = {status: like a line's text, obvious: whether the status may be left out for lack
 * of room, tone: "bad" | "warn" | "good" | undefined, leads, fault: the legend's words for the
 * tone, by default those of the first line in that tone,
 * timed: whether it has a timer ring, lines: [{text: a string, or several from long to short, tone,
 * strong, hue}], most important first}.
 * `view`: see marks/node.js, with the node's `shortName`.
 * Returns {short: whether the name was abbreviated, worded: whether there was room for the status,
 * complete: and for all lines, text: the lines that were written}.
 */
export function drawCard(context, box, card, view, theme) {
  const { node, ills } = view;
  const font = box.font ?? LEAST_FONT;
  const filled = card.leads && !isGone(node);
  const head = Math.min(box.height, font * (LINE + PADDING * 0.75));
  drawBody(context, box, card, view, filled ? head : 0, theme);
  context.textBaseline = "middle";
  context.textAlign = "left";
  const inset = box.width < 80 ? 3.5 : Math.min(font * 0.65, box.width * 0.06) + 1;
  const middle = box.y + Math.min(box.height / 2, (font * (PADDING + LINE)) / 2);
  const end = box.x + box.width - inset;
  const badged = box.width >= 76 || box.width < NAMED_FROM.width || box.height < 32;
  const from = badges(
    context,
    box.x + inset,
    middle,
    Math.min(font * 0.33, box.width / 3),
    badged ? ills.slice(0, 1) : [],
    theme,
  );
  if (box.width < NAMED_FROM.width || box.height < NAMED_FROM.height)
    return { short: false, worded: false, complete: false, text: "" };
  const right = end - (card.timed && timerSpot(box) ? font * 1.2 : 0);
  const name =
    choose(context, [node.id], right - from, font, 650, theme) ??
    choose(context, [view.shortName], right - from, font, 650, theme) ??
    "";
  context.fillStyle = filled ? theme.ground : theme.ink;
  context.fillText(name, from, middle);
  const after = from + textWidth(context, name) + font * 0.6;
  const status =
    card.status && choose(context, [card.status].flat(), right - after, font * 0.85, 650, theme);
  context.fillStyle = filled ? theme.ground : (toneColours(card.tone, theme)[0] ?? theme.ink2);
  if (status) context.fillText(status, right - textWidth(context, status), middle);
  const lines =
    card.status && !status && !card.obvious
      ? [{ text: card.status, tone: card.tone, strong: true }, ...card.lines]
      : card.lines;
  const top = box.y + head;
  const written = drawLines(
    context,
    { x: box.x + inset, y: top, width: end - box.x - inset, height: box.y + box.height - top },
    lines,
    font,
    theme,
  );
  return {
    short: name !== node.id,
    worded: Boolean(status) || written.length > 0,
    complete: written.length === lines.length,
    text: written.join(" "),
  };
}

function drawBody(
  context,
  { x, y, width, height },
  { tone },
  { node, selected, hovered },
  head,
  theme,
) {
  const radius = Math.min(8, width / 5, height / 4);
  const outline = () => roundRect(context, x + 0.5, y + 0.5, width - 1, height - 1, radius);
  const [edge, ground] = toneColours(tone, theme);
  const gone = isGone(node);
  outline();
  context.fillStyle = gone ? theme.stoppedSoft : (ground ?? theme.raised);
  context.fill();
  if (node.state === "paused")
    hatch(context, { x: x + 1, y: y + 1, width: width - 2, height: height - 2 }, theme.line, 7);
  if (head) {
    roundRect(context, x + 0.5, y + 0.5, width - 1, head - 1, radius);
    context.fillStyle = tone === "bad" ? edge : theme.accent;
    context.fill();
  }
  outline();
  Object.assign(context, {
    strokeStyle: edge ?? theme.line2,
    lineWidth: tone === "bad" || tone === "warn" ? 2.5 : 1,
  }).setLineDash(node.state === "removed" ? [5, 3] : []);
  context.stroke();
  context.setLineDash([]);
  if (!selected && !hovered) return;
  roundRect(context, x - 0.5, y - 0.5, width + 1, height + 1, radius + 1);
  Object.assign(context, {
    strokeStyle: selected ? theme.focus : theme.ink3,
    lineWidth: selected ? 3 : 1.5,
  }).stroke();
}

/**
 * The first of `texts` that fits into `room` at the font size `size` or a slightly smaller one,
 * which is left set; or undefined.
 */
function choose(context, texts, room, size, weight, theme) {
  for (const text of texts) {
    for (const share of [1, 0.9, 0.8]) {
      context.font = `${weight} ${Math.max(LEAST_FONT, Math.round(size * share))}px ${theme.font}`;
      if (textWidth(context, text) <= room) return text;
    }
  }
  return undefined;
}

/** Draws as many of `lines` as fit entirely, wrapped where needed, and returns their texts. */
function drawLines(context, area, lines, font, theme) {
  const capacity = Math.floor((area.height + 1) / (font * LINE * 0.92));
  const step = Math.min(font * LINE, (area.height - 2) / capacity);
  const written = [];
  let row = 0;
  for (const { text, tone, strong, hue = -1 } of lines) {
    const indent = hue >= 0 && area.width > 70 ? font * 0.9 : 0;
    const texts = [text].flat();
    const room = area.width - indent;
    const parts =
      (strong && fitted(context, texts, room, font, 650, theme)) ||
      fitted(context, texts, room, font * 0.9, 450, theme);
    if (!parts) continue; // a word that is too long must not cost the lines below it
    if (row + parts.length > capacity) break;
    written.push(parts.join(" "));
    if (indent)
      Object.assign(context, { fillStyle: hueColour(theme, hue) }).fillRect(
        area.x,
        area.y + (row + 0.5) * step - font * 0.33,
        font * 0.62,
        font * 0.62,
      );
    context.fillStyle = toneColours(tone, theme)[0] ?? (strong ? theme.ink : theme.ink2);
    for (const part of parts)
      context.fillText(part, area.x + indent, area.y + (row++ + 0.5) * step);
  }
  return written;
}

/**
 * The first of `texts` that fits into `room`, or the last one wrapped, as lines; null if a word is
 * too long. Leaves the font set.
 */
function fitted(context, texts, room, size, weight, theme) {
  const whole = choose(context, texts, room, size, weight, theme);
  const parts = whole === undefined ? wrap(context, texts.at(-1), room) : [whole];
  return parts.every((part) => textWidth(context, part) <= room) ? parts : null;
}

/**
 * Breaks `text` at spaces, and between Chinese characters, into lines of at most `room` px, unless
 * a word is longer.
 */
function wrap(context, text, room) {
  const lines = [""];
  for (const word of text.match(
    /\s*(?:[\u4e00-\u9fff][，：；）]?|[\d.]+ m?s\b|[^\s\u4e00-\u9fff]+)/g,
  ) ?? []) {
    if (lines.at(-1) && textWidth(context, lines.at(-1) + word) > room)
      lines.push(word.trimStart());
    else lines[lines.length - 1] += word;
  }
  return lines;
}
