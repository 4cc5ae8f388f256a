// What the setup form hands to the form of a comparison or an experiment, and the edits that come
// back. The receiver's address names the sender's draft, so it never gets another form's document.

import { findRecord, putRecord, removeRecord } from "./tab_records.js";

const HANDED_OVER = "distviz-handed-over";
const HANDED_BACK = "distviz-handed-back";

/**
 * Returns the address at which the form at `url` starts from `handover`: {id: that of the sender's
 * draft, document, revision}.
 */
export function handOver(url, handover) {
  putRecord(HANDED_OVER, handover);
  const address = new URL(url, location.href);
  address.searchParams.set("draft", handover.id);
  return address.href;
}

/** What was handed to this page, if anything. */
export function findHandover() {
  return findRecord(HANDED_OVER, new URLSearchParams(location.search).get("draft"));
}

/** edits: {fields: those of the document that changed, revision}, or null if there are none. */
export function handBack(id, edits) {
  if (edits) putRecord(HANDED_BACK, { id, ...edits });
  else removeRecord(HANDED_BACK, id);
}

/** The edits that were handed back to the draft `id`, if any. They are returned only once. */
export function takeBack(id) {
  const edits = findRecord(HANDED_BACK, id);
  removeRecord(HANDED_BACK, id);
  return edits;
}
