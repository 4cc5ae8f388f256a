// Distributions on one axis, with a dot for each value.
// They describe a whole run, so they do not change with time.

import { html } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { horizontalAxis, scale, valueText } from "./axes.js";
import { clamp, isNarrow, largest, marginFor } from "./geometry.js";
import { LINE, mostLines, NAME, NOTE, paragraphs, SMALL, text, widest } from "./labels.js";
import { concealment, rule } from "./shapes.js";
import { detailed } from "./states.js";

const PITCH = 7; // px between dots
const LIFT = 4.5; // px from the axis to the middle of the lowest dots
const MAX_STACK = 8; // dots that fit above each other without overlap
const BLOCK_ROWS = 5;
const COUNT_GAP = 28; // px between stacks that both show their count

const dot = (x, y) => html`<circle class="lp-dot" cx=${x} cy=${y} r="3" />`;

export function dots(scene, { width, siblings }) {
  const layout = layOut(scene, width, siblings);
  // Nothing depends on time, so both versions are drawn only once.
  const revealed = drawAll(scene, layout, false);
  const hidden = drawAll(scene, layout, true);

  function describe(_t_ms, concealed) {
    if (concealed) return scene.rows.map(describeHidden);
    return scene.rows.map((row) => describeRow(row, scene.unit));
  }

  const draw = (_t_ms, concealed) => (concealed ? hidden : revealed);
  return { height: layout.height + 30, draw, describe };
}

/**
 * A row has, from left to right: its name and note, the block of zeros from `start`, and the axis
 * from `left` to `right`. In a narrow picture the name and note are `above` the rest.
 */
function layOut(scene, width, siblings) {
  const rows = siblings.flatMap((other) => other.rows);
  const labels = rows.map((row) => row.label);
  const notes = rows.map((row) => row.text);
  const margin = marginFor(width);
  const above = isNarrow(width);
  const widestText = Math.max(widest(labels, NAME), widest(notes, NOTE));
  const nameRoom = above ? width - 2 * margin : Math.min(width * 0.27, widestText);

  const start = above ? margin + 6 : margin + nameRoom + 20;
  const right = width - margin - 6;
  const block = blockOf(rows, start, (right - start) / 3);
  const left = start + (block ? block.w + 22 : 0);
  const max = scene.max || 1;
  const xOf = scale(0, max, left, right);
  const isOnAxis = (value) => value > 0 || !block;
  const stacksIn = (row) => stacksOf(row.values.filter(isOnAxis).map(xOf));

  const tallest = largest(rows.flatMap(stacksIn).map((stack) => stack.count));
  const dotsHeight = clamp(tallest, BLOCK_ROWS, MAX_STACK) * PITCH;
  const textLines = mostLines(labels, nameRoom, NAME) + mostLines(notes, nameRoom, NOTE);
  const textHeight = LINE * textLines;
  const rowHeight = above ? textHeight + dotsHeight + 8 : Math.max(textHeight, dotsHeight);
  const mostRows = largest(siblings.map((other) => other.rows.length));
  const height = (rowHeight + 18) * mostRows;

  const across = { width, margin, nameRoom, start, block, left, right, max, xOf };
  const down = { height, above, textHeight, dotsHeight, tallest };
  return { ...across, ...down, stacksIn };
}

function drawAll({ rows, unit }, layout, concealed) {
  const drawn = rows.map((row, index) => {
    const y = ((index + 1) * layout.height) / rows.length;
    return drawRow(row, y, layout, concealed);
  });
  return html`<g>${drawn}${drawAxis(layout, unit, concealed)}</g>`;
}

/** `y`: the line on which the dots rest. */
function drawRow(row, y, layout, concealed) {
  const { margin, nameRoom, start, block, left, right, above, textHeight, dotsHeight } = layout;
  const parts = [
    [row.label, { font: NAME, tone: concealed ? "plain" : row.tone }],
    [concealed ? "" : row.text],
  ];
  const textY = y - textHeight / 2 - (above ? dotsHeight + 15 : 2);
  const name = paragraphs(parts, margin, textY, nameRoom);
  const line = rule(left, y, right, y, "lp-axis");
  if (concealed) {
    const box = { x: start, y: y - dotsHeight, w: right - start, h: dotsHeight - 4 };
    return [name, line, concealment(box)];
  }
  const zeros = block && drawBlock(block, row, y);
  return [name, line, [zeros, drawStacks(layout.stacksIn(row), y, row.tone, layout)]];
}

