// Distributions on one axis, with a dot for each value.
// They describe a whole run, so they do not change with time.

import { html } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { horizontalAxis, scale, valueText } from "./axes.js";
import { clamp, largest, marginFor } from "./geometry.js";
import { LINE, mostLines, NAME, NOTE, paragraphs, SMALL, text, widest } from "./labels.js";
import { concealment, rule } from "./shapes.js";
import { detailed } from "./states.js";

const PITCH = 7,
  MAX_STACK = 8,
  BLOCK_ROWS = 5;
const dot = (x, y) => html`<circle class="lp-dot" cx=${x} cy=${y} r="3" />`;
const describeHidden = (row) => detailed(row.label, [t("hidden until you answer")]);

export function dots(scene, { width, siblings }) {
  const all = siblings.flatMap((other) => other.rows),
    labels = all.map((row) => row.label),
    texts = all.map((row) => row.text);
  const margin = marginFor(width),
    above = width < 480,
    max = scene.max || 1;
  const names = above
    ? width - 2 * margin
    : Math.min(width * 0.27, Math.max(widest(labels, NAME), widest(texts, NOTE)));
  const start = above ? margin + 6 : margin + names + 20,
    right = width - margin - 6,
    block = blockOf(all, start, (right - start) / 3);
  const left = start + (block ? block.w + 22 : 0),
    xOf = scale(0, max, left, right);
  const stacks = (row) => stacksOf(row.values.filter((value) => value > 0 || !block).map(xOf));
  const tallest = largest(all.flatMap(stacks).map((stack) => stack.count));
  const plot = clamp(tallest, BLOCK_ROWS, MAX_STACK) * PITCH;
  const heading = LINE * (mostLines(labels, names, NAME) + mostLines(texts, names, NOTE));
  const pitch = (above ? heading + plot + 8 : Math.max(heading, plot)) + 18;
  const height = pitch * largest(siblings.map((one) => one.rows.length));

  function drawRow(row, index, concealed) {
    const y = ((index + 1) * height) / scene.rows.length;
    const parts = [
      [row.label, { font: NAME, tone: concealed ? "plain" : row.tone }],
      [concealed ? "" : row.text],
    ];
    return [
      paragraphs(parts, margin, y - heading / 2 - (above ? plot + 15 : 2), names),
      rule(left, y, right, y, "lp-axis"),
      concealed
        ? concealment({ x: start, y: y - plot, w: right - start, h: plot - 4 })
        : [block && drawBlock(block, row, y), drawStacks(stacks(row), y, row.tone, tallest, width)],
    ];
  }

  function describeRow({ label, text: note, values }) {
    const sorted = values.toSorted((a, b) => a - b),
      middle = (sorted.length - 1) / 2;
    const [low, high, median] = [
      sorted[0],
      sorted.at(-1),
      (sorted[Math.floor(middle)] + sorted[Math.ceil(middle)]) / 2,
    ].map((value) => valueText(value, scene.unit));
    const range =
      low === high
        ? [low]
        : [t("between {low} and {high}", { low, high }), t("median {value}", { value: median })];
    return detailed(label, [note, ...(values.length ? range : [])]);
  }

  const axis = (concealed) => [
    horizontalAxis({ from: 0, until: max, xOf, y: height, width }, (value) =>
      block && !value ? "" : valueText(value, scene.unit),
    ),
    block &&
      !concealed &&
      text(valueText(0, scene.unit), start + block.w / 2, height + 14, {
        font: SMALL,
        anchor: "middle",
      }),
  ];
  const [open, hidden] = [false, true].map(
    (hide) =>
      html`<g>${scene.rows.map((row, index) => drawRow(row, index, hide))}${axis(hide)}</g>`,
  );
  return {
    height: height + 30,
    draw: (_t_ms, concealed) => (concealed ? hidden : open),
    describe: (_t_ms, concealed) => scene.rows.map(concealed ? describeHidden : describeRow),
  };
}

/**
 * Many values are often exactly zero, such as no wait at all.
 * They get a block before the axis, if it fits into `room`.
 */
function blockOf(rows, x, room) {
  const countIn = (row) => row.values.filter((value) => value === 0).length,
    count = largest(rows.map(countIn));
  const columns = Math.max(6, Math.ceil(count / BLOCK_ROWS)),
    w = columns * PITCH;
  return count > MAX_STACK && w <= room ? { countIn, columns, x, w } : null;
}

function drawBlock({ countIn, columns, x, w }, row, y) {
  const dotAt = (_, index) =>
    dot(x + ((index % columns) + 0.5) * PITCH, y - 4.5 - Math.floor(index / columns) * PITCH);
  return html`<g class="lp-solid" data-tone=${row.tone}>
    ${rule(x, y, x + w, y, "lp-axis")}
    ${Array.from({ length: countIn(row) }, dotAt)}
  </g>`;
}

function stacksOf(positions) {
  const stacks = [];
  for (const x of positions.toSorted((a, b) => a - b)) {
    if (stacks.length && x - stacks.at(-1).x < PITCH) stacks.at(-1).count += 1;
    else stacks.push({ x, count: 1 });
  }
  return stacks;
}

/**
 * Where the tallest stack would not fit, the dots above the lower half overlap, and such stacks get
 * their count where it has room.
 */
function drawStacks(stacks, y, tone, tallest, width) {
  const half = MAX_STACK / 2,
    squeeze = tallest > MAX_STACK ? half / (tallest - half) : 1;
  const yOf = (level) =>
    y - 4.5 - PITCH * (level < half ? level : half - 1 + (level - half + 1) * squeeze);
  const byHeight =
    squeeze < 1 ? stacks.filter(({ count }) => count > half).sort((a, b) => b.count - a.count) : [];
  const peaks = byHeight.filter(({ x }, index) =>
    byHeight.slice(0, index).every((taller) => Math.abs(taller.x - x) > 28),
  );
  const style = { font: SMALL, tone, anchor: "middle" };
  return html`<g class="lp-solid" data-tone=${tone}>
    ${stacks.map(({ x, count }) => Array.from({ length: count }, (_, level) => dot(x, yOf(level))))}
    ${peaks.map(({ x, count }) =>
      text(`×${count}`, clamp(x, 18, width - 18), yOf(count - 1) - 10, style),
    )}
  </g>`;
}
