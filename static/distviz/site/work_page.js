// My work on an interactive site: lists what this browser has stored, without the engine.

import { say } from "../controls/page_note.js";
import { html, render, useState } from "../lib/html.js";
import { Refusal } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { asTime, showReport } from "../my_work/work_file.js";
import { ProgramRow, ProgressRow, RunRow } from "./work_rows.js";
import { exportWork, importWork, progressCount, storedWork } from "./work_transfer.js";

export function start(root) {
  const [exporter, input] = [
    root.querySelector("[data-export]"),
    root.querySelector("[data-import]"),
  ];
  const change = (write) => {
    try {
      write();
    } catch (error) {
      if (!(error instanceof DOMException)) throw error;
      say(t("This browser's storage is full or blocked."));
    }
    show();
  };
  const show = () => {
    const work = storedWork();
    const [rows, unreadable] = work ? [rowsOf(work), Object.keys(work.unreadable)] : [[], []];
    exporter.disabled = rows.length + unreadable.length === 0;
    root.querySelector(".work-empty").hidden = !work || rows.length > 0;
    render(
      html`
        ${
          !work &&
          html`<p class="note warning work-problem">
            ${t(
              "This browser blocks the site's storage, so your work is not saved. To keep a run, copy its link under Share.",
            )}
          </p>`
        }
        ${unreadable.length > 0 && html`<${Unreadable} keys=${unreadable} change=${change} />`}
        ${rows.length > 0 && html`<${Listing} rows=${rows} change=${change} />`}
      `,
      root.querySelector("[data-work]"),
    );
  };
  exporter.addEventListener("click", exportWork);
  input.addEventListener("change", async () => {
    try {
      if (input.files.length) showReport(...(await importWork(input.files[0])));
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      say(error.message);
    }
    input.value = "";
    show();
  });
  // another tab, and the Back button
  for (const event of ["storage", "pageshow"]) addEventListener(event, show);
  show();
}

/** [{key, View, category, touched, words, ...what the View needs}], newest first. */
function rowsOf({ entries, programs, progress }) {
  const groups = new Map();
  for (const entry of entries) groups.set(entry.row, [...(groups.get(entry.row) ?? []), entry]);
  return [
    ...[...groups].map(([key, group]) => ({
      key,
      View: RunRow,
      category: group[0].category,
      touched: group[0].touched,
      entries: group,
      isSolved: progress.challenges.includes(group[0].challenge),
      words: group
        .flatMap(({ label, title, name, headline }) => [label, title, name, headline])
        .join("\n"),
    })),
    ...programs.map((draft) => ({
      key: `program:${draft.exercise}`,
      View: ProgramRow,
      category: "program",
      touched: asTime(draft.saved_at),
      words: draft.title,
      draft,
    })),
    ...(progressCount(progress)
      ? [{ key: "course", View: ProgressRow, touched: 0, words: t("Course progress"), progress }]
      : []),
  ].sort((a, b) => b.touched - a.touched);
}

function Listing({ rows, change }) {
  const [query, setQuery] = useState("");
  const [only, setOnly] = useState("");
  const [open, setOpen] = useState(null);
  const found = rows.filter(({ words }) =>
    query
      .toLowerCase()
      .split(/\s+/)
      .every((word) => words.toLowerCase().includes(word)),
  );
  const within = (key) => found.filter(({ category }) => !key || category === key);
  const filters = [
    ["", t("All")],
    ["diagram", t("Diagrams")],
    ["scenario", t("Scenarios")],
    ["challenge", t("Challenges")],
    ["program", t("Programs")],
  ];
  const hint = t("Search names, actions and results");
  return html`
    <div class="work-bar">
      <form role="search" onSubmit=${(event) => event.preventDefault()}>
        <svg viewBox="0 0 20 20" aria-hidden="true">
          <circle cx="9" cy="9" r="5" />
          <path d="M13 13l4 4" />
        </svg>
        <input
          type="search"
          class="input"
          maxlength="200"
          aria-label=${hint}
          placeholder=${hint}
          onInput=${({ target }) => setQuery(target.value)}
        />
      </form>
      <nav aria-label=${t("Kinds of work")}>
        ${filters
          .filter(([key]) => !key || key === only || within(key).length)
          .map(
            ([key, title]) => html`<button
              type="button"
              key=${key}
              aria-current=${key === only ? "true" : null}
              onClick=${() => setOnly(key)}
            >
              ${title} <small>${within(key).length}</small>
            </button>`,
          )}
      </nav>
    </div>
    <div class="work-rows">
      ${within(only).map(
        (row) =>
          html`<${row.View}
            key=${row.key}
            row=${row}
            isOpen=${open === row.key}
            setOpen=${setOpen}
            change=${change}
          />`,
      )}
      ${
        within(only).length === 0 &&
        html`<p class="empty" role="status">${t("Nothing in your work matches.")}</p>`
      }
    </div>
  `;
}

function Unreadable({ keys, change }) {
  const remove = () =>
    window.confirm(t("Permanently delete the entries that cannot be read?")) &&
    change(() => keys.forEach((key) => localStorage.removeItem(key)));
  return html`<p class="note warning row apart work-problem">
    <span>
      ${t(
        "Entries that are damaged or from a newer version of distviz: {count}. They stay stored, and are included in an export.",
        { count: keys.length },
      )}
    </span>
    <button type="button" class="button small" onClick=${remove}>${t("Delete them…")}</button>
  </p>`;
}
