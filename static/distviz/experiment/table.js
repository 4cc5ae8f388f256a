// The numbers at one place of the grid: a row for each strategy with its intervals, and the paired differences to one of them.

import { html, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { ResultTag } from "./cell.js";
import { LineSample } from "./line_styles.js";
import { difference, ofSeeds } from "./measures.js";
import { PlacePick } from "./selectors.js";

/** {others: the axes that are not compared, rows: [{index, cell, title}] along the one that is, point: the answer there} at `place`. */
function rowsAt(experiment, model, place) {
  const { axes, compared } = model;
  const others = axes.map((axis, index) => index).filter((index) => index !== compared);
  const rows = (compared === null ? [null] : axes[compared].values.map((value, index) => index))
    .map((index) => ({ index, cell: model.cellAt(place.map((one, axis) => (axis === compared ? index : one))), title: index === null ? t("all") : model.title(compared, index) }));
  const point = experiment.answer?.points?.find((one) => one.at.every((index, axis) => axis === compared || index === place[axis]));
  return { others, rows, point };
}

export function Tables({ experiment, model, measure, place, setPlace, choose, chosen }) {
  const [table, differences] = experiment.report.tables;
  const { others, rows, point } = rowsAt(experiment, model, place);
  const best = point?.ranks ? point.ranks[measure.name].best[0] : point?.bests.p99_ms ?? point?.best ?? point?.served[0];
  return table.rows.length > 0 && html`<section class="panel">
    <div class="experiment-caption"><h2 id="numbers-title">${t("Results")}</h2><div class="row"><${PlacePick} model=${model} place=${place} setPlace=${setPlace} which=${others} /></div></div>
    <${Configurations} table=${table} model=${model} rows=${rows} label=${t("Results")} head=${model.axes[model.compared]?.title} choose=${choose} chosen=${chosen} />
    ${point && differences?.key === "differences" && html`<${Pairs} rows=${rows} point=${point} first=${best ?? 0} note=${differences.note}
      measures=${differences.columns.map(({ key }) => model.measures.find((one) => one.key === key))} />`}
  </section>`;
}

/** Some rows of the report's table. rows: [{cell, title, index: its line in the charts, if it has one}]. */
export function Configurations({ table, model, rows, label, head, choose, chosen }) {
  const result = table.columns.findIndex(({ key }) => key === "result");
  const figures = (all) => all.slice(result + 1, table.main);
  return html`<div class="table-wrap" tabindex="0" role="region" aria-label=${label}><table class="table experiment-table">
      <thead><tr><th scope="col">${head ?? t("Configuration")}</th>${figures(table.columns).map(({ key, title }) => html`<th scope="col" class="number" key=${key}>${title}</th>`)}</tr></thead>
      <tbody>${rows.filter(({ cell }) => cell).map(({ cell: { number }, title, index }) => html`<tr key=${number} class=${number === chosen ? "chosen" : ""}>
        <th scope="row">${index !== undefined && html`<${LineSample} mark=${model.marks[index ?? 0]} />`} <button type="button" class="link-button" onClick=${() => choose(number)}>${title}</button>
          ${" "}<${ResultTag} result=${model.resultOf(number)} /></th>
        ${figures(model.reported(number)).map(({ text, best }, at) => html`<td class="number" key=${at}>${best && html`<span class="comparison-star" title=${t("among the best")}>★ </span>`}${text}</td>`)}</tr>`)}</tbody>
    </table></div>
    <p class="comparison-note">${table.note} ${table.rows.some(({ cells }) => cells.some(({ best }) => best)) && t("★ marks the best, where the difference is significant.")}</p>`;
}

/** What each differs from one of them by, on the same seeds. `first`: that one, until another is chosen. */
function Pairs({ rows, point, measures, first, note }) {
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
        ${measures.map((measure) => html`<${Difference} key=${measure.key} ...${{ point, measure }} base=${rows[base]} other=${rows[index]} />`)}</tr>`)}</tbody>
    </table></div>
    <p class="comparison-note">${note} ${t("Significance is tested at the 5 % level, with Holm correction across all pairs in this row.")}</p>
  </div>`;
}

/** `other` minus `base`, with the two means that it is the difference of. */
function Difference({ point, measure, base, other }) {
  const pair = point.pairs.find(({ a, b }) => a === Math.min(base.index, other.index) && b === Math.max(base.index, other.index));
  const diff = (pair?.metrics ?? pair)?.[measure.latency ? `${measure.name}_ms` : measure.name];
  if (!diff) {
    const unstable = [base, other].filter(({ cell }) => measure.latency && cell.stable === false);
    return html`<td>${unstable.length ? html`<span class="tag failed">${unstable[1] ? t("both unstable") : t("{title} unstable", { title: unstable[0].title })}</span>` : "–"}</td>`;
  }
  const means = [diff.mean_a, diff.mean_a + diff.difference];
  const [from, to] = pair.a === base.index ? means : means.toReversed();
  const value = ofSeeds(difference(measure, { difference: to - from, half: diff.half }), diff.count, Math.min(base.cell.done, other.cell.done));
  const differs = diff.difference !== 0 || diff.half !== 0;
  return html`<td><span class="experiment-difference">${value} ${differs && html`<small>${measure.say(from)} → ${measure.say(to)}</small>`}</span>
    ${differs && html`<${Verdict} significant=${diff.significant} gap=${to - from} better=${measure.better} />`}</td>`;
}

function Verdict({ significant, gap, better }) {
  if (!significant) return html`<span class="tag stopped">${t("not significant")}</span>`;
  if (better === 0) return html`<span class="tag plain">${gap < 0 ? t("significantly lower") : t("significantly higher")}</span>`;
  return gap * better > 0 ? html`<span class="tag ok">${t("significantly better")}</span>` : html`<span class="tag failed">${t("significantly worse")}</span>`;
}
