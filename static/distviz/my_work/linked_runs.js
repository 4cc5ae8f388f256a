// Has the server create the runs of a link from an interactive site.
// See simulator/web/sharing/open_link.py.

import { ask } from "../lib/rest.js";

const RETRY_MS = 1500;

/** Resolves to {url, notice} once the last branch exists. `onWait`: see `postWithRetry`. */
export async function createRuns(link, title, onWait) {
  let made = null;
  do made = await postWithRetry("/open/runs/", { link, title, after: made?.id }, onWait);
  while (made.remaining > 0);
  return made;
}

/**
 * Repeats a request that is over a rate limit or the limit on concurrent runs, and calls
 * `onWait(reason)` each time.
 */
export async function postWithRetry(url, body, onWait) {
  for (;;) {
    try {
      return await ask("POST", url, body);
    } catch (error) {
      if (error.status !== 429) throw error;
      onWait(error.message);
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }
}
