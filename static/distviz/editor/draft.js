// What the user works on, and every way to change it. One history covers all files, so that a
// step which changes several is undone at once.
// A DRAFT is the page's one document. What is stored, a link and a patch all derive from it:
//   brought: {path: {text, encoding, content}}, each file as it came (intake.js). No edit changes it.
//   base: the FILES that are compared against, and files: those on the screen.
//   log: a File or null, and conditions: an EditRequest.
//   isBaseRead: the base has been read without an error, and only the user replaces it now.

import { batch, computed, signal } from "../lib/html.js";
import { compareLines } from "./differences.js";
import { listChangedPaths, mapTexts, toPlain } from "./texts.js";

export const EMPTY = {
  brought: {},
  base: {},
  files: {},
  log: null,
  conditions: {},
  isBaseRead: false,
};
/** The tab of the log. No file has this path. */
export const LOG_TAB = "";
const MAX_STEPS = 300;
const MAX_STORED_STEPS = 5;
const TYPING_PAUSE_MS = 700;

/** The DRAFT of a source that has texts but no bytes: a link, or a draft of release 0.6.0. */
export function adoptTexts({ base, files, ...others }, encodings = new Map()) {
  return {
    ...EMPTY,
    ...others,
    brought: mapTexts(base, (text, path) => ({ text, encoding: encodings.get(path) ?? "utf-8" })),
    base: mapTexts(base, toPlain),
    files: mapTexts(files, toPlain),
  };
}

export class Draft {
  state = signal(EMPTY);
  base = computed(() => this.state.value.base);
  files = computed(() => this.state.value.files);
  log = computed(() => this.state.value.log);
  conditions = computed(() => this.state.value.conditions);
  isEmpty = computed(() => Object.keys(this.files.value).length === 0);
  /** By path: see `compareLines`. */
  changes = computed(() =>
    mapTexts(this.files.value, (text, path) => compareLines(this.base.value[path] ?? "", text)),
  );
  /** The path of the file that is shown. */
  tab = signal(LOG_TAB);
  /** What the latest step did, unless it was typing. */
  lastStep = signal("");
  canUndo = signal(false);
  /** Steps: {state: the DRAFT to go back or forward to, label}. */
  #past;
  #future = [];
  #typing = null;

  /** Takes a DRAFT, or what `getStored` gave. */
  constructor({ past = [], ...state } = EMPTY) {
    this.state.value = state;
    this.#past = past.map((step) => ({ ...step, state: { ...step.state, log: state.log } }));
    this.canUndo.value = past.length > 0;
    this.beganEmpty = this.isEmpty.peek();
    this.tab.value = listChangedPaths(state.base, state.files)[0] ?? this.#findFirstTab();
  }

  /**
   * The DRAFT with its latest steps, so that Revert can be undone after a reload. All typing between
   * two other steps becomes one. They leave out the log, which would be written with every keystroke.
   */
  getStored() {
    const past = this.#past
      .filter(({ label }, index, steps) => label || steps[index - 1]?.label)
      .slice(-MAX_STORED_STEPS)
      .map((step) => ({ ...step, state: { ...step.state, log: null } }));
    return { ...this.state.peek(), past };
  }

  type(path, text) {
    const isSameStep =
      this.#typing?.path === path && performance.now() - this.#typing.at_ms < TYPING_PAUSE_MS;
    this.#step({ files: { ...this.files.value, [path]: text } }, "", isSameStep);
    this.#typing = { path, at_ms: performance.now() };
  }

  /** texts: FILES, of some paths. label: for `lastStep`. */
  replace(texts, label) {
    this.#step({ files: { ...this.files.value, ...mapTexts(texts, toPlain) } }, label);
  }

  revert(label) {
    this.#step({ files: this.base.value }, label);
  }

  useAsBase(label) {
    this.#step({ base: this.files.value, isBaseRead: false }, label);
  }

  /** A file with a new path joins both versions. One with a known path is its edited version. */
  add({ brought: added, log }, label) {
    const { brought, base, files } = this.state.value;
    const paths = Object.keys(files);
    const all = Object.entries(added).map(([path, file]) => [matchPath(path, paths), file]);
    const fresh = all.filter(([path]) => !paths.includes(path));
    const read = (some) => mapTexts(Object.fromEntries(some), ({ text }) => toPlain(text));
    const changes = {
      ...(all.length > 0 && { files: { ...files, ...read(all) } }),
      ...(fresh.length > 0 && {
        brought: { ...brought, ...Object.fromEntries(fresh) },
        base: { ...base, ...read(fresh) },
      }),
      log: log ?? this.log.value,
    };
    if (paths.length > 0) return this.#step(changes, label);
    this.#show({ ...this.state.value, ...changes });
  }

  /** path: of a file, which leaves both versions, or LOG_TAB. */
  remove(path, label) {
    const omit = ({ [path]: _removed, ...others }) => others;
    const { brought, base, files } = this.state.value;
    if (path === LOG_TAB) this.#step({ log: null }, label);
    else this.#step({ brought: omit(brought), base: omit(base), files: omit(files) }, label);
  }

  /** For what is no step of the history. */
  update(changes) {
    this.state.value = { ...this.state.value, ...changes };
  }

  undo() {
    this.#travel(this.#past, this.#future);
  }

  redo() {
    this.#travel(this.#future, this.#past);
  }

  #step(changes, label, isSameStep = false) {
    const step = { state: this.state.value, label };
    if (!isSameStep) this.#past = [...this.#past.slice(1 - MAX_STEPS), step];
    this.#future = [];
    this.#show({ ...this.state.value, ...changes }, label);
  }

  #travel(from, to) {
    if (from.length === 0) return;
    const now = this.state.value;
    const { state, label } = from.pop();
    const { isBaseRead } = state.base === now.base ? now : state;
    to.push({ state: now, label });
    this.#show({ ...state, conditions: now.conditions, isBaseRead });
  }

  /** Moves to a file that changes, so that nothing changes unseen. */
  #show(state, label = "") {
    const changed = listChangedPaths(this.files.value, state.files);
    const shown = changed.filter((path) => Object.hasOwn(state.files, path));
    const tab = this.tab.value;
    const isTabLeft = tab === LOG_TAB ? state.log : Object.hasOwn(state.files, tab);
    this.#typing = null;
    batch(() => {
      this.state.value = state;
      this.lastStep.value = label;
      this.canUndo.value = this.#past.length > 0;
      if (shown.length > 0 && !shown.includes(tab)) this.tab.value = shown[0];
      else if (!isTabLeft) this.tab.value = this.#findFirstTab();
    });
  }

  #findFirstTab() {
    return Object.keys(this.files.value)[0] ?? LOG_TAB;
  }
}

/** A file that is chosen alone has lost its folder. */
function matchPath(path, paths) {
  const matches = paths.filter((known) => known.endsWith(`/${path}`));
  return matches.length === 1 && !paths.includes(path) ? matches[0] : path;
}
