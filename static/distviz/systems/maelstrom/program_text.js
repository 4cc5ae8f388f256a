// A program's values as text.
// They are shown as the JSON that it wrote, and are never translated or interpreted.

import { number } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";

const LINE_LENGTH = 36;

/** `value` as JSON on one line. */
export function jsonLine(value) {
  if (Array.isArray(value)) return `[${value.map(jsonLine).join(", ")}]`;
  if (value === null || typeof value !== "object") return JSON.stringify(value ?? null);
  return `{${Object.entries(value)
    .map(([key, item]) => `${JSON.stringify(key)}: ${jsonLine(item)}`)
    .join(", ")}}`;
}

/** `value` as indented JSON. Short values and lists of scalars stay on one line. */
export function jsonBlock(value, indent = "") {
  const line = jsonLine(value);
  const isList = Array.isArray(value);
  if (
    line.length <= LINE_LENGTH ||
    typeof value !== "object" ||
    (isList && value.every((item) => item === null || typeof item !== "object"))
  ) {
    return line;
  }
  const inner = `${indent}  `;
  const items = Object.entries(value).map(
    ([key, item]) => `${inner}${isList ? "" : `${JSON.stringify(key)}: `}${jsonBlock(item, inner)}`,
  );
  return `${isList ? "[" : "{"}\n${items.join(",\n")}\n${indent}${isList ? "]" : "}"}`;
}

/** A string as it is, and any other value as JSON. */
export function plainText(value) {
  return typeof value === "string" ? value : jsonLine(value);
}

/**
 * The text of a check, warning or violation: `said` if the server has translated it.
 * A value may be a sentence itself.
 */
export function sentenceText({ said, template, values }) {
  return (
    said ??
    template.replace(/\{(\w+)(:[^}]*)?\}/g, (placeholder, name, format) => {
      if (!Object.hasOwn(values ?? {}, name)) return placeholder;
      const value = values[name];
      if (typeof value?.template === "string") return sentenceText(value);
      return format && typeof value === "number" ? number(value, 3) : plainText(value);
    })
  );
}

/**
 * Whether a violation and a check have the same template and values.
 * The order of the values depends on how each was stored.
 */
export function isSameSentence(one, other) {
  const english = ({ template, values }) => sentenceText({ template, values });
  return one.template === other.template && english(one) === english(other);
}

/**
 * The result of reading a set, with consecutive integers as ranges, so that gaps stand out: "5
 * elements: 0–3, 7".
 */
export function setText(elements, maxRanges = Infinity) {
  if (!elements.length) return t("no elements");
  const ranges = [];
  for (const element of Float64Array.from(elements.filter(Number.isInteger)).sort()) {
    if (ranges.at(-1)?.[1] === element - 1) ranges.at(-1)[1] = element;
    else ranges.push([element, element]);
  }
  const others = elements.filter((element) => !Number.isInteger(element)).map(jsonLine);
  const items = [
    ...ranges.map(([first, last]) =>
      first === last ? `${first}` : `${first}${last === first + 1 ? ", " : "–"}${last}`,
    ),
    ...others,
  ];
  const shown =
    items.length > maxRanges ? [...items.slice(0, maxRanges - 1), "…", items.at(-1)] : items;
  return tn("{count} element: {elements}", "{count} elements: {elements}", elements.length, {
    count: number(elements.length),
    elements: shown.join(", "),
  });
}
