// Keys and values of the MapReduce jobs as text.

import { number } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";

/** MAX_LINE_NUMBERS of simulator/systems/map_reduce/output.py. */
const MAX_LINE_NUMBERS = 12;

export function jobTitle(job) {
  return {
    word_count: t("Word count"),
    inverted_index: t("Inverted index"),
    sort: t("Sort"),
    grep: t("Search"),
    mean: t("Mean"),
  }[job];
}

/** A key that could be mistaken for a value is quoted. */
export function keyText(key) {
  return /^[\d\s]*$/.test(key) ? `“${key}”` : key;
}

export function recordCount(count) {
  return tn("{count} record", "{count} records", count, { count: number(count) });
}

/** A count, a mean, a list of line numbers, or the [sum, count] from which a mean is computed. */
export function valueText(job, value, most = MAX_LINE_NUMBERS) {
  if (!Array.isArray(value)) return number(value, Number.isInteger(value) ? 0 : 2);
  if (job === "mean")
    return t("sum {sum}, count {count}", {
      sum: valueText(job, value[0]),
      count: number(value[1]),
    });
  return tn("line {numbers}", "lines {numbers}", value.length, {
    numbers: listed(value.slice(0, most), value.length > most),
  });
}

/**
 * The values of a key before they are reduced, from the longest text to the shortest.
 * `group`: {values, records}.
 */
export function groupTexts(job, { values, records }) {
  const count = tn("{count} value", "{count} values", records, { count: number(records) });
  if (records === 1) return [valueText(job, values[0], 4), valueText(job, values[0], 1), count];
  const lines = Array.isArray(values[0]) && job !== "mean";
  const items = lines
    ? values.flat()
    : values.map((value) =>
        job === "mean" ? `(${valueText(job, value)})` : valueText(job, value),
      );
  const list = (length) =>
    lines ? valueText(job, items, length) : listed(items.slice(0, length), length < records);
  const complete = values.length === records ? [list(lines ? MAX_LINE_NUMBERS : records)] : [];
  return [
    ...complete,
    ...[5, 3]
      .filter((length) => length < items.length)
      .map((length) => `${list(length)} (${count})`),
    ...(lines ? [list(3), list(2)] : []),
    count,
  ];
}

/**
 * The values of a key in a map task's output, short enough for a chip. Equal records are counted.
 */
export function chipValue(job, group) {
  if (group.records > 1 && job === "word_count")
    return `${valueText(job, group.values[0])} ×${number(group.records)}`;
  return group.records === 1 ? valueText(job, group.values[0], 2) : groupTexts(job, group).at(-1);
}

/** What is wrong with an output record, or "". */
export function errorText(job, { error, expected }) {
  if (error === "wrong") return t("should be {value}", { value: valueText(job, expected) });
  return (
    { duplicate: t("duplicate"), unexpected: t("in the wrong file"), missing: t("missing") }[
      error
    ] ?? ""
  );
}

function listed(items, more) {
  return items.join(", ") + (more ? ", …" : "");
}
