"""What the report of a run says about a partitioned log: lost and repeated records, partitions without enough replicas, consumer lag."""

from collections.abc import Iterator

from simulator.engine.clock import S
from simulator.engine.findings import Count, Duration, Findings, FinishedRun, Noun, Observation, State, Text, find_episode, plural
from simulator.engine.words import N_
from simulator.engine.world import World
from simulator.systems.replicated_log.config import Config
from simulator.systems.replicated_log.mechanisms import GAUGES, observe_mechanisms

BEHIND_S = 8
"""Consumers are behind once their oldest unprocessed record is this old. The first rebalance of a healthy group takes about 6 s."""
COUNTED_BY = N_("The controller counts these, including internal partitions, and notices a crash only after a timeout.")
COUNTS = (
    Count("lost", "failure", (N_("{count} acknowledged record lost"), N_("{count} acknowledged records lost"))),
    Count("deleted_unread", "failure", (N_("{count} record deleted unread"), N_("{count} records deleted unread")), "deleted_unread"),
    Count("passed_over", "failure", (N_("{count} record skipped by consumers"), N_("{count} records skipped by consumers"))),
    Count("skipped", "warning", (N_("{count} record skipped by an offset reset"), N_("{count} records skipped by an offset reset"))),
    Count("stored_twice", "warning", (N_("{count} record stored twice"), N_("{count} records stored twice"))),
    Count("read_again", "warning", (N_("{count} record read more than once"), N_("{count} records read more than once"))),
    Count(
        "skipped_at_start",
        "note",
        (N_("{count} record before the consumers' starting offset"), N_("{count} records before the consumers' starting offset")),
    ),
)
STATES = (
    State("offline", "failure", (N_("{count} offline partition"), N_("{count} offline partitions")), detail=COUNTED_BY),
    State(
        "under_min_isr",
        "warning",
        (N_("{count} partition below min.insync.replicas"), N_("{count} partitions below min.insync.replicas")),
        detail=COUNTED_BY,
    ),
    State(
        "under_replicated",
        "warning",
        (N_("{count} under-replicated partition"), N_("{count} under-replicated partitions")),
        True,
        detail=COUNTED_BY,
    ),
)
WRITE = Noun(N_("write"), (N_("{count} write"), N_("{count} writes")))


def observe(run: FinishedRun[Config]) -> Iterator[Observation]:
    """Consumer lag, consumers that could not help with it, and the mechanisms that were at work."""
    for lag in _observe_lag(run):
        yield lag
        yield from _observe_idle_consumers(run, lag)
    yield from observe_mechanisms(run)


def count_consumers(world: World[Config]) -> int:
    """The running consumers."""
    return sum(world.up(node.id) for node in world.of("consumer"))


def count_idle_consumers(world: World[Config]) -> int:
    """Those of them that own no partition."""
    return sum(world.up(node.id) and not vars(node)["owned"] for node in world.of("consumer"))


def _observe_idle_consumers(run: FinishedRun[Config], lag: Observation) -> Iterator[Observation]:
    """Throughout the second half of the lag, so that a rebalance does not count."""
    from_ns, until_ns = lag.window or (0, run.end_ns)
    running = dict(run.gauge("running_consumers"))
    readings = [(at_ns, idle) for at_ns, idle in run.gauge("idle_consumers") if (from_ns + until_ns) / 2 <= at_ns <= until_ns]
    if not readings or not all(0 < idle < running[at_ns] for at_ns, idle in readings):
        return
    (at_ns, count), window = readings[-1], (readings[0][0], readings[-1][0])
    template = N_("{count} of {all} consumers had no partition at {time}, while others were behind")
    yield Observation(
        "idle_members",
        "warning",
        Text(template, count=count, all=running[at_ns], time=Duration(at_ns)),
        label=Text(N_("idle members beside overloaded ones")),
        amount=count,
        metric="lag",
        gauge="lag",
        evidence={"idle": count, "members": running[at_ns]},
        window=window,
    )


def _observe_lag(run: FinishedRun[Config]) -> Iterator[Observation]:
    """Consumers that are behind at the end, or else at their worst."""
    age_s, lag = run.metric("lag_age") or 0, run.metric("lag") or 0
    records = plural(lag, (N_("{count} unprocessed record"), N_("{count} unprocessed records")))
    if lag and (age_s >= min(BEHIND_S, max(5, run.end_ns / S / 3)) or (run.metric("unassigned") and run.stopped_nodes and age_s >= 1)):
        age = Duration(age_s * S)
        yield Observation(
            "lag",
            "failure",
            Text(N_("consumers were {time} behind when the run ended"), time=age),
            [Text(N_("That is the age of the oldest of {records}."), records=records)] if lag > 1 else [],
            Text(N_("a consumer lag of {age} at the end"), age=age),
            amount=age_s,
            lasts=True,
            metric="lag",
            gauge="lag",
            evidence={"age_s": age_s, "lag": lag, "ended": False},
            window=(max(0, run.end_ns - round(age.ns)), run.end_ns),
        )
    elif episode := find_episode(run.gauge("lag_age"), BEHIND_S):
        age = Duration(episode.peak * S)
        detail = N_("That is the age of the oldest unprocessed record. The run ended with {records} below the high watermark.")
        yield Observation(
            "lag",
            "warning",
            Text(N_("consumers were {age} behind at {time}"), age=age, time=Duration(episode.peak_ns)),
            [Text(detail, records=records)],
            Text(N_("a peak consumer lag of at least {age}"), age=age),
            amount=episode.peak,
            metric="lag",
            gauge="lag",
            evidence={"age_s": episode.peak, "ended": True},
            window=(max(0, episode.peak_ns - round(age.ns)), episode.last_ns),
            at_ns=episode.peak_ns,
        )


FINDINGS = Findings(
    counts=COUNTS,
    states=STATES,
    observe=observe,
    gauges={"running_consumers": count_consumers, "idle_consumers": count_idle_consumers, **GAUGES},
    noun=WRITE,
)
