// How a file is read: its format, what the time is that of, how many servers there are today, which column is what.

import { html, useEffect, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { readField } from "../lib/typed_numbers.js";
import { withLabels } from "../controls/field_names.js";
import { CurrentSetup, HashKey } from "./current_setup.js";

const CALM_MS = 350; // a person who types on is not interrupted

export const UNITS = { s: t("seconds"), ms: t("milliseconds"), us: t("microseconds"), ns: t("nanoseconds") };
const TIMES = { auto: t("auto-detect"), iso: t("date and time"), ...UNITS, dmy: t("date, day first: 31/12/2026"), mdy: t("date, month first: 12/31/2026") };
export const SECONDS = { s: 1, ms: 1e-3, us: 1e-6, ns: 1e-9 };
const MOMENTS = { start: t("start of the request"), end: t("end of the request") };
const OWN = ["csv", "jsonl", "pattern"]; // what a person can say of a file that is known by another name, or by none
const DELIMITERS = { ",": t("comma"), ";": t("semicolon"), "\t": t("tab"), "|": t("pipe"), " ": t("space") };
const SETTLED_BY = { time: ["time_unit", "time_is"], duration: ["duration_factor"] }; // said of one column, wrong for another

const CONDITIONS = ["path=/api/*", "server=10.0.1.*", "backend=app", "status!=404|499"];

const UNKNOWN = { servers: "", workers: "", strategy: "" };

/** `edit(settings)` is called at a change, `preview(settings)` a moment after it, and `keep(settings, name)` at the end. `titles`: of formats.
 *  For `log` and `settings`, see import_state.js. */
export function MappingForm({ log, titles, strategies, wrong, busy, edit, preview, keep }) {
  const { file, look, edited } = log;
  const settings = edited ?? { ...UNKNOWN, ...log.settings, mapping: look.mapping }; // what was left open is known from the preview
  const { mapping, ...setup } = settings;
  const [name, setName] = useState(file.name.replace(/(\.(csv|tsv|txt|log|jsonl?|ndjson))?(\.gz)?$/i, ""));
  const [asked, setAsked] = useState(null);
  useEffect(() => {
    if (busy || !edited || edited === asked) return undefined;
    const timer = setTimeout(() => {
      setAsked(edited);
      preview(edited);
    }, CALM_MS);
    return () => clearTimeout(timer);
  }, [edited, asked, busy]);
  const setMapping = (mapping) => edit({ ...settings, mapping });
  const change = (part) => {
    const open = Object.keys(part).flatMap((role) => SETTLED_BY[role] ?? []);
    setMapping({ ...Object.fromEntries(Object.entries(mapping).filter(([field]) => !open.includes(field))), ...part });
  };
  const isReading = edited && (busy || edited !== asked); // else the reading has failed or was cancelled
  const submit = (event) => {
    event.preventDefault();
    keep(settings, name.trim() || file.name);
  };
  const shared = { look, mapping, change, wrongAt: (field) => wrong?.field === `mapping.${field}` && withLabels(wrong, "mapping-") };
  return html`<form class="panel stack" noValidate onSubmit=${submit} aria-labelledby="mapping-title">
    <h2 id="mapping-title">${t("Import settings")}</h2>
    <${Form} ...${shared} titles=${titles} ask=${setMapping} />
    <${Select} id="time_is" label=${t("Timestamp position")} value=${mapping.time_is ?? "start"} options=${MOMENTS} wrong=${shared.wrongAt("time_is")} pick=${(time_is) => change({ time_is })} />
    <${CurrentSetup} setup=${setup} found=${look.reading?.setup} strategies=${strategies} wrong=${wrong}
      change=${(part) => edit({ ...settings, ...part })} />
    <${HashKey} mapping=${mapping} wrong=${shared.wrongAt("hash")} pick=${(hash) => change({ hash })} />
    <${Columns} ...${shared} />
    <${RowConditions} ...${shared} />
    <div class="field"><label for="mapping-name">${t("Name")}</label><input class="input" id="mapping-name" maxlength="200" value=${name} onInput=${(event) => setName(event.target.value)} /></div>
    <button type="submit" class="button primary" disabled=${busy || Boolean(edited)}>${t("Import")}</button>
    ${isReading && html`<p class="field-help" role="status">${t("Re-reading the file with these columns…")}</p>`}
    ${edited && !isReading && !wrong?.field && html`<button type="button" class="button" onClick=${() => preview(edited)}>${t("Try again")}</button>`}
  </form>`;
}

/** The format, and how its columns are told apart. Another format has other columns: they are proposed anew. */
function Form({ mapping, change, wrongAt, titles, ask }) {
  const known = [...new Set([mapping.format, ...OWN])];
  const [draft, setDraft] = useState(null); // a pattern is not half a pattern
  const pattern = draft ?? mapping.pattern ?? "";
  const pick = (format) => (format === "pattern" ? setDraft(mapping.pattern ?? "") : (setDraft(null), ask({ format })));
  return html`<${Select} id="format" label=${t("Format")} value=${draft === null ? mapping.format : "pattern"} options=${Object.fromEntries(known.map((key) => [key, titles?.[key] ?? key]))} wrong=${wrongAt("format")} pick=${pick} />
    ${mapping.format === "csv" && draft === null && html`<${Select} id="delimiter" label=${t("Column delimiter")} value=${mapping.delimiter} options=${DELIMITERS} wrong=${wrongAt("delimiter")} pick=${(delimiter) => ask({ format: "csv", delimiter })} />
      <label class="check"><input type="checkbox" checked=${mapping.header} onChange=${(event) => change({ header: event.target.checked })} />${t("First line contains column names")}</label>`}
    ${(draft !== null || mapping.pattern) && html`<div class="field"><label for="mapping-pattern">${t("Log format string")}</label>
      <textarea class="input mono" id="mapping-pattern" rows="4" spellcheck=${false} value=${pattern} aria-invalid=${wrongAt("pattern") ? "true" : undefined} aria-describedby="mapping-pattern-help"
        onInput=${(event) => setDraft(event.target.value)}></textarea>
      ${wrongAt("pattern") && html`<p class="field-error" role="alert">${wrongAt("pattern")}</p>`}
      <p class="field-help" id="mapping-pattern-help">${t("NGINX's log_format, HAProxy's log-format, Apache's LogFormat or Envoy's format string, copied from your configuration.")}</p>
      ${draft !== null && draft !== (mapping.pattern ?? "") && html`<button type="button" class="button small" onClick=${() => { ask({ pattern: draft }); setDraft(null); }}>${t("Apply this format")}</button>`}</div>`}`;
}

/** Which column is what. */
function Columns({ look, mapping, change, wrongAt }) {
  const [factor, setFactor] = useState(String(look.mapping.demand_factor));
  const type = (text) => {
    setFactor(text);
    change({ demand_factor: readField(text) });
  };
  const columnOf = (role, label, without) => html`<${Select} key=${role} id=${role} label=${label} value=${mapping[role] ?? ""} options=${{ ...(without && { "": without }), ...names(look, mapping[role]) }}
    wrong=${wrongAt(role)} pick=${(column) => change({ [role]: column || null })} />`;
  const unit = Object.keys(SECONDS).find((each) => SECONDS[each] === mapping.duration_factor) ?? "";
  const none = t("not in the log");
  return html`<details open=${["csv", "jsonl"].includes(mapping.format)}><summary>${t("Columns")}</summary><div class="stack">
    ${columnOf("time", t("Time"))}
    <${Select} id="time_unit" label=${t("Timestamp unit")} value=${mapping.time_unit ?? "auto"} options=${TIMES} wrong=${wrongAt("time_unit")} pick=${(time_unit) => change({ time_unit })} />
    ${columnOf("duration", t("Request duration"), none)}
    ${(mapping.duration || mapping.upstream) && html`<${Select} id="duration_factor" label=${t("Duration unit")} value=${unit} options=${{ "": t("auto-detect"), ...UNITS }} wrong=${wrongAt("duration_factor")}
      pick=${(each) => change({ duration_factor: SECONDS[each] ?? null })} />`}
    ${columnOf("upstream", t("Upstream response time"), none)}
    ${columnOf("demand", t("Service time"), mapping.duration || mapping.upstream ? t("estimated from request durations") : t("sampled from the scenario's distribution"))}
    ${mapping.demand && html`<div class="field"><label for="mapping-demand_factor">${t("Seconds of service time per unit")}</label>
      <input class="input" id="mapping-demand_factor" inputmode="decimal" autocomplete="off" value=${factor} aria-invalid=${wrongAt("demand_factor") ? "true" : undefined}
        aria-describedby="mapping-demand_factor-help" onInput=${(event) => type(event.target.value)} />
      ${wrongAt("demand_factor") && html`<p class="field-error" role="alert">${wrongAt("demand_factor")}</p>`}
      <p class="field-help" id="mapping-demand_factor-help">${example(look, mapping)}</p></div>`}
    ${columnOf("path", t("Path or request line"), none)}
    ${columnOf("status", t("Status code"), none)}
    ${columnOf("server", t("Upstream server"), none)}
    ${columnOf("retries", t("Retries"), none)}
    ${columnOf("queued", t("Time in the proxy's queue"), none)}
    ${columnOf("client", t("Client address"), none)}
    ${columnOf("key", t("Cache key"), mapping.path ? t("path and query string") : none)}
  </div></details>`;
}

/** Mapping.only, one condition per line. It is applied when the field loses the focus. */
function RowConditions({ look, mapping, change, wrongAt }) {
  const [draft, setDraft] = useState(null);
  const apply = () => {
    const only = draft.split("\n").map((line) => line.trim()).filter(Boolean);
    change({ only });
    setDraft(null);
  };
  const advised = look.warnings.some((sentence) => sentence.includes("mapping.only"));
  return html`<details open=${mapping.only?.length > 0 || draft !== null || advised || undefined}><summary>${t("Row conditions")}</summary><div class="field">
    <textarea class="input mono" id="mapping-only" rows="2" spellcheck=${false} value=${draft ?? (mapping.only ?? []).join("\n")}
      aria-label=${t("Row conditions")} aria-invalid=${wrongAt("only") ? "true" : undefined} aria-describedby="mapping-only-help"
      onInput=${(event) => setDraft(event.target.value)} onBlur=${() => draft !== null && apply()}></textarea>
    ${wrongAt("only") && html`<p class="field-error" role="alert">${wrongAt("only")}</p>`}
    <p class="field-help" id="mapping-only-help">${t("Import only the rows that match every line: column=text or column!=text. * is a wildcard, and | separates alternatives. Examples:")}
      ${CONDITIONS.map((text) => html` <code key=${text} class="condition-example">${text}</code>`)}</p>
  </div></details>`;
}

function names(look, chosen) {
  const known = look.columns.map((column) => column.name);
  return Object.fromEntries((chosen && !known.includes(chosen) ? [chosen, ...known] : known).map((name) => [name, name]));
}

function example(look, mapping) {
  const text = look.columns.find((column) => column.name === mapping.demand)?.examples[0];
  if (text === undefined || !Number.isFinite(Number(text))) return t("0.001 for milliseconds, 1 for seconds.");
  return t("A value of {value} corresponds to {seconds} s of service time on a server with a speed of 1.", { value: text, seconds: Number((Number(text) * mapping.demand_factor).toPrecision(6)) });
}

function Select({ id, label, value, options, wrong, pick }) {
  const field = `mapping-${id}`;
  return html`<div class="field"><label for=${field}>${label}</label>
    <select class="select" id=${field} value=${value} aria-invalid=${wrong ? "true" : undefined} aria-describedby=${wrong ? `${field}-error` : undefined} onChange=${(event) => pick(event.target.value)}>
      ${Object.entries(options).map(([key, title]) => html`<option value=${key} selected=${key === value}>${title}</option>`)}
    </select>
    ${wrong && html`<p class="field-error" id="${field}-error" role="alert">${wrong}</p>`}</div>`;
}
