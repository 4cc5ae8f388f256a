// Draws devices: a single one as a symbol whose shape and colour show its data age, a batch as a
// grid of such dots.

import { AWAITED } from "./ages.js";
import { cross } from "../../marks/badge.js";
import { badges, isGone } from "../../marks/node.js";
import { cutChip } from "../../marks/wire.js";

const PATTERNED_FROM = 12;
const NUMBERED_FROM = 22;
const CAPTIONED_FROM = 66;
const CAPTION = 16;
/**
 * Dot size relative to its cell, by grade.
 * Older is heavier, which also shows where shapes are too small to tell apart.
 */
const WEIGHTS = [0.34, 0.44, 0.47, 0.39, 0.16];

/** The smallest pitch in px at which dots have shapes; below it they merge into areas of colour. */
const SHAPES_FROM = 3;

/**
 * The grid, {columns, rows, pitch}, in which `count` dots fill a rectangle.
 * For shapes, the pitch is a whole number of device pixels;
 * `ratio`: the device pixel ratio.
 */
export function dotsIn(width, height, count, ratio = 1) {
  let pitch = 0;
  for (let rows = 1; rows <= count && height / rows > pitch; rows += 1)
    pitch = Math.max(pitch, Math.min(height / rows, width / Math.ceil(count / rows)));
  if (pitch >= SHAPES_FROM) pitch = Math.floor(pitch * ratio) / ratio;
  const columns = Math.max(1, Math.min(count, Math.floor(width / pitch + 1e-6) || 1));
  return { columns, rows: Math.ceil(count / columns), pitch };
}

/**
 * Draws a symbol, {grade, hollow: disconnected, update: "" | "installing" | "updated" | "broken"},
 * in a cell of size `pitch` centred on x, y.
 */
export function drawSymbol(context, x, y, pitch, { grade, hollow = false, update = "" }, theme) {
  if (update) drawUpdate(context, x, y, pitch, update, theme);
  if (update && update !== "updated") return undefined;
  const colour = colourOf(grade, theme);
  const line = Math.max(0.8, Math.min(3, pitch * 0.09));
  shape(
    context,
    x,
    y,
    pitch * WEIGHTS[grade] * (update ? 0.78 : 1) - (hollow ? line / 2 : 0),
    grade,
  );
  if (!hollow) {
    context.fillStyle = colour;
    return context.fill();
  }
  Object.assign(context, { strokeStyle: colour, lineWidth: line, lineJoin: "round" });
  return context.stroke();
}

export function colourOf(grade, theme) {
  return grade === AWAITED ? theme.stopped : theme.ages[grade];
}

/** A disc, a diamond, a triangle, a square. */
function shape(context, x, y, size, grade) {
  context.beginPath();
  if (grade === 0 || grade === AWAITED) return context.arc(x, y, size, 0, 2 * Math.PI);
  if (grade === 3) return context.roundRect(x - size, y - size, 2 * size, 2 * size, size * 0.2);
  const corners =
    grade === 1
      ? [
          [0, -1],
          [1, 0],
          [0, 1],
          [-1, 0],
        ]
      : [
          [0, -0.95],
          [1, 0.8],
          [-1, 0.8],
        ];
  for (const [across, down] of corners) context.lineTo(x + across * size, y + down * size);
  return context.closePath();
}

/**
 * A tile behind a device: pale with new firmware, solid with an arrow while installing, dark with a
 * cross if it is broken.
 */
function drawUpdate(context, x, y, pitch, update, theme) {
  const half = pitch < 8 ? pitch / 2 : pitch * 0.46;
  context.beginPath();
  context.roundRect(x - half, y - half, 2 * half, 2 * half, pitch < 8 ? 0 : pitch * 0.16);
  Object.assign(context, {
    fillStyle: update === "broken" ? theme.ink : theme.hues[2],
    globalAlpha: update === "updated" ? 0.34 : 1,
  });
  context.fill();
  context.globalAlpha = 1;
  if (update === "broken")
    cross(context, x, y, pitch * 0.2, theme.surface, Math.max(1, pitch * 0.11));
  if (update !== "installing") return;
  Object.assign(context, {
    strokeStyle: theme.surface,
    lineWidth: Math.max(1, pitch * 0.11),
    lineCap: "round",
    lineJoin: "round",
  });
  context.beginPath();
  context.moveTo(x, y - pitch * 0.26);
  context.lineTo(x, y + pitch * 0.24);
  context.moveTo(x - pitch * 0.2, y + pitch * 0.04);
  context.lineTo(x, y + pitch * 0.24);
  context.lineTo(x + pitch * 0.2, y + pitch * 0.04);
  context.stroke();
}

