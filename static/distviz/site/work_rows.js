// The rows of My work on an interactive site, in the markup of templates/my_work.
// `change(write)` runs `write` and updates the page.

import { saveText } from "../controls/file_transfer.js";
import { ago } from "../controls/relative_time.js";
import { drawSketches } from "../gallery/thumbnail.js";
import { html, useLayoutEffect, useRef, useState } from "../lib/html.js";
import { t, tn } from "../lib/text.js";
import { removeDraft } from "../programs/drafts.js";
import { pageOf, removeEntry, renameRow, sitePath } from "./work_store.js";

const SYMBOLS = {
  run: "M3 13h14M6 13c4 0 3-6 7-6h4",
  program: "M7 6l-4 4 4 4M13 6l4 4-4 4",
  course: "M10 6C8 4.5 5 4.5 3 5v10c2-.5 5-.5 7 1 2-1.5 5-1.5 7-1V5c-2-.5-5-.5-7 1v10",
};

export function RunRow({ row, isOpen, setOpen, change }) {
  const [dialog, setDialog] = useState(null);
  const { entries, isSolved } = row;
  const newest = entries.find(({ is_derived }) => !is_derived) ?? entries[0];
  const lead = entries.find(({ run }) => run === newest.link) ?? newest;
  const [title, contents] = [lead.label || lead.title, contentsOf(entries)];
  const tag =
    row.category === "diagram"
      ? t("diagram")
      : row.category === "challenge"
        ? t("challenge")
        : t("scenario");
  const close = () => setDialog(null);
  const rename = ({ elements }) =>
    change(() => setOpen(renameRow(row.key, elements.title.value.trim())));
  return html`<${Row}
    ...${{ row, isOpen, setOpen, title, tag, isSolved }}
    href=${pageOf(lead)}
    contents=${contents.join(", ")}
    card=${lead.card}
    symbol=${SYMBOLS.run}
    verdict=${html`<${Sign} severity=${lead.severity} /><span>${verdictOf(lead)}</span>`}
  >
    <div class="work-sections">
      <section class="work-section">
        <h3>${t("Runs and branches")}</h3>
        <ul>
          ${entries.map(
            (entry) =>
              html`<${Entry}
                key=${entry.link}
                entry=${entry}
                isLast=${entry === lead}
                change=${change}
              />`,
          )}
        </ul>
      </section>
    </div>
    <div class="work-tools">
      <p>${t("To share a run, open it and copy its link.")}</p>
      <button type="button" class="button" onClick=${() => setDialog("rename")}>
        ${t("Rename…")}
      </button>
      <button type="button" class="button danger" onClick=${() => setDialog("delete")}>
        ${t("Delete…")}
      </button>
      ${
        dialog === "rename" &&
        html`<${Dialog}
          heading=${t("Rename")}
          action=${t("Rename")}
          look="primary"
          submit=${rename}
          close=${close}
        >
          <input
            class="input"
            name="title"
            defaultValue=${title}
            required
            maxlength="200"
            aria-label=${t("Title")}
          />
          <p class="quiet-text">
            ${t("The new title is used in My work and in its export. Links keep their own title.")}
          </p>
        </${Dialog}>`
      }
      ${
        dialog === "delete" &&
        html`<${Dialog}
          heading=${t("Delete “{title}”?", { title })}
          action=${t("Delete all of it")}
          look="danger"
          close=${close}
          submit=${() => change(() => entries.forEach(({ link }) => removeEntry(link)))}
        >
          <p>
            ${t(
              "This deletes the following from this browser. Links that you have shared keep working.",
            )}
          </p>
          <ul>${contents.map((text) => html`<li>${text}</li>`)}</ul>
        </${Dialog}>`
      }
    </div>
  </${Row}>`;
}

