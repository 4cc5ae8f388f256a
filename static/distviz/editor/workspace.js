// The page's state: which Draft is open, with its Analysis, and how it got here. Saves each change.

import { effect, signal } from "../lib/html.js";
import { t } from "../lib/text.js";
import { Analysis } from "./analysis.js";
import { Draft, EMPTY } from "./draft.js";
import { DraftStore } from "./draft_store.js";
import { takeHandover } from "./handover.js";
import { sortFiles } from "./intake.js";
import { hasLink, readLink } from "./link.js";

export class Workspace {
  /** {draft, analysis, key}; null until the stored draft has been read. */
  current = signal(null);
  /** Sentences about the files that were last brought. */
  notices = signal([]);
  /** RECORDs (draft_store.js), as of the moment when the current draft was opened. */
  earlier = signal([]);
  isUnsaved = signal(false);
  #store = new DraftStore();
  #stopSaving = () => {};
  #storing = Promise.resolve();
  #writes = 0;

  constructor(connection) {
    this.connection = connection;
    // The browser's question gives a save that is under way the time to finish.
    addEventListener("beforeunload", (event) => this.#writes > 0 && event.preventDefault());
    effect(() => {
      if (connection.isLost.value) return;
      const unreachable = t("The server could not be reached.");
      this.notices.value = this.notices.peek().filter((notice) => notice !== unreachable);
    });
  }

  async start() {
    const handed = takeHandover();
    if (handed) {
      await this.startOver({ ...EMPTY, conditions: handed.conditions });
      return await this.add(handed.chosen);
    }
    if (hasLink()) return await this.followLink();
    await this.#open(await this.#use(() => this.#store.restore()));
  }

  /** The link becomes a draft of its own. */
  async followLink() {
    const linked = await readLink();
    if (linked) await this.startOver(linked, { isStored: false });
    else if (!this.current.value) await this.#open(await this.#use(() => this.#store.restore()));
    const opened = t("Opened from a link, without a log. Your own drafts are under “Start over”.");
    const damaged = t("This link is damaged. Check that all of it was copied.");
    this.notices.value = [linked ? opened : damaged];
    // From now on a reload shows the reader's edits.
    await this.#storing;
    if (!this.isUnsaved.value) history.replaceState(history.state, "", location.href.split("#")[0]);
  }

  /** The previous draft stays stored. */
  async startOver(state = EMPTY, { isStored = true } = {}) {
    await this.#use(() => this.#store.startNew());
    await this.#open(state, isStored);
  }

  async openEarlier(id) {
    await this.#open(await this.#use(() => this.#store.load(id)));
  }

  async removeEarlier(id) {
    await this.#use(() => this.#store.remove(id));
    this.earlier.value = this.earlier.value.filter((record) => record.id !== id);
  }

  /** chosen: [{path, file}]. */
  async add(chosen) {
    const { draft } = this.current.value;
    const { brought, log, problems } = await sortFiles(chosen);
    this.notices.value = problems;
    // Pasted text has no name, so it is not known which file it would replace.
    if (!log && chosen[0]?.path === "" && !draft.isEmpty.value) {
      this.notices.value = [
        t("To edit, paste into the text. For another configuration, start over."),
      ];
      return;
    }
    if (log || Object.keys(brought).length > 0) draft.add({ brought, log }, t("Files added"));
  }

  /** sources: [{path, url}]. */
  async addSample(sources) {
    const download = async ({ path, url }) => {
      const answer = await fetch(url).catch(() => null);
      return answer?.ok ? { path, file: await answer.blob() } : null;
    };
    const chosen = await Promise.all(sources.map(download));
    if (chosen.every(Boolean)) await this.add(chosen);
    else this.notices.value = [t("The server could not be reached.")];
  }

  /** Runs `work`, and shows why if it fails. */
  async attempt(work) {
    this.notices.value = [];
    try {
      await work();
    } catch (error) {
      this.notices.value = [error.message];
    }
  }

  close() {
    this.#stopSaving();
    this.current.value?.analysis.stop();
  }

  async #open(state, isStored = true) {
    this.earlier.value = (await this.#use(() => this.#store.list())) ?? [];
    this.close();
    const draft = new Draft(state ?? EMPTY);
    const key = (this.current.value?.key ?? 0) + 1;
    this.notices.value = [];
    this.current.value = { draft, analysis: new Analysis(draft, this.connection), key };
    let saved = isStored ? draft.state.value : null;
    // Saves wait for each other, and each writes the latest state, so that they do not pile up.
    const save = async () => {
      if (saved === draft.state.peek() || draft.isEmpty.peek()) return;
      saved = draft.state.peek();
      this.#writes += 1;
      await this.#store.save(draft.getStored()).finally(() => (this.#writes -= 1));
      this.isUnsaved.value = false;
    };
    this.#stopSaving = effect(() => void (draft.state.value && this.#use(save)));
  }

  /** Runs `work` after all earlier work on the store. Resolves to null if storage fails. */
  #use(work) {
    this.#storing = this.#storing.then(work).catch((error) => {
      if (!(error instanceof DOMException)) reportError(error);
      this.isUnsaved.value = true;
      return null;
    });
    return this.#storing;
  }
}
