// The metric on an architecture's timeline: the p99 latency, or the goodput of real users where
// attacks or throttling make requests fail fast.

import { span } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { windowOf } from "../../trace/progress.js";
import { shareText } from "./picture/figures.js";
import { readingsAt } from "./readings.js";

/**
 * `keyMeasure` of stage/adapters.js.
 * An older run has neither column, and keeps the metric of the adapter `kernel`.
 */
export const keyMeasureOf = (kernel) => (store, system) => {
  const segments = store.segments();
  if (segments.length && !segments.at(-1).tables.figures) return kernel.keyMeasure(store, system);
  const read =
    (key) =>
    ({ t_ns }, own) =>
      readingsAt(own, t_ns)?.goodput[key] ?? null;
  const recent = (title) => t("{title}, last {time}", { title, time: span(windowOf(store)) });
  const isAttacked = store.config?.parts.some(({ hostile }) => hostile);
  if (
    isAttacked ||
    segments.some(({ tables }) => tables.figures?.refused && tables.figures.type_failed)
  ) {
    return {
      name: "recent_goodput",
      title: recent(isAttacked ? t("Goodput of real users") : t("Goodput")),
      read: read("share"),
      say: shareText,
    };
  }
  const slo_ms = segments.at(-1)?.meta.figures.slo_ms;
  const say = (ms) => span(ms === null || ms === undefined ? null : 1e6 * ms);
  return {
    name: "recent_p99_ms",
    title: recent(t("p99 latency")),
    read: read("p99_ms"),
    say,
    objective: slo_ms
      ? { value: slo_ms, title: t("SLO: p99 ≤ {latency}", { latency: say(slo_ms) }) }
      : null,
  };
};
