// The home page of an interactive site. It loads the engine only when the reader crashes a server.

import { startHome } from "../home/home.js";
import { urlSeconds } from "../lib/format.js";
import { Refusal, ask } from "../lib/rest.js";
import { visit } from "../lib/visit.js";
import { pageOf } from "../sharing/link.js";
import { useEngine } from "./backend.js";

/** `comparison`: the id of the one that the page plays. */
export function start(root, { comparison }) {
  useEngine(comparison.split(".")[0]);
  const note = root.querySelector("#refusal");
  let request = null;
  startHome(root, async (target, clicked_ns) => {
    request?.abort(); // the last click counts, as the picture shows
    request = new AbortController();
    note.hidden = true;
    const at_ns = Math.floor(clicked_ns / 1e3) * 1e3; // a time that the URL can hold
    try {
      const branch = await ask(
        "POST",
        `/api/comparisons/${comparison}/branch/`,
        { at_ns, action: { kind: "crash", target } },
        { signal: request.signal },
      );
      await visit(pageOf(null, branch.id, `?t=${urlSeconds(at_ns)}&play=1`));
    } catch (error) {
      if (error.name === "AbortError") return;
      if (!(error instanceof Refusal)) throw error;
      // the engine's notice reports its own failure
      Object.assign(note, { textContent: error.message, hidden: error.status === 503 });
      return false;
    }
  });
}
