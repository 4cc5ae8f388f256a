"""Consumer group metrics, under Kafka's names where they exist."""

from collections.abc import Callable
from math import nan
from typing import Any

from simulator.engine.clock import S
from simulator.engine.measure import Measure
from simulator.engine.words import N_
from simulator.systems.replicated_log.groups import figures
from simulator.systems.replicated_log.groups.classic_protocol import EMPTY, STABLE
from simulator.systems.replicated_log.groups.history import past
from simulator.systems.replicated_log.groups.lag import followed

LAG, LAG_MAX = N_("Consumer lag, all partitions"), N_("records-lag-max: highest lag of any partition")
LAG_AGE = N_("Age of the oldest unprocessed record")
UNASSIGNED = N_("Partitions without a running consumer")
OUTCOMES = {
    "deleted_unread": N_("Records deleted by retention before a group read them"),
    "skipped": N_("Records skipped by an offset reset"),
    "skipped_at_start": N_("Records written before a group started at the latest offset"),
    "passed_over": N_("Records that a group skipped without processing"),
    figures.COMPACTED: N_("Records removed by compaction before a group read them"),
    figures.FILTERED: N_("Transaction markers and aborted records filtered out by consumers"),
    "processed": N_("Records processed, counted once per group"),
}
"""Together with the lag, these add up to the records below the high watermarks times the number of groups."""


def metrics(world: Any) -> list[tuple[str, str, Any, str]]:
    """The group metrics of the run summary."""
    known, lag, now = past(world), followed(world), world.now_ns
    outcomes = figures.outcomes(world)
    possible = {figures.COMPACTED: world.options.topics.cleanup == "compact", figures.FILTERED: world.options.producers.transaction_ms}
    phases = [group.phase for broker in world.of("broker") if world.up(broker.id) for group in broker.groups.values()]
    unread_ns = known.unread_ns + sum(now - since for since in known.idle_since.values())
    stopped = {**known.stopped_ns}
    for consumer, since in known.stopped_since.items():
        stopped[consumer] = stopped.get(consumer, 0) + now - since
    return [
        ("lag_max", LAG_MAX, figures.largest(world), ""),
        ("lag", LAG, figures.total(world), ""),
        ("lag_age", LAG_AGE, figures.age_s(world), "s"),
        ("lag_peak", N_("Peak consumer lag, all partitions"), lag.peak if lag.members else None, ""),
        ("lag_worked_off", N_("Time to clear 98 % of the peak lag"), lag.worked_off_s, "s"),
        ("lag_gone_in", N_("Estimated time to catch up, based on the last 10 s"), figures.gone_in_s(world), "s"),
        *[(key, title, outcomes[key] if lag.members else None, "") for key, title in OUTCOMES.items() if possible.get(key, True)],
        ("unassigned", UNASSIGNED, figures.unassigned(world), ""),
        ("groups_stable", N_("NumGroupsStable: stable groups"), sum(phase == STABLE for phase in phases), ""),
        ("groups_rebalancing", N_("NumGroupsPreparingRebalance, NumGroupsCompletingRebalance: rebalancing groups"),
         sum(phase not in (STABLE, EMPTY) for phase in phases), ""),
        ("moves", N_("Partitions moved between consumers"), known.counts["moves"], ""),
        ("unread", N_("Time without a consumer, summed over partitions"), unread_ns / S, "s"),
        ("stopped", N_("Longest time a running consumer had no partitions"), max(stopped.values(), default=0) / S, "s"),
        ("read_again", N_("Records read more than once"), sum([place.repeated for place in lag.outcomes.values()]), ""),
    ]


MEASURES = (
    *(Measure(f"metrics.{key}", better=-1) for key in ("lag_max", "lag", "lag_age", "lag_peak", "lag_worked_off", "lag_gone_in")),
    Measure("metrics.groups_stable", better=1), Measure("metrics.groups_rebalancing", better=-1),
    *(Measure(f"metrics.{key}", better=-1, grows=True)
      for key in ("deleted_unread", "skipped", "moves", "unread", "stopped", "read_again", "passed_over")),
)


def gauge(figure: Callable[[Any], float | None]) -> Callable[[Any], float]:
    """Wrap a metric as a gauge, which is NaN while the value is unknown."""
    return lambda world: nan if (value := figure(world)) is None else value


GAUGES = {
    "lag": (LAG, "", gauge(figures.total)),
    "lag_max": (LAG_MAX, "", gauge(figures.largest)),
    "lag_age": (LAG_AGE, "s", gauge(figures.age_s)),
    "lag_gone_in": (N_("Estimated time to catch up at the current rate"), "s", gauge(figures.gone_in_s)),
    "unassigned": (UNASSIGNED, "", gauge(figures.unassigned)),
    "deleted_unread": (OUTCOMES["deleted_unread"], "", gauge(figures.deleted)),
    "skipped": (OUTCOMES["skipped"], "", gauge(figures.skipped)),
}
