// Describes what the page sends and saves.

import { clip, stable } from "./text.js";

const FILE_LINES = 8;
const lastSent = new Map();

/**
 * The values in a request body (JSON, text or form fields) that differ from the previous body
 * sent to `target`.
 */
export function describeBody(target, body) {
  if (!body) return [];
  const before = lastSent.get(target) ?? new Map();
  const now = new Map(flatten(parse(body), ""));
  lastSent.set(target, now);
  const changed = [...now].filter(([path, value]) => before.get(path) !== value);
  const removed = [...before.keys()].filter((path) => !now.has(path));
  const lines = changed.map(([path, value]) => `${path || "body"} = ${value}`);
  return removed.length ? [...lines, `without ${removed.join(", ")}`] : lines;
}

/**
 * Of an SVG image, the first element with each set of attributes; of any other text,
 * the first lines.
 */
export function describeFile(text) {
  if (text.includes("<svg")) {
    const groups = Map.groupBy(text.match(/<\w[^<]*/g), (element) =>
      element.replace(/"[^"]*"|>.*/gs, ""),
    );
    return [...groups.values()].map(
      (elements) => `${elements.length} like ${elements[0].replace(/ font-family="[^"]*"/, "")}`,
    );
  }
  const lines = text.trim().split("\n");
  return lines.length > FILE_LINES
    ? [...lines.slice(0, FILE_LINES), `and ${lines.length - FILE_LINES} more lines`]
    : lines;
}

function parse(body) {
  if (Array.isArray(body)) {
    const fields = [...Map.groupBy(body, ([name]) => name)];
    return Object.fromEntries(
      fields.map(([name, pairs]) => [
        name,
        pairs.length > 1 ? pairs.map(([, value]) => value) : parse(pairs[0][1]),
      ]),
    );
  }
  try {
    return JSON.parse(body);
  } catch {
    return body;
  }
}

/** Pairs of a path and a JSON text that fits on a line. */
function flatten(value, path) {
  const text = stable(JSON.stringify(value));
  if (text.length <= 140 || typeof value !== "object") return [[path, clip(text, 140)]];
  return Object.entries(value).flatMap(([key, part]) =>
    flatten(part, path ? `${path}.${key}` : key),
  );
}
