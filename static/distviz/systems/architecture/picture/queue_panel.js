// Draws a component's queue as dots, in a panel or in a section of its card; see explanations.js.

import { number } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";
import { isUnreachable, queuedOf, queuedText } from "./card_model.js";
import { drawCells, perCell } from "./cells.js";
import { durationText, emphasised, known, perSecond } from "./figures.js";
import { drawFooter, drawRow } from "./section_parts.js";

const NARROW = 200; // a panel up to this width gets shorter texts
const DOTS_FROM = 80; // a panel of less height has only text
const PITCHES = [13, 8.6, 6.5]; // px between dots, in order of preference
const NEARLY_FULL = 0.98;

/** The section: the queue's length above two rows of dots. */
export function drawShortQueue(pen, size, card) {
  const queued = queuedOf(card);
  const width = size.width - 24;
  drawFooter(pen, size, 0, "unknownSoft");
  pen.text(queuedText(card), 12, 17, { size: 13, bold: true, colour: "unknown", width });
  const grid = { columns: 23, rows: 2 };
  const dots = Math.ceil(queued / perCell(queued, grid.columns * grid.rows));
  drawCells(pen, { x: 12, y: 24, width, height: 14 }, grid, [
    [dots, { fill: "queued", round: true }],
  ]);
}

/** The panel, from top to bottom: length and limit, the wait, the dots, and their key. */
export function drawQueue(pen, size, card) {
  const { queue_limit, wait_ms, rejected } = isUnreachable(card) ? {} : card.reading;
  const queued = queuedOf(card);
  const paused = card.instances.some(({ state }) => state === "paused");
  // it does not bound calls that wait for a core or at a paused instance
  const limit = paused || queued > queue_limit ? null : queue_limit;

  const isWide = size.width > NARROW;
  const length = [[queuedText(card), "unknown", true]];
  drawRow(pen, size, 23, length, limitSpans(queued, limit, isWide), isWide ? 17 : 15);

  const style = { size: 12.5, width: size.width - 24 };
  if (known(wait_ms)) pen.spans(waitSpans(wait_ms, isWide), 12, 41, style);
  if (isUnreachable(card)) pen.text(t("lost in the network"), 12, 41, { ...style, colour: "ink2" });
  if (size.height < DOTS_FROM) return;

  const top = known(wait_ms) || isUnreachable(card) ? 51 : 34;
  const box = { x: 12, y: top, width: size.width - 24, height: size.height - top - 24 };
  const perDot = drawDots(pen, box, queued, limit);
  drawKey(pen, size, perDot, rejected);
}

function limitSpans(queued, limit, isWide) {
  if (!(limit > 0)) return [];
  const text = t("limit {count}", { count: number(limit) });
  if (queued < NEARLY_FULL * limit) return isWide ? [[text, "ink2"]] : [];
  return [
    [isWide ? `${text}: ` : "", "ink2"],
    [t("full"), "failed", true],
  ];
}

function waitSpans(wait_ms, isWide) {
  const phrase = (time) =>
    isWide ? t("Wait at the current rate: {time}", { time }) : t("wait {time}", { time });
  return emphasised(phrase, durationText(wait_ms), "ink", "ink2");
}

/**
 * Draws the queued requests and then the free places, with the largest dots at which each request
 * gets one. Returns how many requests a dot stands for, which is more if the smallest do not suffice.
 */
function drawDots(pen, box, queued, limit) {
  const grids = PITCHES.map((pitch) => ({
    columns: Math.round(box.width / pitch),
    rows: Math.floor(box.height / (1.07 * pitch)),
  }));
  const grid = grids.find(({ columns, rows }) => columns * rows >= queued) ?? grids.at(-1);
  const perDot = perCell(queued, grid.columns * grid.rows);
  const free = limit > queued ? Math.floor((limit - queued) / perDot) : 0;
  drawCells(pen, box, grid, [
    [Math.ceil(queued / perDot), { fill: "queued", round: true }],
    [free, { fill: "wireWarn", round: true }],
  ]);
  return perDot;
}

/** The rate of rejections on the right, and the key to the dots if that leaves room for it. */
function drawKey(pen, { width, height }, perDot, rejected) {
  const y = height - 9;
  const rejections = [];
  if (rejected > 0)
    rejections.push([`× ${t("{rate} rejected", { rate: perSecond(rejected) })}`, "failed", true]);
  const used = pen.spans(rejections, width - 12, y, {
    size: 11,
    align: "right",
    width: width - 24,
  });
  const text =
    perDot > 1 ? t("1 dot = {count} requests", { count: number(perDot) }) : t("1 dot = 1 request");
  const key = [[text, "ink2"]];
  if (pen.widthOf(key, 10.5) < width - 32 - used) pen.spans(key, 12, y, { size: 10.5 });
}
