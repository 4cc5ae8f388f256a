// Starts a stress test and goes to its page.

import { ask } from "../lib/rest.js";
import { visit } from "../lib/visit.js";

/** `body`: as for POST /api/stress-tests/. Throws Refusal. */
export async function startStressTest(body) {
  const { url } = await ask("POST", "/api/stress-tests/", body);
  await visit(url);
}
