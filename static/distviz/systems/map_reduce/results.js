// Results of a MapReduce job: its output, checked against a sequential run.

import { number } from "../../lib/format.js";
import { html, useState } from "../../lib/html.js";
import { t, tn } from "../../lib/text.js";
import { errorText, jobTitle, valueText } from "./records.js";

const FOLDED = 12;

export function Outcome({ lane }) {
  const { output } = lane.run.summary;
  return output && html`<${JobOutput} output=${output} />`;
}

/** `output`: see `job_output` in simulator/systems/map_reduce/measures.py. */
function JobOutput({ output }) {
  const [open, setOpen] = useState(false);
  const { job, rows, records, errors, files, reducers } = output;
  const title = t("Job output: {job}", { job: jobTitle(job) });
  const values = { files: number(files), all: number(reducers), count: number(records) };
  return html`<section class="report-card job-output" aria-label=${title}>
    <h2>${title}</h2>
    <p>
      ${tn(
        "{count} record in {files} of {all} output files.",
        "{count} records in {files} of {all} output files.",
        records,
        values,
      )}${" "}
      ${" "}
      ${
        errors > 0
          ? html`<b class="job-error">
              ${tn(
                "{count} record differs from a sequential run.",
                "{count} records differ from a sequential run.",
                errors,
                { count: number(errors) },
              )}
            </b>`
          : files < reducers
            ? html`<b class="job-error">${t("The output is incomplete.")}</b>`
            : t("The output matches a sequential run.")
      }
    </p>
    ${
      rows.length > 0 &&
      html`<${Records} job=${job} rows=${open ? rows : rows.slice(0, FOLDED)} title=${title} />`
    }
    ${
      rows.length > FOLDED &&
      html`<button
        type="button"
        class="button small"
        aria-expanded=${open}
        onClick=${() => setOpen(!open)}
      >
        ${
          open
            ? t("Show fewer")
            : rows.length < records
              ? t("Show the first {count}", { count: number(rows.length) })
              : t("Show all {count}", { count: number(rows.length) })
        }
      </button>`
    }
  </section>`;
}

/** What a job's keys and values are. */
function headings(job) {
  return (
    {
      word_count: [t("Word"), t("Count")],
      inverted_index: [t("Word"), t("Found in")],
      mean: [t("Key"), t("Mean")],
    }[job] ?? [t("Key"), t("Found in")]
  );
}

function Records({ job, rows, title }) {
  const largest = Math.max(1, ...rows.map(({ value }) => (job === "word_count" ? value : 0)));
  const [keys, values] = headings(job);
  return html`<div class="table-wrap" tabindex="0" role="region" aria-label=${t("Output records")}>
    <table class="table">
      <caption class="visually-hidden">${title}</caption>
      <thead>
        <tr>
          <th scope="col">${keys}</th>
          <th scope="col">${values}</th>
          <th scope="col" class="number">${t("Output file")}</th>
        </tr>
      </thead>
      <tbody>
        ${rows.map(
          (row, index) => html`<tr key=${index} class=${row.error ? "job-error" : ""}>
            <th scope="row">${row.key}</th>
            <td>
              ${
                job === "word_count" &&
                html`<span class="job-bar" aria-hidden="true">
                  <span style=${{ width: `${(100 * row.value) / largest}%` }}></span>
                </span>`
              }
              ${row.value === null ? "–" : valueText(job, row.value)}
              ${row.error && ` (${errorText(job, row)})`}
            </td>
            <td class="number">${row.file}</td>
          </tr>`,
        )}
      </tbody>
    </table>
  </div>`;
}
