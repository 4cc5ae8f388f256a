// Reads the file that My work exports on an interactive site. It is untrusted input:
// {format, exported, runs: [ENTRY], diagrams?: [ENTRY], programs: [a draft of programs/drafts.js],
// progress: see course/progress.js, unreadable: {storage key: text}}

import { say } from "../controls/page_note.js";
import { Refusal } from "../lib/rest.js";
import { t } from "../lib/text.js";

export const FORMAT = "distviz-work/1";
/** The `link` of an unfinished diagram is this and a UUID. */
export const DIAGRAM = "diagram.";

/** More than a browser's storage holds, also in UTF-16. */
const MAX_BYTES = 32 * 1024 * 1024;
const MAX_ITEMS = 10000;
const MAX_TIME_MS = 8e15;
const LINK = /^[\w-]{1,100}\.[\w-]{1,100000}$/;
const TEXTS = {
  row: 300,
  category: 20,
  kind: 20,
  title: 200,
  label: 200,
  name: 500,
  headline: 1000,
  severity: 20,
  challenge: 100,
  site: 300,
};

/**
 * An ENTRY, or null: a run's or comparison's `link`, the time in ms at which it was last `touched`,
 * and TEXTS, which may be empty.
 * `row` groups entries, `label` is the reader's title for the row, and `name` tells the entry from
 * the others in it. `is_derived`: it shows a cell of a stress test, not the reader's own setup.
 * An unfinished diagram also has its `document` as drawn, and the link of its last `run` or null.
 */
export function asEntry(value) {
  if (!isLink(value?.link)) return null;
  const isDiagram = value.link.startsWith(DIAGRAM);
  if (isDiagram && !isDrawable(value.document)) return null;
  const texts = Object.fromEntries(
    Object.entries(TEXTS).map(([name, length]) => [
      name,
      typeof value[name] === "string" ? value[name].slice(0, length) : "",
    ]),
  );
  return {
    ...texts,
    row: texts.row || value.link.slice(-20),
    title: texts.title || t("Untitled"),
    touched: asTime(value.touched),
    ...(value.is_derived === true && { is_derived: true }),
    ...(isDiagram && { document: value.document, run: isLink(value.run) ? value.run : null }),
    link: value.link,
  };
}

function isLink(value) {
  return typeof value === "string" && LINK.test(value);
}

/** Whether a canvas can show `document`. Any setting may be invalid. */
function isDrawable(document) {
  const isListWith = (list, key) =>
    Array.isArray(list) && list.every((item) => typeof item?.[key] === "string");
  const isPoint = (point) => listOf(point).length === 2 && point.every(Number.isFinite);
  return (
    typeof document?.title === "string" &&
    isListWith(document.config?.parts, "name") &&
    isListWith(document.config.parts, "kind") &&
    isListWith(document.actions, "kind") &&
    Object.values(objectOf(document.positions)).every(isPoint)
  );
}

/** A time in ms that Date accepts. */
export function asTime(value) {
  return Number.isFinite(value) && Math.abs(value) < MAX_TIME_MS ? value : 0;
}

/** The valid part of a course progress. */
export function asProgress(value) {
  const keys = (list) => listOf(list).filter((key) => typeof key === "string");
  const answers = Object.entries(objectOf(value?.answers)).filter(
    ([, choice]) => typeof choice === "string",
  );
  return {
    answers: Object.fromEntries(answers),
    scenarios: keys(value?.scenarios),
    challenges: keys(value?.challenges),
  };
}

export function fullName({ label, title, name }) {
  return [label || title, name].filter(Boolean).join(" · ");
}

/**
 * Resolves to {runs and diagrams: oldest first, programs, progress, notes: what cannot be read}, or
 * to null if `file` is of another kind. Throws Refusal.
 */
export async function readWork(file) {
  const text = file.size > MAX_BYTES ? "" : decoded(new Uint8Array(await file.arrayBuffer()));
  if (!/"format"\s*:\s*"distviz-work\\?\//.test(text)) return null;
  let work;
  try {
    work = JSON.parse(text);
  } catch {
    throw new Refusal(t("{name} is incomplete or damaged. Export it again.", { name: file.name }));
  }
  if (work.format !== FORMAT)
    throw new Refusal(t("{name} was exported by a newer version of distviz.", { name: file.name }));
  const count = [work.runs, work.diagrams, work.programs].flatMap(listOf).length;
  if (!Array.isArray(work.runs) || count > MAX_ITEMS)
    throw new Refusal(t("{name} is incomplete or damaged. Export it again.", { name: file.name }));
  const entries = [...work.runs, ...listOf(work.diagrams)]
    .map(asEntry)
    .filter(Boolean)
    .sort((a, b) => a.touched - b.touched);
  const programs = listOf(work.programs).filter(isProgram);
  const damaged =
    count - entries.length - programs.length + Object.keys(objectOf(work.unreadable)).length;
  const notes = damaged
    ? [t("Damaged entries that were not imported: {count}.", { count: damaged })]
    : [];
  const runs = entries.filter(({ document }) => !document);
  const diagrams = entries.filter(({ document }) => document);
  return { runs, diagrams, programs, progress: asProgress(work.progress), notes };
}

/** Shows the result of an import above the page. */
export function showReport(summary, notes) {
  say(summary, notes.length ? "warning" : "info");
  const list = Object.assign(document.createElement("ul"), { className: "work-notes" });
  list.append(
    ...notes.map((textContent) => Object.assign(document.createElement("li"), { textContent })),
  );
  if (notes.length) document.querySelector("ul.messages > li").append(list);
}

export function notImported(name, reason) {
  return t("“{name}” was not imported. {reason}", { name, reason });
}

/** Windows tools add a byte order mark, or save UTF-16. */
function decoded(bytes) {
  const [first, second] = bytes;
  return new TextDecoder(
    first === 0xff || second === 0
      ? "utf-16le"
      : first === 0xfe || first === 0
        ? "utf-16be"
        : "utf-8",
  ).decode(bytes);
}

function isProgram(value) {
  return (
    ["exercise", "title", "source"].every((name) => typeof value?.[name] === "string") &&
    /^[\w-]{1,100}$/.test(value.exercise)
  );
}

function listOf(value) {
  return Array.isArray(value) ? value : [];
}

function objectOf(value) {
  return typeof value === "object" && !Array.isArray(value) ? { ...value } : {};
}
