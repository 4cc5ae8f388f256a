// The status line of a replicated log: offline and under-replicated partitions, failing writes
// and consumer lag.

import { number } from "../../lib/format.js";
import { DEGRADED, FAILED, HEALTHY, OUTAGE, finding } from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { BEHIND_S, INTERNAL_MIN_ISR } from "../../lib/thresholds.js";
import { groupsOf } from "./consumer_groups.js";
import { partitionMetadata } from "./partitions.js";
import { latched, operationRows, sampled, switched, windowOf } from "../../trace/progress.js";

/** The shortest time over which the lag is said to grow or fall. */
const TREND_NS = 5e9;

const isWrite = ({ f }) => f !== "poll" && f !== "seek"; // an idle consumer's poll waits by design
const counted = (count) => ({ count: number(count) });

function findings(context) {
  const { frame, service, faults } = context;
  const { committed_lag: lag, offline } = frame.gauges;
  const metadata = partitionMetadata(frame.nodes);
  const consumers = frame.nodes.filter(({ role }) => role === "consumer");
  const ofConsumers = consumerFindings(context, consumers);
  const consumersAreHealthy = consumers.length > 0 && ofConsumers.length === 0;
  return [
    ...availability(context, metadata),
    ...losses(frame.gauges),
    ...service,
    ...ofConsumers,
    ...redundancy(context, metadata),
    ...faults,
    offline === 0 && finding(HEALTHY, t("every partition has a leader"), { ifHealthy: true }),
    consumersAreHealthy && lag >= 0 && finding(HEALTHY, t("consumer lag is {count}", counted(lag))),
  ];
}

/** Kafka's counts include the partitions of internal topics, which the picture does not draw. */
function withInternal(fact, metadata, matches) {
  const internal = Object.entries(metadata).filter(([name]) => name.startsWith("__"));
  const count = internal.filter(([, partition]) => matches(partition)).length;
  return count ? t("{fact} ({count} internal)", { fact, ...counted(count) }) : fact;
}

/**
 * The controllers see a crashed leader only once they have fenced it. Until then its partitions
 * are "orphaned": not counted as offline, but unavailable all the same.
 */
function availability({ frame: { nodes, gauges }, run: { config } }, metadata) {
  const partitions = Object.values(metadata);
  const stopped = new Set(nodes.filter(({ state }) => state !== "up").map(({ id }) => id));
  const isOffline = ({ leader }) => leader === null;
  const isOrphaned = ({ leader }) => leader !== null && stopped.has(`broker-${leader}`);
  const { offline, under_min_isr: belowMinIsr } = gauges;
  const orphaned = partitions.filter(isOrphaned).length;
  const level = offline + orphaned >= partitions.length ? OUTAGE : FAILED;

  const found = [];
  if (offline > 0) {
    const fact = tn(
      "{count} partition is offline",
      "{count} partitions are offline",
      offline,
      counted(offline),
    );
    found.push(finding(level, withInternal(fact, metadata, isOffline)));
  }
  if (orphaned > 0) {
    const fact = tn(
      "the leader of {count} partition is not running",
      "the leaders of {count} partitions are not running",
      orphaned,
      counted(orphaned),
    );
    found.push(finding(level, withInternal(fact, metadata, isOrphaned)));
  }
  if (belowMinIsr > offline) {
    const fact = tn(
      "{count} partition is below min.insync.replicas",
      "{count} partitions are below min.insync.replicas",
      belowMinIsr,
      counted(belowMinIsr),
    );
    // A leader refuses writes for too small an ISR only with acks=all.
    const isrLevel = config.producers.acks === "all" ? FAILED : DEGRADED;
    found.push(finding(isrLevel, withInternal(fact, metadata, isBelowInternalMinIsr)));
  }
  return found;
}

function isBelowInternalMinIsr({ isr, replicas }) {
  return isr.length < Math.min(INTERNAL_MIN_ISR, replicas.length);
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

function redundancy({ frame: { t_ns, gauges }, run: { config } }, metadata) {
  const { under_replicated: count, under_min_isr: belowMinIsr, controllers } = gauges;
  const found = [];
  // Nodes start one after the other, and the first controller leads as soon as it has started.
  if (controllers === 0 && t_ns > 1e6 * config.stagger_ms)
    found.push(finding(DEGRADED, t("there is no active controller")));
  if (count > belowMinIsr) {
    const fact = tn(
      "{count} partition is under-replicated",
      "{count} partitions are under-replicated",
      count,
      counted(count),
    );
    found.push(finding(DEGRADED, withInternal(fact, metadata, isUnderReplicated)));
  }
  return found;
}

/** Replicas that a reassignment is still adding are not expected in the ISR. */
function isUnderReplicated({ isr, replicas, adding = [] }) {
  return isr.length < replicas.length - adding.length;
}

function consumerFindings({ frame, store }, consumers) {
  const running = consumers.filter(({ state }) => state === "up");
  const runningGroups = new Set(running.map(({ fields }) => fields.group));
  const abandoned = consumers.find(({ fields }) => !runningGroups.has(fields.group));
  const hasLag = consumers.length > 0 && frame.gauges.lag > 0 && frame.gauges.committed_lag > 0;
  const rebalancing = groupsOf(frame.nodes).find(isRebalancingAgain);

  const found = [];
  if (abandoned) {
    const group = abandoned.fields.group || t("the topic");
    const level = running.length ? FAILED : OUTAGE;
    found.push(finding(level, t("{group} has no running consumer", { group })));
  }
  if (hasLag && (abandoned || isBehind(store, frame)))
    found.push(finding(DEGRADED, lagText(store, frame)));
  if (rebalancing && !abandoned)
    found.push(finding(DEGRADED, t("{group} is rebalancing", { group: rebalancing.name })));
  return found;
}

/**
 * Every group starts with a rebalance, which is no problem. That one is prepared in generation 0
 * and completed in generation 1.
 */
function isRebalancingAgain({ phase, generation }) {
  if (phase === "PreparingRebalance") return generation > 0;
  return phase === "CompletingRebalance" && generation > 1;
}

/**
 * A group is behind once its oldest unprocessed record is BEHIND_S old, and has caught up at less
 * than half of that.
 */
function isBehind(store, { t_ns, nodes, gauges }) {
  const acknowledged = nodes.reduce((sum, { fields }) => sum + (fields.acknowledged ?? 0), 0);
  const writes_per_s = Math.max(2, (1e9 * acknowledged) / t_ns);
  const ageAt = (at_ns) => {
    if (gauges.lag_age >= 0) return sampled(store, "lag_age", at_ns);
    // Runs of older engines do not record the age, so it is estimated from the write rate.
    return sampled(store, "lag", at_ns) / writes_per_s;
  };
  return latched(store, t_ns, (at_ns) => {
    const age_s = ageAt(at_ns);
    const hasCaughtUp = Number.isNaN(age_s) || age_s < BEHIND_S / 2;
    return switched(age_s >= BEHIND_S, hasCaughtUp);
  });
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
