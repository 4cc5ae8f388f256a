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
  const files = new Set(report.directives.filter(({ line }) => line).map(({ file }) => file));
  return html`<div class="table-wrap" tabindex="0" role="region" aria-label=${t("Directives")}><table class="table directives">
    <thead><tr>${[t("Directive"), t("Line"), t("Status"), t("Note")].map((title) => html`<th scope="col">${title}</th>`)}</tr></thead>
    <tbody>${report.directives.map(({ directive, file, line, status, note }) => html`<tr>
      <th scope="row"><code translate="no">${directive}</code></th>
      <td class="quiet-text">${line === null ? t("default") : files.size > 1 ? `${file}:${line}` : line}</td>
      <td><span class="tag ${STATUSES[status].tone}">${STATUSES[status].title()}</span></td>
      <td>${note}</td></tr>`)}</tbody></table></div>`;
}

/** The collapsible report of a scenario that came from a configuration. */
export function ProxyNote({ report }) {
  if (!report) return null;
  return html`<details class="reading-note proxy-note">
    <summary>${t("Load balancer imported from a configuration ({product})", { product: report.product_name })} <${DirectiveCounts} report=${report} /></summary>
    <${DirectiveTable} report=${report} /></details>`;
}
