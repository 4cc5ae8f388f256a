// Keeps a diagram in My work while the link of its run does not hold all of it.
// It takes the server's place for workbench/saved_diagram.js.

import { Refusal } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { DIAGRAM } from "../my_work/work_file.js";
import {
  allEntries,
  loadEntry,
  newRow,
  pageOf,
  removeEntry,
  saveEntry,
  sitePath,
} from "./work_store.js";

/** What SavedDiagram is given on the page of the run `id`, which is null for an empty workbench. */
export function openDiagram(id) {
  let entry = findEntry(id);
  const put = (shown, isInLink) => {
    try {
      entry = replaceEntry(entry, shown, isInLink);
    } catch (error) {
      if (!(error instanceof DOMException)) throw error;
      throw new Refusal(t("This browser's storage is full or blocked."));
    }
    return describe(entry);
  };
  return { ...describe(entry), document: entry?.document, put };
}

function describe(entry) {
  return entry ? { version: "latest", url: pageOf(entry) } : { version: "none" };
}

/** The ENTRY that the address names, or else the newest one that was drawn with the run `id`. */
function findEntry(id) {
  const named = new URLSearchParams(location.search).get("diagram");
  try {
    const diagrams = allEntries().entries.filter(({ document, run }) => document && run === id);
    return diagrams.find(({ link }) => link === named) ?? (id && diagrams[0]);
  } catch (error) {
    if (!(error instanceof DOMException)) throw error;
    return null; // storage is blocked
  }
}

/**
 * Returns the new ENTRY, or null if none is needed.
 * Each version has a key of its own, so neither another tab nor an import overwrites one.
 */
function replaceEntry(before, { document, run }, isInLink) {
  const isNeeded = document.config.parts.length > 0 && !isInLink;
  const { row, label } = (before && loadEntry(before.link)) ?? { row: newRow() };
  const entry = {
    link: DIAGRAM + newUuid(),
    category: "diagram",
    kind: "diagram",
    title: document.title,
    touched: Date.now(),
    site: sitePath(),
    row,
    label,
    run,
    document,
  };
  if (isNeeded) saveEntry(entry);
  if (before) removeEntry(before.link);
  return isNeeded ? entry : null;
}

/** A server imports the diagram under this id. `crypto.randomUUID` would need HTTPS. */
function newUuid() {
  const digits = crypto.getRandomValues(new Uint8Array(32)).values();
  const nextDigit = () => (digits.next().value % 16).toString(16);
  return "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replaceAll("x", nextDigit);
}
