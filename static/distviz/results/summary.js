// The Results view: the report of the run or comparison, then the details of one lane.

import { Copy } from "../controls/copy_button.js";
import { saveText } from "../controls/file_transfer.js";
import { number, span, urlSeconds } from "../lib/format.js";
import { html, useEffect, useState } from "../lib/html.js";
import { ask, backend } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { ImportReport } from "../recordings/import_report.js";
import { ReadingNote } from "../recordings/reading_note.js";
import { pageOf } from "../sharing/link.js";
import { pagesOf } from "../stage/commands.js";
import { isGoing } from "../stage/run_progress.js";
import { CausesCard, mayHaveCauses } from "./causes.js";
import { Changed } from "./changed.js";
import { Engines } from "./engine_versions.js";
import { ExportFiles } from "./export_files.js";
import { Histogram } from "./histogram.js";
import { Predictions } from "./prediction.js";
import { ProxyChanges } from "./proxy_changes.js";
import { RepeatsCard, RepeatsNeedServer } from "./repeats.js";
import { Report, Tables, lanesOfReport } from "./report.js";
import { LaneName } from "./report_lanes.js";
import { FixCard, StressCard } from "./stress_card.js";
import { tableCsv } from "./table_csv.js";
import { Calibration } from "./trace_calibration.js";

export function Results({ desk }) {
  const lanes = desk.lanes.value;
  const [chosen, choose] = useState(0);
  const state = desk.report();
  const lane = lanes[Math.min(chosen, lanes.length - 1)];
  const colours = lanes.map(({ colour }) => colour);
  const source = lanes.length > 1 ? { comparison: desk.comparison.value.id } : { run: lane.run.id };
  const canRepeat = !desk.reader && !desk.system.recorded && desk.who?.may_create && lanes.every(({ run }) => run.state === "done");
  const repeats = canRepeat && html`<${backend.local ? RepeatsNeedServer : RepeatsCard} key=${source.comparison ?? source.run} source=${source} colours=${colours} />`;
  const needsSeeds = state.report?.outcome === "noisy";
  const linkOf = (finding) => {
    const step = desk.kernel.evidenceOf?.(finding, lanes[finding.lanes[0] ?? 0]);
    return step && { title: step.title, run: () => step.run(desk) };
  };
  const names = lanesOfReport({ lanes: lanes.map(({ title }) => title) }, colours);
  const causes = state.report && mayHaveCauses(desk, state.report)
    && html`<${CausesCard} key=${source.comparison ?? source.run} desk=${desk} source=${source} names=${names} />`;
  return html`<section class="results" aria-label=${t("Results")}>
    ${desk.workbench?.hasErrors && html`<p class="note warning">${t("Your last edit is not running. These results are from the diagram before it.")}</p>`}
    ${[...new Set(lanes.map(({ run }) => stoppedText(run)))].map((text) => text && html`<p key=${text} class="note warning">${text}</p>`)}
    ${lanes.some(({ run }) => isGoing(run) || !(run.summary || stoppedText(run))) && html`<p class="note" role="status">${t("Results appear when the run has finished.")}</p>`}
    <${Missing} ...${state} />
    ${state.report && html`<${Report} report=${withoutOwnTables(state.report, desk)} colours=${colours} show=${(finding) => show(desk, finding)} linkOf=${linkOf}
      next=${html`${needsSeeds && repeats}${causes}`} afterFindings=${html`<${FixCard} desk=${desk} /><${StressCard} desk=${desk} />`}
      beside=${!needsSeeds && repeats} changeLimit=${pagesOf(desk).configure?.href} />`}
    ${!state.loading && lanes.every(({ run }) => run.summary) && html`<${AllLanes} desk=${desk} lane=${lane} />`}
    ${!state.loading && lanes.length > 1 && html`<div class="results-lanes" role="group" aria-label=${t("Lane details")}><h2>${t("Lane details")}</h2>
      ${lanes.map((one, index) => html`<button type="button" class="button" key=${one.run.id} aria-pressed=${one === lane} onClick=${() => choose(index)}>
        <${LaneName} lane=${names[index]} /></button>`)}</div>`}
    ${lane.run.summary && html`<div class="results-one" key=${lane.run.id}>${!state.loading && html`<${OneLane} desk=${desk} lane=${lane} />`}
      <${Engines} run=${lane.run} /><${Exports} desk=${desk} run=${lane.run} /></div>`}
  </section>`;
}

/** Leaves out the tables that the system's `Outcome` shows in its own way: the keys in the adapter's `ownTables`. */
function withoutOwnTables(report, { kernel: { ownTables } }) {
  return ownTables ? { ...report, tables: report.tables.filter(({ key }) => !ownTables.includes(key)) } : report;
}

