// Notes beside a result: that it replays a log, and its warnings.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { number } from "../lib/format.js";
import { Reading } from "./reading.js";

/** Warnings of the log, the proxy configuration and the options. */
export function Warnings({ warnings }) {
  if (!warnings?.length) return null;
  return html`<ul class="note warning result-warnings" aria-label=${t("Warnings")}>
    ${warnings.map((sentence) => html`<li key=${sentence}>${sentence}</li>`)}
  </ul>`;
}

/** `reading`: see importers/logs/provenance.py; null if no log is replayed. */
export function ReadingNote({ reading }) {
  if (!reading) return null;
  const doubtful = reading.calibration && !reading.calibration.trusted;
  return html`<details class="reading-note">
    <summary>
      ${t("Traffic: {rows} requests from a log", { rows: number(reading.rows) })}
      ${reading.format_title && ` (${reading.format_title})`}
      ${doubtful && html` <span class="tag unknown">${t("unreliable latencies")}</span>`}
    </summary>
    <${Reading} reading=${reading} />
  </details>`;
}
