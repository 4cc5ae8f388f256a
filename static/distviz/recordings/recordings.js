// The import page: choose a log, check how it is read, and save it.

import { html, render, useMemo, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { number, span, three } from "../lib/format.js";
import { ago } from "../controls/relative_time.js";
import { Busy, Refusal, useTask } from "../controls/progress_button.js";
import { Guard } from "../controls/error_boundary.js";
import { LazyModule } from "../controls/lazy.js";
import { FileButtons, useFolderDrop } from "../controls/file_choice.js";
import { nameFiles } from "../lib/folder.js";
import { ImportState } from "./import_state.js";
import { TraceFields, isAtTraceField } from "./trace_fields.js";

const LogPanel = new LazyModule(() => import("./log_panel.js")).component("LogPanel");

function sized(bytes) {
  if (bytes < 1e3) return `${bytes} B`;
  if (bytes < 1e6) return `${three(bytes / 1e3)} kB`;
  return `${bytes < 1e7 ? three(bytes / 1e6) : Math.floor(bytes / 1e6)} MB`;
}

function Import({ data }) {
  const state = useMemo(() => new ImportState(data.urls), []);
  const log = state.log.value;
  const [wrong, setWrong] = useState(null);
  const [task, start] = useTask();
  const guarded = (label, work) => start(label, async (tools) => {
    setWrong(null);
    try {
      const created = await work(tools);
      if (created) window.location.assign(created);
    } catch (error) {
      if (error.field === undefined) throw error;
      setWrong(error);
    }
  });
  const reading = (file, work) => guarded(t("Reading {name}", { name: file.name }), work);
  const choose = (all) => {
    if (all.length === 0 || task) return;
    const large = all.find(({ file }) => file.size > data.upload_bytes_at_most)?.file;
    if (large) return setWrong({ field: "file", message: t("{name} is too large. The upload limit is {size}.", { name: large.name, size: sized(data.upload_bytes_at_most) }) });
    LogPanel.load();
    reading({ name: nameFiles(all) }, (tools) => state.add(all, tools));
  };
  const remove = () => {
    state.log.value = null;
    setWrong(null);
  };
  const busy = Boolean(task);
  const asksAboutTraces = data.who.may_create && !log;
  const atField = asksAboutTraces ? isAtTraceField(wrong) : log && wrong && (wrong.field.startsWith("mapping") || ["servers", "workers"].includes(wrong.field));
  return html`<div class="stack">
    <${Drop} choose=${choose} file=${log?.file} remove=${remove} busy=${busy} may=${data.who.may_create} most=${data.upload_bytes_at_most} />
    ${wrong && !atField && html`<${Refusal} text=${wrong.message} />`}
    <${Busy} task=${task} />
    ${asksAboutTraces && html`<section class="group" aria-labelledby="trace-fields-title">
      <p id="trace-fields-title" class="small">${t("Importing traces? They rarely record these values. Enter those that you know before you choose the file.")}</p>
      <${TraceFields} facts=${state.facts} wrong=${wrong} /></section>`}
    ${log && html`<${Guard} key="log" View=${LogPanel} title=${t("Import settings")} given=${{
      log, wrong, busy, titles: data.format_titles, strategies: data.strategies,
      edit: (settings) => state.editSettings(settings),
      preview: (settings) => reading(log.file, (tools) => state.readLog(settings, tools)),
      keep: (settings, name) => guarded(t("Importing {name}", { name }), (tools) => state.importLog(settings, name, tools)) }} />`}
  </div>`;
}

function Drop({ choose, file, remove, busy, may, most }) {
  const { over, zone } = useFolderDrop(choose);
  if (!may) return html`<p class="note">${t("Sign in to import a log.")} <a href="/accounts/login/?next=/recordings/">${t("Sign in")}</a></p>`;
  const small = Boolean(file);
  return html`<div class="drop ${over ? "over" : ""} ${small ? "compact" : ""}" ...${zone}>
    ${!small && html`<svg viewBox="0 0 40 40" aria-hidden="true" fill="none" stroke="currentColor" stroke-width="1.6" stroke-linecap="round" stroke-linejoin="round"><path d="M20 26V8M13 14l7-7 7 7M6 24v6a3 3 0 0 0 3 3h22a3 3 0 0 0 3-3v-6" /></svg>`}
    ${small ? html`<p class="drop-file"><span class="tag plain">${t("Log")}</span> <strong>${file.name}</strong> <span class="quiet-text small">${sized(file.size)}</span>
        <button type="button" class="link-button small" disabled=${busy} aria-label=${t("Remove {name}", { name: file.name })} onClick=${remove}>${t("Remove")}</button></p>`
      : html`<strong>${t("Drop a log here")}</strong>`}
    <${FileButtons} id="file" label=${small ? t("Add a proxy configuration") : t("Choose files")} isPrimary=${!small} disabled=${busy} choose=${choose} />
    ${!small && html`<p class="quiet-text small">${t("Logs from a web server, proxy, load balancer or load test, or CSV or JSON Lines files; plain text or .gz, up to {size}. The file is parsed on this server. Only request timestamps, durations, status codes and paths are stored, and a hash of client addresses only for a strategy that hashes them.", { size: sized(most) })}</p>
    <p class="quiet-text small">${t("Compose files, Kubernetes manifests and traces from Jaeger, Zipkin or OpenTelemetry are converted into a diagram that you can run and edit.")}</p>`}
  </div>`;
}

function List({ recordings }) {
  if (!recordings.length) return html`<p class="quiet-text">${t("No recordings yet. Imported logs are listed here and can be used in any scenario.")}</p>`;
  return html`<div class="table-wrap"><table class="table"><thead><tr><th scope="col">${t("Name")}</th><th scope="col" class="number">${t("Requests")}</th>
      <th scope="col" class="number">${t("Time span")}</th><th scope="col">${t("Work")}</th><th scope="col">${t("Imported")}</th></tr></thead>
    <tbody>${recordings.map((each) => html`<tr><th scope="row"><a href=${each.url}>${each.name}</a></th><td class="number">${number(each.rows)}</td>
      <td class="number">${span(each.span_ns)}</td><td><span class="tag plain">${each.demand ? t("from the log") : t("from a distribution")}</span></td><td><time datetime=${each.created}>${ago(each.created)}</time></td></tr>`)}</tbody></table></div>`;
}

export function start(root, data) {
  render(html`<${Import} data=${data} />`, root.querySelector("#import"));
  render(html`<${List} recordings=${data.recordings} />`, root.querySelector("#recording-list"));
}
