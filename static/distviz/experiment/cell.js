// One cell of an Experiment in full: its numbers, its seeds, and the way to its worst moment on the stage.

import { html, useEffect, useRef, useState } from "../lib/html.js";
import { t, tn } from "../lib/text.js";
import { extraTitle, extraWords } from "./extras.js";
import { number, percent, span } from "../lib/format.js";
import { ask } from "../lib/rest.js";
import { useResult } from "../lib/results.js";
import { icon } from "../lib/icons.js";
import { cellInterval, interval } from "./measures.js";
import { countWords } from "./sizing.js";

/** The panel of a cell, with its title and the way to close it; it scrolls into view. */
function CellPanel({ model, cell, close, children }) {
  const place = useRef(null);
  useEffect(() => place.current?.scrollIntoView({ block: "nearest" }), [cell.number]);
  const title = titleOf(model, cell);
  return html`<section class="panel experiment-cell" aria-labelledby="cell-title" ref=${place}>
    <div class="experiment-caption">
      <h2 id="cell-title">${title} <${ResultTag} result=${model.resultOf(cell.number)} /></h2>
      <button type="button" class="button quiet icon" onClick=${close} aria-label=${t("Close: {title}", { title })}>${icon("close")}</button>
    </div>
    ${children}
  </section>`;
}

export function CellView({ model, chosen, url, close }) {
  const cell = model.byNumber.get(chosen);
  const whole = useCell(url, cell);
  if (!cell) return null;
  const latencies = model.measures.filter(({ latency }) => latency);
  return html`<${CellPanel} model=${model} cell=${cell} close=${close}>
    ${cell.service && html`<p class=${cell.served ? "quiet-text small" : "note warning"}>${[cell.service, cell.stable === false && cell.stability].filter(Boolean).join(" ")}</p>`}
    ${cell.objective && html`<p class=${cell.objective.met ? "quiet-text small" : "note warning"}>${cell.objective.sentence}</p>`}
    ${cell.worst && html`<${OpenRun} cell=${cell} url=${url} label=${t("Open this run at its worst moment")}
      about=${tn("seed {seed} at {time}: {count} request in the system", "seed {seed} at {time}: {count} requests in the system", cell.worst.in_system, { seed: cell.worst.seed, time: span(cell.worst.at_ns), count: number(cell.worst.in_system) })} />`}
    ${cell.done > 0 && html`<dl class="figures">${model.measures.filter((measure) => !(measure.latency && cell.stable === false)).map((measure) => html`<div class="figure" key=${measure.key}>
      <dt>${measure.title()}</dt><dd>${interval(measure, measure.of(cell))}</dd></div>`)}
      ${Object.entries(cell.extras ?? {}).map(([name, est]) => html`<div class="figure" key=${name}><dt>${extraTitle(name)}</dt><dd>${extraWords(name, est)}</dd></div>`)}</dl>`}
    <p class="quiet-text small">${facts(cell)}</p>
    ${whole && html`<${Seeds} cell=${cell} rows=${whole.replications} url=${url} columns=${[...latencies.map(({ title }) => title()), t("succeeded"), t("failed"), t("utilisation")]} Cells=${seedCells(latencies)} />`}
  <//>`;
}

export function MetricCell({ model, chosen, url, close }) {
  const { measures } = model;
  const cell = model.byNumber.get(chosen);
  const whole = useCell(url, cell);
  const Cells = ({ row }) => html`${measures.map(({ name, say }) => html`<td class="number" key=${name}>${typeof row.metrics[name] === "number" ? say(row.metrics[name]) : "–"}</td>`)}
    <td class="number">${row.breaches.length ? html`<span class="tag failed">${t("first at {time}", { time: span(row.worst_ns) })}</span>` : "–"}</td>`;
  return html`<${CellPanel} model=${model} cell=${cell} close=${close}>
    ${cell.breaches.map(({ property, sentence, seeds }) => html`<p class="note warning" key=${property}>
      ${t("Violated in {count} of {seeds} seeds: {promise}", { count: number(seeds), seeds: number(cell.done), promise: sentence })}</p>`)}
    ${cell.worst && html`<${OpenRun} cell=${cell} url=${url} label=${t("Open the run with the worst result")} about=${worstText(cell.worst)} />`}
    ${cell.done > 0 && html`<dl class="figures">${measures.map((measure) => html`<div class="figure" key=${measure.key}>
      <dt>${measure.title()}</dt><dd>${cellInterval(measure, cell)}</dd></div>`)}</dl>`}
    <p class="quiet-text small">${t("{done} of {seeds} seeds", { done: number(cell.done), seeds: number(cell.seeds) })}</p>
    ${whole && html`<${Seeds} cell=${cell} rows=${whole.replications} url=${url} columns=${[...measures.map(({ title }) => title()), t("Invariants violated")]} Cells=${Cells} />`}
  <//>`;
}