/** If there is a block of zeros, the label for zero is below it and not on the axis. */
function drawAxis({ width, height, start, block, max, xOf }, unit, concealed) {
  const format = (value) => (block && !value ? "" : valueText(value, unit));
  const axis = horizontalAxis({ from: 0, until: max, xOf, y: height, width }, format);
  if (!block || concealed) return [axis];
  const style = { font: SMALL, anchor: "middle" };
  return [axis, text(valueText(0, unit), start + block.w / 2, height + 14, style)];
}

function describeHidden(row) {
  return detailed(row.label, [t("hidden until you answer")]);
}

function describeRow({ label, text: note, values }, unit) {
  if (!values.length) return detailed(label, [note]);
  const sorted = values.toSorted((a, b) => a - b);
  const low = valueText(sorted[0], unit);
  const high = valueText(sorted.at(-1), unit);
  if (low === high) return detailed(label, [note, low]);
  const middle = (sorted.length - 1) / 2;
  const median = (sorted[Math.floor(middle)] + sorted[Math.ceil(middle)]) / 2;
  const range = t("between {low} and {high}", { low, high });
  return detailed(label, [note, range, t("median {value}", { value: valueText(median, unit) })]);
}

function countZeros(row) {
  return row.values.filter((value) => value === 0).length;
}

/**
 * Many values are often exactly zero, such as no wait at all.
 * They get a block before the axis, if it fits into `room`.
 */
function blockOf(rows, x, room) {
  const count = largest(rows.map(countZeros));
  const columns = Math.max(6, Math.ceil(count / BLOCK_ROWS));
  const w = columns * PITCH;
  return count > MAX_STACK && w <= room ? { columns, x, w } : null;
}

function drawBlock({ columns, x, w }, row, y) {
  const zeros = Array.from({ length: countZeros(row) }, (_, index) => {
    const [column, level] = [index % columns, Math.floor(index / columns)];
    return dot(x + (column + 0.5) * PITCH, y - LIFT - level * PITCH);
  });
  return html`<g class="lp-solid" data-tone=${row.tone}>
    ${rule(x, y, x + w, y, "lp-axis")}
    ${zeros}
  </g>`;
}

/** [{x, count}]. Positions that are less than a dot apart share the stack at the leftmost. */
function stacksOf(positions) {
  const stacks = [];
  for (const x of positions.toSorted((a, b) => a - b)) {
    if (stacks.length && x - stacks.at(-1).x < PITCH) stacks.at(-1).count += 1;
    else stacks.push({ x, count: 1 });
  }
  return stacks;
}

/**
 * If the tallest stack would not fit, all dots above the lower half are squeezed until it does.
 * They then overlap and cannot be counted, so such stacks get their count where it has room.
 */
function drawStacks(stacks, y, tone, { tallest, width }) {
  const half = MAX_STACK / 2;
  const isSqueezed = tallest > MAX_STACK;
  const squeeze = isSqueezed ? half / (tallest - half) : 1;
  const yOf = (level) => {
    const pitches = level < half ? level : half - 1 + (level - half + 1) * squeeze;
    return y - LIFT - PITCH * pitches;
  };
  const drawStack = ({ x, count }) =>
    Array.from({ length: count }, (_, level) => dot(x, yOf(level)));
  const style = { font: SMALL, tone, anchor: "middle" };
  const drawCount = ({ x, count }) =>
    text(`×${count}`, clamp(x, 18, width - 18), yOf(count - 1) - 10, style);
  const overlapping = isSqueezed ? stacks.filter(({ count }) => count > half) : [];
  return html`<g class="lp-solid" data-tone=${tone}>
    ${stacks.map(drawStack)}
    ${findPeaks(overlapping).map(drawCount)}
  </g>`;
}

/** The stacks that have no taller one nearby. Of equal ones, the leftmost counts as taller. */
function findPeaks(stacks) {
  const byHeight = stacks.toSorted((a, b) => b.count - a.count);
  return byHeight.filter(({ x }, index) => {
    const taller = byHeight.slice(0, index);
    return taller.every((other) => Math.abs(other.x - x) > COUNT_GAP);
  });
}
