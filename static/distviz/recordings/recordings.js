// Import of a log: choose a file, look at what it holds, say which column is what, keep it.

import { html, render, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { number, span, three } from "../lib/format.js";
import { upload } from "../lib/rest.js";
import { ago } from "../controls/relative_time.js";
import { Busy, useTask } from "../controls/progress_button.js";
import { useDrop } from "../controls/file_drop.js";
import { MappingForm } from "./column_mapping.js";
import { Doubts, RecordingFacts } from "./contents.js";
import { Question } from "./question.js";
import { Reading } from "./reading.js";

function sized(bytes) {
  if (bytes < 1e3) return `${bytes} B`;
  if (bytes < 1e6) return `${three(bytes / 1e3)} kB`;
  return `${bytes < 1e7 ? three(bytes / 1e6) : Math.floor(bytes / 1e6)} MB`;
}

function form(file, fields) {
  const data = new FormData();
  for (const [name, value] of Object.entries(fields)) if (value !== undefined) data.append(name, value);
  data.append("file", file);
  return data;
}

function Import({ data }) {
  const [file, setFile] = useState(null);
  const [look, setLook] = useState(null);
  const [wrong, setWrong] = useState(null);
  const [task, start] = useTask();
  const guarded = (label, work) => start(label, async (tools) => {
    setWrong(null);
    try {
      await work(tools);
    } catch (error) {
      if (error.field === undefined) throw error;
      setWrong(error);
    }
  });
  const preview = (chosen, mapping, servers) => guarded(t("Reading {name}", { name: chosen.name }), async (tools) => {
    const found = await upload(data.urls.preview, form(chosen, { mapping: mapping && JSON.stringify(mapping), servers: servers || undefined }), tools);
    if (!found.send_to) return setLook(found);
    const made = await upload(found.send_to, form(chosen, {}), tools); // it is no log, but shows an architecture
    window.location.assign(made.url);
  });
  const choose = (chosen) => {
    if (!chosen) return;
    setFile(chosen);
    setLook(null);
    if (chosen.size > data.upload_bytes_at_most) return setWrong({ field: "file", message: t("{name} is too large. The upload limit is {size}.", { name: chosen.name, size: sized(data.upload_bytes_at_most) }) });
    preview(chosen);
  };
  const keep = (mapping, name, servers) => guarded(t("Importing {name}", { name }), async (tools) => {
    const made = await upload(data.urls.recordings, form(file, { mapping: JSON.stringify(mapping), name, servers: servers || undefined }), tools);
    window.location.assign(made.url);
  });
  const open = wrong && wrong.field.startsWith("mapping") && !look;
  const general = wrong && !open && !wrong.field.startsWith("mapping") && wrong.field !== "servers";
  return html`<div class="stack">
    <${Drop} choose=${choose} file=${file} may=${data.who.may_create} most=${data.upload_bytes_at_most} small=${Boolean(look)} />
    ${general && html`<p class="note error" role="alert">${wrong.message}</p>`}
    <${Busy} task=${task} />
    ${open && !task && html`<${Question} wrong=${wrong} answer=${(mapping) => preview(file, mapping)} />`}
    ${look && html`<div class="import-grid">
      <${MappingForm} key=${file.name} look=${look} file=${file} titles=${data.format_titles} wrong=${wrong} busy=${Boolean(task)} preview=${(mapping, servers) => preview(file, mapping, servers)} keep=${keep} />
      <div class="stack" aria-live="polite">
        <${Reading} reading=${look.reading} warned />
        <${Doubts} warnings=${look.warnings.filter((sentence) => sentence !== look.reading?.work)} refused=${look.refused} refused_total=${look.refused_total} />
        <${RecordingFacts} look=${look} rows=${look.rows} />
        <${FirstRows} look=${look} />
      </div>
    </div>`}
  </div>`;
}

function Drop({ choose, file, may, most, small }) {
  const { over, zone, pick } = useDrop(choose);
  if (!may) return html`<p class="note">${t("Sign in to import a log.")} <a href="/accounts/login/?next=/recordings/">${t("Sign in")}</a></p>`;
  return html`<div class="drop ${over ? "over" : ""} ${small ? "compact" : ""}" ...${zone}>
    ${!small && html`<svg viewBox="0 0 40 40" aria-hidden="true" fill="none" stroke="currentColor" stroke-width="1.6" stroke-linecap="round" stroke-linejoin="round"><path d="M20 26V8M13 14l7-7 7 7M6 24v6a3 3 0 0 0 3 3h22a3 3 0 0 0 3-3v-6" /></svg>`}
    <div>${file ? html`<strong>${file.name}</strong> <span class="quiet-text small">${sized(file.size)}</span>` : html`<strong>${t("Drop a log here")}</strong>`}</div>
    <label class="button ${file ? "" : "primary"}">${file ? t("Choose another file") : t("Choose a file")}
      <input class="visually-hidden" type="file" id="file" accept=".csv,.tsv,.txt,.log,.json,.jsonl,.ndjson,.jtl,.xml,.yml,.yaml,.gz" onChange=${pick} /></label>
    ${!small && html`<p class="quiet-text small">${t("Logs from a web server, proxy, load balancer or load test, or CSV or JSON Lines files; plain text or .gz, up to {size}. The file is parsed on this server. Only request timestamps, durations, status codes and paths are stored, never IP addresses.", { size: sized(most) })}</p>
    <p class="quiet-text small">${t("Compose files and JSON traces from Jaeger, Zipkin or OpenTelemetry are converted into a diagram that you can run and edit.")}</p>`}
  </div>`;
}

function FirstRows({ look }) {
  return html`<section class="panel"><h2>${t("First rows")}</h2>
    <div class="table-wrap" tabindex="0" role="region" aria-label=${t("First rows")}><table class="table first-rows">
      <thead><tr>${look.columns.map((column) => html`<th scope="col">${column.name}${mark(column.name, look.mapping)}</th>`)}</tr></thead>
      <tbody>${look.first_rows.map((row) => html`<tr>${row.map((cell) => html`<td class="mono">${cell}</td>`)}</tr>`)}</tbody>
    </table></div></section>`;
}

function mark(name, mapping) {
  const roles = [["time", t("time")], ["duration", t("duration")], ["upstream", t("upstream time")], ["demand", t("service time")], ["path", t("path")], ["status", t("status")], ["key", t("key")]];
  return roles.filter(([role]) => mapping[role]?.split(/ [+-] /).includes(name)).map(([role, title]) => html` <span key=${role} class="tag plain ok">${title}</span>`);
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
