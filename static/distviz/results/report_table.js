// A table of a report, as a card.

import { number } from "../lib/format.js";
import { html, useState } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t, tn } from "../lib/text.js";
import { LaneName } from "./report_lanes.js";

const MAX_ROWS = 12;

/** lanes: from `lanesOfReport`; only a transposed table needs them. */
export function ReportTable({ table, lanes = [] }) {
  const [isOpen, setOpen] = useState(false);
  const { title, note, columns, rows, transposed, main } = table;
  const all = transposed ? columns.length : rows.length;
  const usual = transposed ? main || all : all > MAX_ROWS + 4 ? MAX_ROWS : all;
  const more = all - usual;
  const closedText = transposed
    ? tn("{count} more metric", "{count} more metrics", more)
    : t("Show all {count}", { count: number(all) });
  return html`<div
    class=${`report-card report-table ${!transposed && columns.length > 3 ? "wide" : ""}`}
  >
    <h3>${title}</h3>
    <div class="report-scroll" tabindex="0" role="region" aria-label=${title}>
      <${transposed ? ByLane : ByRow} table=${table} lanes=${lanes} count=${isOpen ? all : usual} />
    </div>
    ${note && html`<p>${note}</p>`}
    ${
      more > 0 &&
      html`<button
        type="button"
        class="report-more"
        aria-expanded=${isOpen}
        onClick=${() => setOpen(!isOpen)}
      >
        ${icon("down")}
        ${isOpen ? t("Show fewer") : closedText}
      </button>`
    }
  </div>`;
}

/** A column for each lane. The outcomes add up to the row "sent". */
function ByLane({ table: { columns, rows }, lanes, count }) {
  const head = ({ name }, index) =>
    lanes[index]?.title === name ? html`<${LaneName} lane=${lanes[index]} />` : name;
  return html`<table>
    ${
      rows.some(({ name }) => name) &&
      html`<thead>
        <tr>
          <th scope="col"><span class="visually-hidden">${t("metric")}</span></th>
          ${rows.map((row, index) => html`<th scope="col" key=${index}>${head(row, index)}</th>`)}
        </tr>
      </thead>`
    }
    <tbody>
      ${columns.slice(0, count).map(
        (column, at) => html`<tr key=${column.key} class=${column.key === "sent" ? "sum" : ""}>
          <th scope="row">${column.title}</th>
          ${rows.map(
            ({ cells }, index) => html`<${Cell} key=${index} cell=${cells[at]} column=${column} />`,
          )}
        </tr>`,
      )}
    </tbody>
  </table>`;
}

/** A click on a numeric column sorts by it: descending, ascending, then in the report's order. */
function ByRow({ table: { columns, rows, head }, count }) {
  const [[sortedBy, direction], setOrder] = useState([0, 0]);
  const valueOf = ({ cells }) => cells[sortedBy].value ?? -1;
  const sorted = direction ? rows.toSorted((a, b) => direction * (valueOf(a) - valueOf(b))) : rows;
  const heading = ({ title, unit }, at) => {
    const current = at === sortedBy ? direction : 0;
    const [order, arrow, next] = [
      ["descending", " ↓", 1],
      [null, "", -1],
      ["ascending", " ↑", 0],
    ][current + 1];
    const isSortable =
      rows.length > 2 &&
      unit !== "text" &&
      rows.every(({ cells }) => typeof cells[at].value !== "string");
    return html`<th scope="col" key=${at} class=${unit === "text" ? "text" : ""} aria-sort=${order}>
      ${
        isSortable
          ? html`<button type="button" onClick=${() => setOrder([at, next])}>
              ${title}
              <span aria-hidden="true">${arrow}</span>
            </button>`
          : title
      }
    </th>`;
  };
  return html`<table>
    <thead>
      <tr>
        <th scope="col">${head || html`<span class="visually-hidden">${t("Name")}</span>`}</th>
        ${columns.map(heading)}
      </tr>
    </thead>
    <tbody>
      ${sorted.slice(0, count).map(
        ({ name, cells }, index) => html`<tr key=${index}>
          <th scope="row">${name}</th>
          ${cells.map((cell, at) => html`<${Cell} key=${at} cell=${cell} column=${columns[at]} />`)}
        </tr>`,
      )}
    </tbody>
  </table>`;
}

function Cell({ cell: { value, text, best, severity }, column }) {
  const classes = [
    severity ? `is-${severity}` : value === null && "none",
    column.unit === "text" && "text",
    text.length > 24 && "long",
  ];
  return html`<td class=${classes.filter(Boolean).join(" ")}>
    ${
      best &&
      html`<span
        class="report-best"
        role="img"
        aria-label=${t("best:")}
        title=${t("A winner, in the measure that decides")}
      ></span>`
    }
    ${text}
  </td>`;
}
