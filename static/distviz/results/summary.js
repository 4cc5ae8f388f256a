// What a Run came to: its numbers, in the words of its kernel, and everything to take away.

import { span, urlSeconds } from "../lib/format.js";
import { html, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { Changed } from "./changed.js";
import { Comparison } from "./comparison.js";
import { Copy } from "../controls/copy_button.js";
import { Engines } from "./engine_versions.js";
import { isGoing } from "../stage/run_progress.js";

/** lanes: signal of [{run, store, colour, title}]; cursor: signal of the playback time (ns); kernel: see stage/adapters.js;
 *  `open`: what the results can lead to, {flag(row)}; absent where there is no stage; `experiment`: where one of them begins, or null;
 *  `readOnly`: whether nothing can be asked of a server. */
export function Results({ lanes, cursor, kernel, system, open, experiment = null, readOnly = false }) {
  const list = lanes.value;
  const [chosen, setChosen] = useState(0);
  if (list.length === 0) return html`<p class="results-quiet">${t("No results yet.")}</p>`;
  const lane = list[Math.min(chosen, list.length - 1)];
  return html`<section class="results" aria-label=${t("Results")}>
    ${list.length > 1 && html`<${Comparison} lanes=${list} cursor=${cursor} kernel=${kernel} system=${system} readOnly=${readOnly} />
      <div class="results-lanes" role="group" aria-label=${t("Lane details")}>
        ${list.map((one, i) => html`<button type="button" class="button small" key=${one.run.id} aria-pressed=${one === lane} onClick=${() => setChosen(i)}>${one.title}</button>`)}
      </div>`}
    ${experiment && html`<p class="results-quiet">${t("This is a single run, so the result may be due to random variation.")} <a href=${experiment}>${t("Run an experiment with many seeds")}</a></p>`}
    <${Changed} lanes=${list} />
    <${kernel.Verdict} lane=${lane} kernel=${kernel} system=${system} open=${open} />
    <${Ending} key=${lane.run.id} ...${{ lane, cursor, kernel, system, open, readOnly }} alone=${list.length === 1} />
  </section>`;
}

function Ending({ lane, cursor, kernel, system, open, readOnly, alone }) {
  const { run } = lane;
  if (!run.summary && isGoing(run)) return alone && html`<p class="results-quiet" role="status">${t("Results appear when the run has finished.")}</p>`;
  if (!run.summary) return html`<p class="note warning">${ended(run)}</p>`;
  return html`<div class="results-one">
    ${run.state !== "done" && html`<p class="note warning">${ended(run)}</p>`}
    <${kernel.Outcome} lane=${lane} system=${system} open=${open} alone=${alone} />
    <${Engines} run=${run} />
    ${!readOnly && html`<${Takeaway} run=${run} cursor=${cursor} files=${kernel.files(run)} />`}
  </div>`;
}

function ended(run) {
  if (run.state === "cancelled") return t("This run was cancelled at {time}; everything computed until then is kept.", { time: span(run.progress_ns) });
  if (run.state === "budget") return `${run.error ?? ""} ${t("The results up to {time} are kept.", { time: span(run.progress_ns) })}`;
  return run.error || t("The run failed.");
}

/** Files of the whole Run, recomputed by the server, and a link to this moment. */
function Takeaway({ run, cursor, files }) {
  const all = [...files, [`/api/runs/${run.id}/document.json`, t("everything (JSON)")]];
  const link = () => new URL(`/runs/${run.id}/?t=${urlSeconds(cursor.peek())}`, location.href).href;
  return html`<div class="results-files">
    <span>${t("Export")}</span>
    ${all.map(([url, label]) => html`<a key=${url} class="button small" href=${url} download>${label}</a>`)}
    <${Copy} text=${link} label=${t("Copy link")} />
  </div>`;
}
