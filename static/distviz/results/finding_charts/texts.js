// The texts of a finding's chart, and how wide they are.

import { brief, percent, quantity, span, three } from "../../lib/format.js";
import { t } from "../../lib/text.js";

export const IN_SECONDS_NS = 600e9; // as in the report's sentences
const NS = { ns: 1, ms: 1e6, s: 1e9 };
const LAST_NARROW_LETTER = "\u2e7f"; // the CJK blocks follow it

/** A moment, as the report's sentences write it. */
export function timeText(ns) {
  return ns >= 1e9 && ns < IN_SECONDS_NS ? `${three(ns / 1e9)} s` : span(ns);
}

export function valueText(value, unit) {
  if (value === null || value === undefined) return t("n/a");
  if (unit === "share") return percent(value, 1);
  if (unit in NS) return value ? timeText(value * NS[unit]) : `0 ${unit}`;
  return quantity(Math.abs(value) >= 1e6 ? brief(value) : three(value), unit);
}

/** Whether `valueText` converts a value of this unit, to a percentage or another unit of time. */
export function isConverted(unit) {
  return unit === "share" || unit in NS;
}

/** `text` after the title of its lane, if there is one. */
export function withTitle(title, text) {
  return title ? t("{what}: {value}", { what: title, value: text }) : text;
}

/** An estimate for bold text of 12 px. */
export function widthOf(text) {
  return [...text].reduce((sum, letter) => sum + (letter > LAST_NARROW_LETTER ? 12 : 7.4), 0);
}

/** `text`, with an ellipsis for what does not fit into `room` pixels. */
export function shorten(text, room) {
  if (widthOf(text) <= room) return text;
  const letters = [...text];
  while (letters.length > 1 && widthOf(letters.join("")) > room - 10) letters.pop();
  return `${letters.join("")}…`;
}
