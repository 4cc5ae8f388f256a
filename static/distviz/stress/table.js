// The table of a stress test: one measure, a row for each strategy or component, and a column
// for each test.

import { html, useLayoutEffect, useRef } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t, tn } from "../lib/text.js";
import { PoolNotes, PoolTitle } from "./pools.js";
import { keepUnits } from "./text.js";
import { isComputed } from "./view.js";

const STATES = ["pass", "near", "fail", "undecided"];
const SIGNS = { pass: "✓ ", undecided: "? " };
const MANY_ROWS = 8;
const MOVES = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  Home: [0, -Infinity],
  End: [0, Infinity],
};

/** selected: see `findCell`. reveal(): brings the selected cell's panel into view. */
export function TableCard({
  stress,
  view,
  changeView,
  selected,
  colourOf,
  actions,
  isRunning,
  reveal,
}) {
  const measure = stress.measures.find(({ key }) => key === view.measure) ?? stress.measures[0];
  const folded = stress.rows.filter(
    (row) => row.is_folded && (!stress.more || row.cells.some(isComputed)),
  );
  const isUnfolded = view.rows === "all";
  const rows = stress.rows.filter(
    (row) => !row.is_folded || (folded.includes(row) && (isUnfolded || row === selected?.row)),
  );
  const select = (row, column) => changeView({ row: row.key, test: column.key });
  const renderTitle = (row, tabindex) =>
    html`<${RowTitle} ...${{ stress, row, tabindex, selected, colourOf, actions }} />`;
  const refusal = actions.refusalAt("more");
  return html`<section
    class=${`stress-card stress-results has-${stress.subject} ${isRunning ? "is-running" : ""}`}
    aria-labelledby="stress-measure"
  >
    <div class="row apart">
      <h2 id="stress-measure">${measure.heading}</h2>
      <div class="switch" role="group" aria-label=${t("Measure")}>
        ${stress.measures.map(
          ({ key, title }) => html`<button
            type="button"
            key=${key}
            aria-pressed=${key === measure.key}
            onClick=${() => changeView({ measure: key })}
          >
            ${title}
          </button>`,
        )}
      </div>
    </div>
    <${Table}
      ...${{ rows, measure, selected, select, reveal, renderTitle }}
      tests=${stress.tests}
      isMainMeasure=${measure === stress.measures[0]}
      corner=${{ strategies: t("Strategy"), pools: t("Pool") }[stress.subject] ?? t("Component")}
      labelledBy="stress-measure"
    />
    ${
      folded.length > 0 &&
      html`<button
        type="button"
        class="stress-more"
        aria-expanded=${isUnfolded}
        onClick=${() => changeView({ rows: isUnfolded ? "" : "all" })}
      >
        ${icon("down")}
        ${describeFold(stress, folded.length, isUnfolded)}
      </button>`
    }
    ${
      stress.more &&
      (isUnfolded || folded.length === 0) &&
      html`<button
        type="button"
        class="stress-more"
        aria-disabled=${actions.busy === "more"}
        onClick=${actions.computeMore}
      >
        ${icon("down")}
        ${stress.more.label}
      </button>`
    }
    ${refusal && html`<p class="field-error" role="alert">${refusal}</p>`}
    <${PoolNotes} result=${stress} actions=${actions} />
    <${Basis} result=${stress}>
      ${
        stress.subject === "pools" &&
        actions.openPool &&
        html`<li>${t("Select a pool's name to compare its strategies.")}</li>`
      }
      ${
        measure !== stress.measures[0] &&
        html`<li>
          ${t("The colours are those of “{measure}”.", { measure: stress.measures[0].title })}
        </li>`
      }
    </${Basis}>
  </section>`;
}

function RowTitle({ stress, row, tabindex, selected, colourOf, actions }) {
  if (stress.subject === "pools") {
    const hint = t("Compare the strategies of this pool");
    return html`<${PoolTitle} ...${{ row, hint, tabindex, actions }} />`;
  }
  return html`
    <span style=${{ color: isColoured(stress, row, selected) ? colourOf(row.key) : "" }}>
      ${row.title}
    </span>${" "}
    <small>${row.note}</small>
  `;
}

/** The legend, with further items as children, and what the numbers rest on. */
export function Basis({ result: { legend, basis }, children }) {
  return html`<div class="stress-basis">
    <ul aria-label=${t("Legend")}>
      ${STATES.filter((state) => legend[state]).map(
        (state) => html`<li class=${`is-${state}`}>
          ${SIGNS[state]}
          ${legend[state]}
        </li>`,
      )}
      ${children}
    </ul>
    <p>${keepUnits(basis)}</p>
  </div>`;
}

function describeFold({ subject }, count, isUnfolded) {
  if (isUnfolded) return t("Show fewer");
  return subject === "strategies"
    ? tn("{count} more strategy", "{count} more strategies", count)
    : tn("{count} more component", "{count} more components", count);
}

/**
 * Rows are sorted when their results arrive, and an element that is moved loses the keyboard focus.
 */
function useKeptFocus(table) {
  const focused = table.current?.contains(document.activeElement) ? document.activeElement : null;
  useLayoutEffect(() => {
    if (focused && document.activeElement === document.body) focused.focus({ preventScroll: true });
  });
}

/**
 * Where the table is wider or higher than its box, scrolls the box, but not the page, to the
 * selected cell.
 */
