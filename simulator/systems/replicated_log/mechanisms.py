"""Findings that name the mechanism behind a stall, a consumer lag or repeated records: timeouts, failovers, fencing and the ISR."""

from collections.abc import Callable, Iterator
from functools import partial
from itertools import pairwise

from simulator.engine.clock import S
from simulator.engine.findings import Duration, FinishedRun, Observation, Text, list_rises, plural
from simulator.engine.words import N_
from simulator.engine.world import World
from simulator.parts.run_totals import total
from simulator.systems.replicated_log.bootstrap import group_id, partition_names
from simulator.systems.replicated_log.broker.state import BrokerState, broker_id
from simulator.systems.replicated_log.clients.producer_state import ProducerState
from simulator.systems.replicated_log.config import Config
from simulator.systems.replicated_log.groups.classic_protocol import STABLE
from simulator.systems.replicated_log.history import end_of, history_of

FIRST_GROUP = group_id(0)
OF_CONSUMERS = ("lag", "read_again")


def observe_mechanisms(run: FinishedRun[Config]) -> Iterator[Observation]:
    """The most specific first."""
    yield from _observe_slow_polls(run)
    yield from _observe_expired_sessions(run)
    yield from _observe_coordinator_failover(run)
    yield from _observe_fencing(run)
    yield from _observe_isr_shrink(run)


def _observe_slow_polls(run: FinishedRun[Config]) -> Iterator[Observation]:
    readings = run.gauge("slow_polls")
    if not readings:
        return
    forms = N_("processing outlasted max.poll.interval.ms once"), N_("processing outlasted max.poll.interval.ms {count} times")
    if repeated := run.metric("read_again"):
        forms = (
            N_("processing outlasted max.poll.interval.ms once, and records were redelivered"),
            N_("processing outlasted max.poll.interval.ms {count} times, and records were redelivered"),
        )
    count = readings[-1][1]
    yield Observation(
        "poll_timeout",
        "note",
        plural(count, forms),
        evidence={"count": count, "read_again": repeated},
        at_ns=list_rises(readings)[0],
        extends_headline=OF_CONSUMERS,
    )


def _observe_expired_sessions(run: FinishedRun[Config]) -> Iterator[Observation]:
    rises_ns = list_rises(run.gauge("expired_sessions"))
    if not rises_ns:
        return
    options = run.options
    session_ns = round(S * (options.consumers if options.consumers.protocol == "classic" else options.coordinators).session_s)
    yield Observation(
        "session_timeout",
        "note",
        Text(N_("rebalancing waited for a silent consumer's {time} session timeout"), time=Duration(session_ns)),
        metric="unassigned",
        gauge="unassigned",
        evidence={"session_ns": session_ns},
        window=(max(0, rises_ns[0] - run.window_ns - session_ns), rises_ns[-1]),
        at_ns=rises_ns[0],
        extends_headline=OF_CONSUMERS,
    )


def _observe_coordinator_failover(run: FinishedRun[Config]) -> Iterator[Observation]:
    """The only group has stayed in its generation from before the failover to the end."""
    generations = dict(run.gauge("generation"))
    stable = [(at_ns, number) for at_ns, number in run.gauge("coordinator") if at_ns in generations]
    if run.options.consumers.groups != 1 or run.end_ns not in generations:
        return
    for (from_ns, old), (until_ns, new) in pairwise(stable):
        if old != new and generations[from_ns] == generations[run.end_ns]:
            broker = broker_id(int(new) - 1)
            claim = Text(N_("the group coordinator moved to {broker} without a rebalance"), broker=broker)
            window = from_ns, until_ns
            yield Observation("coordinator", "note", claim, evidence={"broker": broker}, window=window, extends_headline=OF_CONSUMERS)
            return


def _observe_fencing(run: FinishedRun[Config]) -> Iterator[Observation]:
    """Without a shared transactional ID, a producer is fenced only by its transaction's timeout, and is no zombie."""
    rises_ns = list_rises(run.gauge("fenced_producers"))
    if not (rises_ns and run.options.producers.one_transactional_id):
        return
    claim = N_("a zombie producer was fenced")
    if run.metric("stored_twice") == 0:
        claim = N_("a zombie producer was fenced, and no record was duplicated")
    yield Observation("fencing", "note", Text(claim), at_ns=rises_ns[0], extends_headline=("outage", "failures"))


def _observe_isr_shrink(run: FinishedRun[Config]) -> Iterator[Observation]:
    """While writers waited, nothing was committed for a window or more. That ended just as an ISR shrank, and none had expanded."""
    stalls = run.timeline["stalls"] if run.timeline and run.options.producers.acks == "all" else []
    commits_ns, shrinks_ns, expansions_ns = (list_rises(run.gauge(name)) for name in ("committed", "shrinks", "expansions"))
    for stall in sorted(stalls, key=lambda stall: stall["from_ns"] - stall["until_ns"]):
        for from_ns, until_ns in pairwise(commits_ns):
            is_stall = stall["ended"] and stall["from_ns"] <= from_ns + run.window_ns < until_ns <= stall["until_ns"] + run.window_ns
            has_shrunk = any(until_ns - run.window_ns <= at_ns <= until_ns for at_ns in shrinks_ns)
            if is_stall and has_shrunk and not any(from_ns < at_ns <= until_ns for at_ns in expansions_ns):
                claim = Text(N_("the high watermark stalled until the ISR shrank"))
                yield Observation("isr_shrink", "note", claim, window=(from_ns, until_ns), extends_headline=("outage",))
                return


def _find_coordinator(world: World[Config]) -> BrokerState | None:
    """The first group's; None while no running broker holds the group, or two do."""
    holders = [broker for broker in world.of(BrokerState) if world.up(broker.id) and FIRST_GROUP in broker.groups]
    return holders[0] if len(holders) == 1 else None


def _read_coordinator(world: World[Config]) -> int | None:
    """Its number plus 1, because a gauge that stays at 0 is not stored."""
    broker = _find_coordinator(world)
    return broker.number + 1 if broker else None


def _read_generation(world: World[Config]) -> int | None:
    """The first group's, while it is stable."""
    broker = _find_coordinator(world)
    return broker.groups[FIRST_GROUP].generation if broker and broker.groups[FIRST_GROUP].phase == STABLE else None


def _sum_high_watermarks(world: World[Config]) -> int:
    committed = history_of(world).committed
    return sum(end_of(committed.get(partition, [])) for partition in partition_names(world.options))


GAUGES: dict[str, Callable[[World[Config]], float | None]] = {
    "slow_polls": partial(total, name="slow_polls"),
    "expired_sessions": partial(total, name="expired_sessions"),
    "coordinator": _read_coordinator,
    "generation": _read_generation,
    "fenced_producers": lambda world: sum(producer.standing == "fenced" for producer in world.of(ProducerState)),
    "committed": _sum_high_watermarks,
    "shrinks": lambda world: history_of(world).shrinks,
    "expansions": lambda world: history_of(world).expansions,
}
