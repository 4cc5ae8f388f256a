// Takes files from another page to the editor. That page is shown in place, so the files stay in
// memory and go nowhere.

import { show } from "../lib/visit.js";

let handed = null;

/**
 * chosen: [{path, file}]. conditions: an EditRequest. url: of the editor.
 * Resolves to false if its page could not be loaded.
 */
export async function openEditor(chosen, conditions = {}, url = "/test/") {
  const answer = await fetch(url).catch(() => null);
  if (!answer?.ok) return false;
  handed = { chosen, conditions };
  await show(answer);
  return true;
}

/** {chosen, conditions} once, and otherwise null. */
export function takeHandover() {
  const taken = handed;
  handed = null;
  return taken;
}
