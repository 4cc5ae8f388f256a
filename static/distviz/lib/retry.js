// Requests that a page makes by itself, which outlast a lost connection.

import { connection, reportConnection } from "./connection_notice.js";
import { Refusal, Unreachable } from "./rest.js";

const POLL_MS = 1000;
const FIRST_WAIT_MS = 500;
const LONGEST_WAIT_MS = 8000;
const FINAL_STATUSES = [401, 403, 404];

/**
 * Settles like `request()`, which is repeated while the server is unreachable. The page shows its
 * notice meanwhile. Aborting `signal` rejects with its reason.
 */
export async function retryUntilReached(request, signal) {
  const waiter = {};
  try {
    for (let wait_ms = FIRST_WAIT_MS; ; wait_ms = Math.min(LONGEST_WAIT_MS, 2 * wait_ms)) {
      signal?.throwIfAborted();
      try {
        return await request();
      } catch (error) {
        if (!(error instanceof Unreachable)) throw error;
      }
      reportConnection(waiter, true);
      await waitForRetry(wait_ms, signal);
    }
  } finally {
    reportConnection(waiter, false);
  }
}

/**
 * Calls `refresh()` every second while `isGoing()`, and less often while it is refused.
 * Rejects with a final Refusal.
 */
export async function poll(isGoing, refresh) {
  let wait_ms = POLL_MS;
  while (isGoing()) {
    await new Promise((resolve) => setTimeout(resolve, wait_ms));
    try {
      await retryUntilReached(() => isGoing() && !document.hidden && refresh());
      wait_ms = POLL_MS;
    } catch (error) {
      if (isFinal(error)) throw error;
      wait_ms = Math.min(LONGEST_WAIT_MS, 2 * wait_ms);
    }
  }
}

/** Whether a repeated request would fail in the same way. */
export function isFinal(error) {
  return !(error instanceof Refusal) || FINAL_STATUSES.includes(error.status);
}

/** Ends early at any sign that the server is back. */
async function waitForRetry(wait_ms, signal) {
  const waiting = new AbortController();
  await new Promise((resolve) => {
    const options = { signal: waiting.signal };
    setTimeout(resolve, wait_ms);
    addEventListener("online", resolve, options);
    connection.addEventListener("back", resolve, options);
    signal?.addEventListener("abort", resolve, options);
  });
  waiting.abort();
}
