// Describes a frame of a canvas: one line for all marks of the same style, with their number and
// the area that they span.

import { patternOf, round, stable } from "./text.js";

const OPAQUE = 0.999;
const NUMBER = /\d+(\.\d+)?/g;
const colourNames = readColourNames();

/**
 * A line for each style, in the order of painting.
 * `isWanted(key)` selects styles and texts; keys ignore numbers and positions.
 */
export function describeMarks(marks, isWanted) {
  const lines = [];
  for (const [key, group] of Map.groupBy(marks, styleKey)) {
    if (group[0].paint === "text") {
      const texts = Map.groupBy(new Set(group.map(({ text }) => stable(text))), patternOf);
      const wanted = [...texts].filter(([pattern]) => pattern && isWanted(`${key} ${pattern}`));
      if (wanted.length)
        lines.push(
          `${describeGroup(group)}: ${wanted.map(([, series]) => describeSeries(series)).join(" | ")}`,
        );
    } else if (isWanted(key)) {
      lines.push(describeGroup(group));
    }
  }
  return lines;
}

/** The corners of the bounding box of these points, in whole pixels. */
export function describeArea(points) {
  const corner = (pick) =>
    [0, 1]
      .map((axis) =>
        round(points.reduce((best, point) => pick(best, point[axis]), points[0][axis])),
      )
      .join();
  const [from, to] = [corner(Math.min), corner(Math.max)];
  return from === to ? `at ${from}` : `in ${from}..${to}`;
}

function styleKey(mark) {
  return `${patternOf(describeShape(mark))} ${nameColour(mark)} ${mark.globalAlpha < OPAQUE}`;
}

function describeGroup(marks) {
  const count = marks.length > 1 ? `${marks.length} ×` : "";
  const opacity =
    marks[0].globalAlpha < OPAQUE
      ? mergeNumbers(marks.map(({ globalAlpha }) => `${round(100 * globalAlpha)}%`))
      : "";
  return `${count} ${mergeNumbers(marks.map(describeShape))} ${nameColour(marks[0])} ${opacity} ${describeArea(marks.flatMap(placePoints))}`;
}

/** Texts that differ only in their numbers as one text with ranges, such as "rect r3–5". */
function mergeNumbers(texts) {
  const rows = [...new Set(texts)].map((text) => text.match(NUMBER));
  return texts[0].replace(NUMBER, (first) => {
    const column = rows.map((numbers) => round(Number(numbers.shift() ?? first), 1));
    const [low, high] = [Math.min(...column), Math.max(...column)];
    return low === high ? low : `${low}–${high}`;
  });
}

function describeSeries(texts) {
  return texts.length > 3 ? `${texts[0]} … ${texts.at(-1)}` : texts.join(" | ");
}

function describeShape({ paint, kinds, lineWidth, dash, font, textAlign }) {
  if (paint === "text")
    return `text ${/.*?px/.exec(font)[0]}${["start", "left"].includes(textAlign) ? "" : ` ${textAlign}`}`;
  const shape = [...kinds].slice(0, 3).join("+");
  if (paint === "stroke")
    return `${shape} ${dash.length ? "dashed" : "stroke"} ${round(lineWidth, 1)}`;
  return `${shape} ${paint}`;
}

/** The points of a mark in CSS pixels. */
function placePoints({ points, matrix: [a, b, c, d, e, f] }) {
  const ratio = devicePixelRatio;
  const placed = [];
  for (let at = 0; at < points.length; at += 2) {
    const [x, y] = [points[at], points[at + 1]];
    placed.push([(a * x + c * y + e) / ratio, (b * x + d * y + f) / ratio]);
  }
  return placed;
}

function nameColour({ paint, colour }) {
  if (paint === "clip" || paint === "copy") return "";
  return colourNames.get(colour) ?? colour;
}

/** The first name that tokens.css has for each colour. */
function readColourNames() {
  const sheet = [...document.styleSheets].find(({ href }) => href.endsWith("/tokens.css"));
  const tokens = [...sheet.cssRules[0].cssText.matchAll(/--([\w-]+):\s*(#\w+)/g)];
  return new Map(tokens.reverse().map(([, name, colour]) => [colour, name]));
}
