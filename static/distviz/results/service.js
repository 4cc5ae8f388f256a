// What the judges say of a load: whether it was served, and whether the objective was met.

import { number, percent } from "../lib/format.js";
import { html } from "../lib/html.js";
import { t, tn } from "../lib/text.js";

const FAILURES_AT_MOST = 0.001;

/** Whether a load was served. Summaries of older versions do not say it, but hold what it depends on. */
export function isServed({ served, stable, ok, failed, sent }) {
  return served ?? (stable && ok !== 0 && failed <= FAILURES_AT_MOST * sent);
}

/** A share of a budget; how much it is overdrawn needs no decimals. */
export function used(share) {
  return percent(share, share < 1 ? 1 : 0);
}

/** Correctness first: whether enough was answered, then why not. */
export function Service({ summary }) {
  const served = isServed(summary);
  const why = !summary.stable && summary.service ? summary.stability : "";
  const more = [why, summary.failures, summary.unused_link, gracefulStop(summary.graceful_stop)].filter(Boolean);
  return html`<div class=${`note ${served ? "success" : "warning"}`}><p>${summary.service ?? olderWords(summary, served)}</p>${more.map((words) => html`<p key=${words}>${words}</p>`)}</div>`;
}

/** What became of the requests that were in flight at the end of the timeline; empty without any, or without a graceful stop. */
function gracefulStop(stop) {
  if (!stop?.in_flight) return "";
  const values = { count: number(stop.in_flight), limit: number(stop.limit_s), unfinished: number(stop.unfinished) };
  return stop.unfinished
    ? t("In flight at the end of the timeline: {count}. Still unfinished after the graceful stop of {limit} s: {unfinished}.", values)
    : t("In flight at the end of the timeline: {count}. All finished during the graceful stop and are included in the outcomes and latencies.", values);
}

function olderWords({ stable, stability, ok, failed }, served) {
  if (served || !stable) return stability;
  return tn("Load not served: {count} request ({share}) did not succeed.", "Load not served: {count} requests ({share}) did not succeed.", failed, { count: number(failed), share: percent(failed / Math.max(1, ok + failed), 2) });
}
