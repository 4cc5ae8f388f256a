// An uploaded log: its import settings and its preview, or the question that must be answered
// before it can be read.

import { html } from "../lib/html.js";
import { markOutdated } from "../lib/outdated.js";
import { t } from "../lib/text.js";
import { MappingForm } from "./column_mapping.js";
import { Doubts, RecordingFacts } from "./contents.js";
import { Question } from "./question.js";
import { Reading } from "./reading.js";

/** `log`: see import_state.js. `form`: the other properties of MappingForm. */
export function LogPanel({ log, ...form }) {
  const { file, look, edited } = log;
  const { wrong, busy, preview } = form;
  if (!look)
    return (
      wrong?.field.startsWith("mapping") &&
      !busy &&
      html`<${Question} wrong=${wrong} answer=${(mapping) => preview({ mapping })} />`
    );
  const outdated = markOutdated(Boolean(edited));
  return html`<div class="import-grid log-preview">
    <div class="stack" aria-live="polite" ...${outdated}>
      <${Doubts}
        warnings=${look.warnings.filter((sentence) => sentence !== look.reading?.work)}
        refused=${look.refused}
        refused_total=${look.refused_total}
      />
      <${Reading} reading=${look.reading} warned />
    </div>
    <${MappingForm} key=${file.name} log=${log} ...${form} />
    <div class="stack" ...${outdated}>
      <${RecordingFacts} look=${look} rows=${look.rows} />
      <${FirstRows} look=${look} />
    </div>
  </div>`;
}

function FirstRows({ look }) {
  return html`<section class="panel">
    <h2>${t("First rows")}</h2>
    <div class="table-wrap" tabindex="0" role="region" aria-label=${t("First rows")}>
      <table class="table first-rows">
        <thead>
          <tr>
            ${look.columns.map(
              (column) =>
                html`<th scope="col">${column.name}${mark(column.name, look.mapping)}</th>`,
            )}
          </tr>
        </thead>
        <tbody>
          ${look.first_rows.map(
            (row) => html`<tr>${row.map((cell) => html`<td class="mono">${cell}</td>`)}</tr>`,
          )}
        </tbody>
      </table>
    </div>
  </section>`;
}

function mark(name, mapping) {
  const roles = [
    ["time", t("time")],
    ["duration", t("duration")],
    ["upstream", t("upstream time")],
    ["demand", t("service time")],
    ["path", t("path")],
    ["status", t("status")],
    ["key", t("key")],
    ["server", t("server")],
  ];
  return roles
    .filter(([role]) => mapping[role]?.split(/ [+-] /).includes(name))
    .map(([role, title]) => html` <span key=${role} class="tag plain ok">${title}</span>`);
}
