// The log on the import page, and the server's preview of it. The file stays in the browser.
// A proxy configuration goes on to the editor, with the log.

import { openEditor } from "../editor/handover.js";
import { signal } from "../lib/html.js";
import { Refusal, upload } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { isNamedLikeLog } from "../lib/folder.js";
import { NO_FACTS } from "./trace_fields.js";

const PROXY_CONFIG = "proxy_config";

/**
 * Each async method takes the `tools` of a task (controls/progress_button.js) and throws the
 * server's Refusal.
 */
export class ImportState {
  /**
   * {file, look: its preview or null, settings: {mapping, servers, workers, strategy}, edited}.
   * `settings` are those of the preview, and `edited` those in the form, if they are newer.
   */
  log = signal(null);

  /** What traces do not record, as typed. */
  facts = signal(NO_FACTS);

  constructor(urls) {
    this.urls = urls;
  }

  /**
   * Adds [{path, file}]: one file of any kind, or those of a configuration and perhaps its log.
   * Resolves to the URL of the new scenario if it describes an architecture.
   */
  add(all, tools) {
    if (all.length === 1 && !all[0].path.includes("/")) return this.#addOne(all[0], tools);
    if (all.every(isNamedLikeLog)) throw new Refusal(t("Choose one log at a time."), "file");
    return this.#handOver(all);
  }

  editSettings(edited) {
    this.log.value = { ...this.log.peek(), edited };
  }

  async readLog(settings, tools) {
    const { file } = this.log.peek();
    const look = await upload(this.urls.preview, formData({ ...settings, file }), tools);
    const { edited } = this.log.peek();
    this.log.value = { file, settings, look, edited: edited === settings ? null : edited };
  }

  /** Resolves to the URL of the recording. */
  async importLog(settings, name, tools) {
    const form = formData({ ...settings, name, file: this.log.peek().file });
    return (await upload(this.urls.recordings, form, tools)).url;
  }

  async #addOne({ path, file }, tools) {
    let found;
    try {
      found = await upload(this.urls.preview, formData({ file }), tools);
    } catch (error) {
      // the user is asked about it
      if (error.field?.startsWith("mapping")) this.log.value = { file, look: null, settings: {} };
      throw error;
    }
    if (found.format === PROXY_CONFIG) return this.#handOver([{ path, file }]);
    if (found.send_to) {
      const facts = found.format === "traces" ? this.facts.peek() : {};
      return (await upload(found.send_to, formData({ ...facts, file }), tools)).url;
    }
    this.log.value = { file, look: found, settings: {} };
    return null;
  }

  /** The log on this page goes along with its settings, unless `chosen` has another. */
  async #handOver(chosen) {
    const log = chosen.some(isNamedLikeLog) ? null : this.log.peek();
    const all = log ? [...chosen, { path: log.file.name, file: log.file }] : chosen;
    if (!(await openEditor(all, describeConditions(log?.edited ?? log?.settings ?? {}))))
      throw new Refusal(t("The editor could not be opened. Try again in a moment."), "file");
    return null;
  }
}

/** The configuration decides the servers, the strategy and the hash key. */
function describeConditions({ mapping, workers }) {
  const { hash: _hash, ...columns } = mapping ?? {};
  return {
    ...(mapping && { mapping: columns }),
    ...(workers && { traffic: { workers: Number(workers) } }),
  };
}

function formData({ mapping, ...fields }) {
  const data = new FormData();
  if (mapping) data.append("mapping", JSON.stringify(mapping));
  for (const [name, value] of Object.entries(fields)) if (value) data.append(name, value);
  return data;
}
