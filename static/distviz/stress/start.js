// Starts a stress test, or a search for a fix, and goes to its page.

import { Refusal, ask } from "../lib/rest.js";
import { visit } from "../lib/visit.js";

/**
 * The responses to this page's requests, by their body.
 * The next page may take a while, and the user may click again meanwhile.
 */
const started = new Map();
window.addEventListener("pagehide", () => started.clear());
document.addEventListener("distviz:shown", () => started.clear());

/** `body`: as for POST to `route`. Throws Refusal. Repeated clicks start only one. */
export async function startStressTest(body, route = "/api/stress-tests/") {
  const key = route + JSON.stringify(body);
  if (!started.has(key)) started.set(key, ask("POST", route, body));
  try {
    const { url } = await started.get(key);
    await visit(url);
  } catch (error) {
    started.delete(key);
    throw error;
  }
}

/**
 * Makes a button of a template start the stress test of `getBody()`.
 * A refusal appears after the button.
 */
export function bindStressButton(button, getBody) {
  const note = Object.assign(document.createElement("span"), {
    className: "field-error",
    role: "alert",
  });
  button.addEventListener("click", async () => {
    note.remove();
    button.setAttribute("aria-disabled", "true");
    try {
      await startStressTest(await getBody());
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      note.textContent = error.message;
      button.after(note);
    } finally {
      button.removeAttribute("aria-disabled");
    }
  });
}