export function ProgramRow({ row, isOpen, setOpen, change }) {
  const { exercise, title, source } = row.draft;
  const remove = () =>
    window.confirm(t("Delete “{title}”?", { title })) && change(() => removeDraft(exercise));
  return html`<${Row}
    ...${{ row, isOpen, setOpen, title }}
    tag=${t("program")}
    href=${`concept-${exercise}.html#editor`}
    contents=${`${exercise}.py`}
    symbol=${SYMBOLS.program}
    verdict=${tn(
      "{count} line of Python",
      "{count} lines of Python",
      source.trimEnd().split("\n").length,
    )}
  >
    <div class="work-sections"></div>
    <div class="work-tools">
      <p>${t("An installed distviz tests the downloaded file with “distviz maelstrom”.")}</p>
      <button
        type="button"
        class="button"
        onClick=${() => saveText(`${exercise}.py`, source, "text/x-python")}
      >
        ${t("Download")}
      </button>
      <button type="button" class="button danger" onClick=${remove}>${t("Delete…")}</button>
    </div>
  </${Row}>`;
}

export function ProgressRow({ row }) {
  const { answers, scenarios, challenges } = row.progress;
  const counts = {
    answers: Object.keys(answers).length,
    stories: scenarios.length,
    challenges: challenges.length,
  };
  return html`<${Row}
    row=${row}
    title=${t("Course progress")}
    href="index.html"
    symbol=${SYMBOLS.course}
    verdict=${t(
      "Questions and steps: {answers}. Finished stories: {stories}. Solved challenges: {challenges}.",
      counts,
    )}
  />`;
}

function Row({
  row,
  isOpen,
  setOpen,
  title,
  tag,
  isSolved,
  href,
  verdict,
  contents,
  card,
  symbol,
  children,
}) {
  return html`<article class=${`work-row ${isOpen ? "is-open" : ""}`} aria-label=${title}>
    <div class="work-summary">
      <${Thumbnail} key=${href} card=${card} symbol=${symbol} />
      <div class="work-text">
        <div class="work-title">
          <h2><a href=${href}>${title}</a></h2>${" "}
          ${tag && html`<span class="tag plain">${tag}</span>`}
          ${isSolved && html`<span class="tag ok">${t("solved")}</span>`}
        </div>
        <p class="work-verdict">${verdict}</p>
      </div>
      ${
        contents
          ? html`<button
              type="button"
              class="work-toggle"
              aria-expanded=${String(isOpen)}
              onClick=${() => setOpen(isOpen ? null : row.key)}
            >
              <span>${contents}</span>
              <svg viewBox="0 0 20 20" aria-hidden="true"><path d="M6 8l4 4 4-4" /></svg>
            </button>`
          : html`<span />`
      }
      <${Time} ms=${row.touched} />
      <a
        class=${`button ${isOpen ? "primary" : ""}`}
        href=${href}
        aria-label=${t("Open: {title}", { title })}
      >
        ${t("Open")}
      </a>
    </div>
    ${isOpen && children}
  </article>`;
}

function Entry({ entry, isLast, change }) {
  const title = entry.document ? t("Diagram") : entry.name || entry.title;
  const remove = () =>
    window.confirm(t("Delete “{title}”?", { title })) && change(() => removeEntry(entry.link));
  return html`<li class=${`work-entry ${isLast ? "is-last" : ""}`}>
    <i class="work-node"><${Sign} severity=${entry.severity} /></i>
    <div>
      <div class="work-entry-head">
        <a href=${pageOf(entry)}>${title}</a>
        ${
          entry.site &&
          entry.site !== sitePath() &&
          html`<span class="tag plain">${t("from the site at {path}", { path: entry.site })}</span>`
        }
        ${
          isLast
            ? html`<small class="work-last">${t("last opened")}</small>`
            : html`<${Time} ms=${entry.touched} />`
        }
        <button
          type="button"
          class="button quiet icon small danger"
          title=${t("Delete only this")}
          aria-label=${t("Delete: {title}", { title })}
          onClick=${remove}
        >
          <svg viewBox="0 0 20 20" aria-hidden="true">
            <path d="M4 6h12M8 6V4h4v2M5.5 6l.8 10h7.4l.8-10" />
          </svg>
        </button>
      </div>
      <p>${verdictOf(entry)}</p>
    </div>
  </li>`;
}

function Dialog({ heading, action, look, submit, close, children }) {
  const dialog = useRef(null);
  useLayoutEffect(() => dialog.current.showModal(), []);
  const onSubmit = (event) => {
    event.preventDefault();
    dialog.current.close();
    submit(event.target);
  };
  return html`<dialog class="dialog" ref=${dialog} aria-label=${heading} onClose=${close}>
    <form onSubmit=${onSubmit}>
      <h2>${heading}</h2>
      ${children}
      <div class="row">
        <button class=${`button ${look}`}>${action}</button>
        <button
          type="button"
          class="button"
          autofocus=${look === "danger"}
          onClick=${() => dialog.current.close()}
        >
          ${t("Cancel")}
        </button>
      </div>
    </form>
  </dialog>`;
}

function Thumbnail({ card, symbol }) {
  const place = useRef(null);
  const [isDrawn, setDrawn] = useState(Boolean(card));
  useLayoutEffect(() => {
    try {
      if (card) drawSketches(place.current, [{ ...card, key: "work" }]);
    } catch {
      setDrawn(false); // the options are those of another version
    }
  }, []);
  return html`<div class="work-sketch" aria-hidden="true" ref=${place}>
    ${
      isDrawn
        ? html`<div class="sketch" data-sketch="work" />`
        : html`<svg class="work-symbol" viewBox="0 0 20 20"><path d=${symbol} /></svg>`
    }
  </div>`;
}

function Sign({ severity }) {
  const titles = {
    ok: t("No problem"),
    violation: t("Violation"),
    failure: t("Failure"),
    warning: t("Warning"),
    undecided: t("Undecided"),
  };
  if (!Object.hasOwn(titles, severity)) return html`<span class="work-sign" />`;
  return html`<span
    class=${`work-sign is-${severity}`}
    role="img"
    aria-label=${titles[severity]}
    title=${titles[severity]}
  />`;
}

function Time({ ms }) {
  const date = new Date(ms);
  return ms
    ? html`<time
        datetime=${date.toISOString()}
        title=${date.toLocaleString(document.documentElement.lang)}
      >
        ${ago(date.toISOString())}
      </time>`
    : html`<span />`;
}

function contentsOf(entries) {
  const [diagrams, comparisons, branches] = ["diagram", "comparison", "branch"].map(
    (wanted) => entries.filter(({ kind }) => kind === wanted).length,
  );
  const runs = entries.length - diagrams - comparisons - branches;
  return [
    diagrams && tn("{count} diagram", "{count} diagrams", diagrams),
    runs && tn("{count} run", "{count} runs", runs),
    comparisons && tn("{count} comparison", "{count} comparisons", comparisons),
    branches && tn("{count} branch", "{count} branches", branches),
  ].filter(Boolean);
}

function verdictOf({ headline, document }) {
  if (document) return t("Unfinished. Open it to continue.");
  return headline || t("Open it to compute the result.");
}
