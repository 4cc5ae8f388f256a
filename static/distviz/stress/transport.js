// Everything that the page of a stress test asks of a server.
// The interactive site passes an object of the same shape to `mount`.
// `test` is a stress test or a search for a fix, as the REST API returns it.
// A method rejects with a Refusal (lib/rest.js).

import { savePage } from "../controls/file_transfer.js";
import { ask, askSure, Refusal } from "../lib/rest.js";
import { followStudy, isRunning } from "../lib/study_stream.js";
import { addView } from "./view.js";

export const STRESS_TESTS = "/api/stress-tests/";
export const FIXES = "/api/fixes/";
const FILES = { json: "results.json", csv: "results.csv", html: "report.html" };

/**
 * route: STRESS_TESTS or FIXES. sourceName: the field that names one of them as a source.
 * otherRoute: the other of the two.
 */
export function connect(route, sourceName, otherRoute) {
  const fetchAgain = ({ id }) => ask("GET", `${route}${id}/`);
  const requestCancellation = ({ id }) => ask("POST", `/api/experiments/${id}/cancel/`);
  return {
    /** Calls `show` with each new state until the test has ended. */
    follow: (test, show) => followStudy(test, `${route}${test.id}/?document=0`, show),

    /**
     * Starts another one with `request` and opens it. document: another scenario. view: the
     * fragment to open it with (view.js).
     */
    async startAgain(test, request, { document, view = "", signal } = {}) {
      const source = document ? { document } : { [sourceName]: test.id };
      const started = await ask("POST", route, { ...request, ...source }, { signal });
      // it would hold up the new one
      if (isRunning(test) && test.mine) await requestCancellation(test).catch(ignoreRefusal);
      location.assign(view ? `${started.url}#${view}` : started.url);
    },

    /** Opens the same for one of several pools, with a way back. The whole goes on running. */
    async openPool(test, request, upstream) {
      const { url } = await ask("POST", route, { ...request, [sourceName]: test.id, upstream });
      location.assign(addView(url, { from: test.id }));
    },

    /**
     * Opens the other tab, and starts it with `request` if it does not exist.
     * It may have been started since this page was loaded.
     */
    async openCounterpart(test, request, view) {
      const { counterpart } = await fetchAgain(test);
      const url =
        counterpart ?? (await ask("POST", otherRoute, { ...request, [sourceName]: test.id })).url;
      location.assign(addView(url, view));
    },

    /** Opens a run of the cell with these keys. */
    async watch(test, row, column) {
      const { url } = await ask("POST", `${route}${test.id}/watch/`, { row, test: column });
      location.assign(url);
    },

    /** Resolves to the new state. */
    async cancel(test) {
      await requestCancellation(test);
      return fetchAgain(test);
    },

    /**
     * Lets anyone with the link see it, unless the user declines a warning.
     * Resolves to the new state.
     */
    async share(test) {
      await askSure("PATCH", `/api/experiments/${test.id}/`, { visibility: "unlisted" });
      return fetchAgain(test);
    },

    /** The address to pass on. */
    getLink: () => location.href,

    download: (test, format) => download(`${route}${test.id}/${FILES[format]}`, format),

    /** Resolves to the SYSTEM of the scenario, with its schema and actions. */
    getSystem: (test) => ask("GET", `/api/systems/${test.document.system}/`),
  };
}

export const server = connect(STRESS_TESTS, "stress_test", FIXES);

/** format: "json", "csv" or "html". */
async function download(href, format) {
  if (format !== "html")
    return Object.assign(document.createElement("a"), { href, download: "" }).click();
  // the server may ask for a confirmation, which a plain link cannot give
  const refusal = await savePage(href);
  if (refusal) throw new Refusal(refusal);
}

/** The test may have ended in the meantime. */
function ignoreRefusal(error) {
  if (error.field === undefined) throw error;
}
