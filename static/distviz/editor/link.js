// A configuration in a URL's fragment, which no server receives: `#config=<packed JSON>`.
// It has the DRAFT (draft.js) without what was brought and without the log. `files` has only those
// that differ, and `encodings` those of the base. A link is untrusted input.

import { packJson, unpackJson } from "../lib/packed_json.js";
import { canShowConditions } from "./conditions.js";
import { adoptTexts } from "./draft.js";
import { hideSecrets } from "./secrets.js";
import { mapTexts, removeComments, toPlain } from "./texts.js";

const FORMAT = "distviz-config/1";
const MAX_LINK = 100_000;
const MAX_JSON_BYTES = 4 << 20;

/** The part of a DRAFT that a reader gets. */
export function selectShared({ brought: _brought, log: _log, ...draft }, hasComments = true) {
  const prepare = (texts) => (hasComments ? texts : mapTexts(texts, removeComments));
  const [base, files] = hideSecrets([draft.base, draft.files]).map(prepare);
  const { mapping: _columnsOfLog, ...conditions } = draft.conditions;
  return { ...draft, base, files, conditions };
}

/** Resolves to the URL for a DRAFT, or to null if it would be too long. */
export async function writeLink(draft, hasComments = true) {
  const { base, files, ...others } = selectShared(draft, hasComments);
  // An original that reads as it was brought keeps its form, so that the reader's patch fits it too.
  const intact = Object.entries(draft.brought).filter(
    ([path, { text }]) => toPlain(text) === base[path],
  );
  const edited = Object.entries(files).filter(([path, text]) => text !== base[path]);
  const value = {
    format: FORMAT,
    ...others,
    base: { ...base, ...mapTexts(Object.fromEntries(intact), ({ text }) => text) },
    files: Object.fromEntries(edited),
    encodings: mapTexts(Object.fromEntries(intact), ({ encoding }) => encoding),
  };
  const text = await packJson(value, MAX_JSON_BYTES);
  if (text === null || text.length > MAX_LINK) return null;
  return `${location.origin}${location.pathname}#config=${text}`;
}

export function hasLink() {
  return location.hash.startsWith("#config=");
}

/** Resolves to the DRAFT of a URL's fragment, or to null if it is damaged. */
export async function readLink(fragment = location.hash) {
  const [, text] = fragment.match(/^#config=([\w-]*)/);
  if (text.length > MAX_LINK) return null;
  const value = await unpackJson(text, MAX_JSON_BYTES).catch(() => null);
  const { format, base, files, conditions, encodings = {}, isBaseRead } = value ?? {};
  if (format !== FORMAT || ![base, files, encodings].every(isFiles)) return null;
  // The schema checks the values. A condition without a control would change the verdict unseen.
  if (!isObject(conditions) || !canShowConditions(conditions)) return null;
  const draft = { base, files: { ...base, ...files }, conditions, isBaseRead: isBaseRead === true };
  return adoptTexts(draft, new Map(Object.entries(encodings)));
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
