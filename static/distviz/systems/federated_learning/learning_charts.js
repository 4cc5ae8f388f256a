// Charts of federated learning: accuracy by round, accuracy by digit, and the directions of a
// round's updates.

import { roundRect } from "../../lib/canvas.js";
import { number, percent, roundStep } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { DIGITS } from "./digit_model.js";
import { hasFallen, weakestOf } from "./federation.js";
import { arrowHead } from "../../marks/arrow.js";
import { caption, fits } from "./caption.js";
import { CanvasPen } from "../../marks/pen.js";
import { drawWire } from "../../marks/wire.js";

const ROOMY_FROM = 150; // chart height in px
const POOR = 0.5;
const FOOT = 18;

/** A digit's colour, the same in the charts and on the clients. */
export function digitColour(theme, digit) {
  return [...theme.hues, theme.accent, theme.ink2][digit];
}

/** Draws a chart's title and returns the remaining box. */
function titled(context, { x, y, width, height }, titles, theme, taken = 0) {
  const roomy = height >= ROOMY_FROM;
  const style = { size: roomy ? 14 : 12, weight: 620, colour: theme.ink, room: width - taken };
  const head = roomy ? 38 : 22;
  caption(
    context,
    titles.find((title) => fits(context, title, theme, style)) ?? titles.at(-1),
    x,
    y + head / 2 - 3,
    theme,
    style,
  );
  return { x, y: y + head, width, height: height - head - FOOT, roomy };
}

/** Plots the accuracy per round, that of the weakest digit, and the start of an attack. */
export function drawRounds(context, box, federation, theme) {
  const {
    held: { curve, rounds },
    last,
    before,
  } = federation;
  const roomy = box.height >= ROOMY_FROM;
  const colour = hasFallen(federation) ? theme.failed : theme.accent;
  const taken = caption(
    context,
    percent(last.accuracy),
    box.x + box.width,
    box.y + (roomy ? 16 : 9),
    theme,
    { size: roomy ? 32 : 18, weight: 700, colour, align: "right" },
  );
  const area = titled(context, box, [t("Accuracy by round"), t("Accuracy")], theme, taken + 6);
  const plot = { ...area, x: area.x + 28, width: area.width - 34 };
  const most = Math.max(1, rounds, last.round);
  const at = (round, share) => [
    plot.x + (plot.width * round) / most,
    plot.y + plot.height * (1 - share),
  ];
  const pen = new CanvasPen(context, theme);
  drawAxes(pen, plot, most, at, before ? at(before.round, 0)[0] : -Infinity);
  if (!curve.length) return;
  const line = curve.flatMap(({ round, accuracy }) => at(round, accuracy));
  pen.poly([...at(0, 0), ...line, ...at(last.round, 0)], theme.accent, 0.1);
  const weakest = weakestOf(last);
  const worst = {
    ...weakest,
    colour: last.round > 0 && weakest.share < POOR ? theme.unknown : theme.ink2,
  };
  drawWire(
    context,
    curve.flatMap((record) => at(record.round, weakestOf(record).share)),
    worst.colour,
    roomy ? 3 : 2,
    [6, 5],
  );
  if (before) drawAttack(pen, at(before.round, 1)[0], plot);
  drawWire(context, line, theme.accent, roomy ? 3.5 : 2.5);
  pen.ring(...line.slice(-2), roomy ? 5.5 : 4, theme.surface, 1.5, colour);
  if (roomy && plot.width > 220 && last.round > 0)
    nameWeakest(
      context,
      at(last.round, worst.share),
      at(last.round, last.accuracy)[1],
      plot,
      worst,
      theme,
    );
}

/** `attack`: the x of the attack's label among the round labels. */
function drawAxes(pen, plot, most, at, attack) {
  const { context, theme } = pen;
  for (const share of plot.height >= 50 ? [0, 0.5, 1] : [0, 1]) {
    const [, y] = at(0, share);
    pen.line(plot.x, y, plot.x + plot.width, y, share ? theme.line : theme.line2);
    caption(context, number(100 * share), plot.x - 6, y, theme, {
      size: 11,
      colour: theme.ink3,
      align: "right",
    });
  }
  const step = Math.max(1, roundStep(most, plot.width / 48));
  for (let round = step; round <= most; round += step) {
    const [x] = at(round, 0);
    if (Math.abs(x - attack) > 34)
      caption(context, number(round), x, plot.y + plot.height + 11, theme, {
        size: 11,
        colour: theme.ink3,
        align: "center",
      });
  }
}

