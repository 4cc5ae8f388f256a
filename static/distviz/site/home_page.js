// The home page of an interactive site. It loads the engine only when the reader crashes a server.

import { startHome } from "../home/home.js";
import { urlSeconds } from "../lib/format.js";
import { Refusal, ask } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { visit } from "../lib/visit.js";
import { pageOf } from "../sharing/link.js";
import { useEngine } from "./backend.js";

/** `comparison`: the id of the one that the page plays. */
export function start(root, { comparison }) {
  useEngine(comparison.split(".")[0]);
  const status = root.querySelector(".hero-status");
  let isBusy = false;
  startHome(root, async (target, clicked_ns) => {
    if (isBusy) return;
    isBusy = true;
    status.textContent = t("Crashing {server} on both sides…", { server: target });
    const at_ns = Math.floor(clicked_ns / 1e3) * 1e3; // a time that the URL can hold
    try {
      const branch = await ask("POST", `/api/comparisons/${comparison}/branch/`, { at_ns, action: { kind: "crash", target } });
      await visit(pageOf(null, branch.id, `?t=${urlSeconds(at_ns)}&play=1`));
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      status.textContent = error.status === 503 ? "" : error.message; // the engine's notice reports its own failure
    } finally {
      isBusy = false;
    }
  });
}
