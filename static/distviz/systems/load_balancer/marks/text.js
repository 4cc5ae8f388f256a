// Text on the canvas: single lines, and blocks of wrapped lines.

import { fitText, textWidth } from "../../../lib/canvas.js";
import { number } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";

/** No text is smaller, in px. */
export const SMALLEST_TEXT = 11;

const LINE_HEIGHT = 1.25;
// a number keeps its unit
const WORDS =
  /\s*（?(?:[\p{Script=Han}][，。：；、）]?|[^\s（\p{Script=Han}]+(?: (?:[mµn]?s|min|h|%)(?![a-z]))?)/gu;

/** Where a word that is longer than a line may break: after a hyphen, and within a host name. */
const BREAKS = /(?<=-)|(?<=[._])(?=\p{L})/u;

/** Sets the font of `style` = {size, weight}. */
export function setFont(context, { size, weight = 400 }, theme) {
  context.font = `${weight} ${Math.max(SMALLEST_TEXT, size)}px ${theme.font}`;
}

/**
 * Writes one line, vertically centred on y and cut to `room`.
 * `style`: {size, weight, colour, align, room}. Returns its width.
 */
export function write(context, text, x, y, style, theme) {
  setFont(context, style, theme);
  Object.assign(context, {
    textAlign: style.align ?? "left",
    textBaseline: "middle",
    fillStyle: style.colour,
  });
  const shown = fitText(context, text, style.room ?? Infinity);
  context.fillText(shown, x, y);
  return textWidth(context, shown);
}

/** The first of `texts` that fits into `room`, or "". */
export function fitting(context, texts, room, style, theme) {
  setFont(context, style, theme);
  return texts.find((text) => textWidth(context, text) <= room) ?? "";
}

/**
 * Wraps `paragraphs` ([{text, size, weight, colour}]; falsy ones are skipped) into {lines, height}.
 * Whole paragraphs are left out from the end until the block is at most `height` high.
 */
export function block(context, paragraphs, { width, height = Infinity }, theme) {
  const result = { lines: [], height: 0 };
  for (const { text, ...style } of paragraphs.filter(Boolean)) {
    style.size = Math.max(SMALLEST_TEXT, style.size);
    setFont(context, style, theme);
    const [words, lines] = [text.match(WORDS) ?? [], [""]];
    // Regular type is narrower than bold.
    if (words.some((word) => !unbroken(context, word, width)))
      setFont(context, Object.assign(style, { weight: 400 }), theme);
    for (const word of words.flatMap(
      (whole) => unbroken(context, whole, width) ?? whole.split(BREAKS),
    )) {
      if (lines.at(-1) && textWidth(context, lines.at(-1) + word) > width)
        lines.push(word.trimStart());
      else lines[lines.length - 1] += word;
    }
    if (result.height + lines.length * style.size * LINE_HEIGHT > height) break;
    result.lines.push(...lines.map((line) => ({ text: line, style: { ...style, room: width } })));
    result.height += lines.length * style.size * LINE_HEIGHT;
  }
  return result;
}

/** `word` if it fits a line, if need be without its colon or comma. */
function unbroken(context, word, width) {
  return [word, word.replace(/[:,：，]$/, "")].find(
    (text) => textWidth(context, text.trimStart()) <= width,
  );
}

/** Writes a block with its top at y. */
export function writeBlock(context, { lines }, x, y, align, theme) {
  let top = y;
  for (const { text, style } of lines) {
    write(context, text, x, top + (style.size * LINE_HEIGHT) / 2, { ...style, align }, theme);
    top += style.size * LINE_HEIGHT;
  }
}

/** A rate with as many digits as a count over a few seconds supports. */
export function rateText(per_s) {
  return number(per_s, per_s < 0.095 ? 2 : per_s < 0.95 ? 1 : 0);
}

/** "12/s". */
export function perSecond(per_s) {
  return t("{rate}/s", { rate: rateText(per_s) });
}

/** Marks an estimate. */
export function approximate(text, exact) {
  return exact ? text : `≈ ${text}`;
}
