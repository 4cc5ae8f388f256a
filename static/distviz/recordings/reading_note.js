// A collapsible note that a result replays a log.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { number } from "../lib/format.js";
import { Reading } from "./reading.js";

/** `reading`: see importers/logs/provenance.py; null if no log is replayed. */
export function ReadingNote({ reading }) {
  if (!reading) return null;
  const doubtful = reading.calibration && !reading.calibration.trusted;
  return html`<details class="reading-note"><summary>${t("Traffic: {rows} requests from a log", { rows: number(reading.rows) })}${reading.format_title && ` (${reading.format_title})`}
    ${doubtful && html` <span class="tag unknown">${t("unreliable latencies")}</span>`}</summary><${Reading} reading=${reading} /></details>`;
}
