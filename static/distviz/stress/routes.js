// The results of the selected cell by route and method.

import { html } from "../lib/html.js";
import { span } from "../lib/format.js";
import { t } from "../lib/text.js";
import { keepUnits } from "./text.js";

const NS_PER_MS = 1e6;

/** measures: those of the result. A column appears only if the routes have its values. */
export function RouteTable({ routes = [], measures }) {
  if (routes.length === 0) return null;
  const columns = measures.filter(({ key }) => routes.some(({ values }) => key in values));
  const title = t("By route and method");
  return html`<div class="stress-routes" tabindex="0" role="region" aria-label=${title}>
    <table>
      <thead>
        <tr>
          <th scope="col">${t("Route")}</th>
          ${columns.map((measure) => html`<th scope="col">${measure.title}</th>`)}
          <th scope="col">${t("Late after")}</th>
        </tr>
      </thead>
      <tbody>
        ${routes.map((route) => html`<${RouteRow} route=${route} columns=${columns} />`)}
      </tbody>
    </table>
  </div>`;
}

/** The state is that of the first measure. */
function RouteRow({ route: { title, state, values, late_ms }, columns }) {
  const [sign, meaning] = {
    pass: ["✓", t("meets the SLO")],
    fail: ["✗", t("misses the SLO")],
    unclear: ["?", t("too few requests for a verdict")],
  }[state];
  const [main, ...others] = columns.map(({ key }) => keepUnits(values[key]?.text ?? "–"));
  return html`<tr class=${`is-route-${state}`}>
    <th scope="row">${title}</th>
    <td title=${meaning}>
      <span aria-hidden="true">${sign} </span>${main}
      <span class="visually-hidden"> (${meaning})</span>
    </td>
    ${others.map((text) => html`<td>${text}</td>`)}
    <td>${span(late_ms * NS_PER_MS)}</td>
  </tr>`;
}
