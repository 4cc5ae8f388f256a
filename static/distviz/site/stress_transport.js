// What stress/transport.js asks of a server, asked of the engine in the browser
// (simulator/browser_engine/studies/page_routes.py).

import { saveBlob } from "../controls/file_transfer.js";
import { Refusal, ask, backend } from "../lib/rest.js";
import { isRunning } from "../lib/study_stream.js";
import { visit } from "../lib/visit.js";
import { dataFile } from "./data_file.js";
import { keepResults } from "./stress_results.js";

export const STRESS_TESTS = "/api/stress-tests/";
const FILES = { json: "results.json", csv: "results.csv", html: "report.html" };

/**
 * The transport for one stress test in the element `place`. showNext(test): replaces it, without
 * restarting the engine.
 */
export function createTransport(place, showNext) {
  let isReplaced = false;
  const isShown = () => place.isConnected && !isReplaced;
  return {
    /** The engine computes only as long as this asks for the next slice. */
    async follow(test, show) {
      while (isRunning(test) && isShown()) {
        test = await ask("POST", `${STRESS_TESTS}${test.id}/advance/`);
        if (isShown()) show(test);
        if (test.state === "done") await keepResults(test);
      }
    },

    async startAgain(test, request, { document, view = "", signal } = {}) {
      const source = document ? { document } : { stress_test: test.id };
      const started = await ask("POST", STRESS_TESTS, { ...request, ...source }, { signal });
      isReplaced = true;
      history[started.id === test.id ? "replaceState" : "pushState"](
        {},
        "",
        [started.url, view].filter(Boolean).join("&"),
      );
      showNext(started);
    },

    async watch(test, row, column) {
      const { url } = await ask("POST", `${STRESS_TESTS}${test.id}/watch/`, { row, test: column });
      await visit(url);
    },

    cancel: (test) => ask("POST", `${STRESS_TESTS}${test.id}/cancel/`),
    getLink: () => location.href,
    download,
    getSystem: async (test) => (await dataFile(`system-${test.document.system}.json`)).system,
  };
}

async function download(test, format) {
  const response = await backend.fetch(`${STRESS_TESTS}${test.id}/${FILES[format]}`);
  if (!response.ok) throw new Refusal((await response.json()).error);
  saveBlob(`distviz-stress-${FILES[format]}`, await response.blob());
}
