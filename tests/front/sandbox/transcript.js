// Writes down what each step changed: side effects, the lines of each region, and the marks on each
// canvas. __init__.py explains the format.

import { drawnOn } from "./canvas.js";
import { describeMarks } from "./marks.js";
import { outlinePage } from "./outline.js";
import { clip, listFirst, patternOf, stable } from "./text.js";

const LINE_LETTERS = 320;
const END = "the end";

const lines = [];
const seen = new Set();
const canvasSizes = new WeakMap();
const canvasTexts = new WeakMap();
let regions = new Map();
let step = [];

/** Notes something that the page did besides showing, and what it sent or saved in doing so. */
export function effect(text, details = []) {
  step.push(`  ! ${clip(text, LINE_LETTERS)}`, ...details.map(indent));
}

/** Adds lines under a heading, if there are any. */
export function include(heading, details) {
  if (details.length === 1) step.push(`  ${heading}: ${clip(details[0], LINE_LETTERS)}`);
  if (details.length > 1) step.push(`  ${heading}:`, ...details.map(indent));
}

/**
 * Whether `text` differs by more than its numbers from all that this test has passed here before.
 */
export function isNovel(text) {
  return addNew(`like ${patternOf(text)}`);
}

/**
 * Takes in the present state of the page. A step may look several times, and names each `moment`.
 * `whole`: with all marks and new numbers.
 */
export function look(moment, whole = false) {
  const start = step.length;
  const now = outlinePage();
  for (const [name, outline] of now)
    include(name, describeChange(regions.get(name) ?? [], outline, moment === END, whole));
  include(
    "closed",
    [...regions.keys()].filter((name) => !now.has(name)),
  );
  regions = now;
  for (const context of drawnOn) includeCanvas(context, whole);
  drawnOn.clear();
  const needsName = moment !== END || step.some((line) => line.startsWith("  @"));
  if (needsName && step.length > start) step.splice(start, 0, `  @ ${moment}`);
}

/** Ends a step with a last look. */
export function write(title) {
  look(END);
  lines.push(`> ${stable(title)}`, ...step);
  step = [];
}

export function transcript() {
  return lines.join("\n");
}

function indent(text) {
  return `    ${clip(text, LINE_LETTERS)}`;
}

function addNew(key) {
  const isNew = !seen.has(key);
  seen.add(key);
  return isNew;
}

/**
 * Novel lines in full, and lines with new numbers in brief.
 * At the end of a step also those that are back or gone.
 */
function describeChange(before, after, isEnd, whole) {
  const added = subtract(after, before);
  const unseen = added.filter(addNew);
  const novel = unseen.filter((line) => isNovel(line) || whole);
  const renumbered = subtract(unseen, novel);
  const change = novel.map((line) => `+ ${line}`);
  if (renumbered.length) change.push(`~ ${listFirst(renumbered, isEnd ? 4 : 2, 70)}`);
  if (!isEnd) return change;
  const back = subtract(added, unseen);
  const replaced = new Set(added.map(patternOf));
  const gone = subtract(before, after).filter((line) => !replaced.has(patternOf(line)));
  return [...change, ...describeBackAndGone(back, gone)];
}

function describeBackAndGone(back, gone) {
  const change = [];
  if (back.length) change.push(`= ${listFirst(back, 1, 50)}`);
  if (gone.length) change.push(`- ${listFirst(gone, 1, 30)}`);
  return change;
}

function subtract(texts, others) {
  const known = new Set(others);
  return [...new Set(texts)].filter((text) => !known.has(text));
}

/**
 * The whole frame when a canvas first has a size, and later the groups of marks that show
 * something new.
 */
function includeCanvas({ canvas, marks }, whole) {
  const name = (canvas.closest("[class]:not(canvas)")?.classList[0] ?? "gone").replace(
    "-canvas",
    "",
  );
  const size = `${canvas.width / devicePixelRatio}x${canvas.height / devicePixelRatio}`;
  const sizes = canvasSizes.get(canvas) ?? new Set();
  const groups = describeMarks(
    marks,
    (key) => addNew(`${name} ${key}`) || whole || !sizes.has(size),
  );
  const textChange = describeTextChange(canvas, marks);
  if (marks.length) canvasSizes.set(canvas, sizes.add(size));
  include(`canvas ${name} ${size}`, [...groups, ...textChange]);
}

/** The texts that are back on a canvas, or gone from it, since the previous look. */
function describeTextChange(canvas, marks) {
  const drawn = new Set(marks.map(({ text }) => text).filter(Boolean));
  const now = new Map([...drawn].map((text) => [patternOf(stable(text)), text]));
  const before = canvasTexts.get(canvas) ?? now;
  canvasTexts.set(canvas, now);
  const back = [];
  for (const [pattern, text] of now) {
    const isNew = addNew(`drawn ${pattern}`);
    if (!isNew && !before.has(pattern)) back.push(text);
  }
  const gone = [...before].filter(([pattern]) => !now.has(pattern)).map(([, text]) => text);
  return describeBackAndGone(back, gone);
}
