// The REST calls for a question about an architecture.

import { useState } from "../lib/html.js";
import { ask } from "../lib/rest.js";
import { followStudy } from "../lib/study_stream.js";

export const QUESTIONS = "/api/questions/";

/** See `followStudy`. */
export function follow(question, show, signal) {
  show(question);
  return followStudy(question, `${QUESTIONS}${question.id}/`, show, signal);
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
