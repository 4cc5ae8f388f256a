// Text and colours that the parts of the MapReduce picture share.

import { fitText, roundRect } from "../../lib/canvas.js";

/** The theme's hues that mean neither a map task, a warning nor a failure. */
const REDUCER_HUES = [2, 3, 4, 7, 6];

export function reducerColour(theme, part) {
  return theme.hues[REDUCER_HUES[part % REDUCER_HUES.length]];
}

/** The colour of a task's trouble; undefined if it has none. */
export function alarmColour(theme, tone) {
  return { warn: theme.unknown, bad: theme.failed }[tone];
}

/** The first of `texts` that fits into `width`, or "". */
export function firstFitting(pen, texts, width, size = 11, weight = 400) {
  return texts.find((text) => pen.width(text, size, weight) <= width) ?? "";
}

/** The start of a record, up to the last word that fits. */
export function excerpt(pen, text, width, size = 11, weight = 400) {
  if (pen.width(text, size, weight) <= width) return text;
  const cut = fitText(pen.context, text, width);
  return cut.replace(/(?<=\S)[,.]? \S*…$/, "…");
}

/** `text` in at most `count` lines. */
export function wrapped(pen, text, width, count, size) {
  const line = excerpt(pen, text, width, size);
  if (line === text || count === 1 || !line) return [line];
  const end = line.length - 1 + Number(/[,.]/.test(text[line.length - 1]));
  return [text.slice(0, end), ...wrapped(pen, text.slice(end).trimStart(), width, count - 1, size)];
}

/** The background of a task. An idle one is dashed, and one in trouble is tinted. */
export function drawCard({ context, theme }, { x, y, width, height }, tone, colour = theme.line2) {
  const alarm = alarmColour(theme, tone);
  roundRect(context, x + 0.5, y + 0.5, width - 1, height - 1, 5);
  context.fillStyle =
    { warn: theme.unknownSoft, bad: theme.failedSoft, idle: theme.surface }[tone] ?? theme.raised;
  context.fill();
  context.strokeStyle = alarm ?? (tone === "idle" ? theme.line2 : colour);
  context.lineWidth = alarm ? 2 : 1;
  context.setLineDash(tone === "idle" ? [3, 3] : []);
  context.stroke();
  context.setLineDash([]);
}

/**
 * A key and its value in the colour of their reducer: {width, draw(x, y)}, with y in the middle.
 * A long key is shortened to `most` px.
 */
export function chip(pen, key, value, colour, size, most) {
  const valueWidth = value ? pen.width(`: ${value}`, size) : 0;
  const shown = excerpt(pen, key, most - valueWidth - 8, size, 600);
  const keyWidth = pen.width(shown, size, 600);
  const width = shown ? keyWidth + valueWidth + 8 : Infinity;
  const draw = (x, y) => {
    const box = [x, y - size / 2 - 1.5, width, size + 3];
    pen.rect(...box, pen.theme.raised, 1, 3);
    pen.rect(...box, colour, 0.2, 3);
    pen.text(x + 4, y + 0.5, shown, { size, weight: 600, colour: pen.theme.ink });
    if (value) pen.text(x + 4 + keyWidth, y + 0.5, `: ${value}`, { size, colour: pen.theme.ink });
  };
  return { width, draw };
}