function drawAttack(pen, x, plot) {
  const { context, theme } = pen;
  pen.line(x, plot.y, x, plot.y + plot.height, theme.failed, 1.5, 1, [3, 3]);
  caption(
    context,
    t("attack"),
    Math.min(x, plot.x + plot.width - 16),
    plot.y + plot.height + 11,
    theme,
    { weight: 700, colour: theme.failed, align: "center" },
  );
}

/**
 * Labels the weakest digit's line: after its end if there is space, else below or above it.
 * `other`: the y of the other line's end.
 */
function nameWeakest(context, [x, y], other, plot, { digit, share, colour }, theme) {
  const pen = new CanvasPen(context, theme);
  const words = t("worst digit ({digit}): {share}", { digit, share: percent(share) });
  const low = y > plot.y + plot.height - 24;
  const behind = x < plot.x + plot.width - pen.width(words, 11, 650) - 12;
  if (low && y - other < 24) return;
  const down = low ? -12 : behind ? 5 : 17;
  pen.text(x + (behind ? 9 : 0), y + down, words, {
    size: 11,
    weight: 650,
    colour,
    align: behind ? "left" : "right",
    halo: theme.surface,
  });
}

/** One bar per digit for its test accuracy. */
export function drawLabels(context, box, { last }, theme) {
  const plot = titled(context, box, [t("Accuracy by digit"), t("By digit")], theme);
  const pen = new CanvasPen(context, theme);
  const pitch = plot.width / DIGITS.length;
  const width = pitch * 0.84;
  for (const digit of DIGITS) {
    const share = last.by_label[digit] ?? 0;
    const [x, middle] = [plot.x + digit * pitch, plot.x + digit * pitch + width / 2];
    const top = plot.y + plot.height * (1 - share);
    const poor = last.round > 0 && share < POOR;
    pen.rect(x, plot.y, width, plot.height, poor ? theme.failedSoft : theme.stoppedSoft, 1, 3);
    if (share > 0) pen.rect(x, top, width, plot.height * share, digitColour(theme, digit), 1, 3);
    caption(context, String(digit), middle, plot.y + plot.height + 11, theme, {
      size: plot.roomy && pitch >= 18 ? 16 : 12,
      weight: 700,
      colour: poor ? theme.failed : theme.ink,
      align: "center",
    });
    const value = number(100 * share);
    const styles = poor
      ? [
          { size: 14, weight: 700 },
          { size: 11, weight: 700 },
        ]
      : [
          { size: 11, weight: 600 },
          { size: 11, weight: 400 },
        ];
    const style =
      last.round > 0 &&
      pitch >= 18 &&
      styles.find((candidate) => fits(context, value, theme, { ...candidate, room: width + 0.5 }));
    if (style)
      caption(context, value, middle, top + (poor ? -9 : 9), theme, {
        ...style,
        colour: poor ? theme.failed : theme.surface,
        align: "center",
      });
  }
}

/** The colour of a client's update: highlighted if poisoned, pale if the server ignored it. */
export function updateColour({ poisoning, update }, theme) {
  return poisoning ? theme.failed : update.kept ? theme.ok : theme.stopped;
}

/** An arrow from x, y along dx, dy; dashed for an ignored update. */
export function drawArrow(
  pen,
  [x, y],
  [dx, dy],
  colour,
  width,
  { dashed = false, alpha = 1 } = {},
) {
  const long = Math.hypot(dx, dy);
  if (long < 2) return pen.ring(x, y, width, colour, 0, colour);
  const head = Math.min(2 + 1.3 * width, long / 2.2);
  const shaft = 1 - (1.4 * head) / long;
  pen.line(x, y, x + dx * shaft, y + dy * shaft, colour, width, alpha, dashed ? [3, 2.5] : null);
  return arrowHead(pen, x, y, x + dx, y + dy, head, colour, alpha);
}

