// The effect of the last edit on p99, errors and cost, over the whole run.
// Both runs had the same seed and duration.

import { percent, span, three } from "../../../lib/format.js";
import { html } from "../../../lib/html.js";
import { icon } from "../../../lib/icons.js";
import { t } from "../../../lib/text.js";

/** A difference below this share is not marked as better or worse. */
const NEGLIGIBLE = 0.05;

/**
 * {p99, errors, cost} of a run's real users.
 * The p99 of an unstable run depends on its length, and is infinite here.
 */
export function figuresOf({ summary: { stable, users, operations, latency_ms, metrics } }) {
  const { ok, fail, p99 } = users ?? { ...operations, p99: latency_ms.p99 };
  return {
    p99: stable ? p99 : Infinity,
    errors: ok + fail ? fail / (ok + fail) : null,
    cost: metrics.find(({ key }) => key === "cost_per_h")?.value ?? 0,
  };
}

export function Change({ workbench }) {
  const { baseline, desk, stale } = workbench;
  const [{ run }] = desk.lanes.value;
  if (!baseline.value || stale.value || run.state !== "done") return null;
  const [before, after] = [baseline.value, run].map(figuresOf);
  const rows = [
    ["p99", t("p99"), (ms) => (ms === Infinity ? t("unbounded") : span(ms * 1e6))],
    ["errors", t("failed"), (share) => percent(share, share < 0.1 ? 1 : 0)],
    ["cost", t("cost per hour"), three],
  ];
  return html`<div
    class="workbench-note workbench-change"
    role="group"
    aria-label=${t("Effect of the edit")}
    data-own-input
    title=${t("Over the whole run, with the same seed before and after.")}
  >
    <strong>${t("Whole run")}</strong>
    ${rows.map(
      ([key, title, say]) =>
        html`<${Figure}
          key=${key}
          title=${title}
          before=${before[key]}
          after=${after[key]}
          say=${(value) => (value === null ? "–" : say(value))}
        />`,
    )}
    <button
      type="button"
      class="mini"
      aria-label=${t("Close")}
      onClick=${() => (baseline.value = null)}
    >
      ${icon("close")}
    </button>
  </div>`;
}

function Figure({ title, before, after, say }) {
  if (say(before) === say(after)) return html`<span>${title} <b>${say(after)}</b></span>`;
  const tone =
    before === null || after === null
      ? ""
      : after < before * (1 - NEGLIGIBLE)
        ? "better"
        : after > before * (1 + NEGLIGIBLE)
          ? "worse"
          : "";
  return html`<span>${title} ${say(before)} → <b class=${tone}>${say(after)}</b></span>`;
}
