// Renders a REPORT (simulator/reports/model.py) and decides nothing.
// A page that shows one links style/report.css.

import { html } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { FindingChart, isLoneFigure, timeText } from "./finding_chart.js";
import { lanesOfReport } from "./report_lanes.js";
import { ReportTable } from "./report_table.js";
import { SaveChart } from "./save_chart.js";

export { FindingChart, ReportTable, lanesOfReport };

const CIRCLE = html`<circle cx="10" cy="10" r="7.5" />`;
const SIGNS = {
  violation: [
    () => t("Violation"),
    html`<path d="M6.9 2.5h6.2l4.4 4.4v6.2l-4.4 4.4H6.9l-4.4-4.4V6.9zM7.2 7.2l5.6 5.6M12.8 7.2l-5.6 5.6" />`,
  ],
  failure: [() => t("Failure"), html`${CIRCLE}<path d="M7.2 7.2l5.6 5.6M12.8 7.2l-5.6 5.6" />`],
  warning: [() => t("Warning"), html`<path d="M10 2.8l8 14H2zM10 8v4M10 14.4v.1" />`],
  undecided: [
    () => t("Undecided"),
    html`${CIRCLE}<path d="M7.9 7.8a2.1 2.1 0 1 1 3 1.9c-.6.3-.9.7-.9 1.5M10 13.8v.1" />`,
  ],
  ok: [() => t("No problem"), html`${CIRCLE}<path d="M6.5 10.3l2.5 2.5 4.5-5.3" />`],
};

/**
 * colours: the name of a CSS variable for each lane; by default those of the stage. show(finding):
 *   opens its moment; optional.
 * linkOf(finding): optional, {title, run()} for a finding without a moment. beside: a card to put
 *   beside the totals.
 * next: a card to put directly below the verdict. changeLimit: the address at which the limit for
 *   late requests can be changed.
 */
export function Report({
  report,
  colours,
  show,
  linkOf,
  beside,
  next,
  afterFindings,
  changeLimit,
}) {
  const lanes = lanesOfReport(report, colours);
  const totals = beside && report.tables.find(({ transposed }) => transposed);
  // The headline's numbers are in the measures, so they come before the totals.
  const measures = beside && report.tables.find(({ key }) => key === "measures");
  const others = report.tables.filter((table) => table !== totals && table !== measures);
  return html`<div class="report">
    <${VerdictCard} report=${report} lanes=${lanes} changeLimit=${changeLimit} />
    ${next}
    <${Findings} report=${report} lanes=${lanes} show=${show} linkOf=${linkOf} />
    ${afterFindings}
    ${measures && html`<${Tables} tables=${[measures]} lanes=${lanes} />`}
    ${
      beside &&
      html`<div class="report-totals" data-lanes=${lanes.length}>
        ${totals && html`<${ReportTable} table=${totals} lanes=${lanes} />`}
        ${beside}
      </div>`
    }
    <${Tables} tables=${others} lanes=${lanes} />
  </div>`;
}

/** The headline, its assumptions, its basis, and the warnings. */
export function VerdictCard({ report, lanes = lanesOfReport(report), changeLimit }) {
  const { severity, headline, conditions, basis, warnings } = report;
  return html`<section
    class=${`report-card report-verdict is-${severity}`}
    aria-label=${t("Verdict")}
  >
    <${Sign} severity=${severity} />
    <h2 class=${headline.length > 110 ? "long" : ""}>${withLaneColours(headline, lanes)}</h2>
    ${conditions && html`<p class="report-conditions">${unbroken(conditions)}</p>`}
    ${
      basis &&
      html`<p>
        ${unbroken(basis)}
        ${
          changeLimit &&
          report.late_ms &&
          html` <a href=${changeLimit}>${t("Change the limit")}</a>`
        }
      </p>`
    }
    ${
      warnings.length > 0 &&
      html`<${List} title=${t("Warnings")} texts=${warnings} kind="warnings" />`
    }
  </section>`;
}

