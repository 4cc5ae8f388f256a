// The status line of a replicated log: offline and under-replicated partitions, failing writes
// and consumer lag.

import { number } from "../../lib/format.js";
import { DEGRADED, FAILED, HEALTHY, OUTAGE, finding } from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { BEHIND_S } from "../../lib/thresholds.js";
import { groupsOf } from "./consumer_groups.js";
import { partitionMetadata } from "./partitions.js";
import { latched, operationRows, sampled, switched, windowOf } from "../../trace/progress.js";

/**
 * A group is behind if its oldest unprocessed record is this many seconds old, and has caught up at
 * less than half of that. The first rebalance of a healthy group takes about six.
 */
const TREND_NS = 5e9;
const INTERNAL_MIN_ISR = 2;

const isWrite = ({ f }) => f !== "poll" && f !== "seek"; // an idle consumer's poll waits by design
const counted = (count) => ({ count: number(count) });

/** Kafka's counts include the partitions of internal topics, which the picture does not draw. */
function withInternal(fact, nodes, matches) {
  const count = Object.entries(partitionMetadata(nodes)).filter(
    ([name, state]) => name.startsWith("__") && matches(state),
  ).length;
  return count ? t("{fact} ({count} internal)", { fact, ...counted(count) }) : fact;
}

function findings(context) {
  const { frame, service, faults } = context;
  const { committed_lag: lag } = frame.gauges;
  const consumers = consumerFindings(context);
  return [
    ...availability(context),
    ...losses(frame.gauges),
    ...service,
    ...consumers,
    ...redundancy(context),
    ...faults,
    frame.gauges.offline === 0 &&
      finding(HEALTHY, t("every partition has a leader"), { ifHealthy: true }),
    !consumers.some(Boolean) &&
      lag >= 0 &&
      frame.nodes.some(({ role }) => role === "consumer") &&
      finding(HEALTHY, t("consumer lag is {count}", counted(lag))),
  ];
}

/**
 * The controllers see a crashed leader only once they have fenced it; its partitions are
 * unavailable from the crash on.
 */
function availability({ frame: { nodes, gauges }, run: { config } }) {
  const partitions = Object.values(partitionMetadata(nodes));
  const stopped = new Set(nodes.filter(({ state }) => state !== "up").map(({ id }) => id));
  const isOrphaned = ({ leader }) => leader !== null && stopped.has(`broker-${leader}`);
  const orphaned = partitions.filter(isOrphaned).length;
  const level = gauges.offline + orphaned >= partitions.length ? OUTAGE : FAILED;
  const short = gauges.under_min_isr;
  return [
    gauges.offline > 0 &&
      finding(
        level,
        withInternal(
          tn(
            "{count} partition is offline",
            "{count} partitions are offline",
            gauges.offline,
            counted(gauges.offline),
          ),
          nodes,
          ({ leader }) => leader === null,
        ),
      ),
    orphaned > 0 &&
      finding(
        level,
        withInternal(
          tn(
            "the leader of {count} partition is not running",
            "the leaders of {count} partitions are not running",
            orphaned,
            counted(orphaned),
          ),
          nodes,
          isOrphaned,
        ),
      ),
    short > gauges.offline &&
      finding(
        config.producers.acks === "all" ? FAILED : DEGRADED,
        withInternal(
          tn(
            "{count} partition is below min.insync.replicas",
            "{count} partitions are below min.insync.replicas",
            short,
            counted(short),
          ),
          nodes,
          ({ isr, replicas }) => isr.length < Math.min(INTERNAL_MIN_ISR, replicas.length),
        ),
      ),
  ];
}

function losses({ deleted_unread: deleted, skipped }) {
  const label = t("Data loss");
  return [
    deleted > 0 &&
      finding(
        FAILED,
        tn(
          "retention deleted {count} record before it was consumed",
          "retention deleted {count} records before they were consumed",
          deleted,
          counted(deleted),
        ),
        { label },
      ),
    skipped > 0 &&
      finding(
        FAILED,
        tn(
          "an offset reset skipped {count} record",
          "an offset reset skipped {count} records",
          skipped,
          counted(skipped),
        ),
        { label },
      ),
  ];
}

