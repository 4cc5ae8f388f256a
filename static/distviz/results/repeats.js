// "Does it hold with other seeds?": starts the repeats of a run or comparison with other seeds, and
// shows their progress and their report.

import { percent } from "../lib/format.js";
import { html, useEffect, useState } from "../lib/html.js";
import { Refusal, ask, backend } from "../lib/rest.js";
import { followStudy, isRunning } from "../lib/study_stream.js";
import { t } from "../lib/text.js";
import { FindingChart, unbroken } from "./report.js";
import { LaneName, lanesOfReport } from "./report_lanes.js";

const REPEATS = "/api/repeats/";
const SHORT_TITLE = 22;

/** [{repeats, error}, receive(a promise of REPEATS)]. While they run, they keep up to date. */
export function useRepeats(first) {
  const [state, setState] = useState({ repeats: first });
  const { repeats } = state;
  const show = (repeats) => setState({ repeats });
  const showRefusal = (error) => {
    if (!(error instanceof Refusal)) throw error;
    setState({ repeats: null, error: error.message });
  };
  useEffect(() => {
    if (!repeats) return;
    const leaving = new AbortController();
    followStudy(repeats, `${REPEATS}${repeats.id}/`, show, leaving.signal).catch(showRefusal);
    return () => leaving.abort();
  }, [repeats?.id]);
  return [state, (promise) => promise.then(show, showRefusal)];
}

/** source: {run: id} or {comparison: id}. */
export function RepeatsCard({ source, colours }) {
  const [{ repeats, error }, receive] = useRepeats(null);
  const [isBusy, setBusy] = useState(true);
  const send = (promise) => {
    setBusy(true);
    receive(promise).finally(() => setBusy(false));
  };
  useEffect(
    () =>
      send(
        ask("GET", `${REPEATS}?${new URLSearchParams(source)}`).then(
          ({ results }) => results[0] ?? null,
        ),
      ),
    [],
  );
  const report = repeats?.report;
  const invitation = source.run
    ? t(
        "This is one run. Repeat it with the same configuration and actions, but other random seeds.",
      )
    : t("This is one run of each lane. Repeat them with the same actions, but other random seeds.");
  return html`<section
    class="report-card repeats"
    aria-label=${t("Does it hold with other seeds?")}
  >
    <div class="repeats-head">
      <div role="status">
        <h3>${report?.headline ?? t("Does it hold with other seeds?")}</h3>
        <p>${report ? t("Each mark is a mean, with its 95 % confidence interval.") : invitation}</p>
      </div>
      ${
        report || isRunning(repeats)
          ? html`<a class="report-link" href=${repeats.url}>${t("Open the experiment")}</a>`
          : html`<button
              type="button"
              class="button primary"
              disabled=${isBusy}
              onClick=${() => send(ask("POST", REPEATS, source))}
            >
              ${t("Repeat with 10 seeds")}
            </button>`
      }
    </div>
    ${report && html`<${Estimates} report=${report} lanes=${lanesOfReport(report, colours)} />`}
    <${Unfinished} repeats=${repeats} error=${error} />
  </section>`;
}

/** Takes the place of RepeatsCard without a server. */
export function RepeatsNeedServer() {
  return html`<section
    class="report-card repeats unavailable"
    aria-label=${t("Does it hold with other seeds?")}
  >
    <div class="repeats-head">
      <div>
        <h3>${t("Does it hold with other seeds?")}</h3>
        <p>
          ${t(
            "These results are from one random seed. Repeating with more seeds needs an installed distviz.",
          )}
        </p>
      </div>
      ${
        backend.installation &&
        html`<a class="report-link" href=${backend.installation}>${t("Get distviz")}</a>`
      }
    </div>
  </section>`;
}

/** The progress of the repeats, or why they have no report. */
export function Unfinished({ repeats, error }) {
  const text =
    isRunning(repeats) && t("{share} simulated", { share: percent(repeats.done / repeats.total) });
  const problem =
    error ||
    (repeats &&
      !text &&
      !repeats.report &&
      (repeats.error || t("The repeats were stopped before they finished.")));
  return html`
    ${
      text &&
      html`
        <progress
          class="progress"
          aria-label=${text}
          max=${repeats.total}
          value=${repeats.done}
        ></progress>
        <p>${text}</p>
      `
    }
    ${problem && html`<p class="note warning" role="alert">${problem}</p>`}
  `;
}

/** The figures side by side. The lanes are named once, in the order of their marks. */
function Estimates({ report: { findings, warnings }, lanes }) {
  const figure = ({ title, detail, evidence, chart }) => {
    const series = lanes.map(
      (_, lane) => chart.series.find((one) => one.lane === lane) ?? { lane, values: [] },
    );
    return html`<div key=${title}>
      <h4>${unbroken(title)}</h4>
      <${FindingChart} chart=${{ ...chart, series }} lanes=${lanes} bare />
      ${detail && html`<span class=${`tag ${evidence.clear ? "ok" : ""}`}>${detail}</span>`}
    </div>`;
  };
  return html`
    <div class="repeats-figures">
      ${
        lanes.length > 1 &&
        html`<ul class=${lanes.every(({ title }) => title.length <= SHORT_TITLE) ? "short" : ""}>
          ${lanes.map(
            (lane) =>
              html`<li key=${lane.title} style=${{ color: lane.colour }}>
                <${LaneName} lane=${lane} />
              </li>`,
          )}
        </ul>`
      }
      ${findings.filter(({ chart }) => chart).map(figure)}
    </div>
    ${findings
      .filter(({ chart }) => !chart)
      .map(
        ({ title, detail }) =>
          html`<p key=${title} class="note"><b>${title}</b><br />${detail}</p>`,
      )}
    ${warnings.map((text) => html`<p key=${text} class="note warning">${text}</p>`)}
  `;
}