function List({ title, texts, kind }) {
  return html`<div class=${`report-${kind}`}>
    <h3>${title}</h3>
    <ul aria-label=${title}>
      ${texts.map((text) => html`<li key=${text}>${unbroken(text)}</li>`)}
    </ul>
  </div>`;
}

/** The severity as a shape, so that it does not depend on colour. A note has none. */
function Sign({ severity }) {
  const [title, shape] = SIGNS[severity] ?? [];
  return (
    shape &&
    html`<span class="report-sign" role="img" aria-label=${title()} title=${title()}>
      ${icon(severity, shape)}
    </span>`
  );
}

/** A card for each finding. */
export function Findings({ report, lanes = lanesOfReport(report), show, linkOf }) {
  return (
    report.findings.length > 0 &&
    html`<div class="report-findings">
      ${report.findings.map(
        (finding, index) => html`<${FindingCard}
          key=${`${index} ${finding.title}`}
          finding=${finding}
          lanes=${lanes}
          report=${report}
          show=${show}
          linkOf=${linkOf}
        />`,
      )}
    </div>`
  );
}

function FindingCard({ finding, lanes, report, show, linkOf }) {
  const { severity, title, detail, steps, chart, at_ns } = finding;
  const link =
    show && at_ns !== null
      ? { title: t("Show me at {time}", { time: timeText(at_ns) }), run: () => show(finding) }
      : linkOf?.(finding);
  const drawPicture = async () => {
    const { findingPicture } = await import("./report_picture.js");
    return findingPicture(finding, report, lanes);
  };
  return html`<article
    class=${`report-card report-finding is-${severity} ${chart ? "has-chart" : "no-chart"}`}
  >
    <div>
      <div class="report-finding-text">
        <${Sign} severity=${severity} />
        <h3>${unbroken(title)}</h3>
        ${detail && html`<p>${unbroken(detail)}</p>`}
        ${
          steps.length > 0 &&
          html`<ol>${steps.map((step, index) => html`<li key=${index}>${step}</li>`)}</ol>`
        }
      </div>
      ${
        chart &&
        html`<${FindingChart}
          chart=${chart}
          finding=${finding}
          lanes=${lanes}
          marks=${report.marks}
        />`
      }
      ${
        link &&
        html`<button type="button" class="report-link" onClick=${() => link.run()}>
          ${link.title}
        </button>`
      }
      ${
        chart &&
        !isLoneFigure(chart) &&
        html`<${SaveChart} title=${finding.title} draw=${drawPicture} />`
      }
    </div>
  </article>`;
}

/** A card for each table. */
export function Tables({ tables, lanes }) {
  return (
    tables.length > 0 &&
    html`<div class="report-tables">
      ${tables.map(
        (table) => html`<${ReportTable} key=${table.key} table=${table} lanes=${lanes} />`,
      )}
    </div>`
  );
}

/** Keeps a number and its unit on one line. */
export function unbroken(text) {
  return text.replace(/(\d) (%|ns|µs|ms|s|min|h)(?![a-z])/g, "$1\u00a0$2");
}

/** A title counts as a whole word, and only in quotation marks if the text quotes any. */
function withLaneColours(text, lanes) {
  const named = lanes.filter(({ title }) => title).sort((a, b) => b.title.length - a.title.length);
  if (named.length < 2) return unbroken(text);
  const titles = named.map(({ title }) => title.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")).join("|");
  const isQuoted = named.some(({ title }) => text.includes(`“${title}”`));
  const parts = text.split(
    new RegExp(isQuoted ? `(?<=“)(${titles})(?=”)` : `(?<![\\w-])(${titles})(?![\\w-])`),
  );
  return parts.map((part, index) =>
    index % 2
      ? html`<span style=${{ color: named.find(({ title }) => title === part).colour }}>
          ${part}
        </span>`
      : unbroken(part),
  );
}
