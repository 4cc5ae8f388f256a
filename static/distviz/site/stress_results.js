// Keeps the results of the tab's last stress test, so that Back from the stage, or the other
// language, does not compute them again.

import { ask, backend } from "../lib/rest.js";

const STORED = "distviz-stress-results";

export async function keepResults({ id }) {
  const { results } = await ask("GET", `/api/stress-tests/${id}/tasks/`);
  const text = JSON.stringify({ id, version: await getVersion(), results });
  useStorage((storage) => storage.setItem(STORED, text));
}

/** Resolves to `test` with its stored results, or as it is. */
export async function restoreResults(test) {
  const stored = JSON.parse(useStorage((storage) => storage.getItem(STORED)) ?? "null");
  if (stored?.id !== test.id || stored.version !== (await getVersion())) return test;
  return ask("PUT", `/api/stress-tests/${test.id}/tasks/`, { results: stored.results });
}

/** Of the engine's files. A newer site may compute other results. */
async function getVersion() {
  const files = await backend.local.files();
  return (await files.manifest()).version;
}

function useStorage(use) {
  try {
    return use(sessionStorage);
  } catch (error) {
    if (!(error instanceof DOMException)) throw error;
    return null; // storage is full or blocked, so the results are computed again
  }
}
