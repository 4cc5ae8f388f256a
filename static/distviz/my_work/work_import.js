// Imports the work that an interactive site exported into this server.
// Repeating an interrupted import adds only what is missing.

import { Refusal, ask } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { createRuns, postWithRetry } from "./linked_runs.js";
import { DIAGRAM, fullName, notImported, readWork } from "./work_file.js";

/**
 * Resolves to [summary, notes], or to null if `file` is of another kind.
 * `onStatus(text)` is called as it proceeds. Throws Refusal.
 */
export async function importWork(file, onStatus) {
  const work = await readWork(file);
  if (!work) return null;
  const { runs, diagrams, programs, progress, notes } = work;
  const attempt = (name, request) =>
    request.catch((error) => {
      if (!(error instanceof Refusal) || error.status === 0) throw error;
      notes.push(notImported(name, error.message));
    });
  let count = 0;
  for (const [index, entry] of runs.entries()) {
    const status = t("Importing {number} of {total}. Keep this page open.", {
      number: index + 1,
      total: runs.length,
    });
    onStatus(status);
    const made = await attempt(
      fullName(entry),
      createRuns(entry.link, entry.label, (reason) => onStatus(`${status} ${reason}`)),
    );
    if (made) count += 1;
    if (made?.notice) notes.push(`${fullName(entry)}: ${made.notice}`);
  }
  for (const entry of diagrams)
    if (await attempt(fullName(entry), createDiagram(entry, onStatus))) count += 1;
  const post = (name, path, body) =>
    attempt(name, postWithRetry(`/api/course/${path}/`, body, onStatus));
  let steps = 0;
  for (const [concept, choice] of Object.entries(progress.answers))
    if (await post(concept, "answers", { concept, choice })) steps += 1;
  for (const scenario of progress.scenarios)
    if (await post(scenario, "scenarios", { scenario })) steps += 1;
  for (const { title } of programs) {
    notes.push(
      notImported(
        title,
        t(
          "A server does not store or run source code. Download the program from the site's My work, and test it with “distviz maelstrom”.",
        ),
      ),
    );
  }
  if (progress.challenges.length) {
    const names = progress.challenges
      .map((key) => runs.find(({ challenge }) => challenge === key)?.title ?? key)
      .join(", ");
    notes.push(
      t(
        "This server checks challenges itself. If one of these is not marked as solved, open your attempt: {names}.",
        { names },
      ),
    );
  }
  return [
    t(
      "Imported runs, comparisons and diagrams: {count} of {total}. Course answers and stories: {steps}.",
      {
        count,
        total: runs.length + diagrams.length,
        steps,
      },
    ),
    notes,
  ];
}

/** Saves an unfinished diagram with its last run. The empty revision lets it overwrite nothing. */
async function createDiagram({ link, label, document, run }, onWait) {
  const made = run && (await createRuns(run, label, onWait));
  return ask("PUT", `/draw/${link.slice(DIAGRAM.length)}/document/`, {
    document: { ...document, title: label || document.title },
    run: made?.id,
    origin: made?.id,
    revision: "",
  });
}
