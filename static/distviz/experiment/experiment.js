// One Experiment: what came out so far, while the workers go on. The picture is a function of the server's JSON.

import { html, render, signal, useEffect, useMemo, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { ask } from "../lib/rest.js";
import { poll } from "../lib/retry.js";
import { Assumptions, Files } from "./downloads.js";
import { CellView, MetricCell } from "./cell.js";
import { Grid } from "./grid.js";
import { Head } from "./header.js";
import { Lines } from "./load_curves.js";
import { MetricLines } from "./metric_chart.js";
import { firstPlace, merged, modelOf } from "./model.js";
import { Ranking } from "./ranking.js";
import { Sizes } from "./sizing_results.js";
import { Differences, Tables } from "./table.js";
import { Tails } from "./latency_tails.js";
import { Guard } from "../controls/error_boundary.js";
import { Findings } from "../results/report.js";
import { ReadingNote } from "../recordings/reading_note.js";

const GOING = ["queued", "running"];

function Result({ state, urls }) {
  const experiment = state.value;
  const model = useMemo(() => modelOf(experiment), [experiment]);
  const [key, setMeasure] = useState("latency_ms.p99");
  const measure = model.measures.find((one) => one.key === key) ?? model.measures[0]; // of metrics there is none before the first seed
  const [chosen, setChosen] = useState(null);
  const [placed, setPlace] = useState(null);
  const place = placed ?? firstPlace(model);
  const url = `${urls.experiments}${experiment.id}/`;
  const given = { experiment, model, measure, setMeasure, chosen, choose: setChosen, place, setPlace, url };
  const view = (View, title, more = {}) => html`<${Guard} View=${View} given=${{ ...given, ...more }} title=${title} />`;
  const cells = Boolean(measure) && experiment.cells.length > 0;
  const numbers = cells && experiment.cells.some(({ done }) => done > 0);
  const isListed = model.ranking && model.rowsAt(place).length === experiment.cells.length; // the ranking has every cell
  const isWithheld = experiment.report.outcome === "no_prediction"; // its reasons take the place of the answer
  const findings = experiment.answer && html`<div class="report"><${Findings} report=${withoutHeadline(experiment.report)} /></div>`;
  return html`<div class="experiment stack">
    <${Head} experiment=${experiment} url=${url} put=${(news) => (state.value = merged(state.value, news))} />
    ${isWithheld && findings}
    ${experiment.kind === "sizing" && !isWithheld && view(Sizes, t("Number of servers"))}
    ${model.ranking && numbers && view(Ranking, t("Ranking"))}
    ${model.ranking && numbers && view(Tables, t("Results"))}
    ${experiment.kind === "grid" && numbers && model.load !== null && (model.studied ? view(MetricLines, measure.title()) : view(Lines, t("Latency vs load")))}
    ${experiment.kind === "grid" && cells && !isListed && view(Grid, t("All configurations"))}
    ${chosen !== null && view(model.studied ? MetricCell : CellView, t("Configuration details"), { close: () => setChosen(null) })}
    ${experiment.kind === "grid" && numbers && !model.ranking && view(Tables, t("Results"))}
    ${!isWithheld && findings}
    ${experiment.kind === "grid" && numbers && view(Differences, t("Paired differences on the same seeds"))}
    ${numbers && !model.studied && view(Tails, t("Tail latency"))}
    ${experiment.changes?.length > 0 && html`<${Changes} choices=${experiment.changes} />`}
    <${ReadingNote} reading=${experiment.recording} />
    ${experiment.calibration && html`<${Calibration} calibration=${experiment.calibration} />`}
    <${Assumptions} sentences=${experiment.assumptions} />
    <${Files} experiment=${experiment} url=${url} />
  </div>`;
}

/** A finding that leads and has no detail would only repeat the verdict. */
function withoutHeadline(report) {
  return { ...report, findings: report.findings.filter(({ title, detail }) => detail || !report.headline.startsWith(title)) };
}

/** Only a scenario that came from a proxy configuration needs this module. */
function Changes({ choices }) {
  const [module, setModule] = useState(null);
  useEffect(() => void import("../results/proxy_changes.js").then(setModule), []);
  return module && html`<${module.ProxyChanges} choices=${choices} />`;
}

/** Only a diagram that was imported from traces needs this module. */
function Calibration({ calibration }) {
  const [module, setModule] = useState(null);
  useEffect(() => void import("../results/trace_calibration.js").then(setModule), []);
  return module && html`<${module.Calibration} calibration=${calibration} />`;
}

/** Asks again, while something goes on, for what is new since the last answer. */
async function follow(state, url) {
  const isGoing = () => GOING.includes(state.peek().state);
  const refresh = async () => {
    const news = await ask("GET", `${url}?since=${state.peek().stamp}`);
    if (isGoing()) state.value = merged(state.peek(), news); // else a cancellation has overtaken it
  };
  await poll(isGoing, refresh).catch((error) => {
    if (error.field === undefined) throw error; // our own mistake
    state.value = { ...state.peek(), state: "failed", error: error.message };
  });
}

export function start(root, data) {
  const place = root.querySelector("#experiment");
  const state = signal(data.experiment);
  place.replaceChildren();
  render(html`<${Whole} state=${state} urls=${data.urls} />`, place);
}

function Whole({ state, urls }) {
  useEffect(() => {
    follow(state, `${urls.experiments}${state.peek().id}/`);
  }, []);
  return html`<${Result} state=${state} urls=${urls} />`;
}