function useVisibleSelection(table, selected, width) {
  useLayoutEffect(() => {
    const cell = table.current
      .querySelector(".stress-cell[aria-pressed=true]")
      ?.getBoundingClientRect();
    if (!cell) return;
    const box = table.current.parentElement;
    const frame = box.getBoundingClientRect();
    const style = getComputedStyle(box);
    const left = frame.left + parseFloat(style.scrollPaddingLeft);
    const right = frame.right - parseFloat(style.scrollPaddingRight);
    if (cell.left < left || cell.right > right)
      box.scrollLeft += (cell.left + cell.right - left - right) / 2;
    // half a row shows that more follow
    if (cell.bottom > frame.bottom) box.scrollTop += cell.bottom - frame.bottom + cell.height / 2;
  }, [selected?.row.key, selected?.column.key, width]);
}

/**
 * corner: what the rows are. outlined: rows to mark as a whole.
 * renderTitle(row, tabindex): its heading. In a long table, Tab stops only in the current row.
 * CellView: a component that renders a `CellButton`.
 * width: that of its box, if it can be hidden. The selected cell is scrolled into view again.
 */
export function Table({
  tests,
  rows,
  measure,
  isMainMeasure,
  corner,
  labelledBy,
  renderTitle,
  selected,
  outlined = [],
  select,
  reveal,
  CellView = Cell,
  hasPasses = true,
  width,
}) {
  const table = useRef(null);
  useKeptFocus(table);
  useVisibleSelection(table, selected, width);
  const tabStop = rows.includes(selected?.row)
    ? selected
    : { row: outlined[0] ?? rows[0], column: tests[0] };
  const isLong = rows.length > MANY_ROWS;
  const move = (event, from) => {
    if (!(event.key in MOVES) || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    const [y, x] = [rows, tests].map((all, axis) =>
      Math.max(0, Math.min(all.length - 1, from[axis] + MOVES[event.key][axis])),
    );
    table.current.tBodies[0].rows[y].querySelectorAll(".stress-cell")[x].focus();
    select(rows[y], tests[x]);
  };
  const renderCell = (row, y, column, x) => html`<td key=${column.key}>
    <${CellView}
      cell=${row.cells[x]}
      column=${column}
      measure=${measure}
      isMainMeasure=${isMainMeasure}
      aria-pressed=${row === selected?.row && column === selected.column}
      tabindex=${row === tabStop.row && column === tabStop.column ? 0 : -1}
      data-cell=${`${row.key}/${column.key}`}
      onKeyDown=${(event) => move(event, [y, x])}
      onClick=${() => {
        select(row, column);
        reveal();
      }}
    />
  </td>`;
  return html`<div class=${`stress-table ${isLong ? "is-long" : ""}`}>
    <table ref=${table} aria-labelledby=${labelledBy} style=${{ "--tests": tests.length }}>
      <thead>
        <tr>
          <th scope="col"><span class="visually-hidden">${corner}</span></th>
          ${tests.map(
            ({ key, title, detail, reason }) =>
              html`<th scope="col" key=${key} title=${reason}>
                ${title} <small>${keepUnits(detail)}</small>
              </th>`,
          )}
          ${hasPasses && html`<th scope="col">${t("Passes")}</th>`}
        </tr>
      </thead>
      <tbody>
        ${rows.map(
          (row, y) => html`<tr
            key=${row.key}
            class=${outlined.includes(row) ? "is-outlined" : undefined}
          >
            <th scope="row">${renderTitle(row, isLong && row !== tabStop.row ? -1 : 0)}</th>
            ${tests.map((column, x) => renderCell(row, y, column, x))}
            ${hasPasses && html`<td class="stress-passes">${emphasizePassed(row)}</td>`}
          </tr>`,
        )}
      </tbody>
    </table>
  </div>`;
}

function emphasizePassed({ passes, passed }) {
  const parts = passes.split(new RegExp(`(?<!\\d)(${passed})(?!\\d)(.*)`));
  return parts.map((part, index) => (index === 1 ? html`<b>${part}</b>` : part));
}

/**
 * Only rows that the headline or the chart names have their colour: there are more
 * strategies than colours.
 */
function isColoured({ names }, row, selected) {
  return row.is_own || row.key in names || row === selected?.row;
}

function Cell({ cell, column: _named, measure, isMainMeasure, ...attributes }) {
  const { state, is_worse, values } = cell;
  // in another measure it may well be better
  const mark = is_worse && !isMainMeasure ? "" : cell.mark;
  return html`<${CellButton} state=${state} text=${values[measure.key]?.text} ...${attributes}>
    ${mark && html` <small>${is_worse && html`<span aria-hidden="true">▲ </span>`}${mark}</small>`}
  </${CellButton}>`;
}

/** children: what stands below the value. */
export function CellButton({ state, text = "", children, ...attributes }) {
  const said =
    {
      pass: t("test passed"),
      undecided: t("test undecided"),
      pending: t("not computed"),
      none: t("not applicable"),
    }[state] ?? t("test failed");
  return html`<button type="button" class=${`stress-cell is-${state}`} ...${attributes}>
    <span>
      ${SIGNS[state] && html`<span aria-hidden="true">${SIGNS[state]}</span>`}
      ${state === "none" ? html`<span aria-hidden="true">–</span>` : keepUnits(text)}
    </span>
    ${children}
    <span class="visually-hidden"> (${said})</span>
  </button>`;
}
