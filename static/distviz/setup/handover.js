// What the setup form hands to the form of a comparison or an experiment, and the edits of its
// lanes that come back.

const DOCUMENT = "distviz-draft";
const LANES = "distviz-draft-lanes";
const SENDER = "distviz-draft-sender";
const RETURNED = "distviz-draft-returned";

/** sender: {form: the key of its draft, scenario: its key, revision, hasLanes}. */
export function handOver(document, lanes, sender) {
  sessionStorage.setItem(DOCUMENT, JSON.stringify(document));
  sessionStorage.setItem(LANES, JSON.stringify(lanes));
  sessionStorage.setItem(SENDER, JSON.stringify(sender));
}

/** The form that handed its setup to this page, or null. */
export function findSender() {
  const isHandedOver = new URLSearchParams(location.search).has("draft");
  return isHandedOver ? JSON.parse(sessionStorage.getItem(SENDER)) : null;
}

/** edits: {lanes, revision, shared: the changed fields of the document}, or null if there are none. */
export function handBack(form, edits) {
  if (edits) sessionStorage.setItem(`${RETURNED}-${form}`, JSON.stringify(edits));
  else sessionStorage.removeItem(`${RETURNED}-${form}`);
}

/** The edits that were handed back to `form`, or null. They are returned only once. */
export function takeBack(form) {
  const edits = JSON.parse(sessionStorage.getItem(`${RETURNED}-${form}`));
  handBack(form, null);
  return edits;
}