/** Nodes start one after the other, and the first controller leads as soon as it has started. */
function redundancy({
  frame: {
    t_ns,
    nodes,
    gauges: { under_replicated: count, under_min_isr: short, controllers },
  },
  run: { config },
}) {
  return [
    controllers === 0 &&
      t_ns > 1e6 * config.stagger_ms &&
      finding(DEGRADED, t("there is no active controller")),
    count > short &&
      finding(
        DEGRADED,
        withInternal(
          tn(
            "{count} partition is under-replicated",
            "{count} partitions are under-replicated",
            count,
            counted(count),
          ),
          nodes,
          ({ isr, replicas, adding = [] }) => isr.length < replicas.length - adding.length,
        ),
      ),
  ];
}

function consumerFindings({ frame, store }) {
  const consumers = frame.nodes.filter(({ role }) => role === "consumer");
  const dead = [...new Set(consumers.map(({ fields }) => fields.group))].filter(
    (group) => !consumers.some(({ state, fields }) => state === "up" && fields.group === group),
  );
  const rebalancing = groupsOf(frame.nodes).find(
    ({ phase, generation }) =>
      /Rebalance$/.test(phase) && generation > (phase === "PreparingRebalance" ? 0 : 1),
  );
  return [
    dead.length > 0 &&
      finding(
        consumers.some(({ state }) => state === "up") ? FAILED : OUTAGE,
        t("{group} has no running consumer", { group: dead[0] || t("the topic") }),
      ),
    consumers.length > 0 &&
      frame.gauges.lag > 0 &&
      frame.gauges.committed_lag > 0 &&
      (dead.length > 0 || isBehind(store, frame)) &&
      finding(DEGRADED, lagText(store, frame)),
    !dead.length &&
      rebalancing &&
      finding(DEGRADED, t("{group} is rebalancing", { group: rebalancing.name })),
  ];
}

/**
 * Runs of older engines do not record the age of the lag, so it is estimated from the write rate.
 */
function isBehind(store, { t_ns, nodes, gauges }) {
  const per_s =
    (1e9 * nodes.reduce((sum, { fields }) => sum + (fields.acknowledged ?? 0), 0)) / t_ns;
  const age = (at_ns) =>
    gauges.lag_age >= 0
      ? sampled(store, "lag_age", at_ns)
      : sampled(store, "lag", at_ns) / Math.max(2, per_s);
  return latched(store, t_ns, (at_ns) =>
    switched(age(at_ns) >= BEHIND_S, !(age(at_ns) >= BEHIND_S / 2)),
  );
}

/**
 * A trend is reported only if the long and the short window agree on it. It is that of the
 * unprocessed records, because the lag itself rises between any two commits and drops at each.
 */
function lagText(store, { t_ns, gauges: { lag: unprocessed, committed_lag: lag } }) {
  const long_ns = Math.max(TREND_NS, windowOf(store));
  const before = [long_ns, long_ns / 4].map((ago) => sampled(store, "lag", t_ns - ago));
  if (before.every((earlier) => unprocessed > earlier))
    return t("consumer lag is {count} and growing", counted(lag));
  return before.every((earlier) => unprocessed < earlier)
    ? t("consumer lag is {count} and falling", counted(lag))
    : t("consumer lag is {count}", counted(lag));
}

/** See stage/adapters.js. */
export function adapt(kernel) {
  const workload = {
    rows: (segment) => operationRows(segment, isWrite),
    counts: isWrite,
    never: () => t("no write has been acknowledged yet"),
    stalled: (values) => t("no write has been acknowledged for {time}", values),
    failed: (values) => t("{count} of {all} writes failed or timed out in the last {time}", values),
    total: () => t("Acknowledged writes so far"),
    // A write ends with its batch or its transaction, and some producers abort on purpose.
    of: ({ config: { producers } }) => ({
      wait_ns: 1e6 * (producers.linger_ms + (producers.transaction_ms ?? 0)),
      ...(producers.aborts > 0 && { tolerated: 1 }),
    }),
  };
  return { findings, workload: { ...kernel.workload, ...workload } };
}
