// Compares the metrics of two runs that differ in one respect. A row is a MEASURE of the REST API:
// {key, title, unit, better: 1 for higher, -1 for lower, 0 for neither, before, after}.

import { number, percent, span, three } from "../lib/format.js";
import { html } from "../lib/html.js";
import { t } from "../lib/text.js";

/** Formats a value with its unit; "–" for null. */
export function formatValue(value, unit) {
  if (value === null) return "–";
  if (unit === "yes") return value ? t("yes") : t("no");
  if (unit === "ms") return span(value * 1e6);
  if (unit === "s") return span(value * 1e9);
  if (unit === "share") return percent(value, 1);
  const text = Number.isInteger(value) ? number(value) : three(value);
  return unit ? `${text} ${unit}` : text;
}

/** Formats a cell. A latency that is missing because a queue kept growing is shown as unstable. */
function cellText(rows, row, side) {
  const unstable =
    row[side] === null &&
    row.unit === "ms" &&
    rows.some((other) => other.key === "stable" && other[side] === false);
  return unstable ? t("unstable") : formatValue(row[side], row.unit);
}

/**
 * `before`, `after`: column titles; `caption`: the table's accessible name; `head`: the title of
 * the first column.
 */
export function MeasureTable({ rows, before, after, caption, head = t("metric") }) {
  return html`<div class="table-wrap" tabindex="0" role="region" aria-label=${caption}>
    <table class="table measure-table">
      <caption class="visually-hidden">${caption}</caption>
      <thead>
        <tr>
          <th scope="col">${head}</th>
          <th scope="col" class="number">${before}</th>
          <th scope="col" class="number">${after}</th>
        </tr>
      </thead>
      <tbody>
        ${rows.map(
          (row) => html`<tr
            key=${row.key}
            class=${row.before !== null && row.before !== row.after ? "changed" : ""}
          >
            <th scope="row">${row.title}</th>
            ${["before", "after"].map(
              (side) => html`<td class="number">${cellText(rows, row, side)}</td>`,
            )}
          </tr>`,
        )}
      </tbody>
    </table>
  </div>`;
}