/**
 * The geometry of a round's arrows in `plot`: {origin, reach(update) -> [dx, dy]}. An arrow's
 * length is the square root of the update's norm, so that honest updates stay visible beside
 * poisoned ones.
 */
export function fanOf(updates, plot) {
  const tips = updates.map(shortenToRoot);
  const xs = tips.map(([x]) => x);
  const ys = tips.map(([, y]) => y);
  // The bounds include the origin, where all arrows start.
  const [left, right] = [Math.min(0, ...xs), Math.max(0, ...xs)];
  const [top, bottom] = [Math.min(0, ...ys), Math.max(0, ...ys)];
  const [width, height] = [right - left || 1e-9, bottom - top || 1e-9];
  const scale = Math.min(plot.width / width, plot.height / height);
  const originX = plot.x + (plot.width - scale * (left + right)) / 2;
  const originY = plot.y + (plot.height - scale * (top + bottom)) / 2;
  return {
    origin: [originX, originY],
    reach: (update) => shortenToRoot(update).map((part) => part * scale),
  };
}

/** [dx, dy] on the canvas, where y points down, with the square root of the update's length. */
function shortenToRoot({ x, y }) {
  const root = Math.sqrt(Math.hypot(x, y)) || 1;
  return [x / root, -y / root];
}

/**
 * Draws the last round's updates and the server's aggregate step as arrows.
 * `marked`: ids of highlighted clients.
 */
export function drawDirections(context, box, { held: { step }, last, clients }, marked, theme) {
  const plot = titled(
    context,
    box,
    [t("Updates in round {round}", { round: number(last.round) }), t("Updates")].slice(
      last.round ? 0 : 1,
    ),
    theme,
  );
  roundRect(context, plot.x, plot.y, plot.width, plot.height, 6);
  context.fillStyle = theme.ground;
  context.fill();
  const sent = clients.filter(({ update }) => update).sort((a, b) => a.poisoning - b.poisoning);
  const middle = [plot.x + plot.width / 2, plot.y + plot.height / 2];
  if (!sent.length)
    return void caption(context, last.round ? t("masked") : t("none yet"), ...middle, theme, {
      colour: theme.ink3,
      align: "center",
      room: plot.width - 4,
    });
  const pen = new CanvasPen(context, theme);
  const { origin, reach } = fanOf([...sent.map(({ update }) => update), ...(step ? [step] : [])], {
    x: plot.x + 10,
    y: plot.y + 8,
    width: plot.width - 20,
    height: plot.height - 16,
  });
  const drawUpdate = (client, width, alpha) =>
    drawArrow(pen, origin, reach(client.update), updateColour(client, theme), width, {
      dashed: !client.update.kept,
      alpha,
    });
  const pointed = sent.filter(({ node }) => marked.includes(node.id));
  for (const client of sent)
    drawUpdate(client, client.poisoning ? 2.2 : 1.5, pointed.length ? 0.25 : 0.8);
  if (step) drawArrow(pen, origin, reach(step), theme.ink, plot.roomy ? 4.5 : 3);
  for (const client of pointed) drawUpdate(client, 3, 1);
  return drawDirectionsKey(
    pen,
    plot,
    sent.some(({ poisoning }) => poisoning),
  );
}

function drawDirectionsKey(pen, plot, hasAttackers) {
  const { context, theme } = pen;
  const y = plot.y + plot.height + 11;
  let { x } = plot;
  for (const [word, colour, width] of [
    [t("server"), theme.ink, 3],
    hasAttackers && [t("attacker"), theme.failed, 2],
    [t("client"), theme.ok, 1.5],
  ].filter(Boolean)) {
    if (!fits(context, word, theme, { size: 11, room: plot.x + plot.width - x - 17 })) return;
    drawArrow(pen, [x, y], [14, 0], colour, width);
    x += 24 + caption(context, word, x + 17, y, theme, { size: 11, colour: theme.ink2 });
  }
}
