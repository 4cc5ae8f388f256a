// Records a learner's progress in the course.

import { Refusal, ask } from "../lib/rest.js";

/** Records that the story of the built-in scenario `key` was finished. Resolves to whether it was stored: a failure must not stop the stage. */
export async function finishScenario(key) {
  try {
    await ask("POST", "/api/course/scenarios/", { scenario: key });
    return true;
  } catch (error) {
    if (error instanceof Refusal) return false;
    throw error;
  }
}
