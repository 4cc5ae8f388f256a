// The scenario documents of the workbench: the draft that is edited, and the part of it that runs.

import { complete, same } from "../../../lib/schema.js";
import { t } from "../../../lib/text.js";
import { runnable } from "../editor/completeness.js";
import { rename } from "../editor/edits.js";

const DURATION_S = 60;
/** Fields that describe one particular setup, and would be wrong after an edit. */
const OUTDATED_BY_EDITS = [
  "beats",
  "keep_beats",
  "compare",
  "compare_by_default",
  "summary",
  "order",
];
const DRAFT_KEY = "distviz-diagram";

/**
 * The page's data. An empty workbench gets a stand-in for its run, which has no id and no segments.
 */
export function withBlankRun(data) {
  if (data.runs.length) return data;
  const config = { ...complete(data.system.schema, data.system.schema, {}), parts: [] };
  const document = {
    format: "distviz-scenario/1",
    system: data.system.key,
    title: t("My system"),
    seed: 1,
    duration_s: DURATION_S,
    warm_up_s: 0,
    actions: [],
    config,
  };
  const run = {
    id: null,
    state: "done",
    title: document.title,
    system: data.system.key,
    seed: 1,
    duration_ns: DURATION_S * 1e9,
    window_ns: 1e9,
    sample_ns: 5e7,
    segments: 0,
    progress_ns: 0,
    parent: null,
    branch_at_ns: null,
    journal: [],
    actions: [],
    config,
    positions: null,
    nodes: [],
    chosen: [],
    summary: null,
    error: null,
    older: null,
    change: null,
    can_act: false,
  };
  return { ...data, runs: [run], trial: { scenario: null, document, lanes: [], suggested: false } };
}

/**
 * The document of `run`, with the faults that were injected among its actions.
 * `source`: the document of it or of its parent.
 */
export function documentOf(run, source) {
  const actions = [...run.actions, ...run.journal].sort((a, b) => a.at_ns - b.at_ns);
  const document = Object.fromEntries(
    Object.entries(source).filter(([key]) => !OUTDATED_BY_EDITS.includes(key)),
  );
  return {
    ...document,
    title: run.title,
    seed: run.seed,
    actions,
    positions: run.positions ?? undefined,
  };
}

/**
 * The document without the components that cannot run yet and the faults after its end, or null if
 * nothing can run.
 * `diagram`: that of the editor.
 */
export function runnableDocument(document, diagram) {
  const rest = runnable(diagram);
  if (!rest) return null;
  const { parts, links, threats } = rest;
  // typing 120 passes through 1
  const actions = rest.actions.filter(({ at_ns }) => at_ns < Math.round(document.duration_s * 1e9));
  return {
    ...document,
    actions,
    positions: positionsOf(diagram),
    config: { ...document.config, parts, links, ...(threats && { threats }) },
  };
}

/** Whether a component or a fault of `document` is missing from `running`, which may be null. */
export function isUnfinished(document, running) {
  return (
    running?.config.parts.length !== document.config.parts.length ||
    running.actions.length !== document.actions.length
  );
}

/** The positions of the diagram's present components. */
export function positionsOf({ parts, positions }) {
  return Object.fromEntries(
    Object.entries(positions).filter(([name]) =>
      parts.some((component) => component.name === name),
    ),
  );
}

/** The fields that decide the results. */
export function setupOf({ config, actions, seed, duration_s, warm_up_s, objective }, schema) {
  return {
    config: complete(schema, schema, config),
    actions,
    seed,
    duration_s,
    warm_up_s,
    objective: objective ?? null,
  };
}

/**
 * The options before an edit, if it changed them and nothing else.
 * Lanes share the rest, such as the seed and the faults.
 */
export function comparableConfig(documents, schema) {
  const [before, after] = documents.map((document) => setupOf(document, schema));
  return !same(before, after) && same({ ...before, config: after.config }, after)
    ? before.config
    : null;
}

/** Whether `config` has every instance that `actions` name. */
export function hasTargets(config, actions) {
  return runnable({ ...config, actions })?.actions.length === actions.length;
}

/**
 * Whether two runs have the same setup under other names.
 * Names seed the random streams, so their results still differ a little.
 */
export function differOnlyInNames(...runs) {
  return same(
    ...runs.map(({ config, actions, journal, seed }) => {
      const diagram = config.parts.reduce(
        (renamed, { name }, index) => rename(renamed, name, `\n${index}`),
        { ...config, actions: [...actions, ...journal] },
      );
      return { ...config, ...diagram, seed };
    }),
  );
}

/** The fields of a run that change without running it again. */
function layoutOf({ title, positions }) {
  return { title, positions: positions ?? {} };
}

/** A document that was drawn with `run`, with the layout that the run has now. */
export function withLayoutOf(run, document) {
  return { ...document, title: run.title, positions: { ...document.positions, ...run.positions } };
}

/** Keeps a draft for the next empty workbench that this tab opens. */
export function keepForBlank(document) {
  const draft = { id: null, layout: layoutOf({ title: t("My system") }), document };
  withStorage((storage) => storage.setItem(DRAFT_KEY, JSON.stringify(draft)));
}

/** Removes and returns the draft that belongs to `run`, or null. */
export function takeDraft(run) {
  const kept = withStorage((storage) => JSON.parse(storage.getItem(DRAFT_KEY)));
  if (kept?.id !== run.id) return null;
  withStorage((storage) => storage.removeItem(DRAFT_KEY));
  return same(kept.layout, layoutOf(run)) ? kept.document : withLayoutOf(run, kept.document);
}

function withStorage(use) {
  try {
    return use(sessionStorage);
  } catch (error) {
    if (error instanceof DOMException) return null; // storage is switched off or full
    throw error;
  }
}
