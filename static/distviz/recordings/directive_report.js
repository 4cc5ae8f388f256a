// How each directive of a proxy configuration was treated: used, approximated or ignored.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";

const STATUSES = {
  used: { tone: "ok", title: () => t("used") },
  approximated: { tone: "unknown", title: () => t("approximated") },
  ignored: { tone: "stopped", title: () => t("ignored") },
};

/** The number of directives with each status. `report`: see ProxySetup.report. */
export function DirectiveCounts({ report }) {
  const count = (status) => report.directives.filter((directive) => directive.status === status).length;
  return html`<span class="directive-counts">${Object.entries(STATUSES).map(([status, { tone, title }]) => count(status) > 0
    && html`<span key=${status} class="tag ${tone}">${title()} ${count(status)}</span>`)}</span>`;
}

export function DirectiveTable({ report }) {
  return html`<div class="table-wrap" tabindex="0" role="region" aria-label=${t("Directives")}><table class="table directives">
    <thead><tr>${[t("Directive"), t("Line"), t("Status"), t("Note")].map((title) => html`<th scope="col">${title}</th>`)}</tr></thead>
    <tbody>${report.directives.map(({ directive, file, lines, status, note }) => html`<tr>
      <th scope="row"><code translate="no">${directive}</code>${lines.length > 1 && html` <span class="quiet-text">×${lines.length}</span>`}</th>
      <td class="quiet-text">${placeOf(file, lines)}</td>
      <td><span class="tag ${STATUSES[status].tone}">${STATUSES[status].title()}</span></td>
      <td>${note}</td></tr>`)}</tbody></table></div>`;
}

/** Equal directives share a row. A product's default has no line. */
function placeOf(file, lines) {
  if (lines.length === 0) return t("default");
  const range = lines.length === 1 ? lines[0] : `${lines[0]}–${lines.at(-1)}`;
  return file ? `${file}:${range}` : range;
}

/** The collapsible report of a scenario that came from a configuration. */
export function ProxyNote({ report }) {
  if (!report) return null;
  return html`<details class="reading-note proxy-note">
    <summary>${t("Load balancer imported from a configuration ({product})", { product: report.product_name })} <${DirectiveCounts} report=${report} /></summary>
    <${DirectiveTable} report=${report} /></details>`;
}
