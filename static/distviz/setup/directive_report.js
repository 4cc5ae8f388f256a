// The import report of a proxy configuration, whose fields are directives with line numbers.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { ImportReport } from "../recordings/import_report.js";

/** `report`: see ProxySetup.report, or null. */
export function ProxyNote({ report }) {
  if (!report) return null;
  const rows = report.directives.map((row) => ({
    ...row,
    field: row.directive,
    place: placeOf(row.file, row.lines),
  }));
  rows.sort((first, second) => second.important - first.important);
  return html`<${ImportReport}
    rows=${rows}
    titles=${[t("Directive"), t("Line")]}
    title=${t("Load balancer imported from a configuration ({product})", {
      product: report.product_name,
    })}
  />`;
}

/** Equal directives share a row. A product's default has no line. */
function placeOf(file, lines) {
  if (lines.length === 0) return t("default");
  const range =
    lines.length === 1 ? `${lines[0]}` : `${lines[0]}–${lines.at(-1)} (×${lines.length})`;
  return file ? `${file}:${range}` : range;
}
