// Numbers of two runs that share all but one thing, side by side. A row is a MEASURE as REST gives it:
// {key, title, unit, better: 1 more, -1 less, 0 neither, before, after}.

import { number, percent, span, three } from "../lib/format.js";
import { html } from "../lib/html.js";
import { t } from "../lib/text.js";

/** A measure's value with its unit; "–" where there is none. */
export function written(value, unit) {
  if (value === null) return "–";
  if (unit === "yes") return value ? t("yes") : t("no");
  if (unit === "ms") return span(value * 1e6);
  if (unit === "s") return span(value * 1e9);
  if (unit === "share") return percent(value, 1);
  const said = Number.isInteger(value) ? number(value) : three(value);
  return unit ? `${said} ${unit}` : said;
}

/** A latency that is missing because a queue kept growing is called so. */
function shown(rows, row, side) {
  const unstable = row[side] === null && row.unit === "ms" && rows.some((one) => one.key === "stable" && one[side] === false);
  return unstable ? t("unstable") : written(row[side], row.unit);
}

/** `before`, `after`: what the two columns are called; `caption`: what the table is about, for a screen reader; `head`: over the measures. */
export function MeasureTable({ rows, before, after, caption, head = t("metric") }) {
  return html`<div class="table-wrap" tabindex="0" role="region" aria-label=${caption}><table class="table measure-table">
    <caption class="visually-hidden">${caption}</caption>
    <thead><tr><th scope="col">${head}</th><th scope="col" class="number">${before}</th><th scope="col" class="number">${after}</th></tr></thead>
    <tbody>${rows.map((row) => html`<tr key=${row.key} class=${row.before !== null && row.before !== row.after ? "changed" : ""}><th scope="row">${row.title}</th>
      ${["before", "after"].map((side) => html`<td class="number">${shown(rows, row, side)}</td>`)}</tr>`)}</tbody>
  </table></div>`;
}
