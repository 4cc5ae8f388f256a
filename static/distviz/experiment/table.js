// The numbers at one place of the grid: a row for each strategy with its intervals, and the paired differences to one of them.

import { html, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { percent, three } from "../lib/format.js";
import { Tag } from "./cell.js";
import { LineSample, markOf } from "./line_styles.js";
import { MEASURES, SHORT, costOf, difference, interval, measureOf } from "./measures.js";
import { PlacePick } from "./selectors.js";

const COLUMNS = ["mean", "p50", "p90", "p99", "p99_9", "goodput_per_s", "failure_share", "utilisation", "server_hours"].map(measureOf);
const PAIRED = { mean_ms: "mean", p99_ms: "p99", failure_share: "failure_share" };

/** {others: the axes that are not compared, rows: [{index, cell, title}] along the one that is, point: the answer there} at `place`. */
export function rowsAt(experiment, model, place) {
  const { axes, compared } = model;
  const others = axes.map((axis, index) => index).filter((index) => index !== compared);
  const rows = (compared === null ? [null] : axes[compared].values.map((value, index) => index))
    .map((index) => ({ index, cell: model.cellAt(place.map((one, axis) => (axis === compared ? index : one))), title: index === null ? t("all") : model.title(compared, index) }));
  const point = experiment.answer?.points?.find((one) => one.at.every((index, axis) => axis === compared || index === place[axis]));
  return { others, rows, point };
}

export function Tables({ experiment, model, place, setPlace, choose, chosen }) {
  const { axes, compared } = model;
  const { others, rows, point } = rowsAt(experiment, model, place);
  return html`<section class="panel">
    <div class="experiment-caption"><h2 id="numbers-title">${t("Results")}</h2><div class="row"><${PlacePick} model=${model} place=${place} setPlace=${setPlace} which=${others} /></div></div>
    <div class="table-wrap" tabindex="0" role="region" aria-labelledby="numbers-title"><table class="table experiment-table">
      <thead><tr><th scope="col">${compared === null ? "" : axes[compared].title}</th>${COLUMNS.map((measure) => html`<th scope="col" class="number" key=${measure.key}>${SHORT[measure.key]()}</th>`)}
        <th scope="col" class="number" title=${t("server-hours per million on-time responses")}>${t("h per million")}</th></tr></thead>
      <tbody>${rows.map((row) => html`<${Row} key=${row.index} ...${{ row, point, choose, chosen }} duration_s=${experiment.duration_ns / 1e9} />`)}</tbody>
    </table></div>
    <p class="comparison-note">${t("± is the half-width of the 95 % confidence interval across seeds. ★ marks a mean or p99 latency that is significantly lower than in all other configurations that sustain the load. “h per million” means server-hours per million on-time responses.")}</p>
    ${point && rows.length > 1 && html`<${Pairs} rows=${rows} point=${point} measures=${Object.values(PAIRED).map(measureOf)} Cells=${Differences}
      first=${point.bests?.p99_ms ?? point.best ?? rows.find(({ cell }) => cell?.served)?.index ?? 0} />`}
  </section>`;
}

function Row({ row, point, choose, chosen, duration_s }) {
  const { cell, index, title } = row;
  if (!cell) return null;
  const leads = (measure) => point?.bests?.[`${measure.key}_ms`] === index && index !== null;
  const unstable = cell.stable === false;
  const cost = costOf(cell, duration_s);
  return html`<tr class=${cell.number === chosen ? "chosen" : ""}>
    <th scope="row"><${LineSample} mark=${markOf(index ?? 0)} /> <button type="button" class="link-button" onClick=${() => choose(cell.number)}>${title}</button> ${!unstable && html`<${Tag} cell=${cell} />`}</th>
    ${unstable && html`<td colspan="5" class="experiment-unstable"><span class="tag failed">${t("unstable")}</span></td>`}
    ${COLUMNS.filter((measure) => !(unstable && measure.latency)).map((measure) => html`<td class="number" key=${measure.key}>${leads(measure) && html`<span class="comparison-star" title=${t("significantly lower than all other configurations that sustain the load")}>★ </span>`}${interval(measure, measure.of(cell))}</td>`)}
    <td class="number">${cost === null ? "–" : three(cost)}</td>
  </tr>`;
}

/** What each differs from one of them by, on the same seeds. `first`: that one, until another is chosen; `Cells` fills a row. */
export function Pairs({ rows, point, measures, first, Cells }) {
  const [chosen, setBase] = useState(null);
  const bases = rows.filter(({ index }) => point.pairs.filter(({ a, b }) => a === index || b === index).length === rows.length - 1);
  const base = [chosen, first, bases[0]?.index].find((one) => bases.some(({ index }) => index === one)) ?? first;
  const title = (index) => rows.find((row) => row.index === index).title;
  return html`<div class="experiment-pairs">
    <div class="experiment-caption"><h3 id="pairs-title">${t("Paired differences on the same seeds")}</h3>
      <label class="experiment-pick"><span>${t("compared with")}</span><select class="chart-choice" value=${base} onChange=${(event) => setBase(Number(event.target.value))}>
        ${bases.map((row) => html`<option key=${row.index} value=${row.index} selected=${row.index === base}>${row.title}</option>`)}</select></label></div>
    <div class="table-wrap" tabindex="0" role="region" aria-labelledby="pairs-title"><table class="table experiment-table">
      <thead><tr><th scope="col">${t("vs {title}", { title: title(base) })}</th>${measures.map((measure) => html`<th scope="col" key=${measure.key}>${measure.title()}</th>`)}</tr></thead>
      <tbody>${rows.filter(({ index }) => index !== base).map(({ index }) => html`<tr key=${index}><th scope="row">${title(index)}</th>
        <${Cells} ...${pairOf(point, base, index)} measures=${measures} rows=${rows} base=${base} other=${index} /></tr>`)}</tbody>
    </table></div>
    <p class="comparison-note">${t("Significance is tested at the 5 % level, with Holm correction across all pairs in this row.")}</p>
  </div>`;
}

/** {pair, turned}: turned where the pair was told the other way round. */
function pairOf({ pairs }, base, other) {
  const pair = pairs.find(({ a, b }) => (a === base && b === other) || (a === other && b === base)) ?? null;
  return { pair, turned: pair !== null && pair.a === other };
}

function Differences({ pair, turned, rows, base, other }) {
  if (!pair) return html`<td colspan="3">–</td>`;
  return Object.entries(PAIRED).map(([name, key]) => {
    const diff = pair[name];
    if (!diff) return html`<td key=${key}>${key === "failure_share" || pair.stable === "both" ? "–" : html`<span class="tag failed">${unstableWords(pair, turned, rows, base, other)}</span>`}</td>`;
    const said = { ...diff, difference: turned ? -diff.difference : diff.difference };
    const before = measureOf(key).of(rows.find(({ index }) => index === base).cell)?.mean;
    const relative = key !== "failure_share" && before > 0 ? ` (${said.difference > 0 ? "+" : "−"}${percent(Math.abs(said.difference / before), 1)})` : "";
    return html`<td key=${key}><span class="experiment-difference">${difference(measureOf(key), said)}${relative}</span>
      ${diff.difference === 0 && diff.half === 0 ? "" : diff.significant ? html`<span class="tag ok">${said.difference < 0 ? t("significantly lower") : t("significantly higher")}</span>` : html`<span class="tag stopped">${t("not significant")}</span>`}</td>`;
  });
}

function unstableWords(pair, turned, rows, base, other) {
  const title = (index) => rows.find((row) => row.index === index).title;
  if (pair.stable === "neither") return t("both unstable");
  const stable = pair.stable === "a" ? pair.a : pair.b;
  return t("{title} unstable", { title: title(stable === base ? other : base) });
}
