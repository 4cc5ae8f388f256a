// A learner's progress in the course. The server keeps it; on the static site, and for visitors who
// may store nothing, the browser does.

import { requestPersistence } from "../lib/persistent_storage.js";
import { Refusal, ask } from "../lib/rest.js";

const KEY = "distviz.course";

/**
 * The choice that finishes a lesson's step without a prediction.
 * A step's key among the answers is CHAPTER/STEP.
 */
export const DONE = "_done";

let inBrowser = false;

/**
 * The progress, as {answers: {concept: choice}, scenarios, challenges}.
 * `onServer`: what the server has, or null to use the browser's.
 */
export function openProgress(onServer) {
  inBrowser = !onServer;
  const own = stored();
  if (inBrowser) return own;
  moveToServer(own, onServer);
  return {
    ...onServer,
    answers: { ...own.answers, ...onServer.answers },
    scenarios: [...new Set([...onServer.scenarios, ...own.scenarios])],
  };
}

/**
 * Sends what a visitor did before signing in.
 * The browser keeps its copy until the server has accepted or rejected every item.
 * Answers that the server has are skipped, so that a transfer that was interrupted or throttled
 * resumes on the next page.
 */
async function moveToServer({ answers, scenarios }, onServer) {
  const items = [
    ...Object.entries(answers).map(([concept, choice]) => ["answers", { concept, choice }]),
    ...scenarios.map((scenario) => ["scenarios", { scenario }]),
  ];
  for (const [path, body] of items) {
    if (Object.hasOwn(onServer.answers, body.concept)) continue;
    if (
      !(await ask("POST", `/api/course/${path}/`, body).catch(
        (error) => error.status === 400 || refused(error),
      ))
    )
      return;
  }
  if (items.length) store({});
}

/** Resolves to the progress as it is now, or to false if the server does not respond. */
export async function loadProgress() {
  return inBrowser ? stored() : ask("GET", "/api/course/progress/").catch(refused);
}

/**
 * Adds the progress of another browser to this one's, whose own answers stay.
 * Resolves to whether it was stored.
 */
export function mergeProgress(other) {
  const own = stored();
  const both = (name) => [...new Set([...own[name], ...other[name]])];
  return store({
    answers: { ...other.answers, ...own.answers },
    scenarios: both("scenarios"),
    challenges: both("challenges"),
  });
}

/** Records a choice, unless the question was answered before. Resolves to whether it was stored. */
export function recordAnswer(concept, choice) {
  if (!inBrowser) return send("POST", "/api/course/answers/", { concept, choice });
  const progress = stored();
  return store({ ...progress, answers: { [concept]: choice, ...progress.answers } });
}

/**
 * Records that the story of the built-in scenario `key` was finished.
 * Resolves to whether it was stored.
 */
export function finishScenario(key) {
  if (!inBrowser) return send("POST", "/api/course/scenarios/", { scenario: key });
  const progress = stored();
  return store({ ...progress, scenarios: [...new Set([...progress.scenarios, key])] });
}

/**
 * Records a challenge that was solved without a server, which keeps its own verdicts.
 * Resolves to whether it was stored.
 */
export function recordSolved(key) {
  const progress = stored();
  return store({ ...progress, challenges: [...new Set([...progress.challenges, key])] });
}

/** Whether `recordSolved` has stored this challenge. */
export function isSolved(key) {
  return stored().challenges.includes(key);
}

/** Deletes the answers and finished stories. Resolves to whether that worked. */
export function resetProgress() {
  const { challenges } = stored();
  const cleared = store(challenges.length ? { challenges } : {});
  return inBrowser ? cleared : send("DELETE", "/api/course/progress/");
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
  const list = (keys) => (Array.isArray(keys) ? keys : []);
  return {
    answers: { ...found?.answers },
    scenarios: list(found?.scenarios),
    challenges: list(found?.challenges),
  };
}

async function store(progress) {
  try {
    localStorage.setItem(KEY, JSON.stringify(progress));
    if (progress.answers) requestPersistence(); // not after a reset or a move to the server
    return true;
  } catch {
    return false;
  }
}
