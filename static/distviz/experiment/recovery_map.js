// A map of recovery times: load against the length of the disturbance.
// Each cell is a button; the arrow keys move between them.

import { html } from "../lib/html.js";
import { number } from "../lib/format.js";
import { t } from "../lib/text.js";

const SHADE_LIMITS = [2, 5, 15, 40]; // in time units
const MOVES = { ArrowUp: [1, 0], ArrowDown: [-1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] };

function seconds(value) {
  return `${number(value, 2)}\u00a0s`;
}

/** The load of an import is not round, and has to fit the axis. */
function loadText(load) {
  return number(load, load < 1 ? 3 : load < 10 ? 2 : load < 100 ? 1 : 0);
}

/** A recovery time as it is shown, which also decides its shade. */
function rounded(recovery_s) {
  return Math.round(recovery_s);
}

export function recoveryText(recovery_s) {
  return rounded(recovery_s) < 1 ? `<\u00a0${seconds(1)}` : seconds(rounded(recovery_s));
}

function shadeLimits({ time_unit_s }) {
  return SHADE_LIMITS.map((limit) => Math.floor(limit * time_unit_s));
}

export function placeText({ loads, lengths_s, unit }, { row, column }) {
  const values = { load: loadText(loads[row]), length: seconds(lengths_s[column]) };
  return unit === "users"
    ? t("{load} users, {length}", values)
    : t("{load} req/s, {length}", values);
}

function cellText(cell, map) {
  if (!cell) return "…";
  if (cell.state === "recovers") return recoveryText(cell.recovery_s);
  return { never: t("never"), unstable: t("unstable"), slow: `> ${seconds(map.horizon_s)}` }[
    cell.state
  ];
}

function cellClass(cell, map) {
  if (!cell) return "pending";
  if (cell.state === "never" || cell.state === "unstable") return cell.state;
  return `shade-${shadeLimits(map).filter((limit) => cell.state === "slow" || rounded(cell.recovery_s) > limit).length}`;
}

/** The sides on which a cell that never recovers borders on one that does. */
function boundary(rows, row, column) {
  if (rows[row]?.[column].state !== "never") return "";
  const recovers = ([up, right]) =>
    ["recovers", "slow"].includes(rows[row + up]?.[column + right]?.state);
  return Object.entries({ top: [1, 0], bottom: [-1, 0], left: [0, -1], right: [0, 1] })
    .filter(([, move]) => recovers(move))
    .map(([side]) => `edge-${side}`)
    .join(" ");
}

/**
 * `variant`: { title, rows }.
 * `own`, `chosen`: { row, column } of the operating point and of the cell in the chart.
 */
export function RecoveryMap({ map, variant, large, own, chosen, choose, open }) {
  function move(event) {
    if (!MOVES[event.key]) return;
    event.preventDefault();
    const [up, right] = MOVES[event.key];
    const { row, column } = event.target.dataset;
    event.currentTarget
      .querySelector(`[data-row="${Number(row) + up}"][data-column="${Number(column) + right}"]`)
      ?.focus();
  }
  const axis = (isOwn, text) => html`<span class=${isOwn ? "own" : ""}>${text}</span>`;
  const loadTitle = map.unit === "users" ? t("Users") : t("Offered load (req/s)");
  const rows = map.loads.map(
    (load, row) => html`<tr key=${load}>
      <th scope="row">${axis(row === own.row, loadText(load))}</th>
      ${map.lengths_s.map(
        (_length, column) =>
          html`<${Cell}
            ...${{ map, rows: variant.rows, row, column, large, own, chosen, choose, open }}
          />`,
      )}
    </tr>`,
  );
  return html`<div class=${`recovery-map ${large ? "large" : ""}`}>
    ${large && html`<span class="recovery-load">${loadTitle}</span>`}
    <table aria-label=${variant.title} onKeyDown=${move}>
      <tbody>${rows.reverse()}</tbody>
      <tfoot>
        <tr>
          <td></td>
          ${map.lengths_s.map(
            (length, column) =>
              html`<th scope="col">${axis(column === own.column, seconds(length))}</th>`,
          )}
        </tr>
      </tfoot>
    </table>
    ${large && html`<span class="recovery-length">${t("Length of the disturbance")}</span>`}
  </div>`;
}

