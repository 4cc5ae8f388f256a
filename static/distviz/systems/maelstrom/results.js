// What the report of a test lacks: the latency of its operations, and how it was recorded.

import { span } from "../../lib/format.js";
import { html } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { Provenance } from "./checks.js";

/** See stage/adapters.js. */
export function Outcome({ lane: { run } }) {
  const { count, mean, p50, p99, max } = run.summary.latency_ms ?? {};
  const values = Object.fromEntries(
    Object.entries({ mean, p50, p99, max }).map(([name, ms]) => [name, span(ms * 1e6)]),
  );
  return html`<div class="results-proof provenance">
    ${
      count > 0 &&
      html`<p>
        ${t("Operation latency: mean {mean}, median {p50}, p99 {p99}, maximum {max}.", values)}
      </p>`
    }
    <${Provenance} run=${run} />
  </div>`;
}
