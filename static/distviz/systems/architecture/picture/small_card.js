// Draws a card when the diagram is zoomed out. It works in screen coordinates, so that the name and the trouble stay legible.

import { t } from "../../../lib/text.js";
import { drawTile, frameStyle } from "./card.js";
import { attackText, figuresOf, gaugeOf, queuedOf, queuedText } from "./card_model.js";
import { errorTone, perSecond } from "./figures.js";
import { clamp } from "./geometry.js";

const WHITE = "#ffffff";
const TINY = 36; // below this height a card has only its name

/** `box`: the card on the screen. */
export function drawSmallCard(pen, card, box) {
  const style = frameStyle(card, pen.theme);
  const tiny = box.height < TINY;
  const tone = card.tone ?? (card.kind === "attacker" ? null : { bad: "bad", warn: "warn" }[errorTone(card.reading.errors)]);
  const fill = { bad: "failedSoft", warn: "unknownSoft" }[tone] ?? pen.theme.kinds[card.kind][1];
  pen.within({ alpha: card.idle ? 0.55 : 1 }, () => {
    pen.box(box, clamp(box.height / 9, 2, 8), { ...style, weight: card.tone ? 1.8 : 1, ...(tiny && card.tone !== "down" && { fill }) });
    pen.within({ x: box.x, y: box.y, alpha: card.tone === "down" ? 0.65 : 1 }, () => (tiny ? drawName(pen, card, box) : drawSummary(pen, card, box)));
  });
}

/** The badge of a small card. Where the card is too small for its name, the badge has it. */
export function drawSmallBadge(pen, { name, badge, tone, reading }, box, canvasWidth) {
  const pill = badge ?? (reading.blocked_on && box.height >= TINY ? { text: t("Blocked on {name}", { name: reading.blocked_on }), fill: "unknown" } : null);
  if (!pill || (box.height < TINY && !tone)) return;
  const shown = box.height < TINY ? { ...pill, text: `${name}: ${pill.text}` } : pill;
  const width = Math.min(pen.pillWidth(shown, 10), box.height < TINY ? 220 : box.width + 20);
  const x = width < box.width - 12 ? box.x + 6 : box.x + (box.width - width) / 2;
  const inView = box.x >= 0 && box.x + box.width <= canvasWidth;
  pen.pill(shown, inView ? clamp(x, 2, canvasWidth - width - 2) : x, box.y - (box.height < TINY ? 9 : 6), { size: 10, width });
}

function drawName(pen, { name, kind }, { width, height }) {
  if (width < 24) return;
  const size = width < 44 ? 8 : 9;
  const lines = pen.wrap(name, width - 4, { size, most: height >= 2 * size + 3 ? 2 : 1 });
  lines.forEach((line, row) => {
    pen.text(line, width / 2, height / 2 + size * (0.36 + 1.05 * (row - (lines.length - 1) / 2)), { size, least: size, colour: kind === "attacker" ? WHITE : "ink", align: "center", width: width - 3 });
  });
}

function drawSummary(pen, card, { width, height }) {
  const { name, kind } = card;
  const edge = width < 90 ? 5 : 8;
  const tile = height >= 60 ? 20 : 15;
  const withTile = pen.widthOf([[name, "", true]], 10.5) <= width - 2 * edge - tile - 3;
  const left = edge + (withTile ? tile + 3 : 0);
  const top = height >= 60 ? 7 : 3.5;
  if (withTile) drawTile(pen, kind, edge - 1, top, tile);
  pen.text(name, left, top + tile / 2 + 4, { size: width < 90 ? 11 : 12, least: 9, bold: true, colour: kind === "attacker" ? WHITE : "ink", width: width - left - edge + 2 });
  const room = height - top - tile - (kind === "attacker" ? 3 : 10);
  const rows = rowsOf(pen, card, width - 2 * edge).slice(0, Math.max(1, Math.floor(room / 12.5)));
  const step = Math.min(15, room / rows.length);
  rows.forEach((spans, row) => pen.spans(spans, edge, top + tile + step * (row + 0.5) + 4, { size: 10.5, least: 9, width: width - 2 * edge + 1 }));
  if (kind === "attacker") return;
  const { share, colour } = gaugeOf(card);
  pen.bar({ x: edge, y: height - (height >= 60 ? 10 : 7), width: width - 2 * edge, height: height >= 60 ? 4 : 3 }, [[Math.min(1, share ?? 0), colour]]);
  card.drawSmallBody?.(pen, { x: edge, y: top + tile + step * rows.length + 6, width: width - 2 * edge, height: room - step * rows.length - 10 });
}

/** Rows of spans, the most urgent first. */
function rowsOf(pen, card, width) {
  if (card.kind === "attacker") return pen.wrap(attackText(card)[0], width, { size: 10.5 }).map((line) => [[line, WHITE]]);
  const [, [p99, , p99Colour], [errors, , errorColour]] = figuresOf(card);
  const queued = queuedOf(card);
  const failing = errorTone(card.reading.errors) !== "ok";
  return [
    failing && [[t("{share} errors", { share: errors }), errorColour, true]],
    queued >= 10 && [[queuedText(queued), "unknown", true]],
    [[perSecond(card.reading.rate), "ink", true]],
    [["p99 ", "ink3"], [p99, p99Colour, true]],
  ].filter(Boolean);
}
