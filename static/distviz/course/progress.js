// A learner's progress in the course. The server keeps it; on the static site, and for visitors who may store nothing, the browser does.

import { Refusal, ask } from "../lib/rest.js";

const KEY = "distviz.course";

let inBrowser = false;

/** The progress, as {answers: {concept: choice}, scenarios, challenges}. `onServer`: what the server has, or null to use the browser's. */
export function openProgress(onServer) {
  inBrowser = !onServer;
  return onServer ?? stored();
}

/** Resolves to the progress as it is now, or to false if the server does not respond. */
export async function loadProgress() {
  return inBrowser ? stored() : ask("GET", "/api/course/progress/").catch(refused);
}

/** Records a choice, unless the question was answered before. Resolves to whether it was stored. */
export function recordAnswer(concept, choice) {
  if (!inBrowser) return send("POST", "/api/course/answers/", { concept, choice });
  const progress = stored();
  return store({ ...progress, answers: { [concept]: choice, ...progress.answers } });
}

/** Records that the story of the built-in scenario `key` was finished. Resolves to whether it was stored. */
export function finishScenario(key) {
  if (!inBrowser) return send("POST", "/api/course/scenarios/", { scenario: key });
  const progress = stored();
  return store({ ...progress, scenarios: [...new Set([...progress.scenarios, key])] });
}

/** Deletes the answers and finished stories. Resolves to whether that worked. */
export function resetProgress() {
  return inBrowser ? store({}) : send("DELETE", "/api/course/progress/");
}

function send(...request) {
  return ask(...request).then(() => true, refused);
}

function refused(error) {
  if (error instanceof Refusal) return false;
  throw error;
}

function stored() {
  let found = null;
  try {
    found = JSON.parse(localStorage.getItem(KEY));
  } catch {
    // Storage is blocked or holds something else: start afresh.
  }
  return { answers: { ...found?.answers }, scenarios: Array.isArray(found?.scenarios) ? found.scenarios : [], challenges: [] };
}

async function store(progress) {
  try {
    localStorage.setItem(KEY, JSON.stringify(progress));
    return true;
  } catch {
    return false;
  }
}
