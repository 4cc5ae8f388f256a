// The left column: the tabs of the files, the text with its marks, and what has changed.

import { html, useEffect, useLayoutEffect, useState } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { markOutdated } from "../lib/outdated.js";
import { t, tn } from "../lib/text.js";
import { chooseFiles } from "./arrivals.js";
import { LOG_TAB } from "./draft.js";
import { readHead } from "./intake.js";
import { ErrorBlock, NoteBlock } from "./note.js";
import { Tabs } from "./tabs.js";

const LOG_LINES = 40;

/** editor: a TextEditor. note: the one to show, or null. showLine(file, line). */
export function TextPanel({ workspace, editor, note, showLine }) {
  const { draft, analysis } = workspace.current.value;
  const tab = draft.tab.value;
  const removeLabel = t("Remove {name}", { name: tab || draft.log.value?.name });
  return html`<section class="config-card config-text" id="config-text" aria-label=${t("Text")}>
    <div class="config-files">
      <${Tabs}
        tabs=${listTabs(draft, analysis)}
        current=${tab}
        select=${(key) => (draft.tab.value = key)}
        label=${t("Files")}
        className="config-file-tabs"
      />
      ${
        (tab === LOG_TAB || Object.keys(draft.files.value).length > 1) &&
        html`<button
          type="button"
          class="button quiet icon"
          title=${removeLabel}
          aria-label=${removeLabel}
          onClick=${() => draft.remove(tab, t("File removed"))}
        >
          ${icon("close")}
        </button>`
      }
      <button
        type="button"
        class="config-link"
        onClick=${() => chooseFiles((chosen) => workspace.add(chosen))}
      >
        <span aria-hidden="true">+ </span>${t("Add files")}
      </button>
    </div>
    <div class="config-body" id="config-body" role="tabpanel" aria-label=${tab || t("Access log")}>
      ${
        tab === LOG_TAB
          ? html`<${LogView} log=${draft.log.value} error=${analysis.logError.value} />`
          : html`<${Code} ...${{ draft, analysis, editor, note }} />`
      }
    </div>
    <${Problems} ...${{ draft, analysis, showLine }} />
    <${Footer} ...${{ draft, analysis, editor }} />
  </section>`;
}

function listTabs(draft, analysis) {
  const describe = (key, name, isChanged, isBroken) => ({
    key,
    title: name,
    panel: "config-body",
    label: html`<span translate="no">${name}</span>
      ${isChanged && html`<i class="config-dot" role="img" aria-label=${t("changed")} />`}
      ${isBroken && html`<b class="config-broken" role="img" aria-label=${t("error")}>!</b>`}`,
  });
  const log = draft.log.value;
  return [
    ...Object.entries(draft.changes.value).map(([path, { count }]) =>
      describe(path, path, count > 0, analysis.error.value?.file === path),
    ),
    ...(log ? [describe(LOG_TAB, log.name, false, Boolean(analysis.logError.value))] : []),
  ];
}

function Code({ draft, analysis, editor, note }) {
  const path = draft.tab.value;
  const text = draft.files.value[path];
  const [changes, marks, error] = [draft.changes.value, analysis.marks.value, analysis.error.value];
  const mark = (lines, className) => lines.map((line) => ({ line, className }));
  // Each layer is set only when its source changes. In between it moves with the text.
  useLayoutEffect(() => {
    editor.show(path, text);
    const { lines, gaps } = changes[path];
    editor.annotate("changes", [...mark(lines, "is-changed"), ...mark(gaps, "is-after-removed")]);
  }, [path, changes]);
  useLayoutEffect(() => {
    const grey = analysis.isCurrent(marks) ? marks.grey[path] : null;
    editor.annotate("grey", mark(grey ?? [], "is-grey"));
    const typos = analysis.isCurrent(marks) ? marks.typos?.[path] : null;
    editor.annotate("typos", (typos ?? []).map(markTypo));
  }, [path, marks]);
  useLayoutEffect(() => {
    const block = html`<${ErrorBlock} ...${{ error, analysis }} />`;
    const isHere = error?.file === path && error.line;
    editor.annotate("error", isHere ? [{ line: error.line, className: "is-error", block }] : []);
  }, [path, error]);
  useLayoutEffect(() => {
    const onApplied = () => editor.takeFocus();
    const block = html`<${NoteBlock} ...${{ note, analysis, onApplied }} />`;
    const isHere = note?.file === path;
    editor.annotate("note", isHere ? [{ line: note.line, className: "is-noted", block }] : []);
  }, [path, note]);
  const attach = (place) => place && !place.firstChild && place.append(editor.element);
  const className = `config-code ${analysis.isCurrent(marks) ? "" : "has-old-marks"}`;
  return html`<div class=${className} translate="no" ref=${attach}></div>
    <p id="config-keys" hidden>${t("Press Escape and then Tab to leave the editor.")}</p>`;
}