function worstText({ seed, at_ns }) {
  return at_ns === null ? t("seed {seed}", { seed }) : t("seed {seed} violates an invariant at {time}", { seed, time: span(at_ns) });
}

/** A cell of the report's column "result". */
export function ResultTag({ result }) {
  const tone = { ok: "ok", undecided: "unknown", warning: "unknown", failure: "failed", violation: "failed" }[result?.severity] ?? "";
  return result?.value && !["keeps_up", "no_violation"].includes(result.value) && html`<span class=${`tag ${tone}`}>${result.text}</span>`;
}

/** The places of a cell on the axes, in words. */
export function titleOf(model, cell) {
  const words = cell.at.map((index, axis) => model.setting(axis, index));
  const servers = cell.servers === null || cell.servers === undefined ? [] : [countWords(model.sizing, cell.servers, cell.pool)];
  return [...words, ...servers].join(" · ") || t("the scenario");
}

/** The whole cell from the server, once and again when it has grown. */
export function useCell(url, cell) {
  const load = (signal) => ask("GET", `${url}cells/${cell.number}/`, undefined, { signal });
  const { value: whole } = useResult(`${cell?.number} ${cell?.stamp}`, cell?.done > 0 ? load : null);
  return whole?.number === cell?.number ? whole : null;
}

function facts(cell) {
  const parts = [t("{done} of {seeds} seeds", { done: number(cell.done), seeds: number(cell.seeds) })];
  if (cell.requests) parts.push(tn("{count} request measured", "{count} requests measured", cell.requests, { count: number(cell.requests) }));
  if (cell.unstable) parts.push(tn("{count} seed unstable", "{count} seeds unstable", cell.unstable, { count: number(cell.unstable) }));
  if (cell.warm_up_s !== null && cell.warm_up_s !== undefined) parts.push(t("excluding the first {warm_up} (warm-up)", { warm_up: span(cell.warm_up_s * 1e9) }));
  const outcomes = Object.entries(cell.outcomes ?? {}).filter(([, share]) => share > 0);
  return [...parts, ...outcomes.map(([name, share]) => `${name.replaceAll("_", " ")} ${percent(share, share < 0.01 ? 3 : 1)}`)].join(" · ");
}

/** Makes a Run of the worst seed and shows it at its worst moment. */
function OpenRun({ cell, url, label, about }) {
  const [wrong, setWrong] = useState("");
  const [busy, setBusy] = useState(false);
  const open = () => openRun(`${url}cells/${cell.number}/run/`, {}, setBusy, setWrong);
  return html`<div class="row"><button type="button" class="button primary" disabled=${busy} onClick=${open}>${icon("play")}${label}</button>
    <span class="quiet-text small">${about}</span>
    ${wrong && html`<p class="note error" role="alert">${wrong}</p>`}</div>`;
}

async function openRun(url, body, setBusy, setWrong) {
  setBusy(true);
  try {
    const made = await ask("POST", url, body);
    window.location.assign(made.url);
  } catch (error) {
    if (error.field === undefined) throw error;
    setBusy(false);
    setWrong(error.message);
  }
}

/** Each seed of the cell by itself, and a way to its Run. `columns`: the titles of what `Cells` writes of a row. */
function Seeds({ cell, rows, url, columns, Cells }) {
  const [wrong, setWrong] = useState("");
  if (!rows?.length) return null;
  return html`<details class="experiment-seeds"><summary>${t("Results by seed")}</summary>
    ${wrong && html`<p class="note error" role="alert">${wrong}</p>`}
    <div class="table-wrap" tabindex="0" role="region" aria-label=${t("Results by seed")}><table class="table">
      <thead><tr><th scope="col">${t("Seed")}</th>${columns.map((title) => html`<th scope="col" class="number" key=${title}>${title}</th>`)}
        <th scope="col"><span class="visually-hidden">${t("Actions")}</span></th></tr></thead>
      <tbody>${rows.map((row) => html`<tr key=${row.seed}><th scope="row" class="mono">${row.seed}</th>
        <${Cells} row=${row} />
        <td><button type="button" class="button quiet small" aria-label=${t("Run seed {seed}", { seed: row.seed })} onClick=${() => openRun(`${url}cells/${cell.number}/run/`, { seed: row.seed }, () => {}, setWrong)}>${t("Run")}</button></td></tr>`)}</tbody>
    </table></div></details>`;
}

function seedCells(latencies) {
  const time = (ms) => (ms === null || ms === undefined ? "–" : span(ms * 1e6));
  return ({ row }) => html`${row.stable ? latencies.map(({ name }) => html`<td class="number" key=${name}>${time(row[`${name}_ms`])}</td>`)
      : html`<td colspan=${latencies.length}><span class="tag failed">${t("unstable")}</span></td>`}
    <td class="number">${number(row.ok)}</td><td class="number">${number(row.failed)}</td><td class="number">${percent(row.utilisation, 1)}</td>`;
}
