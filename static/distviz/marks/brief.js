// Abbreviates a value to the available space: in full, as a summary of each part, or as some parts
// and the count of the rest.

import { number } from "../lib/format.js";
import { t } from "../lib/text.js";
import { isBallot } from "../trace/hue.js";
import { partOf } from "./times.js";
import { fieldWords, keyWords, valueText } from "./value.js";

/**
 * The longest text for the value of the field `name` that `fits(text)` accepts, or the shortest if
 * it accepts none.
 */
export function briefText(value, name, fits) {
  const whole = valueText(value, name);
  if (fits(whole) || value === null || typeof value !== "object" || isBallot(value)) return whole;
  const parts = partsOf(value, name);
  for (let shown = parts.length; shown > 1; shown -= 1) {
    const text = firstParts(parts, shown);
    if (fits(text)) return text;
  }
  return parts.length ? firstParts(parts, 1) : whole;
}

function firstParts(parts, shown) {
  const more = parts.length - shown;
  const some = parts.slice(0, shown).join(", ");
  return more ? t("{some} and {count} more", { some, count: number(more) }) : some;
}

function partsOf(value, name) {
  if (Array.isArray(value))
    return value.map((item) =>
      isRecord(item) ? summarise(item) || valueText(item, name) : valueText(item, name),
    );
  if (typeof value.f === "string") return [operation(value)];
  return Object.entries(value)
    .filter(([, item]) => item !== null)
    .map(([key, item]) => {
      const text = isRecord(item)
        ? summarise(item)
        : item === true
          ? ""
          : valueText(item, partOf(name, key));
      return `${keyWords(key)} ${text}`.trim();
    });
}

function isRecord(value) {
  return value !== null && typeof value === "object" && !Array.isArray(value);
}

/** A client operation, such as "write x 3". */
function operation({ f, key, value }) {
  return [fieldWords(f), key, value]
    .filter((part) => part !== null && part !== undefined)
    .map((part) => valueText(part))
    .join(" ");
}

/** Summarises a record by its first string, such as the state of a transaction. */
function summarise(record) {
  if (typeof record.f === "string") return operation(record);
  const word = Object.values(record).find((value) => typeof value === "string" && value !== "");
  return word === undefined ? "" : keyWords(word);
}
