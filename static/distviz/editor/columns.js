// The page with a configuration: the text beside the results, or on a phone as two tabs.

import { html, useEffect, useLayoutEffect, useMemo, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { listPasted } from "./arrivals.js";
import { compareStrategies, describeTransfer, openStage } from "./bridge.js";
import { Head, Notices } from "./head.js";
import { findNote } from "./note.js";
import { useLatest } from "./results/latest.js";
import { Results } from "./results/results.js";
import { Tabs } from "./tabs.js";
import { TextEditor } from "./text_editor.js";
import { TextPanel } from "./text_panel.js";

export function Columns({ workspace }) {
  const { connection } = workspace;
  const { draft, analysis } = workspace.current.value;
  const editor = useMemo(
    () => new TextEditor(draft, (text) => workspace.add(listPasted(text))),
    [],
  );
  const [column, setColumn] = useState("text");
  const [chosen, setChosen] = useState(null);
  const [result, error] = [analysis.result.value, analysis.error.value];
  const isStale = !analysis.isCurrent(result);
  const obstacle = findObstacle(analysis, connection);
  const selection = result?.rows.some(({ key }) => key === chosen?.[0]) ? chosen : null;
  const focus = useLatest(result?.focus);
  const pool = (selection ?? focus)?.[0];
  const row = result?.rows.find(({ key }) => key === pool) ?? result?.rows[0];
  const note = error ? null : findNote(analysis.notes.value.list, selection, focus);
  const reveal = (file, line) => {
    if (!Object.hasOwn(draft.files.value, file)) return;
    draft.tab.value = file;
    return editor.reveal(line);
  };
  const showLine = async (file, line) => {
    setColumn("text");
    await reveal(file, line);
    editor.focusLine(line);
  };
  const showNote = async () => {
    await showLine(note.file, note.line);
    editor.focusBlock();
  };
  const getContext = () => {
    const { base, files } = draft.state.value;
    return { connection, base, files, ...analysis.getInputs() };
  };
  const hint = describeTransfer(analysis.getInputs().log);
  useLayoutEffect(() => {
    if (draft.beganEmpty) editor.takeFocus(); // the control that had it is gone
    return () => editor.destroy();
  }, []);
  useRemedySearch(analysis, note);
  useUndoKeys(draft);
  useReveal(draft, chosen, error?.line ? error : note, reveal);
  return html`<${Head}
      workspace=${workspace}
      row=${row}
      compare=${() => compareStrategies(getContext(), row?.key ?? null)}
      compareHint=${hint}
    />
    <${Notices} workspace=${workspace} />
    <${Tabs}
      tabs=${listColumns(isStale ? null : result, obstacle)}
      current=${column}
      select=${setColumn}
      label=${t("View")}
      className="config-column-tabs"
    />
    <div class="config-columns" data-column=${column}>
      <${TextPanel} ...${{ workspace, editor, note, showLine }} />
      <div class="config-results" id="config-results">
        ${
          error && !result
            ? html`<p class="empty">${t("The results appear when the configuration can be read.")}</p>`
            : html`<${Results}
                ...${{ result, isStale, obstacle, selection, connection }}
                onSelect=${setChosen}
                onShowLine=${showLine}
                onOpenStage=${(body) => workspace.attempt(() => openStage(getContext(), body))}
                stageHint=${hint}
                fix=${describeFix(analysis)}
              />`
        }
        ${
          note &&
          html`<button type="button" class="button primary config-to-note" onClick=${showNote}>
            ${t("Go to the note at line {line}", note)}
          </button>`
        }
      </div>
    </div>`;
}

/** What keeps the results from following the text: "connection", "input", "failure" or null. */
function findObstacle(analysis, connection) {
  const error = analysis.error.value;
  if (connection.isLost.value) return "connection";
  if (!analysis.isCurrent(error)) return null;
  return error.canRetry ? "failure" : "input";
}

function describeFix(analysis) {
  const [search, outcome] = [analysis.search.value, analysis.fixOutcome.value];
  return {
    isRunning: Boolean(search),
    progress: search?.progress,
    outcome: analysis.isCurrent(outcome) ? outcome : null,
    start: () => analysis.findFix(),
    cancel: () => analysis.cancelFix(),
  };
}

/** result: null unless it is current. */
function listColumns(result, obstacle) {
  const [state, sign, words] = describeState(result, obstacle);
  const label = html`${t("Results")}
    <span class=${`tag plain ${state}`}><span aria-hidden="true">${sign}</span>${words}</span>`;
  return [
    { key: "text", label: t("Text"), panel: "config-text" },
    { key: "results", label, panel: "config-results" },
  ];
}

/** [the class of a tag, a sign, a few words]. */
function describeState(result, obstacle) {
  if (obstacle === "connection") return ["stopped", "!", t("offline")];
  if (obstacle) return ["stopped", "!", t("error")];
  if (!result?.headline || result.is_regression === null) return ["stopped", "…", t("running")];
  if (result.is_regression) return ["failed", "▲", t("worse")];
  if (result.severity === "undecided" || result.unsimulated.some(({ risk }) => risk))
    return ["unknown", "?", t("undecided")];
  if (result.findings.length > 0) return ["ok", "▼", t("better")];
  const fails = ({ cells }) => cells.some(({ state }) => state === "near" || state === "fail");
  return result.rows.some(fails) ? ["unknown", "!", t("SLO missed")] : ["ok", "✓", t("OK")];
}

/** A search takes seconds, so there is one only for the note that is shown, and while it is. */
function useRemedySearch(analysis, note) {
  useEffect(() => {
    if (!note?.is_pending) return;
    analysis.completeNote(note);
    return () => analysis.cancelNote();
  }, [note]);
}

/**
 * Scrolls to `place`, {file, line}, after the page opens and after each selection, also when a
 * remedy moves it. It never moves the text away from someone who has changed it since.
 */
function useReveal(draft, selection, place, reveal) {
  const selectedFiles = useMemo(() => draft.files.peek(), [selection]);
  useLayoutEffect(() => {
    if (place && selectedFiles === draft.files.peek()) reveal(place.file, place.line);
  }, [place, selection]);
}

/** They also work outside the text, such as right after "Find a fix". */
function useUndoKeys(draft) {
  useEffect(() => {
    const press = (event) => {
      const key = event.key?.toLowerCase();
      const isShortcut = (event.ctrlKey || event.metaKey) && !event.altKey;
      if (!isShortcut || !["z", "y"].includes(key) || event.target.closest("input, dialog")) return;
      event.preventDefault();
      if (key === "z" && !event.shiftKey) draft.undo();
      else draft.redo();
    };
    const { body } = document;
    body.addEventListener("keydown", press);
    return () => body.removeEventListener("keydown", press);
  }, []);
}
