// The checkers' verdict on a load: whether it was served and whether the SLO was met.

import { number, percent } from "../lib/format.js";
import { html } from "../lib/html.js";
import { t, tn } from "../lib/text.js";

const MAX_FAILURES = 0.001;

/** Whether a load was served. Summaries of older versions lack `served`, so it is derived for them. */
export function isServed({ served, stable, ok, failed, sent }) {
  return served ?? (stable && ok !== 0 && failed <= MAX_FAILURES * sent);
}

/** Formats the consumed share of an error budget, without decimals once it is exceeded. */
export function used(share) {
  return percent(share, share < 1 ? 1 : 0);
}

/** Reports whether enough requests succeeded, and if not, why. */
export function Service({ summary }) {
  const served = isServed(summary);
  const why = !summary.stable && summary.service ? summary.stability : "";
  const more = [why, summary.failures, summary.unused_link, gracefulStop(summary.graceful_stop)].filter(Boolean);
  return html`<div class=${`note ${served ? "success" : "warning"}`}><p>${summary.service ?? legacyText(summary, served)}</p>${more.map((text) => html`<p key=${text}>${text}</p>`)}</div>`;
}

/** The outcome of the requests in flight at the end of the timeline; "" if there were none or there was no graceful stop. */
function gracefulStop(stop) {
  if (!stop?.in_flight) return "";
  const values = { count: number(stop.in_flight), limit: number(stop.limit_s), unfinished: number(stop.unfinished) };
  return stop.unfinished
    ? t("Requests in flight at the end of the timeline: {count}. Still unfinished after the {limit} s grace period: {unfinished}.", values)
    : t("Requests in flight at the end of the timeline: {count}. All of them finished within the grace period and are included in the outcome counts and latency statistics.", values);
}

function legacyText({ stable, stability, ok, failed }, served) {
  if (served || !stable) return stability;
  return tn("Load not sustained: {count} request ({share}) did not succeed.", "Load not sustained: {count} requests ({share}) did not succeed.", failed, { count: number(failed), share: percent(failed / Math.max(1, ok + failed), 2) });
}
