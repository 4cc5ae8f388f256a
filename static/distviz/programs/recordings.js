// The latest recordings of the reader's programs, in IndexedDB.
// A run's link only names its recording, so the stage gets it from here.

import { Refusal, ask, backend } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { linkTo } from "./code_link.js";

const KEPT = 5;
const STORE = "recordings";

/**
 * Resolves to whether it was stored.
 * `request` is the body for /api/programs/, and `program` a PROGRAM (code_link.js).
 */
export async function keepRecording({ run, exercise, program, request }) {
  return (
    null !==
    (await transact("readwrite", (store) => {
      store.put({ run, exercise, program, request, saved_at: Date.now() });
      const keys = store.index("saved_at").getAllKeys();
      keys.onsuccess = () =>
        keys.result
          .filter((key) => key !== run)
          .slice(0, 1 - KEPT)
          .forEach((key) => store.delete(key));
      return keys;
    }))
  );
}

/**
 * Gives the engine the recording of the run with this id.
 * Throws Refusal if the browser does not have it.
 */
export async function restoreRecording(run) {
  const stored = await find(run);
  if (!stored) {
    throw new Refusal(
      t(
        "This browser does not have the recording of this program: it keeps only its own last {count}. Run the program again on the exercise's page, or ask its author for a link to the code.",
        { count: KEPT },
      ),
    );
  }
  const send = () => ask("POST", "/api/programs/", stored.request);
  await send();
  // a restarted engine has lost it
  backend.local.listeners.add(({ is }) => is === "ready" && send().catch(() => {}));
}

/**
 * The link to the code and settings that made the run, or null if they are no longer stored or too
 * long for a link.
 */
export async function programLink(run) {
  const stored = await find(run);
  return stored
    ? linkTo(`concept-${stored.exercise}.html`, stored.program).catch(() => null)
    : null;
}

function find(run) {
  return transact("readonly", (store) => store.get(run));
}

/** The result of the request that `use` returns, or null if storage is blocked or full. */
async function transact(mode, use) {
  let database;
  try {
    const opening = indexedDB.open("distviz-programs", 1);
    opening.onupgradeneeded = () =>
      opening.result
        .createObjectStore(STORE, { keyPath: "run" })
        .createIndex("saved_at", "saved_at");
    await new Promise((onsuccess, onerror) => Object.assign(opening, { onsuccess, onerror }));
    database = opening.result;
    const transaction = database.transaction(STORE, mode);
    const request = use(transaction.objectStore(STORE));
    await new Promise((oncomplete, onabort) => Object.assign(transaction, { oncomplete, onabort }));
    return request.result;
  } catch {
    return null;
  } finally {
    database?.close();
  }
}
