// The hit rates of the servers' caches.
// Only keyframes have the counts, so they change once a window.

import { span } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";

const WINDOWS = 6; // more than for rates, because a share needs more requests to be steady

/** {shares: by server, null without lookups; span_ns} over the last few windows that are complete
 *  at `t_ns`. null if the servers have no caches. */
export function hitRatesAt(store, t_ns) {
  const number = store.shownAt(t_ns);
  const last = store.segment(number);
  if (last?.keyframe.servers[0]?.lookups === undefined) return null;
  const first = store.segment(Math.max(0, number - WINDOWS)) ?? last;
  const shares = last.keyframe.servers.map(({ lookups, hits }, index) => {
    const before = first.keyframe.servers[index] ?? { lookups: 0, hits: 0 };
    return lookups > before.lookups ? (hits - before.hits) / (lookups - before.lookups) : null;
  });
  return { shares, span_ns: last.from_ns - first.from_ns };
}

/** The name of these hit rates, with the time that they cover. */
export function hitRateTitle({ span_ns }) {
  const title = t("cache hit rate");
  const time = span(span_ns).replace(" ", "\u00a0");
  return span_ns ? t("{title}, last {time}", { title, time }) : title;
}
