// Draws a replica's log on an offset axis. A short log has a cell for every record.
// In a longer one the axis is broken: older records to scale, then cells for the latest ones.

import { t } from "../../../lib/text.js";
import { hueColour } from "../../../marks/hue.js";

const BREAK = 12; // px
const HISTORY = 0.4; // of the width
export const HISTORY_ALPHA = 0.35;

/**
 * The offset axis that all replicas of a partition share. `cell`: the width of a record in px.
 * `history`: the share of the width that older records get if the axis is broken.
 *
 *   offsets:  start                      split              end
 *             | older records |  break   | a cell a record  |
 *   x:        left            historyEnd cells              right
 *
 * Returns these, `cell`, `broken` and `at(offset)`: its x. An unbroken axis has only cells, which
 * begin at `left`.
 */
export function axisOf({ copies, mark }, left, width, cell, history = HISTORY) {
  const start = Math.min(mark, ...copies.map((copy) => copy.start));
  const end = Math.max(mark, ...copies.map((copy) => copy.end));
  const right = left + width;
  const broken = end - start > Math.floor(width / cell);
  const widthAfterBreak = width * (1 - history) - BREAK;
  const cellCount = broken ? Math.max(1, Math.floor(widthAfterBreak / cell)) : end - start;
  const split = end - cellCount;
  const cells = broken ? right - cellCount * cell : left;
  const historyEnd = cells - BREAK;

  function at(offset) {
    if (offset >= split) return cells + (Math.min(offset, end) - split) * cell;
    if (!broken) return left;
    const share = Math.max(0, offset - start) / (split - start);
    return left + share * (historyEnd - left);
  }

  return { start, split, end, cell, left, cells, right, broken, at, historyEnd };
}

/** How the records of a span (replicas.js) look: {fill, alpha, stroke, dash, ink}. */
export function lookOf({ kind, epoch }, committed, theme) {
  const hue = hueColour(theme, epoch, theme.stopped);
  if (kind === "diverged")
    return { fill: theme.failedSoft, stroke: theme.failed, dash: true, ink: theme.failed };
  if (kind === "duplicate") return { fill: theme.failed, ink: theme.surface };
  if (kind === "aborted") return { fill: theme.line2, ink: theme.ink2 };
  if (!committed) return { fill: hue, alpha: 0.13, stroke: hue, dash: true, ink: hue };
  if (kind === "marker") return { fill: theme.ink, ink: theme.surface };
  if (kind === "open") return { fill: theme.surface, stroke: hue, line: 2, ink: hue };
  return { fill: hue, ink: theme.surface };
}

/**
 * Draws the spans of a replica between `y` and `y + height`.
 * `mark`: the partition's high watermark. `labelled`: whether to name epochs.
 */
export function drawLog(brush, axis, { y, height }, spans, mark, labelled) {
  for (const span of spans) {
    const cuts = [
      span.from,
      ...[mark, axis.split]
        .filter((offset) => offset > span.from && offset < span.to)
        .sort((a, b) => a - b),
      span.to,
    ];
    cuts.slice(1).forEach((to, nth) => {
      const from = cuts[nth];
      if (from === to) return;
      const look = lookOf(span, from < mark, brush.theme);
      if (from >= axis.split) drawCells(brush, axis, { y, height }, from, to, look);
      else drawHistory(brush, axis, { y, height }, { ...span, from, to }, look, labelled);
    });
  }
}

function drawCells(brush, axis, { y, height }, from, to, look) {
  const gap = axis.cell >= 14 ? 2 : 1;
  for (let offset = from; offset < to; offset += 1) {
    const box = { x: axis.at(offset) + gap / 2, y, width: axis.cell - gap, height };
    brush.box(box, { ...look, dash: look.dash && height >= 8, radius: height >= 8 ? 3 : 0 });
    if (axis.cell < 19 || height < (look.stroke ? 14 : 11)) continue;
    const digits = offset < 100 ? String(offset) : String(offset).slice(-2);
    brush.label(box.x + box.width / 2, y + height / 2, digits, {
      align: "center",
      colour: look.ink,
      size: axis.cell >= 26 ? 12 : 11,
      weight: 500,
    });
  }
}

function drawHistory(brush, axis, { y, height }, { from, to, epoch, kind }, look, labelled) {
  const x = axis.at(from);
  const width = Math.max(
    kind === "duplicate" ? 2 : 0.5,
    Math.min(axis.at(to), axis.historyEnd) - x,
  );
  const plain = kind === "record" && !look.stroke;
  brush.box(
    { x, y, width, height },
    {
      ...look,
      ...((plain || kind === "marker") && { alpha: HISTORY_ALPHA }),
      radius: width > 12 && height >= 8 ? 3 : 0,
    },
  );
  if (kind === "diverged" && height >= 14)
    brush.label(x + width / 2, y + height / 2, t("missing from the leader"), {
      align: "center",
      colour: look.ink,
      room: width - 6,
      whole: true,
    });
  if (!labelled || !plain || height < 11) return;
  const text = epoch < 0 ? t("older records") : t("epoch {epoch}", { epoch });
  brush.label(x + width / 2, y + height / 2, text, {
    align: "center",
    colour: brush.theme.ink,
    room: width - 4,
    whole: true,
  });
}
