"""Consumer group metrics, under Kafka's names where they exist."""

from collections.abc import Callable
from functools import partial
from math import nan

from simulator.engine.clock import S
from simulator.engine.measure import Measure, MetricRow
from simulator.engine.words import N_
from simulator.engine.world import World
from simulator.systems.replicated_log.broker.state import BrokerState
from simulator.systems.replicated_log.config import Config
from simulator.systems.replicated_log.groups import lag_metrics
from simulator.systems.replicated_log.groups.classic_protocol import EMPTY, STABLE
from simulator.systems.replicated_log.groups.committed_lag import committed_lag
from simulator.systems.replicated_log.groups.history import group_history
from simulator.systems.replicated_log.groups.lag import lag_tracker
from simulator.systems.replicated_log.groups.outcomes import DELETED, SKIPPED

COMMITTED_LAG = N_("Consumer lag")
LAG, LAG_MAX = N_("Unprocessed records, all partitions"), N_("records-lag-max: most unprocessed records in a partition")
LAG_AGE = N_("Age of the oldest unprocessed record")
UNASSIGNED = N_("Partitions without a running consumer")
OUTCOMES = {
    "deleted_unread": N_("Records deleted by retention before a consumer group read them"),
    "skipped": N_("Records skipped by an offset reset after the group had started"),
    "skipped_at_start": N_("Records skipped because a consumer group started at the latest offset"),
    "passed_over": N_("Records that a consumer group skipped without processing"),
    lag_metrics.COMPACTED: N_("Records removed by compaction before a consumer group read them"),
    lag_metrics.FILTERED: N_("Transaction markers and aborted records filtered out by consumers"),
    "processed": N_("Records processed, counted once per group"),
}
"""Together with the unprocessed records, these add up to the records below the high watermarks times the number of groups."""


def metrics(world: World[Config]) -> list[MetricRow]:
    """The group metrics of the run summary."""
    known, lag, now = group_history(world), lag_tracker(world), world.now_ns
    outcomes = lag_metrics.outcomes(world)
    possible = {
        lag_metrics.COMPACTED: world.options.topics.cleanup == "compact",
        lag_metrics.FILTERED: world.options.producers.transaction_ms,
    }
    phases = [group.phase for broker in world.of(BrokerState) if world.up(broker.id) for group in broker.groups.values()]
    unread_ns = known.unread_ns + sum(now - since for since in known.idle_since.values())
    stopped = {**known.stopped_ns}
    for consumer, since in known.stopped_since.items():
        stopped[consumer] = stopped.get(consumer, 0) + now - since
    return [
        ("committed_lag", COMMITTED_LAG, committed_lag(world), ""),
        ("lag_max", LAG_MAX, lag_metrics.largest(world), ""),
        ("lag", LAG, lag_metrics.total(world), ""),
        ("lag_age", LAG_AGE, lag_metrics.age_s(world), "s"),
        ("lag_peak", N_("Peak of unprocessed records, all partitions"), lag.peak if lag.members else None, ""),
        ("lag_worked_off", N_("Time to clear 98 % of the peak of unprocessed records"), lag.worked_off_s, "s"),
        ("lag_gone_in", N_("Estimated time to catch up, based on the last 10 s"), lag_metrics.catch_up_s(world), "s"),
        *[(key, title, outcomes[key] if lag.members else None, "") for key, title in OUTCOMES.items() if possible.get(key, True)],
        ("unassigned", UNASSIGNED, lag_metrics.unassigned(world), ""),
        ("groups_stable", N_("NumGroupsStable: stable groups"), sum(phase == STABLE for phase in phases), ""),
        (
            "groups_rebalancing",
            N_("NumGroupsPreparingRebalance, NumGroupsCompletingRebalance: rebalancing groups"),
            sum(phase not in (STABLE, EMPTY) for phase in phases),
            "",
        ),
        ("moves", N_("Partitions moved between consumers"), known.counts["moves"], ""),
        ("unread", N_("Time without a consumer, summed over partitions"), unread_ns / S, "s"),
        ("stopped", N_("Longest time a running consumer waited after losing its partitions"), max(stopped.values(), default=0) / S, "s"),
        ("read_again", N_("Records read more than once"), sum([place.repeated for place in lag.outcomes.values()]), ""),
    ]


MEASURES = (
    Measure("metrics.committed_lag", better=-1),
    *(Measure(f"metrics.{key}", better=-1) for key in ("lag_max", "lag", "lag_age", "lag_peak", "lag_worked_off", "lag_gone_in")),
    Measure("metrics.groups_stable", better=1),
    Measure("metrics.groups_rebalancing", better=-1),
    *(
        Measure(f"metrics.{key}", better=-1, grows=True)
        for key in ("deleted_unread", "skipped", "moves", "unread", "stopped", "read_again", "passed_over")
    ),
)


def gauge(compute: Callable[[World[Config]], float | None]) -> Callable[[World[Config]], float]:
    """Wrap a metric as a gauge, which is NaN while the value is unknown."""
    return lambda world: nan if (value := compute(world)) is None else value


GAUGES = {
    "committed_lag": (COMMITTED_LAG, "", gauge(committed_lag)),
    "lag": (LAG, "", gauge(lag_metrics.total)),
    "lag_max": (LAG_MAX, "", gauge(lag_metrics.largest)),
    "lag_age": (LAG_AGE, "s", gauge(lag_metrics.age_s)),
    "lag_gone_in": (N_("Estimated time to catch up at the current rate"), "s", gauge(lag_metrics.catch_up_s)),
    "unassigned": (UNASSIGNED, "", gauge(lag_metrics.unassigned)),
    **{outcome: (OUTCOMES[outcome], "", gauge(partial(lag_metrics.lost, outcome=outcome))) for outcome in (DELETED, SKIPPED)},
}