/**
 * Run-length encodes a node's devices by symbol, oldest first: [{count, grade, hollow, update}]. A
 * batch knows only how many devices are broken or disconnected; these are assumed to have the
 * oldest data. `updated` includes the broken ones.
 */
export function runsOf(grades, { connected, broken, installing, updated }) {
  const all = grades.reduce((sum, count) => sum + count, 0);
  const spans = (counts) => {
    let until = 0;
    return counts.map(([value, count]) => ({ value, until: (until += count) }));
  };
  const lists = [
    spans([3, 2, 1, AWAITED, 0].map((grade) => [grade, grades[grade]])),
    spans([
      [true, all - connected],
      [false, all],
    ]),
    spans([
      ["broken", broken],
      ["installing", installing],
      ["updated", Math.max(0, updated - broken)],
      ["", all],
    ]),
  ];
  const runs = [];
  for (let from = 0; from < all;) {
    const [grade, hollow, update] = lists.map((list) => list.find(({ until }) => until > from));
    const until = Math.min(all, grade.until, hollow.until, update.until);
    runs.push({
      count: until - from,
      grade: grade.value,
      hollow: hollow.value,
      update: update.value,
    });
    from = until;
  }
  return runs;
}

/**
 * Draws grids of dots. A dot is painted once and repeated as a pattern, so ten thousand dots are a
 * few hundred rectangles.
 */
export class Dots {
  /** For one theme and the device pixel ratio `ratio`. */
  constructor(theme, ratio) {
    Object.assign(this, { theme, ratio, patterns: new Map() });
  }

  /** Draws `runs` into `box`, which holds `size` devices inside a margin of `inset` px. */
  draw(context, box, inset, size, runs) {
    const { ratio } = this;
    const { columns, rows, pitch } = dotsIn(
      box.width - 2 * inset,
      box.height - 2 * inset,
      size,
      ratio,
    );
    const [x, y] = [
      box.x + (box.width - columns * pitch) / 2,
      box.y + (box.height - rows * pitch) / 2,
    ].map((at) => Math.round(at * ratio) / ratio);
    let from = 0;
    for (const run of runs) {
      this.#run(context, { x, y, columns, pitch }, from, run);
      from += run.count;
    }
  }

  #run(context, grid, from, run) {
    const { x, y, columns, pitch } = grid;
    if (pitch >= SHAPES_FROM && (run.count < PATTERNED_FROM || !context.createPattern)) {
      for (let at = from; at < from + run.count; at += 1)
        drawSymbol(
          context,
          x + ((at % columns) + 0.5) * pitch,
          y + (Math.floor(at / columns) + 0.5) * pitch,
          pitch,
          run,
          this.theme,
        );
      return;
    }
    context.fillStyle = pitch >= SHAPES_FROM ? this.#pattern(context, grid, run) : this.#plain(run);
    if (pitch < SHAPES_FROM) context.globalAlpha = alphaWithoutShape(run);
    // At most three rectangles: the rest of the first row, the full rows, the start of the last.
    for (let at = from, until = from + run.count; at < until;) {
      const across = Math.min(columns - (at % columns), until - at);
      const rows = across === columns ? Math.floor((until - at) / columns) : 1;
      context.fillRect(
        x + (at % columns) * pitch,
        y + Math.floor(at / columns) * pitch,
        across * pitch,
        rows * pitch,
      );
      at += across * rows;
    }
    context.globalAlpha = 1;
  }

  #plain({ grade, update }) {
    if (update === "broken") return this.theme.ink;
    return update ? this.theme.hues[2] : colourOf(grade, this.theme);
  }

  #pattern(context, { x, y, pitch }, sign) {
    const { ratio, patterns } = this;
    const key = `${pitch} ${sign.grade} ${sign.hollow} ${sign.update}`;
    if (!patterns.has(key)) {
      const side = Math.round(pitch * ratio);
      const offscreen = new OffscreenCanvas(side, side).getContext("2d");
      offscreen.scale(ratio, ratio);
      drawSymbol(offscreen, pitch / 2, pitch / 2, pitch, sign, this.theme);
      patterns.set(key, context.createPattern(offscreen.canvas, "repeat"));
    }
    patterns.get(key).setTransform(new DOMMatrix([1 / ratio, 0, 0, 1 / ratio, x, y]));
    return patterns.get(key);
  }
}

