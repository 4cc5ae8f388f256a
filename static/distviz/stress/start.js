// Starts a stress test and goes to its page.

import { Refusal, ask } from "../lib/rest.js";
import { visit } from "../lib/visit.js";

let pending = null;

/** `body`: as for POST /api/stress-tests/. Throws Refusal. A double click starts only one. */
export function startStressTest(body) {
  pending ??= ask("POST", "/api/stress-tests/", body).then(({ url }) => visit(url)).finally(() => (pending = null));
  return pending;
}

/** Makes a button of a template start the stress test of `getBody()`. A refusal appears after the button. */
export function bindStressButton(button, getBody) {
  const note = Object.assign(document.createElement("span"), { className: "field-error", role: "alert" });
  button.addEventListener("click", async () => {
    note.remove();
    button.setAttribute("aria-disabled", "true");
    try {
      await startStressTest(getBody());
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      note.textContent = error.message;
      button.after(note);
    } finally {
      button.removeAttribute("aria-disabled");
    }
  });
}