/**
 * Seeds that disagree are marked, because the median alone would hide that the cell is
 * on the boundary.
 */
function Cell({ map, rows, row, column, large, own, chosen, choose, open }) {
  const cell = rows[row]?.[column];
  const place = { row, column };
  const [isOwn, isChosen] = [own, chosen].map(
    (other) => other.row === row && other.column === column,
  );
  const split = cell?.never_seeds > 0 && cell.never_seeds < map.seeds;
  const text = cellText(cell, map);
  const label = [
    `${placeText(map, place)}: ${cell?.state === "recovers" ? t("recovers in {time}", { time: text }) : text}`,
    isOwn && t("Your operating point"),
    cell?.uncertain && t("Rests on guessed values or unknown limits"),
    split &&
      t("{count} of {seeds} seeds never recover", { count: cell.never_seeds, seeds: map.seeds }),
  ];
  return html`<td class=${boundary(rows, row, column)}>
    <button
      type="button"
      class=${`${cellClass(cell, map)} ${cell?.uncertain ? "uncertain" : ""} ${isOwn ? "own" : ""} ${isChosen ? "chosen" : ""}`}
      data-row=${row}
      data-column=${column}
      tabindex=${isChosen ? 0 : -1}
      aria-disabled=${!cell}
      aria-label=${label.filter(Boolean).join(". ")}
      title=${label.filter(Boolean).join("\n")}
      onFocus=${() => choose(place)}
      onMouseMove=${() => isChosen || choose(place)}
      onClick=${() => cell && open(place)}
    >
      ${large && cell?.state === "recovers" && html`<small>${t("recovers in")}</small>`}
      <b>${text}${cell?.uncertain && "?"}${split && "*"}</b>
    </button>
  </td>`;
}

export function Tally({ rows }) {
  if (rows.includes(null)) return null;
  const states = rows.flat().map(({ state }) => state);
  const count = (state) => states.filter((other) => other === state).length;
  const [never, recover, total] = [count("never"), count("recovers"), states.length];
  if (rows.flat().some(({ uncertain }) => uncertain)) {
    return html`<span class="recovery-tally uncertain">
      ${t("{count} of {total} may recover", { count: recover, total })}
    </span>`;
  }
  if (never)
    return html`<span class="recovery-tally bad">
      ${t("no recovery in {count} of {total} cells", { count: never, total })}
    </span>`;
  return html`<span class="recovery-tally">
    ${
      recover === total
        ? t("all {total} recover", { total })
        : t("{count} of {total} recover", { count: recover, total })
    }
  </span>`;
}

export function Legend({ map }) {
  const limits = shadeLimits(map);
  const cells = [...map.drawn.rows, ...map.mitigated.rows].flat().filter(Boolean);
  const range = (limit, shade) =>
    (shade === 0 ? "≤\u00a0" : limits[shade - 1] + 1 < limit ? `${limits[shade - 1] + 1}–` : "") +
    seconds(limit);
  return html`<ul class="recovery-legend">
    <li>${t("Recovers in")}</li>
    ${limits.map(
      (limit, shade) => html`<li><i class=${`shade-${shade}`}></i>${range(limit, shade)}</li>`,
    )}
    <li><i class="shade-4"></i>${`>\u00a0${seconds(limits.at(-1))}`}</li>
    <li><i class="own"></i>${t("Your operating point")}</li>
    <li><i class="never"></i>${t("Never recovers: metastable failure")}</li>
    ${
      cells.some(({ state }) => state === "unstable") &&
      html`<li><i class="unstable"></i>${t("Unstable even without a disturbance")}</li>`
    }
    ${
      cells.some(({ uncertain }) => uncertain) &&
      html`<li><i class="uncertain"></i>? ${t("Rests on guessed values or unknown limits")}</li>`
    }
    ${
      cells.some(({ never_seeds }) => never_seeds > 0 && never_seeds < map.seeds) &&
      html`<li>${t("* Seeds disagree")}</li>`
    }
  </ul>`;
}
