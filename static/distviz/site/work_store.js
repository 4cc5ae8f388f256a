// The reader's runs, comparisons and unfinished diagrams in localStorage. Each ENTRY
// (my_work/work_file.js) has a key of its own, so that tabs do not overwrite each other's work and
// damage stays in one entry.
// Nothing is evicted. Like drafts and course progress, entries are shared by all sites of an
// origin, and so survive a site's move to another folder. Every function throws DOMException if
// storage is blocked or full.

import { requestPersistence } from "../lib/persistent_storage.js";
import { FORMAT, asEntry } from "../my_work/work_file.js";

const PREFIX = "distviz.work.";
/** Earlier releases named a row after a system and a title. */
const ROW_OF_A_TITLE = /^scenario:[^:]+:/;

/** The folder of this site on its host. */
export function sitePath() {
  return new URL("..", location.href).pathname;
}

/** The address that opens an ENTRY. */
export function pageOf({ link, document, run }) {
  if (!document) return `run.html#run=${link}`;
  return run ? `run.html?diagram=${link}#run=${run}` : `draw.html?diagram=${link}`;
}

/**
 * The ENTRY with the `card` for its thumbnail, if it has one.
 * Null if there is none, or it cannot be read.
 */
export function loadEntry(link) {
  const text = localStorage.getItem(PREFIX + link);
  try {
    const stored = JSON.parse(text);
    const entry = stored?.format === FORMAT ? asEntry({ ...stored, link }) : null;
    return entry && { ...entry, card: stored.card, row: rowOf(entry, stored.card) };
  } catch {
    return null;
  }
}

/** Of the entries that shared a title, only a run and its branches have the same options. */
function rowOf({ row, link }, card) {
  if (!ROW_OF_A_TITLE.test(row)) return row;
  const text = row + (card ? JSON.stringify([card.config, card.duration_s]) : link);
  return `setup-${[...text].reduce((hash, letter) => (hash * 31 + letter.codePointAt(0)) % 2 ** 47, 0)}`;
}

export function saveEntry({ link, ...entry }) {
  localStorage.setItem(PREFIX + link, JSON.stringify({ format: FORMAT, ...entry }));
  requestPersistence();
}

/** Does nothing if another tab has deleted the entry. */
export function updateEntry(link, changes) {
  const entry = loadEntry(link);
  if (entry) saveEntry({ ...entry, ...changes });
}

export function removeEntry(link) {
  localStorage.removeItem(PREFIX + link);
}

/**
 * {entries: newest first, unreadable: {key: text} of those that are damaged or of another format}.
 */
export function allEntries() {
  const found = Object.keys(localStorage)
    .filter((key) => key.startsWith(PREFIX))
    .sort()
    .map((key) => [key, loadEntry(key.slice(PREFIX.length))]);
  return {
    entries: found
      .map(([, entry]) => entry)
      .filter(Boolean)
      .map(withRowOfRun)
      .sort((a, b) => b.touched - a.touched),
    unreadable: Object.fromEntries(
      found.filter(([, entry]) => !entry).map(([key]) => [key, localStorage.getItem(key)]),
    ),
  };
}

/** An unfinished diagram is listed with its last run. */
function withRowOfRun(entry) {
  const run = entry.run && loadEntry(entry.run);
  return run ? { ...entry, row: run.row, label: run.label || entry.label, card: run.card } : entry;
}

export function newRow() {
  return crypto.getRandomValues(new Uint32Array(2)).join("-");
}

/**
 * A later run of the same scenario is other work, so the row moves out of its way,
 * as on a server.
 */
export function renameRow(row, label) {
  const renamed = newRow();
  for (const entry of allEntries().entries)
    if (entry.row === row) saveEntry({ ...entry, label, row: renamed });
  return renamed;
}