/** Why a run ended early, or "". */
function stoppedText(run) {
  if (run.state === "cancelled") return t("This run was cancelled at {time}; everything computed until then is kept.", { time: span(run.progress_ns) });
  if (run.state === "budget") return `${run.error ?? ""} ${t("The results up to {time} are kept.", { time: span(run.progress_ns) })}`;
  return run.state === "failed" ? run.error || t("The run failed.") : "";
}

function Missing({ loading, error, retry }) {
  if (loading) return html`<p class="note" role="status">${t("Loading the results…")}</p>`;
  return error && html`<p class="note error" role="alert">${t("The report could not be loaded: {reason}", { reason: error })} ${" "}
    <button type="button" class="link-button" onClick=${retry}>${t("Try again")}</button></p>`;
}

/** Opens Topology at the moment of a finding, with the causes of a violation. */
function show(desk, { severity, at_ns, evidence, lanes: [lane = 0] }) {
  const { breaches = [] } = desk.lanes.peek()[lane].run.summary;
  const violation = severity === "violation" && breaches.find((row) => row.at_ns === at_ns && row.property === (evidence.invariant ?? row.property));
  desk.tab.value = "topology";
  document.getElementById("tab-topology").focus(); // the button that had the focus is gone
  desk.pause();
  if (violation) desk.explain({ ...violation, lane });
  else desk.seek(at_ns);
}

/** What is shown for all lanes together. */
function AllLanes({ desk, lane }) {
  const lanes = desk.lanes.value;
  const curves = lanes.map(({ run, title, colour }) => ({ title, colour, histogram: desk.kernel.histogram(run.summary) }));
  return html`<${Predictions} lanes=${lanes} />
    ${lane.run.summary.changes && html`<${Changes} desk=${desk} lane=${lane} />`}
    ${curves.some(({ histogram }) => histogram) && html`<${Histogram} lanes=${curves} />`}`;
}

/** The server ranks the lanes' changes to a proxy configuration. Without it, those of the chosen lane are shown. */
function Changes({ desk, lane }) {
  const [ranked, setRanked] = useState([]);
  const id = desk.lanes.value.length > 1 && !desk.reader && desk.comparison.value.id;
  useEffect(() => {
    setRanked([]);
    if (id) ask("GET", `/api/comparisons/${id}/`).then(({ changes }) => setRanked(changes), () => setRanked([]));
  }, [id]);
  const { changes } = lane.run.summary;
  if (ranked.length) return html`<${ProxyChanges} choices=${ranked} />`;
  return changes.edits.length > 0 && html`<${ProxyChanges} choices=${[{ ...changes, title: lane.run.lane_title }]} />`;
}

function OneLane({ desk, lane }) {
  const { run } = lane;
  const alone = desk.lanes.value.length === 1;
  const own = alone ? {} : desk.report([lane]);
  return html`${own.error && html`<${Missing} ...${own} />`}
    ${own.report && html`<div class="report"><${Tables} tables=${withoutOwnTables(own.report, desk).tables.filter(({ transposed }) => !transposed)} /></div>`}
    <${desk.kernel.Outcome} desk=${desk} lane=${lane} system=${desk.system} alone=${alone} />
    <${Changed} lanes=${[lane]} />
    <${Calibration} calibration=${run.calibration} />
    <${ImportReport} rows=${run.import_report} />
    <${ReadingNote} reading=${run.summary.recording} />`;
}

/** The digest, the run's files, and a link to this moment. */
function Exports({ desk, run }) {
  const lanes = desk.lanes.value;
  const { events, engine_version: version, digest } = run.summary;
  const link = (comparison) => () => new URL(pageOf(run.id, comparison, `?t=${urlSeconds(desk.cursor.peek())}&tab=results`), location.href).href;
  const hasLink = !(backend.local && run.recorded); // a program's recording is in this browser only
  const hasTable = lanes.length > 1 && lanes.every((lane) => lane.run.summary);
  return html`<div class="results-proof"><p>${t("Seed {seed}, {events} events, engine {version}.", { seed: run.seed, events: number(events), version })}</p>
      <p class="results-digest"><span>${t("Digest")}</span> <code>${digest}</code> <${Copy} text=${() => digest} label=${t("Copy the digest")} /></p></div>
    ${(hasTable || !desk.reader) && html`<div class="results-files"><span>${t("Export")}</span>
      ${hasTable && html`<button type="button" class="button small"
        onClick=${() => saveText("comparison.csv", tableCsv(lanes, desk.system), "text/csv")}>${t("Table (CSV)")}</button>`}
      ${!desk.reader && html`<${ExportFiles} desk=${desk} run=${run} />
        ${hasLink && html`<${Copy} text=${link(null)} label=${t("Copy link")} />`}
        ${lanes.length > 1 && html`<${Copy} text=${link(desk.comparison.value.id)} label=${t("Copy the link to this comparison")} />`}`}
    </div>`}`;
}
