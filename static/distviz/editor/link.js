// A configuration in a URL's fragment, which no server receives: `#config=<packed JSON>`.
// It has {base, files, conditions}; `files` only those that differ. A link is untrusted input.

import { packJson, unpackJson } from "../lib/packed_json.js";

const FORMAT = "distviz-config/1";
const MAX_LINK = 100_000;
const MAX_JSON_BYTES = 4 << 20;

/** Resolves to the URL, or to null if it would be too long. */
export async function writeLink({ base, files, conditions }) {
  const edited = Object.entries(files).filter(([path, text]) => text !== base[path]);
  const value = { format: FORMAT, base, files: Object.fromEntries(edited), conditions };
  const text = await packJson(value, MAX_JSON_BYTES);
  if (text === null || text.length > MAX_LINK) return null;
  return `${location.origin}${location.pathname}#config=${text}`;
}

export function hasLink() {
  return location.hash.startsWith("#config=");
}

/** Resolves to {base, files, conditions} of the page's URL, or to null if it is damaged. */
export async function readLink() {
  const [, text] = location.hash.match(/^#config=([\w-]*)/);
  if (text.length > MAX_LINK) return null;
  const value = await unpackJson(text, MAX_JSON_BYTES).catch(() => null);
  const { format, base, files, conditions } = value ?? {};
  if (format !== FORMAT || !isFiles(base) || !isFiles(files) || !isObject(conditions)) return null;
  return { base, files: { ...base, ...files }, conditions: pickShared(conditions) };
}

/** The conditions that the page shows, and so the only ones that a link may carry. */
export function pickShared({ objective, traffic }) {
  const pickNumbers = (value, keys) =>
    Object.fromEntries(
      keys.filter((key) => Number.isFinite(value[key])).map((key) => [key, value[key]]),
    );
  return {
    ...(isObject(objective) && {
      objective: pickNumbers(objective, ["percentile", "below_ms", "failure_share"]),
    }),
    ...(isObject(traffic) && {
      traffic: pickNumbers(traffic, ["rate_per_s", "service_ms", "workers"]),
    }),
  };
}

function isFiles(value) {
  return (
    isObject(value) &&
    Object.entries(value).every(([path, text]) => path && typeof text === "string")
  );
}

function isObject(value) {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