/** Dots that are too small for a shape are paler if disconnected or fresh. */
function alphaWithoutShape({ grade, hollow, update }) {
  if (update) return 1;
  if (hollow) return 0.3;
  return grade === 0 ? 0.6 : 1;
}

/**
 * The position of a single device's symbol in its slot: {x, y, pitch, captioned: whether a
 * caption fits below}.
 */
export function symbolPosition({ x, y, width, height }) {
  const captioned = width >= CAPTIONED_FROM && height >= CAPTIONED_FROM;
  const down = height - (captioned ? CAPTION + 4 : 0);
  const side = Math.min(width, down);
  return { x: x + width / 2, y: y + down / 2, pitch: side < 16 ? side : side * 0.92, captioned };
}

/** A single device, with its number if that is legible. */
export function drawDevice(pen, box, node, sign) {
  const { context, theme } = pen;
  const { x, y, pitch } = symbolPosition(box);
  drawSymbol(context, x, y, pitch, sign, theme);
  const digits = node.id.split("-").at(-1);
  if (
    pitch < NUMBERED_FROM + 5 * digits.length ||
    isGone(node) ||
    sign.grade === AWAITED ||
    sign.update === "broken" ||
    sign.update === "installing"
  )
    return;
  const look = {
    size: Math.max(11, pitch * 0.26),
    weight: 650,
    colour: sign.hollow ? theme.ink : theme.surface,
    align: "center",
  };
  pen.text(x, y + (sign.grade === 2 ? pitch * 0.14 : 0.5), digits, look);
}

/**
 * The tier on which a task ran: a bar for the device, one chevron for the edge, two for the cloud.
 */
export function drawTaskTier(pen, x, y, size, place) {
  const { theme } = pen;
  pen.ring(x, y, size, theme.surface, 1, theme.hues[7]);
  const [reach, line] = [size * 0.48, Math.max(1.2, size * 0.22)];
  if (place === "device") return pen.line(x - reach, y, x + reach, y, theme.surface, line);
  for (const down of place === "edge" ? [0] : [-0.27, 0.27]) {
    for (const side of [-1, 1])
      pen.line(
        x + side * reach,
        y + size * (down + 0.2),
        x,
        y + size * (down - 0.26),
        theme.surface,
        line,
      );
  }
  return undefined;
}

/**
 * The overlay of a device node, confined to `box`: the tier of its last task, its faults and
 * the selection.
 */
export function drawOverlay(pen, box, { node, ills, severed, selected, hovered }) {
  const { context, theme } = pen;
  const { x, y, width, height } = box;
  const side = Math.min(width, height);
  // Each badge has its corner: the tier top right, a fault top left, a failed link bottom left.
  const radius = Math.min(11, Math.max(5, side * 0.17));
  const [left, top, bottom] = [x + radius + 1, y + radius + 1, y + height - radius - 1];

  if (node.fields.place && side >= 18) {
    // In a wide slot it stays with the symbol, which is in the middle.
    const offset = Math.min(width / 2 - radius - 1, side * 0.32);
    drawTaskTier(pen, x + width / 2 + offset, top, radius, node.fields.place);
  }
  if (isGone(node)) {
    crossOut(pen, box, side);
  } else if (ills.length && side >= 12) {
    pen.ring(left, top, radius, theme.unknown, 1, theme.surface);
    badges(context, x + 1 + radius * 0.45, top, radius * 0.55, ills.slice(0, 1), theme);
  }
  if (severed && side >= 8) cutChip(context, left, bottom, Math.min(radius, side / 2 - 1), theme);
  if (selected || hovered) drawOutline(pen, box, side, selected);
}

function crossOut(pen, { x, y, width, height }, side) {
  const { context, theme } = pen;
  const size = Math.min(14, side * 0.28);
  const line = Math.min(3, side * 0.15);
  pen.rect(x, y, width, height, theme.stoppedSoft, 0.6, 4);
  cross(context, x + width / 2, y + height / 2, size, theme.stopped, line);
}

function drawOutline({ context, theme }, { x, y, width, height }, side, selected) {
  const line = Math.min(selected ? 2.5 : 1.25, side / 4);
  const radius = Math.min(6, side / 4);
  context.beginPath();
  context.roundRect(x + line / 2, y + line / 2, width - line, height - line, radius);
  Object.assign(context, { strokeStyle: selected ? theme.focus : theme.ink3, lineWidth: line });
  context.stroke();
}
