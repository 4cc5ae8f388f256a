// Request outcomes of an architecture's clients, excluding attackers.

import { t, tn } from "../../lib/text.js";

const attackersOf = ({ config }) =>
  new Set(config.parts.filter(({ hostile }) => hostile).map(({ name }) => name));

/** Whether a segment's samples include the requests of attackers, as those of older engines do. */
const isMixed = (segment, hostile) => hostile.size > 0 && !segment.tables.samples.honest_ok;

/**
 * Rows for trace/progress.js.
 * If the samples include attackers, the sampled operations of the other clients are used instead.
 */
function rows(segment, run) {
  const {
    keyframe: { nodes },
    tables: { samples, levels, operations },
  } = segment;
  const hostile = attackersOf(run);
  const places = nodes.flatMap(({ role, fields }, index) =>
    fields.kind === "clients" && !hostile.has(role) ? [index] : [],
  );
  const ids = new Set(places.map((place) => nodes[place].id));
  const ended = isMixed(segment, hostile)
    ? operations.filter(({ client, outcome }) => outcome && ids.has(client))
    : null;
  // a pending request may have succeeded unrecorded
  const unsure = ended && samples.ok.some(Boolean);
  return Array.from(samples.t_ns, (t_ns, row) => {
    const pending = unsure
      ? 0
      : places.reduce((sum, index) => sum + levels.waiting[row * nodes.length + index], 0);
    const inSample = ended?.filter(
      ({ completed_ns }) =>
        completed_ns <= t_ns && completed_ns > (samples.t_ns[row - 1] ?? segment.from_ns),
    );
    const ok = inSample
      ? inSample.filter(({ outcome }) => outcome === "ok").length
      : (samples.honest_ok ?? samples.ok)[row];
    return [
      t_ns,
      ok,
      inSample ? inSample.length - ok : (samples.honest_failed ?? samples.failed)[row],
      pending,
      1e6 * samples.mean_ms[row],
    ];
  });
}

const CUSTOMERS = {
  never: () => t("no customer request has succeeded yet"),
  stalled: (values) => t("no customer request has succeeded for {time}", values),
  failed: (values) => t("{count} of {all} customer requests failed in the last {time}", values),
  served: (count, values) =>
    tn(
      "{count} customer request succeeded in the last {time}",
      "{count} customer requests succeeded in the last {time}",
      count,
      values,
    ),
};

const SAMPLED = {
  never: () => t("no sampled customer request has succeeded yet"),
  stalled: (values) => t("no sampled customer request has succeeded for {time}", values),
  failed: (values) =>
    t("{count} of {all} sampled customer requests failed in the last {time}", values),
  served: () => "",
};

/**
 * The `workload` of stage/adapters.js.
 * Individual requests are only sampled, so none is reported as hanging.
 */
export const workload = {
  rows,
  counts: () => false,
  never: () => t("no request has succeeded yet"),
  stalled: (values) => t("no request has succeeded for {time}", values),
  failed: (values) => t("{count} of {all} requests failed in the last {time}", values),
  served: (count, values) =>
    tn(
      "{count} request succeeded in the last {time}",
      "{count} requests succeeded in the last {time}",
      count,
      values,
    ),
  pending: (values) => t("{count} requests are waiting for a response", values),
  total: () => t("Successful requests so far"),
  of: (run, segment) =>
    isMixed(segment, attackersOf(run)) ? SAMPLED : attackersOf(run).size ? CUSTOMERS : {},
};
