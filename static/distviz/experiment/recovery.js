// Will it recover? The verdict, the maps with and without a mitigation, and the queue at
// the chosen cell.

import { html, useState } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { Findings, VerdictCard } from "../results/report.js";
import { Progress, unbroken } from "./question_answer.js";
import { QueueChart } from "./recovery_chart.js";
import { Legend, placeText, RecoveryMap, Tally } from "./recovery_map.js";

/**
 * `opener`: see useOpener.
 * The chosen cell follows the pointer and the focus, and starts at the operating point.
 */
export function Recovery({ question, url, opener }) {
  const { map } = question;
  const own = {
    row: map.loads.indexOf(map.load),
    column: map.lengths_s.indexOf(map.typical_length_s),
  };
  const [chosen, choose] = useState(own);
  const position = ({ row, column }) => ({ load: map.loads[row], length_s: map.lengths_s[column] });
  const watch = (place, mitigated) => opener.open(`${url}run/`, { ...position(place), mitigated });
  const [drawn, mitigated] = [map.drawn, map.mitigated].map(
    ({ rows }) => rows[chosen.row]?.[chosen.column],
  );
  const isOwn = chosen.row === own.row && chosen.column === own.column;
  const shared = { map, own, chosen, choose };
  return html`
    <${Verdict}
      question=${question}
      busy=${opener.busy}
      apply=${() => opener.open(`${url}apply/`)}
    />
    <div class="recovery">
      <section class="panel recovery-drawn">
        <header><h2>${unbroken(map.drawn.title)}</h2><${Tally} rows=${map.drawn.rows} /></header>
        <p>
          ${t("Time to recover after the disturbance has ended. Click a cell to watch its run.")}
        </p>
        <${RecoveryMap}
          ...${shared}
          variant=${map.drawn}
          large
          open=${(place) => watch(place, false)}
        />
        <${Legend} map=${map} />
      </section>
      <section class="panel recovery-mitigated">
        <header>
          <h2>${unbroken(map.mitigated.title)}</h2>
          <${Tally} rows=${map.mitigated.rows} />
        </header>
        <p>${t("The same axes and shades.")}</p>
        <${RecoveryMap}
          ...${shared}
          variant=${map.mitigated}
          open=${(place) => watch(place, true)}
        />
      </section>
      <section class="panel recovery-queue">
        <header>
          <h2>
            ${
              isOwn
                ? t("At your operating point")
                : t("At {place}", { place: placeText(map, chosen) })
            }
          </h2>
          <span>${t("queued requests")}</span>
        </header>
        <${QueueChart}
          drawn=${drawn}
          mitigated=${mitigated}
          mitigation=${map.mitigation}
          length_s=${map.lengths_s[chosen.column]}
        />
        <div class="recovery-actions">
          <button
            type="button"
            class="button"
            disabled=${!drawn || opener.busy}
            onClick=${() => watch(chosen, false)}
          >
            ${icon("play")}
            ${t("Watch this run")}
          </button>
          <button
            type="button"
            class="button"
            disabled=${!drawn || !mitigated || opener.busy}
            onClick=${() => opener.open(`${url}compare/`, position(chosen))}
          >
            ${t("Compare both side by side")}
          </button>
        </div>
      </section>
    </div>
    <p class="recovery-definitions">
      ${map.definitions.map(({ term, text }) => html`<b>${term}</b> ${unbroken(text)}${" "}`)}
      <a href="/systems/architecture/">${t("What is modelled, and what is left out")}</a>
    </p>
  `;
}

function Verdict({ question, apply, busy }) {
  const { report, map } = question;
  const title =
    map.mitigation === "retry_budget"
      ? t("Add the retry budget to my diagram")
      : t("Add load shedding to my diagram");
  return html`<div class="report recovery-verdict">
    <div role="status">${report && html`<${VerdictCard} report=${report} />`}</div>
    ${report && html`<${Findings} report=${report} />`}
    ${
      map.verdict?.helps &&
      html`<button type="button" class="button primary" disabled=${busy} onClick=${apply}>
        ${title}
      </button>`
    }
    <${Progress} question=${question} />
  </div>`;
}
