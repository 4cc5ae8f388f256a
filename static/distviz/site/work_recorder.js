// Adds the runs and comparisons on the stage to My work.
// Rows are formed as on a server (simulator/runs/my_work/grouping.py).

import { t } from "../lib/text.js";
import { actionAt } from "../stage/actions.js";
import { originOf } from "./backend.js";
import { loadEntry, newRow, removeEntry, saveEntry, sitePath, updateEntry } from "./work_store.js";

const DIAGRAMS = "architecture";
const SKETCHED_NODES = 100;
const MAX_CARD_LENGTH = 20000;

export class Recorder {
  #link = null;
  #headline = "";
  /**
   * The entry that an edit on this page made.
   * The next edit replaces it, unless the reader has gone elsewhere or opened it in another tab.
   */
  #transient = null;
  /** What Undo and Back lead to is no new work. */
  #passed = new Set();
  #hasWarned = false;

  /** `first`: the RUN with which the page began. */
  constructor(desk, first) {
    Object.assign(this, { desk, first });
  }

  /** Call this whenever the stage's RUNs, its comparison or their report change. */
  record(runs, comparison, report) {
    const { id, parent, title } = comparison ?? runs[0];
    try {
      if (id !== this.#link)
        this.#enter({ link: id, title, ...this.#described(runs, comparison) }, parent);
      const headline = report && `${report.headline} ${report.conditions}`.trim();
      if (headline && headline !== this.#headline)
        updateEntry(id, { headline: (this.#headline = headline), severity: report.severity });
    } catch (error) {
      if (!(error instanceof DOMException)) throw error;
      const also = { title: t("Share"), run: () => (this.desk.dialog.value = "share") };
      if (!this.#hasWarned)
        this.desk.toast(
          t(
            "Your work is not being saved: this browser's storage is full or blocked. Copy the link to keep this run.",
          ),
          { also, bad: true },
        );
      this.#hasWarned = true;
    }
  }

  /** Call this instead when the stage shows nothing to keep. */
  leave() {
    this.#link = this.#transient = null;
  }

  #enter(entry, parent) {
    const [before, transient, wasPassed] = [
      this.#link,
      this.#transient,
      this.#passed.has(entry.link),
    ];
    [this.#link, this.#transient, this.#headline] = [entry.link, null, ""];
    this.#passed.add(parent);
    const known = loadEntry(entry.link);
    if (!known && wasPassed) return;
    const { row, label, category, is_derived } = known ?? this.#placed(entry, parent, before);
    // Opening an earlier version of a diagram must not make it the latest. The tab that made it
    // keeps it once this time has changed at all.
    const isOpened = known?.category === "diagram" && before === null;
    const touched = isOpened ? known.touched + 1 : Date.now();
    // viewing it in the other language does not rename it
    const wording = known?.name && { title: known.title, name: known.name };
    saveEntry({
      site: sitePath(),
      ...known,
      ...entry,
      ...wording,
      row,
      label,
      category,
      is_derived,
      touched,
    });
    if (
      !known &&
      this.desk.workbench &&
      entry.link !== this.first?.id &&
      parent !== (before ?? this.first?.id ?? "")
    ) {
      const replaced = transient && loadEntry(transient.link);
      if (replaced?.row === row && replaced.touched === transient.touched)
        removeEntry(transient.link);
      this.#transient = { link: entry.link, touched };
    }
  }

  /** A new entry joins its parent, the one `before` it on this page, or the one that made it. */
  #placed({ link, title, challenge, card }, parent, before) {
    const { scenario, system } = this.desk;
    const made = originOf(link);
    const parentEntry = loadEntry(parent);
    const origin = parentEntry ?? loadEntry(before) ?? loadEntry(made?.from);
    const is_derived = Boolean(parentEntry?.is_derived || made?.isDerived);
    // only an unchanged built-in scenario has that address
    const key = scenario?.compare_url ? scenario.key : null;
    const category = challenge
      ? "challenge"
      : system.key === DIAGRAMS && !key
        ? "diagram"
        : "scenario";
    if (origin && (is_derived || (origin.category === category && isSimilar(origin.card, card))))
      return { ...origin, is_derived, label: origin.title === title ? origin.label : "" };
    const shared = challenge || key;
    return { category, is_derived, row: shared ? `${category}:${shared}` : newRow() };
  }

  #described(runs, comparison) {
    const [run] = runs;
    const { system, challenge } = this.desk;
    const lanes =
      comparison &&
      t("Comparison: {lanes}", {
        lanes: runs.map((lane) => lane.lane_label ?? lane.lane_title).join(", "),
      });
    const action = run.journal.length > 0 && actionAt(system, run.journal.at(-1), run.duration_ns);
    const earlier =
      run.journal.length > 1 && t("and {count} earlier", { count: run.journal.length - 1 });
    const plain =
      system.key === DIAGRAMS
        ? t("Diagram with {count} components", { count: run.config.parts.length })
        : t("Run with seed {seed}", { seed: run.seed });
    const card = {
      system: system.key,
      config: run.config,
      nodes: (run.nodes ?? []).slice(0, SKETCHED_NODES),
      actions: [...run.actions, ...run.journal],
      duration_s: run.duration_ns / 1e9,
    };
    return {
      kind: action ? "branch" : comparison ? "comparison" : "run",
      name: [lanes, earlier ? `${action} ${earlier}` : action].filter(Boolean).join(" · ") || plain,
      card: JSON.stringify(card).length > MAX_CARD_LENGTH ? undefined : card,
      ...(challenge && { challenge: challenge.key, title: challenge.title }),
    };
  }
}

/**
 * False for two diagrams that share less than half their components, such as a drawing and the
 * template that replaced it.
 */
function isSimilar(...cards) {
  const [before, after] = cards.map(
    (card) =>
      card?.config?.parts?.filter(({ kind }) => kind !== "clients").map(({ name }) => name) ?? [],
  );
  const shared = before.filter((name) => after.includes(name)).length;
  return (
    2 * shared >= Math.min(before.length, after.length) ||
    Math.max(before.length, after.length) === 1
  );
}
