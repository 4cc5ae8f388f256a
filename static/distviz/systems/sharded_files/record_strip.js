// Draws the records of a GFS chunk in the slot of a chunkserver that has a replica of it.

import { roundRect, textWidth } from "../../lib/canvas.js";
import { number } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";

const CELL = { least: 17, most: 28 };
const CAPTION = 15;

/**
 * Splits the contents of a slot into {blocks, records}: one above the other, or side by side.
 * `records` is null without room.
 */
export function splitArea(area) {
  const { x, y, width, height } = area;
  if (height >= 62)
    return {
      blocks: { ...area, height: height - 44 },
      records: { ...area, y: y + height - 44, height: 42 },
    };
  if (height < 13 || width < 125) return { blocks: area, records: null };
  const left = Math.max(36, width * 0.25);
  return {
    blocks: { ...area, width: left - 3 },
    records: { x: x + left, y, width: width - left, height: Math.min(42, height) },
  };
}

/**
 * `records`: a row of `alignedRecords`, of which the last ones that fit are drawn.
 * `duplicates`: in the whole replica.
 */
export function drawRecords(
  context,
  { x, y, width, height },
  { handle, records, duplicates },
  theme,
) {
  const shown = records.slice(-Math.floor(width / CELL.least));
  const step = Math.min(CELL.most, width / shown.length);
  const captioned = height >= CAPTION + 14;
  const cell = {
    y: y + (captioned ? CAPTION : 0),
    width: step - 2,
    height: Math.min(24, height - (captioned ? CAPTION : 0)),
  };
  shown.forEach((record, nth) =>
    drawRecord(context, { ...cell, x: x + nth * step }, record, theme),
  );
  if (!captioned) return;
  const values = { chunk: handle, count: number(duplicates) };
  const texts = duplicates
    ? [
        tn(
          "chunk {chunk}: {count} duplicate record",
          "chunk {chunk}: {count} duplicate records",
          duplicates,
          values,
        ),
        tn("{count} duplicate", "{count} duplicates", duplicates, values),
      ]
    : [t("records of chunk {chunk}", values), t("chunk {chunk}", values)];
  Object.assign(context, {
    font: `${duplicates ? 600 : 400} 11px ${theme.font}`,
    fillStyle: duplicates ? theme.failed : theme.ink2,
    textAlign: "left",
  });
  context.fillText(texts.find((text) => textWidth(context, text) <= width) ?? "", x, y + 6.5);
}

/**
 * One record, in a slot or in the legend.
 * Without `record`, the gap that a failed append has left in this replica.
 */
export function drawRecord(context, { x, y, width, height }, record, theme) {
  roundRect(context, x + 0.5, y + 0.5, width - 1, height - 1, 2);
  if (record)
    Object.assign(context, { fillStyle: record.duplicate ? theme.failed : theme.ink2 }).fill();
  else {
    Object.assign(context, { strokeStyle: theme.ink3, lineWidth: 1 }).setLineDash([2, 2]);
    context.stroke();
    context.setLineDash([]);
  }
  Object.assign(context, {
    font: `600 11px ${theme.font}`,
    fillStyle: theme.ground,
    textAlign: "center",
    textBaseline: "middle",
  });
  if (record?.letter) context.fillText(record.letter, x + width / 2, y + height / 2 + 0.5);
  context.textAlign = "left";
}
