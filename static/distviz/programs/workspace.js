// The state of an exercise's editor. It has up to three files: "draft", "bug" and "link".
// Only the draft is stored.

import { number } from "../lib/format.js";
import { signal } from "../lib/html.js";
import { t } from "../lib/text.js";
import { CodeEditor } from "./code_editor.js";
import { MAX_SOURCE } from "./code_link.js";
import { loadDraft, saveDraft, watchDraft } from "./drafts.js";
import { Tester } from "./tester.js";

const SETTINGS = { test: 0, seed: null, flags: "" };

export class Workspace {
  /**
   * By name: {editor, program, outcome}. The last two are signals: a PROGRAM (code_link.js), and
   * null or the last test's {program, flags, output} with a `result` (tester.js) or a `failure`.
   */
  files = signal({});
  shown = signal("draft");
  /** Whether the draft is stored; null until there is one. */
  isSaved = signal(null);
  notice = signal("");
  #isFollowing = false;

  /** `exercise`: see `editor_data` in simulator/runs/course/exercise_content.py. */
  constructor(exercise) {
    Object.assign(this, { exercise, tester: new Tester(exercise.key) });
    const draft = loadDraft(exercise.key);
    this.isSaved.value = draft && true;
    this.add("draft", draft ?? { ...SETTINGS, source: exercise.starter });
    this.add("bug", { ...SETTINGS, ...exercise.bug });
    watchDraft(exercise.key, (latest) => {
      this.#isFollowing = true; // saving it again could undo the other tab's next keystroke
      this.#setDraft(latest);
      this.#isFollowing = false;
    });
  }

  get file() {
    return this.files.value[this.shown.value];
  }

  add(name, program) {
    const editor = new CodeEditor(program.source, {
      onChange: (source) => this.change({ source }, name),
      onRun: () => this.run(),
      onTooLong: () =>
        (this.notice.value = t("A program may have at most {most} characters.", {
          most: number(MAX_SOURCE),
        })),
    });
    const test = program.test < this.exercise.tests.length ? program.test : 0;
    this.files.value = {
      ...this.files.value,
      [name]: {
        editor,
        program: signal({ ...program, test, source: editor.source }),
        outcome: signal(null),
      },
    };
  }

  change(fields, name = this.shown.value) {
    const { program } = this.files.value[name];
    program.value = { ...program.value, ...fields };
    this.notice.value = "";
    if (name === "draft" && !this.#isFollowing)
      this.isSaved.value = saveDraft(this.exercise.key, this.exercise.title, program.value);
  }

  /** Asks first if code would be lost. By default, the draft becomes the starter again. */
  replaceDraft(program = { ...SETTINGS, source: this.exercise.starter }) {
    const isLoss = ![this.exercise.starter, program.source].includes(
      this.files.value.draft.editor.source,
    );
    if (isLoss && !window.confirm(t("Replace your code for this exercise?"))) return;
    this.#setDraft(program);
    this.shown.value = "draft";
  }

  /** Tests the file that is shown. */
  async run() {
    if (this.tester.progress.value) return;
    const { editor, outcome } = this.file;
    const program = { ...this.file.program.value };
    program.seed ??= Math.floor(Math.random() * 1e6);
    const flags = `${this.exercise.tests[program.test].flags} ${program.flags}`.trim();
    outcome.value = null;
    this.notice.value = "";
    editor.mark(null);
    const ending = await this.tester.run(program, flags).then(
      (result) => ({ result }),
      (error) => ({ failure: error.message }),
    );
    outcome.value = { program, flags, output: this.tester.output.value, ...ending };
    if (editor.source === program.source) editor.mark(ending.result?.error);
  }

  /** Whether the file that is shown is what its last test ran. */
  get isTested() {
    const [now, tested] = [this.file.program.value, this.file.outcome.value?.program];
    return (
      Boolean(tested) &&
      ["source", "test", "flags"].every((name) => now[name] === tested[name]) &&
      [null, tested.seed].includes(now.seed)
    );
  }

  #setDraft(program) {
    this.files.value.draft.editor.replace(program.source);
    this.change(program, "draft");
  }
}
