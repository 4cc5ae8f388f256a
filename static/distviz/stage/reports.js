// The reports of the runs and comparisons on the stage. Each is requested when it is first needed.

import { signal } from "../lib/html.js";
import { Refusal, ask } from "../lib/rest.js";
import { isGoing } from "./run_progress.js";

export class Reports {
  #requests = new Map();

  /**
   * `given`: {id: REPORT or null}, from the page's data.
   * `hasServer`: whether the others can be requested.
   */
  constructor(given, hasServer) {
    Object.assign(this, { given: { ...given }, hasServer });
  }

  /**
   * {report}, {loading: a promise} or {error}; {} unless every lane has a result. One lane has
   * its run's report, several have that of `comparison`. A component or computed signal that
   * reads this is updated.
   */
  of(lanes, comparison) {
    const [kind, id] =
      lanes.length > 1 ? ["comparisons", comparison.id] : ["runs", lanes[0].run.id];
    if (this.given[id]) return { report: this.given[id] };
    if (!this.hasServer || lanes.some(({ run }) => isGoing(run) || !run.summary)) return {};
    const url = `/api/${kind}/${id}/report/`;
    if (!this.#requests.has(url)) this.#requests.set(url, requested(url));
    return this.#requests.get(url).value;
  }
}

/** After a failure the state has `retry()`. */
function requested(url) {
  const load = () =>
    ask("GET", url).then(
      (report) => (state.value = { report }),
      (error) => {
        if (!(error instanceof Refusal)) throw error;
        state.value = { error: error.message, retry: () => (state.value = { loading: load() }) };
      },
    );
  const state = signal({ loading: load() });
  return state;
}
