// DRAFTs (draft.js) in IndexedDB. A tab remembers which one it shows. If another tab has saved
// that one meanwhile, it saves a copy, so that neither overwrites the other.
// A RECORD is what `save` got, without its log, and with {id, revision, logId, logName, saved_at}.

import { requestPersistence } from "../lib/persistent_storage.js";
import { adoptTexts } from "./draft.js";

const DATABASE = "distviz.editor";
const TAB_KEY = "distviz.editor.draft";
const MAX_DRAFTS = 20;

/** Every method rejects with a DOMException if storage is blocked or full. */
export class DraftStore {
  #database = null;
  /** By log: its id. A log is written once, not with every keystroke. */
  #logIds = new WeakMap();
  #place = { id: createId(), revision: null };

  /** Resolves to the DRAFT that this tab showed last, or in a new tab to the latest; or null. */
  async restore() {
    const id = sessionStorage.getItem(TAB_KEY) ?? (await this.list())[0]?.id;
    return id ? await this.load(id) : null;
  }

  /** Resolves to the DRAFT, which `save` then replaces; or to null. */
  async load(id) {
    const { drafts, logs } = await this.#begin("readonly");
    const record = await settle(drafts.get(id));
    if (!record) return null;
    const { id: _id, revision, logId, logName: _name, saved_at: _time, ...draft } = record;
    const log = logId ? ((await settle(logs.get(logId))) ?? null) : null;
    if (log) this.#logIds.set(log, logId);
    this.#place = { id, revision };
    sessionStorage.setItem(TAB_KEY, id);
    return { ...(draft.brought ? draft : adoptTexts(draft)), log };
  }

  /** The next `save` adds a draft. */
  async startNew() {
    this.#place = { id: createId(), revision: null };
    await sessionStorage.setItem(TAB_KEY, this.#place.id);
  }

  async save({ log, ...draft }) {
    const place = this.#place;
    const { drafts, logs, finished } = await this.#begin("readwrite");
    const stored = await settle(drafts.get(place.id));
    const id = stored && stored.revision !== place.revision ? createId() : place.id;
    if (log && !this.#logIds.has(log)) this.#logIds.set(log, createId());
    const logId = log && this.#logIds.get(log);
    if (log && !(await settle(logs.count(logId)))) logs.put(log, logId);
    const revision = createId();
    drafts.put({ ...draft, id, revision, logId, logName: log?.name, saved_at: Date.now() }, id);
    if (stored?.logId !== logId || id !== place.id) await prune(drafts, logs);
    if (place === this.#place) sessionStorage.setItem(TAB_KEY, id);
    await finished;
    Object.assign(place, { id, revision });
    requestPersistence();
  }

  /** Resolves to all RECORDs, the latest first. */
  async list() {
    return await listRecords((await this.#begin("readonly")).drafts);
  }

  async remove(id) {
    const { drafts, logs, finished } = await this.#begin("readwrite");
    drafts.delete(id);
    await prune(drafts, logs);
    await finished;
  }

  async #begin(mode) {
    this.#database ??= openDatabase();
    const transaction = (await this.#database).transaction(["drafts", "logs"], mode);
    const finished = new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = () => reject(transaction.error ?? new DOMException("", "AbortError"));
    });
    finished.catch(() => {}); // a reader gets the error from its request
    const [drafts, logs] = ["drafts", "logs"].map((name) => transaction.objectStore(name));
    return { drafts, logs, finished };
  }
}

async function openDatabase() {
  const request = indexedDB.open(DATABASE, 1);
  request.onupgradeneeded = () => {
    request.result.createObjectStore("drafts");
    request.result.createObjectStore("logs");
  };
  const database = await settle(request);
  database.onversionchange = () => database.close(); // or it blocks a newer release in another tab
  return database;
}

async function listRecords(drafts) {
  const records = await settle(drafts.getAll());
  return records.sort((a, b) => b.saved_at - a.saved_at || a.id.localeCompare(b.id));
}

/** Deletes the oldest drafts, and the logs that no draft uses. */
async function prune(drafts, logs) {
  const records = await listRecords(drafts);
  for (const { id } of records.splice(MAX_DRAFTS)) drafts.delete(id);
  for (const id of await settle(logs.getAllKeys()))
    if (!records.some(({ logId }) => logId === id)) logs.delete(id);
}

function settle(request) {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

function createId() {
  return crypto.getRandomValues(new Uint32Array(2)).join("-");
}
