// The effect of a branch's action: metrics from the action's time on, without and with it.

import { moment, number, percent, span } from "../lib/format.js";
import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { isGoing } from "../stage/run_progress.js";
import { MeasureTable } from "./measure_table.js";

/**
 * `lanes`: [{run, title}]; `most`: how many metrics to show, most significant first.
 * Renders nothing without a measured branch.
 */
export function Changed({ lanes, most = Infinity }) {
  const branches = lanes.filter(
    ({ run }) => Number.isInteger(run.branch_at_ns) && (run.change || isGoing(run)),
  );
  if (!branches.length) return null;
  return html`<section class="action-change">
    <h3>${t("Impact of the action")}</h3>
    ${branches.map(
      ({ run, title }) =>
        html`<${Lane}
          key=${run.id}
          run=${run}
          title=${lanes.length > 1 ? title : ""}
          most=${most}
        />`,
    )}
  </section>`;
}

function Lane({ run, title, most }) {
  const { change } = run;
  const head = title && html`<h4>${title}</h4>`;
  if (!change)
    return html`${head}<p class="quiet-text">${t("Results appear when the run has finished.")}</p>`;
  const time = moment(change.from_ns, run.duration_ns);
  const rows = change.measures.filter(({ before, after }) => before !== after);
  if (!rows.length)
    return html`
      ${head}
      <p>
        ${t("From {time} onwards, the overall metrics are the same with and without the action.", {
          time,
        })}
      </p>
    `;
  // one more row takes no more space than the note about it
  const shown = rows.length > most + 1 ? rows.slice(0, most) : rows;
  return html`
    ${head}
    <${MeasureTable}
      rows=${shown}
      head=${t("from {time} onwards", { time })}
      before=${t("without action")}
      after=${t("with action")}
      caption=${t("Impact of the action")}
    />
    ${
      rows.length > shown.length &&
      html`<p class="quiet-text">
        ${t("See Results for {count} more.", { count: rows.length - shown.length })}
      </p>`
    }
    <${Requests} requests=${change.requests ?? []} />
    ${change.disturbed && html`<${Recovery} ...${change} />`}
  `;
}

/** The effect on each request type. Renders nothing if there is only one. */
function Requests({ requests }) {
  if (!requests.length) return null;
  const caption = t("Impact by request type");
  return html`<div class="table-wrap" tabindex="0" role="region" aria-label=${caption}>
    <table class="table measure-table">
      <caption class="visually-hidden">${caption}</caption>
      <thead>
        <tr>
          <th scope="col">${t("p99 by request type")}</th>
          <th scope="col" class="number">${t("without action")}</th>
          <th scope="col" class="number">${t("with action")}</th>
        </tr>
      </thead>
      <tbody>
        ${requests.map(
          ({ name, before, after }) => html`<tr key=${name}>
            <th scope="row">${name.replaceAll("_", " ")}</th>
            ${[before, after].map(
              (side, index) => html`<td class="number" key=${index}>${outcomeCell(side)}</td>`,
            )}
          </tr>`,
        )}
      </tbody>
    </table>
  </div>`;
}

/** The p99 latency and the failure rate. */
function outcomeCell({ ok, fail, latency_ms: latency }) {
  const p99 = ok > 0 ? span(latency.p99 * 1e6) : "–";
  return fail > 0
    ? html`${p99}<small>${t("{share} failed", { share: percent(fail / (ok + fail), 1) })}</small>`
    : p99;
}

/**
 * A recovery time without `peaks` is not shown: the baseline fails too, or an earlier release did
 * not check that it lasted.
 */
function Recovery({ recovered_ns, growing, peaks }) {
  if (growing.after) {
    return html`<p>
      ${
        growing.before
          ? t(
              "No recovery: a queue keeps growing to the end of the run, with and without the action.",
            )
          : t("No recovery: a queue keeps growing to the end of the run.")
      }
    </p>`;
  }
  if (recovered_ns === null) {
    return html`<p>
      ${t(
        "No lasting recovery: near the end of the run, no request succeeds, or more are in flight or fail than at the peak of the baseline run (the run without the action).",
      )}
    </p>`;
  }
  const values = peaks && {
    time: span(recovered_ns),
    after: number(peaks.after),
    before: number(peaks.before),
  };
  return (
    peaks &&
    html`<p>
      ${t(
        "Time to recovery: {time}. In the samples after that, requests in flight peak at {after}, against {before} in the baseline run (the run without the action), and failures stay within their baseline peak.",
        values,
      )}
    </p>`
  );
}
