// Connects the diagram editor to the stage. The draft is the page's one document: an edit saves it
// and starts a new run, and it follows the run on the stage.

import { withFieldNames } from "../../../controls/field_names.js";
import { moment } from "../../../lib/format.js";
import { batch, computed, signal } from "../../../lib/html.js";
import { Unreachable, backend } from "../../../lib/rest.js";
import { complete, problems, same } from "../../../lib/schema.js";
import { t } from "../../../lib/text.js";
import { FormState } from "../../../setup/form_state.js";
import { sloProblems } from "../../../setup/objective.js";
import { frameProblems, whole } from "../../../setup/scenario_document.js";
import { faultTitle } from "../../../stage/first_fault.js";
import { withExplicitRequests } from "../editor/calls.js";
import { diagramErrors } from "../editor/errors.js";
import { editCommands, pressKey, transfer } from "../editor/keys.js";
import { Editor } from "../editor/model.js";
import { importedComponents } from "../origins.js";
import {
  comparableConfig,
  differOnlyInNames,
  documentOf,
  hasTargets,
  runnableDocument,
  setupOf,
  takeDraft,
  withLayoutOf,
} from "./documents.js";
import { Runner } from "./runner.js";
import { SavedDiagram } from "./saved_diagram.js";

/**
 * How long an edit of a field waits for the next keystroke, or for the next of a series of clicks.
 */
const TYPING_MS = 250;
/** The path of the error that the run is too large for the browser. */
export const OVER_BUDGET = "budget";

export class Workbench {
  /** The run before the last edit, with a summary, or null. */
  baseline = signal(null);
  /** The file that is being imported, or null. */
  file = signal(null);
  /**
   * run id -> what the stage knows about that run besides its results: {trial, scenario,
   * beats, edited}.
   */
  #contexts = new Map();
  /**
   * The document that Compare uses. Like the baseline, it outlasts edits whose runs did not finish.
   */
  #beforeEdit = null;
  #timer = null;
  #editedAt = -Infinity;

  /** `diagram`: what is saved of it; see saved_diagram.js. */
  constructor(desk, acting, diagram) {
    Object.assign(this, { desk, acting });
    const [{ run }] = desk.lanes.peek();
    this.context = {
      trial: desk.trial,
      scenario: desk.scenario,
      beats: desk.story.beats,
      edited: false,
    };
    this.#contexts.set(run.id, this.context);
    this.shown = run;
    /** The document of the run on the stage. */
    this.running = signal(this.#documentOf(run));
    const draft = takeDraft(run);
    this.form = new FormState({
      root: desk.system.schema,
      document: draft ?? this.#restore(run, diagram),
      base: this.running.peek(),
      check: lastResultOf((document) => this.#problems(document)),
    });
    this.form.tried.value = true;
    this.editor = new Editor(this.form, "config.parts");
    this.editor.imported = importedComponents(run);
    /** The part of the draft that can run, or null. */
    this.wanted = computed(() =>
      this.form.problems().length
        ? null
        : runnableDocument(this.form.document.value, this.editor.diagram.value),
    );
    /** Whether the run on the stage is not that of the draft. */
    this.stale = computed(
      () =>
        !this.wanted.value ||
        !same(
          ...[this.wanted.value, this.running.value].map((document) =>
            setupOf(document, desk.system.schema),
          ),
        ),
    );
    const shown = computed(() => ({
      document: this.form.document.value,
      run: desk.lanes.value[0].run.id,
      is_simulated: !this.stale.value,
    }));
    /** null if the page has no place to save it. */
    this.saved = diagram ? new SavedDiagram(diagram, shown, run.id, this.running) : null;
    if (!draft) this.saved?.open();
    this.runner = new Runner(desk, acting, {
      running: () => this.running.peek(),
      entering: (next, document) => this.#entering(next, document),
      refused: (error, document) => this.#refused(error, document),
      renamed: (next) => this.#renamed(next),
      rewind: () => this.#rewind(),
    });
    this.#listen();
  }

  /** Whether the edited diagram cannot run, so that the stage shows an earlier one. */
  get hasErrors() {
    return diagramErrors(this.editor).length > 0;
  }

  /**
   * The draft's faults that are after the end, or name an instance that does not run.
   * They apply again after a suitable edit.
   */
  get unusedActions() {
    const used = this.wanted.value?.actions;
    return used
      ? this.editor.diagram.value.actions.filter(
          (action) => !used.some((other) => same(other, action)),
        )
      : [];
  }

  get edited() {
    return this.context.edited;
  }

  /** The document of `run` as it was drawn. */
  #restore(run, diagram) {
    if (!diagram?.document) return this.running.peek();
    const document = whole(diagram.document, this.desk.system);
    return diagram.version === "latest" ? document : withLayoutOf(run, document);
  }

  #documentOf(run) {
    const document = whole(documentOf(run, this.context.trial.document), this.desk.system);
    return {
      ...document,
      config: { ...document.config, parts: withExplicitRequests(document.config.parts) },
    };
  }

