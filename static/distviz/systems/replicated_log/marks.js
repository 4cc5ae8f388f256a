// Draws partitions, one row each: the replicas, the records in the hue of their leader epoch (solid up to the high watermark), each
// consumer's position, and the consumer lag.

import { fitText, roundRect, textWidth } from "../../lib/canvas.js";
import { number } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { hueColour } from "../../marks/hue.js";
import { queueHeap } from "../../marks/queue.js";

const CHIP = 18;
const APART = 7; // minimum width in px for drawing records separately
const HIGH_LAG = 1000; // a consumer lag from which it is highlighted
const READER = 22; // px for a consumer's triangle and number

/** Draws `partitions` (partitions.js) into `area` (layout.js). `step`: px per record; `left`: the number of partitions not shown. */
export function drawPartitions(context, area, partitions, { step, left }, theme) {
  context.clearRect(area.x - 8, area.y - 2, area.width + 16, area.height + 4);
  context.textBaseline = "middle";
  partitions.forEach((partition, nth) => {
    const y = area.y + nth * area.row;
    drawName(context, area, y, partition, theme);
    partition.replicas.forEach((broker, index) => drawReplica(context, area.x + area.label + (index + 0.5) * CHIP, y + area.row / 2, broker, partition, theme));
    drawRecords(context, { x: area.x + area.label + area.chips, y: y + 3, width: area.records, height: area.row - 8 }, partition, step, theme);
    drawLag(context, { x: area.x + area.width - area.heap + 8, y: y + 3, width: area.heap - 8, height: area.row - 8 }, partition, theme);
  });
  drawLegend(context, area, left, theme);
}

function drawName(context, { x, row, label }, y, { name, leader }, theme) {
  context.textAlign = "left";
  context.font = `600 ${Math.max(11, Math.min(15, row * 0.45))}px ${theme.font}`;
  context.fillStyle = leader === null ? theme.failed : theme.ink;
  context.fillText(fitText(context, name, label - 4), x, y + row / 2);
}

/** The leader is filled, an ISR member has a solid outline and an eligible leader replica a dashed one. Others are struck out. */
function drawReplica(context, x, y, broker, { leader, epoch, isr, elr }, theme) {
  const leads = broker === leader;
  const inSync = isr.includes(broker);
  const eligible = elr.includes(broker);
  context.beginPath();
  context.arc(x, y, 7.5, 0, 2 * Math.PI);
  if (leads) {
    context.fillStyle = hueColour(theme, epoch);
    context.fill();
  }
  context.strokeStyle = inSync ? hueColour(theme, epoch) : eligible ? theme.unknown : theme.stopped;
  context.lineWidth = inSync ? 2 : 1.5;
  if (eligible) context.setLineDash([3, 2.5]);
  context.stroke();
  context.setLineDash([]);
  context.font = `700 11px ${theme.font}`;
  context.textAlign = "center";
  context.fillStyle = leads ? theme.ground : inSync || eligible ? theme.ink : theme.ink3;
  context.fillText(String(broker), x, y + 0.5);
  if (inSync || eligible) return;
  context.beginPath();
  context.moveTo(x - 6, y + 6);
  context.lineTo(x + 6, y - 6);
  context.stroke();
}

function drawRecords(context, box, { batches, start, end, mark, readers }, step, theme) {
  const { x, y, width, height } = box;
  const at = (offset) => x + Math.max(0, Math.min(width, (offset - start) * step));
  roundRect(context, x, y, width, height, 3);
  context.fillStyle = theme.sunken;
  context.fill();
  for (const { base, records, epoch, kind } of batches) {
    context.fillStyle = kind === "commit" || kind === "abort" ? theme.ink2 : hueColour(theme, epoch);
    const each = step >= APART ? 1 : records;
    for (let offset = base; offset < base + records; offset += each) {
      context.globalAlpha = offset < mark ? 1 : 0.3;
      context.fillRect(at(offset), y, Math.max(0.5, at(offset + each) - at(offset) - (step * each >= 3 ? 1 : 0)), height);
    }
  }
  context.globalAlpha = 1;
  if (start > 0) drawOffset(context, x + (readers.some((reader) => at(reader.at) < x + READER) ? READER : 3), y + height / 2, start, theme);
  if (end > start) drawHighWatermark(context, at(mark), y, height, theme);
  for (const reader of readers) drawConsumer(context, at(reader.at), y + height, reader, theme);
}

/** The high watermark, as a line that extends above and below the row. */
function drawHighWatermark(context, x, y, height, theme) {
  context.fillStyle = theme.ink;
  context.fillRect(x - 1, y - 3, 2.5, height + 5);
}

function drawConsumer(context, x, y, { number: reader }, theme) {
  context.beginPath();
  context.moveTo(x, y - 6);
  context.lineTo(x - 6, y + 4);
  context.lineTo(x + 6, y + 4);
  context.closePath();
  context.fillStyle = theme.accent;
  context.strokeStyle = theme.ground;
  context.lineWidth = 1.5;
  context.stroke();
  context.fill();
  context.font = `700 11px ${theme.font}`;
  context.textAlign = "left";
  context.lineWidth = 3; // a halo, for legibility over records
  context.strokeText(String(reader), x + 8, y - 1);
  context.fillStyle = theme.ink;
  context.fillText(String(reader), x + 8, y - 1);
}

/** The offset of the first record shown, if it is not 0. */
function drawOffset(context, x, y, start, theme) {
  const text = `… ${number(start)}`;
  context.font = `600 11px ${theme.font}`;
  context.textAlign = "left";
  context.fillStyle = theme.sunken;
  roundRect(context, x - 1, y - 7, textWidth(context, text) + 6, 14, 3);
  context.fill();
  context.fillStyle = theme.ink2;
  context.fillText(text, x + 2, y + 0.5);
}

function drawLag(context, box, { readers, lags = readers, lag }, theme) {
  if (!lags.length) return;
  context.font = `600 12px ${theme.font}`;
  const text = number(lag);
  const room = textWidth(context, text) + 6;
  context.textAlign = "right";
  context.fillStyle = lag >= HIGH_LAG ? theme.failed : theme.ink2;
  context.fillText(text, box.x + box.width, box.y + box.height / 2);
  if (box.width - room > 12) queueHeap(context, { ...box, width: box.width - room }, lag, lag >= HIGH_LAG, theme);
}

function drawLegend(context, { x, y, width, height, foot }, left, theme) {
  if (foot < 16) return;
  context.font = `400 11px ${theme.font}`;
  context.textAlign = "left";
  context.fillStyle = theme.ink3;
  const signs = t("Filled: leader; solid ring: ISR; dashed: ELR. Line: high watermark. Triangle: consumer. Stacked dots: consumer lag.");
  const text = left ? `${t("Partitions not shown: {count}.", { count: number(left) })} ${signs}` : signs;
  context.fillText(fitText(context, text, width), x, y + height - 7);
}

/** The tooltip of a partition. */
export function partitionText({ name, leader, epoch, isr, elr, end, mark, lag }) {
  const values = { name, leader, epoch: number(epoch), isr: isr.join(t(", ")) || t("none"), elr: elr.join(t(", ")), end: number(end), mark: number(mark), lag: number(lag) };
  const parts = [
    leader === null ? t("{name}: no leader", values) : t("{name}: leader is broker {leader}, epoch {epoch}", values), t("ISR: {isr}", values),
    elr.length && t("ELR: {elr}", values), t("log end offset {end}, high watermark {mark}", values), lag > 0 && t("consumer lag {lag}", values),
  ];
  return parts.filter(Boolean).join(t("; "));
}
