// The numbers at one place of the grid: a row for each strategy with its intervals, and the paired differences to one of them.

import { html, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { ResultTag } from "./cell.js";
import { LineSample } from "./line_styles.js";
import { difference, ofSeeds } from "./measures.js";
import { RankTag } from "./ranking.js";
import { PlacePick } from "./selectors.js";

export function Tables({ experiment, model, place, setPlace, choose, chosen }) {
  const [table] = experiment.report.tables;
  const rows = model.rowsAt(place).map((row) => (model.ranked === model.compared ? row : { ...row, index: undefined }));
  return table.rows.length > 0 && html`<section class="panel">
    <div class="experiment-caption"><h2 id="numbers-title">${t("Results")}</h2>
      ${!model.ranking && html`<div class="row"><${PlacePick} model=${model} place=${place} setPlace=${setPlace} which=${model.unranked} /></div>`}</div>
    <${Configurations} table=${table} model=${model} rows=${rows} label=${t("Results")} head=${model.axes[model.ranked]?.title} choose=${choose} chosen=${chosen} />
  </section>`;
}

export function Differences({ experiment, model, place }) {
  const differences = experiment.report.tables.find(({ key }) => key === "differences");
  const point = experiment.answer?.points?.find((one) => one.at.every((index, axis) => index === null || index === place[axis]));
  const rows = model.rowsAt(place);
  return point && differences && html`<section class="panel"><${Pairs} rows=${rows} point=${point} first=${rows[0].index} note=${differences.note}
    measures=${differences.columns.map(({ key }) => model.measures.find((one) => one.key === key))} /></section>`;
}

/** Some rows of the report's table, sortable by each figure. rows: [{cell, title, index: its line in the charts, if it has one}]. */
export function Configurations({ table, model, rows, label, head, choose, chosen }) {
  const [sort, setSort] = useState(null);
  const result = table.columns.findIndex(({ key }) => key === "result");
  const figures = (all) => all.slice(result + 1, table.main);
  const column = table.columns.findIndex(({ key }) => key === sort?.key);
  const shown = column < 0 ? rows : sorted(rows, ({ cell }) => model.reported(cell.number)[column]?.value ?? null, sort.sign);
  return html`<div class="table-wrap" tabindex="0" role="region" aria-label=${label}><table class="table experiment-table">
      <thead><tr><th scope="col">${head ?? t("Configuration")}</th>
        ${figures(table.columns).map((of) => html`<${SortHead} key=${of.key} of=${of} sort=${sort} setSort=${setSort} />`)}</tr></thead>
      <tbody>${shown.map(({ cell: { number }, title, index }) => html`<tr key=${number} class=${number === chosen ? "chosen" : ""}>
        <th scope="row">${index !== undefined && html`<${LineSample} mark=${model.marks[index ?? 0]} />`} <button type="button" class="link-button" onClick=${() => choose(number)}>${title}</button>
          ${" "}<${ResultTag} result=${model.resultOf(number)} />${model.rankOf(number)?.value === "baseline" && html` <${RankTag} rank=${model.rankOf(number)} />`}</th>
        ${figures(model.reported(number)).map(({ text, best }, at) => html`<td class="number" key=${at}>${best && html`<span class="comparison-star" title=${t("among the best")}>★ </span>`}${text}</td>`)}</tr>`)}</tbody>
    </table></div>
    <p class="comparison-note">${table.note} ${table.rows.some(({ cells }) => cells.some(({ best }) => best)) && t("★ marks the winners, in the measure that decides.")}</p>`;
}

/** The first click puts the best value first, the second the worst, and the third restores the report's order. */
function SortHead({ of: { key, title, better }, sort, setSort }) {
  const first = better > 0 ? -1 : 1;
  const sign = sort?.key === key ? sort.sign : 0;
  const next = sign === -first ? null : { key, sign: sign === first ? -first : first };
  return html`<th scope="col" class="number" aria-sort=${sign === 0 ? undefined : sign > 0 ? "ascending" : "descending"}>
    <button type="button" class="experiment-sort" onClick=${() => setSort(next)}>${title}</button></th>`;
}

/** Rows without a value come last in both directions. */
function sorted(rows, valueOf, sign) {
  const known = rows.filter((row) => valueOf(row) !== null);
  return [...known.sort((a, b) => sign * (valueOf(a) - valueOf(b))), ...rows.filter((row) => valueOf(row) === null)];
}

/** What each differs from one of them by, on the same seeds. `first`: that one, until another is chosen. */
function Pairs({ rows, point, measures, first, note }) {
  const [chosen, setBase] = useState(null);
  const bases = rows.filter(({ index }) => point.pairs.filter(({ a, b }) => a === index || b === index).length === rows.length - 1);
  const base = [chosen, first, bases[0]?.index].find((one) => bases.some(({ index }) => index === one)) ?? first;
  const rowOf = (index) => rows.find((row) => row.index === index);
  const title = (index) => rowOf(index).title;
  return html`<div class="experiment-pairs">
    <div class="experiment-caption"><h2 id="pairs-title">${t("Paired differences on the same seeds")}</h2>
      <label class="experiment-pick"><span>${t("compared with")}</span><select class="chart-choice" value=${base} onChange=${(event) => setBase(Number(event.target.value))}>
        ${bases.map((row) => html`<option key=${row.index} value=${row.index} selected=${row.index === base}>${row.title}</option>`)}</select></label></div>
    <div class="table-wrap" tabindex="0" role="region" aria-labelledby="pairs-title"><table class="table experiment-table">
      <thead><tr><th scope="col">${t("vs {title}", { title: title(base) })}</th>${measures.map((measure) => html`<th scope="col" key=${measure.key}>${measure.title()}</th>`)}</tr></thead>
      <tbody>${rows.filter(({ index }) => index !== base).map(({ index }) => html`<tr key=${index}><th scope="row">${title(index)}</th>
        ${measures.map((measure) => html`<${Difference} key=${measure.key} ...${{ point, measure }} base=${rowOf(base)} other=${rowOf(index)} />`)}</tr>`)}</tbody>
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
