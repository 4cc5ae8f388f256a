// The files on the import page, a log and a proxy configuration, and the server's previews of them.
// The files stay in the browser.

import { signal } from "../lib/html.js";
import { Refusal, upload } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { isNamedLikeLog, packFiles } from "./folder.js";
import { NO_FACTS } from "./trace_fields.js";

const PROXY_CONFIG = "proxy_config";

/**
 * Each async method takes the `tools` of a task (controls/progress_button.js) and throws the
 * server's Refusal.
 */
export class ImportState {
  /** {file, look: its preview or null, settings: {mapping, servers, workers, strategy}} */
  log = signal(null);
  /**
   * {file, scenario: the key of the scenario that supplies the traffic or "", only: the one pool
   * to import or "", and the preview: upstreams, report, pools, unused, unread}
   */
  config = signal(null);

  /** What traces do not record, as typed. */
  facts = signal(NO_FACTS);

  constructor(urls) {
    this.urls = urls;
  }

  /**
   * Adds [{path, file}]: one file of any kind, or those of a configuration and perhaps its log.
   * Resolves like `add`.
   */
  async addAll(all, tools) {
    if (all.length === 1 && !all[0].path.includes("/")) return this.add(all[0].file, tools);
    const log = await this.#findLog(all, tools);
    const file = packFiles(all.filter((member) => member !== log && !isNamedLikeLog(member)));
    if (!file)
      throw new Refusal(t("Choose the files of one configuration, and at most one log."), "file");
    // the configuration first, so that the log is read with it
    await this.readConfig({ file, scenario: this.config.peek()?.scenario ?? "" }, tools);
    return log ? this.add(log.file, tools) : null;
  }

  /** The log among several files, if any. Unless a name shows it, it can only be the largest. */
  async #findLog(all, tools) {
    const loose = all.filter(({ path }) => !path.includes("/"));
    const named = loose.filter(isNamedLikeLog);
    if (named.length > 1)
      throw new Refusal(t("Choose the files of one configuration, and at most one log."), "file");
    if (named.length === 1 || loose.length === 0) return named[0];
    const largest = loose.reduce((a, b) => (a.file.size > b.file.size ? a : b));
    try {
      const found = await upload(this.urls.preview, formData({ file: largest.file }), tools);
      return found.send_to ? undefined : largest;
    } catch (error) {
      if (error.field === undefined) throw error;
      return undefined;
    }
  }

  /**
   * Adds a file of any kind.
   * Resolves to the URL of the new scenario if it describes an architecture.
   */
  async add(file, tools) {
    let found;
    try {
      found = await upload(this.urls.preview, this.#logForm(file, {}), tools);
    } catch (error) {
      // the user is asked about it
      if (error.field?.startsWith("mapping")) this.log.value = { file, look: null, settings: {} };
      throw error;
    }
    if (found.format === PROXY_CONFIG)
      await this.readConfig({ file, scenario: this.config.peek()?.scenario ?? "" }, tools);
    else if (found.send_to) {
      const facts = found.format === "traces" ? this.facts.peek() : {};
      return (await upload(found.send_to, formData({ ...facts, file }), tools)).url;
    } else {
      this.log.value = { file, look: found, settings: {} };
      if (this.config.peek()?.scenario)
        await this.readConfig({ ...this.config.peek(), scenario: "" }, tools);
    }
    return null;
  }

  async readLog(settings, tools) {
    const { file } = this.log.peek();
    this.log.value = {
      file,
      settings,
      look: await upload(this.urls.preview, this.#logForm(file, settings), tools),
    };
  }

  /**
   * Previews a configuration, or removes it if null.
   * The log is then fitted again, with the new configuration's hash key.
   */
  async readConfig(wanted, tools) {
    const { file, only = "", scenario } = wanted ?? {};
    const found =
      wanted &&
      (await upload(
        `${this.urls.recordings}proxy-config/preview/`,
        formData({ upstream: only, scenario, file }),
        tools,
      ));
    this.config.value = wanted && { file, only, scenario, ...found };
    if (!this.log.peek()?.look) return;
    const { mapping: chosen, servers, workers } = this.log.peek().settings;
    const mapping = { ...chosen };
    delete mapping.hash; // the configuration decides it
    await this.readLog({ servers, workers, mapping: mapping.format ? mapping : undefined }, tools);
  }

  /**
   * Resolves to {key: that of the scenario, url}. The URL is that of the recording, or of the
   * scenario if there is a configuration.
   */
  async importLog(settings, name, tools) {
    const made = await upload(
      this.urls.recordings,
      this.#logForm(this.log.peek().file, { ...settings, name }),
      tools,
    );
    return { key: made.scenario, url: this.config.peek() ? made.scenario_url : made.url };
  }

  /** Resolves to the {key, url} of the scenario. */
  importConfig(tools) {
    const { file, only, scenario } = this.config.peek();
    const form = formData({ upstream: only, scenario, file });
    return upload(`${this.urls.recordings}proxy-config/`, form, tools);
  }

  #logForm(file, { mapping, ...fields }) {
    const config = this.config.peek();
    const proxy = config && { upstream: config.only, proxy_config: config.file };
    return formData({ mapping: mapping && JSON.stringify(mapping), ...fields, ...proxy, file });
  }
}

function formData(fields) {
  const data = new FormData();
  for (const [name, value] of Object.entries(fields)) if (value) data.append(name, value);
  return data;
}