  #problems(document) {
    const { schema } = this.desk.system;
    // an empty canvas is no error
    const options = problems(schema, schema, document.config, "config").filter(
      ({ path }) => path !== "config.parts",
    );
    return [
      ...frameProblems(document),
      ...sloProblems(document.objective, "objective"),
      ...options,
    ];
  }

  #listen() {
    const { desk, editor, form } = this;
    const onCanvas = (handle) => (event) =>
      desk.tab.peek() === "topology" && !desk.dialog.peek() && handle(editor, event);
    document.addEventListener("keydown", onCanvas(pressKey)); // before the stage's own keys
    for (const type of ["copy", "cut", "paste"])
      document.addEventListener(type, onCanvas(transfer));
    form.document.subscribe(() => this.#schedule());
    desk.connection.subscribe(({ state }) => state === "live" && this.#isOffline && this.retry());
    desk.lanes.subscribe(([{ run }]) => run.id !== this.shown.id && this.#arrived(run));
    desk.selection.subscribe((selection) => selection && editor.choose(null));
    editor.selection.subscribe((selection) => selection && desk.select(null));
    desk.dialog.subscribe((dialog) => dialog === "share" && this.runner.keep());
  }

  #schedule() {
    clearTimeout(this.#timer);
    // any edit may fix that
    if (this.form.refused.peek().has(OVER_BUDGET)) this.form.refused.value = new Map();
    const { startTime } = performance.mark("edit");
    const mayContinue =
      document.activeElement?.matches("input, textarea") ||
      startTime - this.#editedAt < 2 * TYPING_MS;
    this.#editedAt = startTime;
    this.#timer = setTimeout(
      () => this.#follow(),
      this.editor.history.field && mayContinue ? TYPING_MS : 0,
    );
  }

  /**
   * On a server, an edit that could not be saved does not run either, so two tabs never drift apart
   * unnoticed. A browser whose storage is blocked still has the run's link.
   */
  async #follow() {
    const { saved } = this;
    if (saved && !(await saved.save()) && !backend.local) return;
    if (saved?.exists && this.desk.blank) history.replaceState({}, "", saved.url);
    this.runner.follow(this.wanted.peek());
  }

  /** Whether the last edit was not saved or run because the server could not be reached. */
  get #isOffline() {
    return (
      this.saved?.error.peek() instanceof Unreachable || this.form.refused.peek().has("config")
    );
  }

  /**
   * An edit has produced `run`. The story and the suggested comparison no longer apply; the setup
   * before the edit takes their place.
   */
  #entering(run, document) {
    const { desk } = this;
    const [{ run: before }] = desk.lanes.peek();
    const isDone = before.state === "done" && before.summary;
    if (isDone || !this.baseline.peek()) this.#beforeEdit = this.running.peek();
    const config = before.id && comparableConfig([this.#beforeEdit, document], desk.system.schema);
    const lanes = config
      ? [
          { title: t("Before the edit"), config },
          { title: t("After the edit"), config: run.config },
        ]
      : [];
    const scenario = desk.scenario && !desk.scenario.builtin ? { text: desk.scenario.text } : null;
    this.#use(run, {
      trial: { scenario: null, document, lanes, suggested: true },
      scenario,
      beats: [],
      edited: true,
    });
    if (
      before.duration_ns !== run.duration_ns ||
      before.seed !== run.seed ||
      differOnlyInNames(before, run)
    )
      this.baseline.value = null;
    else if (isDone) this.baseline.value = before;
    queueMicrotask(() => this.saved?.save()); // once the run is on the stage
    if (before.id) return;
    desk.setSpeed(1);
    if (!matchMedia("(prefers-reduced-motion: reduce)").matches) desk.play();
  }

  #renamed(run) {
    this.#use(run, this.context);
    queueMicrotask(() => this.saved?.save()); // once the run is on the stage
  }

  #rewind() {
    const { desk } = this;
    const from_ns = desk.cursor.peek();
    const time = moment(from_ns, desk.duration_ns);
    desk.seek(0);
    desk.toast(
      t("Showing the run from its start, because the simulation has not reached {time} yet.", {
        time,
      }),
      { also: { title: t("Go to {time}", { time }), run: () => desk.seek(from_ns) } },
    );
  }

  #use(run, context) {
    if (run.duration_ns !== this.desk.duration_ns) this.desk.setDuration(run.duration_ns);
    this.#contexts.set(run.id, (this.context = context));
    const lanes = context.trial.lanes.filter(
      ({ config }) => !context.edited || hasTargets(config, run.journal),
    );
    Object.assign(this.desk, { trial: { ...context.trial, lanes }, scenario: context.scenario });
    this.desk.story.beats = context.beats;
    this.shown = run;
    this.running.value = this.#documentOf(run);
  }

  /**
   * A run has come to the stage by another way than an edit: a fault was injected or undone, or the
   * browser went back.
   */
  #arrived(run) {
    const { editor, form, shown, context, saved } = this;
    const unused = this.stale.peek() ? [] : this.unusedActions;
    const wasViewed = saved?.state.peek() === "viewed";
    this.runner.keep(shown.id);
    this.#use(run, this.#contexts.get(run.id) ?? this.context);
    this.baseline.value = null;
    const { config, seed, positions, duration_s, warm_up_s, objective } = this.running.peek();
    const actions = [...this.running.peek().actions, ...(context === this.context ? unused : [])];
    const values =
      context === this.context
        ? { actions, seed }
        : {
            actions,
            seed,
            config,
            duration_s,
            warm_up_s,
            objective,
            positions: { ...form.document.peek().positions, ...positions },
          };
    const latest = saved?.stored.peek();
    batch(() => {
      editor.history.change(
        latest?.run === run.id ? latest.document : values,
        editor.selection.peek(),
      );
      // Going back to an earlier version is no edit, and neither is a fault in a template.
      if (context !== this.context || wasViewed) saved?.view();
    });
    this.#schedule(); // the same document may have another run or layout now
  }

  /**
   * Shows the server's error at the component that it is about.
   * A fault that no longer applies is dropped.
   */
  #refused({ field, message, status }, document) {
    const { editor, form } = this;
    if (backend.local && status === 413)
      return void (form.refused.value = new Map([[OVER_BUDGET, message]]));
    const [, list, index, rest] =
      /^(?:document\.)?(actions|config\.parts|config\.links)\.(\d+)(.*)$/.exec(field) ?? [];
    const item =
      list &&
      (list === "actions" ? document.actions : document.config[list.slice("config.".length)])[
        index
      ];
    if (list === "actions" && item) {
      editor.history.amend({ actions: form.get("actions").filter((action) => action !== item) });
      return editor.say(
        t("A fault no longer applies and was removed: {reason}", {
          reason: message.replace(`${field}: `, ""),
        }),
        true,
      );
    }
    // the draft may have more items than the document that ran
    const keyOf = ({ name, source, target }) => name ?? `${source}->${target}`;
    const position = item && form.get(list).findIndex((other) => keyOf(other) === keyOf(item));
    const path = item ? `${list}.${position}${rest}` : "config";
    const sentence = message.replace(`${field}: `, "");
    const inDraft = item ? sentence.replace(field, path) : sentence;
    form.refused.value = new Map([[path, withFieldNames(inDraft, "", form)]]);
  }

  /** Selects something, and opens the inspector on it. */
  show(selection) {
    this.desk.select(null);
    this.editor.choose(selection);
    this.desk.inspecting.value = true;
  }

  /** Tries again after a refusal that was not about the diagram, such as a lost connection. */
  retry() {
    this.form.refused.value = new Map();
    this.#follow();
  }

  /**
   * Replaces the configuration that runs, as an edit.
   * Components that cannot run yet stay on the canvas.
   */
  applyConfig(given) {
    const { editor } = this;
    // the server leaves out some defaults
    const config = complete(this.desk.system.schema, this.desk.system.schema, given);
    const others = editor.diagram
      .peek()
      .parts.filter(
        ({ name }) =>
          !this.running.peek().config.parts.some((component) => component.name === name),
      );
    editor.history.change(
      { config: { ...config, parts: [...config.parts, ...others] } },
      editor.selection.peek(),
    );
  }

  /** Injects a fault at `faultTime`. */
  inject(action) {
    this.faultTime();
    this.acting.act(action);
  }

  /**
   * The cursor in ns.
   * Near the end of the run nothing would be seen of a fault, so it goes back to the middle first.
   */
  faultTime() {
    const { desk } = this;
    if (desk.cursor.peek() > 0.75 * desk.duration_ns) desk.seek(desk.duration_ns / 2);
    return Math.round(desk.cursor.peek());
  }

  /** The instances of a component at the cursor: [{id, state}]. */
  instancesOf(name) {
    return (this.desk.frame()?.nodes ?? []).filter(
      ({ role, state }) => role === name && state !== "removed",
    );
  }

  // See stage/adapters.js.

  news(run) {
    this.runner.news(run);
  }

  stored() {
    this.runner.stored();
  }

  target() {
    const instances =
      this.editor.selected.length === 1 ? this.instancesOf(this.editor.selected[0]) : [];
    const instance = instances.find(({ state }) => state === "up") ?? instances[0];
    return instance ? { node: instance.id } : null;
  }

  /**
   * [{title, run}] for crashing an instance of the selected component and restarting one that is
   * down, as far as each is possible.
   */
  faults() {
    const [name, other] = this.editor.selected;
    if (!name || other || this.stale.value || this.editor.component(name)?.kind === "clients")
      return [];
    const instances = this.instancesOf(name);
    return [
      ["crash", "up"],
      ["restart", "down"],
    ].flatMap(([kind, wanted]) => {
      const target = instances.find(({ state }) => state === wanted)?.id;
      return target
        ? [
            {
              title: faultTitle(kind, instances.length === 1 ? name : target),
              run: () => this.inject({ kind, target }),
            },
          ]
        : [];
    });
  }

  commands() {
    return editCommands(this.editor).map(({ key, title, run }) => [`edit-${key}`, [], title, run]);
  }
}

/**
 * `compute`, which is called again only for another argument.
 * Every field asks for the problems of the whole document.
 */
function lastResultOf(compute) {
  let last = {};
  return (argument) =>
    (last.argument === argument ? last : (last = { argument, result: compute(argument) })).result;
}