function markTypo({ line, message }) {
  return {
    line,
    className: "is-typo",
    block: html`<p class="config-typo" role="note">${message}</p>`,
  };
}

function LogView({ log, error }) {
  const [head, setHead] = useState("");
  useEffect(() => {
    const show = (text) => setHead(text.split(/\r?\n/, LOG_LINES).join("\n"));
    readHead(log).then(show, () => show(""));
  }, [log]);
  return html`<div class="config-log">
    ${
      error
        ? html`<p class="note warning">${error}</p>`
        : html`<p>${t("Both versions get the requests of this log. These are its first lines.")}</p>`
    }
    <pre tabindex="0" role="region" aria-label=${log.name} translate="no">${head}</pre>
  </div>`;
}

/** An error at a line is also below that line. Here it stays in view, and is announced. */
function Problems({ draft, analysis, showLine }) {
  const error = analysis.error.value;
  const isLogRefused = analysis.logError.value && draft.log.value && draft.tab.value !== LOG_TAB;
  const link = (label, act) =>
    html`<button type="button" class="config-link" onClick=${act}>${label}</button>`;
  const place = error?.line && t("Error in {file}, line {line}", error);
  return html`<div class="config-problems" role="status">
    ${
      error &&
      html`<p class="is-error" ...${markOutdated(!analysis.isCurrent(error))}>
        ${place ? link(place, () => showLine(error.file, error.line)) : error.message}${" "}
        ${place && html`<span class="visually-hidden">${error.message}</span>`}
        ${error.canRetry && link(t("Try again"), () => analysis.retry())}
      </p>`
    }
    ${
      isLogRefused &&
      html`<p>
        ${t("The log cannot be used, so the traffic is an example.")}${" "}
        ${link(t("Show why"), () => (draft.tab.value = LOG_TAB))}
      </p>`
    }
  </div>`;
}

function Footer({ draft, analysis, editor }) {
  const count = Object.values(draft.changes.value).reduce((sum, one) => sum + one.count, 0);
  const step = draft.lastStep.value;
  const hasGrey = analysis.marks.value.grey[draft.tab.value]?.length > 0;
  // The button may disappear, and the focus with it.
  const link = (label, act) => {
    const click = () => {
      act();
      editor.takeFocus();
    };
    return html`<button key=${label} type="button" class="config-link" onClick=${click}>
      ${label}
    </button>`;
  };
  const canAdopt = !analysis.error.value || analysis.error.value.isInBase;
  const adopt = () => draft.useAsBase(t("This text is now the original"));
  return html`<div class="config-foot">
    <span role="status">${step}</span>
    <span>
      ${count ? tn("{count} line changed", "{count} lines changed", count) : t("Same as the original")}
    </span>
    ${draft.canUndo.value && link(t("Undo"), () => draft.undo())}
    ${count > 0 && link(t("Revert"), () => draft.revert(t("Edit reverted")))}
    ${count > 0 && canAdopt && link(t("Use as the original"), adopt)}
    ${hasGrey && html`<span class="config-legend">${t("Grey lines do not affect the simulation")}</span>`}
  </div>`;
}
