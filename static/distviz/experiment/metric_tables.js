// Tables of system-specific metrics: one grid point with its paired differences, and one cell by seed.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { number, span } from "../lib/format.js";
import { CellPanel, OpenRun, Seeds, useCell } from "./cell.js";
import { LineSample, markOf } from "./line_styles.js";
import { NOISE, cellInterval, difference, ofSeeds } from "./measures.js";
import { PlacePick } from "./selectors.js";
import { Pairs, rowsAt } from "./table.js";

const BETTER = { 1: () => t("higher is better"), [-1]: () => t("lower is better") };

export function MetricTables({ experiment, model, measure, place, setPlace, choose, chosen }) {
  const { axes, compared, measures } = model;
  const { others, rows, point } = rowsAt(experiment, model, place);
  return html`<section class="panel experiment-metrics">
    <div class="experiment-caption"><h2 id="numbers-title">${t("Results")}</h2><div class="row"><${PlacePick} model=${model} place=${place} setPlace=${setPlace} which=${others} /></div></div>
    <div class="table-wrap" tabindex="0" role="region" aria-labelledby="numbers-title"><table class="table experiment-table">
      <thead><tr><th scope="col">${compared === null ? t("Configuration") : axes[compared].title}</th>
        ${measures.map(({ key, title, better }) => html`<th scope="col" class="number" key=${key}>${title()} ${BETTER[better] && html`<small>${BETTER[better]()}</small>`}</th>`)}
        <th scope="col" class="number">${t("Seeds with violations")}</th></tr></thead>
      <tbody>${rows.map((row) => html`<${Row} key=${row.index} ...${{ ...row, measures, point, choose, chosen }} />`)}</tbody>
    </table></div>
    <p class="comparison-note">${t("± is the half-width of the 95 % confidence interval across seeds. ★ marks the best: no other configuration is significantly better, and some are significantly worse.")}</p>
    ${point && html`<${Pairs} rows=${rows} point=${point} measures=${measures} first=${point.ranks[measure.key].best[0] ?? 0} Cells=${Differences} />`}
  </section>`;
}

function Row({ cell, index, title, measures, point, choose, chosen }) {
  const leads = ({ key, better }) => better !== 0 && point?.ranks[key].behind.length > 0 && point.ranks[key].best.includes(index);
  const broken = t("{count} of {seeds}", { count: number(cell.broken), seeds: number(cell.done) });
  return html`<tr class=${cell.number === chosen ? "chosen" : ""}>
    <th scope="row"><${LineSample} mark=${markOf(index ?? 0)} /> <button type="button" class="link-button" onClick=${() => choose(cell.number)}>${title}</button></th>
    ${measures.map((measure) => html`<td class="number" key=${measure.key}>${leads(measure) && html`<span class="comparison-star" title=${t("among the best")}>★ </span>`}${cellInterval(measure, cell)}</td>`)}
    <td class="number">${cell.broken ? html`<span class="tag failed">${broken}</span>` : broken}</td>
  </tr>`;
}

function Differences({ pair, turned, measures, rows, base, other }) {
  return measures.map((measure) => {
    const diff = pair.metrics[measure.key];
    if (!diff) return html`<td key=${measure.key}>–</td>`;
    const gap = turned ? -diff.difference : diff.difference;
    const value = difference(measure, { difference: gap, half: gap !== 0 && diff.half <= NOISE * Math.abs(gap) ? null : diff.half });
    return html`<td key=${measure.key}><span class="experiment-difference">${ofSeeds(value, diff.count, Math.min(rows[base].cell.done, rows[other].cell.done))}</span>
      ${(gap !== 0 || diff.half !== 0) && html`<${Verdict} significant=${diff.significant} gap=${gap} better=${measure.better} />`}</td>`;
  });
}

function Verdict({ significant, gap, better }) {
  if (!significant) return html`<span class="tag stopped">${t("not significant")}</span>`;
  if (better === 0) return html`<span class="tag plain">${gap < 0 ? t("significantly lower") : t("significantly higher")}</span>`;
  return gap * better > 0 ? html`<span class="tag ok">${t("significantly better")}</span>` : html`<span class="tag failed">${t("significantly worse")}</span>`;
}

export function MetricCell({ model, chosen, url, close }) {
  const { measures } = model;
  const cell = model.byNumber.get(chosen);
  const whole = useCell(url, cell);
  const Cells = ({ row }) => html`${measures.map(({ key, say }) => html`<td class="number" key=${key}>${typeof row.metrics[key] === "number" ? say(row.metrics[key]) : "–"}</td>`)}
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
