// All that this browser holds of the reader's work, and its way into and out of a file
// (my_work/work_file.js).

import { download } from "../controls/file_transfer.js";
import { mergeProgress, openProgress } from "../course/progress.js";
import { Refusal } from "../lib/rest.js";
import { t } from "../lib/text.js";
import {
  FORMAT,
  asEntry,
  asProgress,
  asTime,
  fullName,
  notImported,
  readWork,
} from "../my_work/work_file.js";
import { asProgram } from "../programs/code_link.js";
import { PREFIX as DRAFTS, allDrafts, loadDraft, saveDraft } from "../programs/drafts.js";
import { allEntries, loadEntry, saveEntry, sitePath } from "./work_store.js";

/** {entries, unreadable, programs, progress}, or null if storage is blocked. */
export function storedWork() {
  try {
    const { entries, unreadable } = allEntries();
    for (const [key, text] of Object.entries(localStorage))
      if (key.startsWith(DRAFTS) && !loadDraft(key.slice(DRAFTS.length))) unreadable[key] = text;
    return { entries, unreadable, programs: allDrafts(), progress: asProgress(openProgress(null)) };
  } catch {
    return null;
  }
}

export function progressCount({ answers, scenarios, challenges }) {
  return Object.keys(answers).length + scenarios.length + challenges.length;
}

/** Thumbnails are left out: they are drawn from options, which only the engine can validate. */
export function exportWork() {
  const { entries, ...rest } = storedWork();
  const exported = new Date().toISOString();
  download(`distviz-work-${exported.slice(0, 10)}.json`, {
    format: FORMAT,
    exported,
    runs: entries.filter(({ document }) => !document).map(asEntry),
    diagrams: entries.filter(({ document }) => document).map(asEntry),
    ...rest,
  });
}

/**
 * Adds the work in `file`, and overwrites nothing. Resolves to [summary, notes]. Throws Refusal.
 */
export async function importWork(file) {
  const work = await readWork(file);
  if (!work)
    throw new Refusal(
      t(
        "{name} was not exported from My work on a distviz site. Importing a single run or a log needs an installed distviz.",
        { name: file.name },
      ),
    );
  const results = [
    ...[...work.runs, ...work.diagrams].map((entry) => [fullName(entry), addEntry(entry)]),
    ...work.programs.map((program) => [program.title, addProgram(program)]),
  ];
  if (progressCount(work.progress))
    results.push([t("Course progress"), (await mergeProgress(work.progress)) ? "" : noRoom()]);
  const refused = results
    .filter(([, reason]) => reason)
    .map(([name, reason]) => notImported(name, reason));
  return [
    t("Imported entries: {count} of {total}.", {
      count: results.length - refused.length,
      total: results.length,
    }),
    [...refused, ...work.notes],
  ];
}

/** Like `addProgram`, returns "" or the reason for a failure. */
function addEntry(entry) {
  try {
    if (!loadEntry(entry.link)) saveEntry({ ...entry, site: sitePath() });
    return "";
  } catch {
    return noRoom();
  }
}

function addProgram(draft) {
  const [program, own] = [asProgram(draft), loadDraft(draft.exercise)];
  if (!program) return t("The entry is damaged.");
  if (own)
    return own.source === program.source
      ? ""
      : t("This browser has another program for the exercise. Delete that one first.");
  return saveDraft(draft.exercise, draft.title, program, asTime(draft.saved_at) || Date.now())
    ? ""
    : noRoom();
}

function noRoom() {
  return t("This browser's storage is full or blocked.");
}
