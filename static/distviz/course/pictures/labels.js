// Measuring, wrapping and placing text. Text is never scaled to fit.

import { html } from "../../lib/html.js";
import { around, clamp, largest, overlap } from "./geometry.js";

export const NAME = { size: 13, weight: 700 },
  STRONG = { size: 12, weight: 700 },
  NOTE = { size: 12, weight: 400 };
export const TAG = { size: 11, weight: 700 },
  SMALL = { size: 11, weight: 400 };
export const LINE = 15;
const CLEARANCE = 7; // px between a label and its point
const SAME_LABEL_SPAN = 44; // px: the square around a point in which a label is not repeated

// What stays on one line: a short Chinese phrase with its punctuation, or a word with the small
// number after it ("term 3").
const WORD =
  /[“（]?\p{sc=Han}{1,5}[，。、：；！？…”）]*\s*|[^\s\p{sc=Han}-]+(?:[ -]\d{1,2}(?=$|,),?|-)?\s*|./gsu;
const widths = new Map();
let context, family;

export function widthOf(words, { size, weight } = NOTE) {
  const key = `${size} ${weight} ${words}`;
  if (!widths.has(key)) {
    context ??= document.createElement("canvas").getContext("2d");
    family ||= getComputedStyle(document.documentElement).getPropertyValue("--font");
    context.font = `${weight} ${size}px ${family || "sans-serif"}`;
    widths.set(key, Math.ceil(context.measureText(words).width));
  }
  return widths.get(key);
}

export const widest = (texts, font) =>
  largest([...new Set(texts)].map((words) => widthOf(words, font)));
export const mostLines = (texts, width, font) =>
  largest([...new Set(texts)].map((words) => wrap(words, width, font).length));
export const widestWord = (texts, font) =>
  widest(
    [...new Set(texts)].flatMap((all) => all.match(WORD) ?? []).map((w) => w.trim()),
    font,
  );

/** Lines of at most `width`. A word is broken only if it does not fit on a line of its own. */
export function wrap(words, width, font) {
  const fits = (line) => widthOf(line.trim(), font) <= width;
  if (fits(words)) return words ? [words] : [];
  const lines = [];
  for (const word of (words.match(WORD) ?? []).flatMap((whole) =>
    fits(whole) ? [whole] : [...whole],
  )) {
    if (lines.length && fits(lines.at(-1) + word)) lines[lines.length - 1] += word;
    else lines.push(word);
  }
  return lines.map((line) => line.trim());
}

export function shortened(words, width, font) {
  return widthOf(words, font) <= width ? words : `${wrap(words, width - font.size, font)[0]}…`;
}

/** One line, centred on `y`. `look` is "halo" over lines, or "inverse" on a filled shape. */
export function text(
  words,
  x,
  y,
  { font = NOTE, tone = "muted", anchor = "start", look = "plain" } = {},
) {
  return words
    ? html`<text
        class="lp-text lp-${look}"
        x=${x}
        y=${y + font.size * 0.35}
        font-size=${font.size}
        font-weight=${font.weight}
        text-anchor=${anchor}
        data-tone=${tone}
      >
        ${words}
      </text>`
    : null;
}

/** Wrapped paragraphs [words, style], below each other and centred on `y` as a whole. */
export function paragraphs(parts, x, y, width, shared = {}) {
  const lines = parts.flatMap(([words, style]) =>
    wrap(words, width, style?.font).map((line) => [line, { ...shared, ...style }]),
  );
  return lines.map(([line, style], index) =>
    text(line, x, y + (index - (lines.length - 1) / 2) * LINE, style),
  );
}

/**
 * A label near `point`, inside `area`, that avoids the boxes in `taken` and `avoided`. It is added
 * to `taken`. Null if there is no room, or if the same label is already near.
 *
 * The search is greedy: it tries every offset of `sides` in order, and takes the first that is
 * free. If none is, it wraps the label more narrowly and tries again.
 */
export function placeLabel({ label, tone }, point, taken, area, sides, avoided = []) {
  if (!label) return null;
  const nearby = around(point, SAME_LABEL_SPAN);
  if (taken.some((box) => box.label === label && overlap(box, nearby))) return null;

  const obstacles = [...taken, ...avoided];
  const attempts = [1, 0.7, 0.5].map((share) => ({ share, sides }));
  // Moving further away is the last resort, so it is not done merely to avoid `avoided`.
  if (sides.includes(above) && !avoided.length) attempts.push({ share: 1, sides: [farAbove] });
  const fullWidth = Math.min(widthOf(label, TAG), area.w - 12);
  const leastWidth = widestWord([label], TAG);
  for (const attempt of attempts) {
    const room = Math.max(leastWidth, fullWidth * attempt.share);
    const lines = wrap(label, room, TAG);
    const size = { w: widest(lines, TAG) + 6, h: lines.length * LINE };
    const box = findFreeBox(size, point, attempt.sides, area, obstacles);
    if (!box) continue;
    taken.push({ ...box, label });
    return drawLabel(label, tone, box, room);
  }
  return null;
}

/** A box that would stick out at a side of `area` is pushed back in; above or below, it is not. */
function findFreeBox({ w, h }, point, sides, area, obstacles) {
  const offsets = sides.flatMap((side) => side(w / 2 + CLEARANCE, h / 2 + CLEARANCE));
  const [leftmost, rightmost] = [area.x + w / 2, area.x + area.w - w / 2];
  for (const [dx, dy] of offsets) {
    const box = around({ x: clamp(point.x + dx, leftmost, rightmost), y: point.y + dy }, w, h);
    const isInside = box.y >= area.y && box.y + h <= area.y + area.h;
    if (isInside && !obstacles.some((other) => overlap(box, other))) return box;
  }
  return null;
}

function drawLabel(label, tone, { x, y, w, h }, room) {
  const parts = [[label, { font: TAG, tone, anchor: "middle" }]];
  return html`<g class="lp-label">
    <rect x=${x} y=${y} width=${w} height=${h} rx="4" />
    ${paragraphs(parts, x + w / 2, y + h / 2, room)}
  </g>`;
}

// The `sides` of placeLabel: offsets to try, given those at which a label just clears its point.
export const beside = (dx) =>
  [0, -8, 8, -15, 15].flatMap((y) => [
    [dx, y],
    [-dx, y],
  ]);
const farAbove = (dx, dy) => [10, 20, 30, 40].flatMap((extra) => above(dx, dy + extra));

export function above(dx, dy) {
  const sliding = (y) =>
    Array.from({ length: Math.ceil(dx / 3) }, (_, step) => [
      [step * 3, y],
      [-step * 3, y],
    ]).flat();
  return [...sliding(-dy), ...sliding(dy)];
}
