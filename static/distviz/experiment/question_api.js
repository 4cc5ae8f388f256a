// The REST calls for a question about an architecture.

import { useState } from "../lib/html.js";
import { ask } from "../lib/rest.js";

export const QUESTIONS = "/api/questions/";
const FIRST_POLL_MS = 150;
const LAST_POLL_MS = 1000;

export function isGoing({ state }) {
  return state === "queued" || state === "running";
}

/**
 * Calls `show` with each new state of `question` until it is finished or no longer `wanted`.
 * Outlasts a server that is restarting.
 */
export async function follow(question, show, wanted = () => true) {
  show(question);
  for (
    let wait = FIRST_POLL_MS;
    isGoing(question) && wanted();
    wait = Math.min(LAST_POLL_MS, wait * 1.2)
  ) {
    await new Promise((done) => setTimeout(done, wait));
    try {
      question = await ask("GET", `${QUESTIONS}${question.id}/`);
      show(question);
    } catch (error) {
      if (error.field === undefined || [401, 403, 404].includes(error.status)) throw error;
      wait = LAST_POLL_MS;
    }
  }
}

/** { open(url, body): posts and goes to the page of what was created, busy, error }. */
export function useOpener() {
  const [state, setState] = useState({ busy: false, error: "" });
  async function open(url, body) {
    if (state.busy) return;
    setState({ busy: true, error: "" });
    try {
      location.assign((await ask("POST", url, body)).url);
      setState({ busy: false, error: "" }); // the browser's Back button may restore this page
    } catch (error) {
      if (error.field === undefined) throw error;
      setState({ busy: false, error: error.message });
    }
  }
  return { open, ...state };
}
