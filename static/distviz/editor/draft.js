// What the user works on, and every way to change it. One history covers all files, so that a
// step which changes several is undone at once.
// A DRAFT is {base: FILES, files: FILES, log: a File or null, conditions: an EditRequest,
// isBaseRead: the base has been read without an error, and only the user replaces it now}.

import { batch, computed, signal } from "../lib/html.js";
import { compareLines, listChangedPaths, mapTexts, styleLike, toPlain } from "./texts.js";

export const EMPTY = { base: {}, files: {}, log: null, conditions: {}, isBaseRead: false };
/** The tab of the log. No file has this path. */
export const LOG_TAB = "";
const MAX_STEPS = 300;
const TYPING_PAUSE_MS = 700;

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
  typedCount = 0;
  #past = [];
  #future = [];
  #typing = null;

  constructor(state = EMPTY) {
    this.state.value = state;
    this.beganEmpty = this.isEmpty.peek();
    this.tab.value = listChangedPaths(state.base, state.files)[0] ?? this.#findFirstTab();
  }

  type(path, plain) {
    const { base, files } = this.state.value;
    const isSameStep =
      this.#typing?.path === path && performance.now() - this.#typing.at_ms < TYPING_PAUSE_MS;
    const text = restyle(plain, base[path] ?? files[path]);
    this.#step({ files: { ...files, [path]: text } }, "", isSameStep);
    this.#typing = { path, at_ms: performance.now() };
    this.typedCount += 1;
  }

  /** texts: FILES, of some paths. label: for `lastStep`. */
  replace(texts, label) {
    const { base, files } = this.state.value;
    const styled = mapTexts(texts, (text, path) => restyle(text, base[path] ?? files[path]));
    this.#step({ files: { ...files, ...styled } }, label);
  }

  revert(label) {
    this.#step({ files: this.base.value }, label);
  }

  useAsBase(label) {
    this.#step({ base: this.files.value, isBaseRead: false }, label);
  }

  /** A file with a new path joins both versions. One with a known path is its edited version. */
  add({ files: added, log }, label) {
    const { base, files } = this.state.value;
    const paths = Object.keys(files);
    const texts = Object.entries(added).map(([path, text]) => [matchPath(path, paths), text]);
    const fresh = Object.fromEntries(texts.filter(([path]) => !paths.includes(path)));
    const changes = {
      ...(texts.length > 0 && { files: { ...files, ...Object.fromEntries(texts) } }),
      ...(Object.keys(fresh).length > 0 && { base: { ...base, ...fresh } }),
      log: log ?? this.log.value,
    };
    if (paths.length > 0) return this.#step(changes, label);
    this.#show({ ...this.state.value, ...changes });
  }

  /** path: of a file, which leaves both versions, or LOG_TAB. */
  remove(path, label) {
    const omit = ({ [path]: _removed, ...others }) => others;
    const { base, files } = this.state.value;
    this.#step(path === LOG_TAB ? { log: null } : { base: omit(base), files: omit(files) }, label);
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
    if (!isSameStep) this.#past = [...this.#past.slice(1 - MAX_STEPS), this.state.value];
    this.#future = [];
    this.#show({ ...this.state.value, ...changes }, label);
  }

  #travel(from, to) {
    if (from.length === 0) return;
    const [now, state] = [this.state.value, from.pop()];
    const { isBaseRead } = state.base === now.base ? now : state;
    to.push(now);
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

/** The original itself if they read the same, even if its line endings are mixed. */
function restyle(text, original = "") {
  return toPlain(text) === toPlain(original) ? original : styleLike(text, original);
}

/** A file that is chosen alone has lost its folder. */
function matchPath(path, paths) {
  const matches = paths.filter((known) => known.endsWith(`/${path}`));
  return matches.length === 1 && !paths.includes(path) ? matches[0] : path;
}
