"""Findings that put stale reads and failed operations in context: staleness over time, causality, in-doubt transactions, nines."""

from collections.abc import Iterator
from itertools import groupby

from simulator.engine.findings import Duration, FinishedRun, Observation, Share, Text, plural
from simulator.engine.words import N_
from simulator.engine.world import World
from simulator.judges.thresholds import NOTICEABLE_NS
from simulator.systems.replicated_store.config import Config
from simulator.systems.replicated_store.measures import AGES_MS
from simulator.systems.replicated_store.transactions.shard import Shard


def observe_mechanisms(run: FinishedRun[Config]) -> Iterator[Observation]:
    """The most specific first."""
    yield from _observe_staleness(run)
    yield from _observe_convergence(run)
    yield from _observe_doubt(run)
    yield from _observe_nines(run)


def read_oldest_prepared(world: World[Config]) -> int | None:
    """The lowest number, plus 1, of the prepared transactions that hold a lock at a running shard."""
    shards = [node for node in world.of("replica") if isinstance(node, Shard) and world.up(node.id)]
    numbers = [
        part.txn.number + 1
        for shard in shards
        for name, part in shard.prepared.items()
        if any(name in lock.holders for lock in shard.locks.values())
    ]
    return min(numbers, default=None)


def _observe_staleness(run: FinishedRun[Config]) -> Iterator[Observation]:
    """The share of stale reads is known for every time since the write, and only falls with it."""
    shares = [share for age in AGES_MS if (share := run.metric(f"stale_{age}")) is not None]
    if len(shares) < len(AGES_MS) or shares != sorted(shares, reverse=True) or shares[0] == shares[-1]:
        return
    template = N_("staleness fell from {first} of reads just after a write to {last} after 10 ms")
    claim, evidence = Text(template, first=Share(shares[0], 0), last=Share(shares[-1], 0)), {"first": shares[0], "last": shares[-1]}
    yield Observation("staleness", "note", claim, evidence=evidence, extends_headline=("stale",))


def _observe_convergence(run: FinishedRun[Config]) -> Iterator[Observation]:
    """Reads were stale while the replicas differed, and at the end all are running and agree."""
    missed, has_converged = run.metric("missed"), run.gauge("divergent") and run.metric("divergent") == 0
    is_complete = not any(node.startswith("replica-") for node in run.stopped_nodes)
    if missed is None or not (run.metric("stale") and has_converged and is_complete):
        return
    forms = (
        N_("{count} read violated causality, yet the replicas converged"),
        N_("{count} reads violated causality, yet the replicas converged"),
    )
    claim = plural(missed, forms) if missed else Text(N_("no read violated causality, and the replicas converged"))
    evidence = {"missed": missed}
    yield Observation("convergence", "note", claim, metric="divergent", gauge="divergent", evidence=evidence, extends_headline=("stale",))


def _observe_doubt(run: FinishedRun[Config]) -> Iterator[Observation]:
    """The longest time for which one transaction was the oldest in doubt, if that is noticeable."""
    readings = dict(run.gauge("oldest_prepared"))
    times_ns = run.timeline["t_ns"] if run.timeline else []
    periods = [[*period] for number, period in groupby(times_ns, readings.get) if number]
    longest = max(periods, key=len, default=[0])
    length_ns = longest[-1] - longest[0]
    if length_ns < NOTICEABLE_NS:
        return
    yield Observation(
        "in_doubt",
        "note",
        Text(N_("an in-doubt transaction held its locks for at least {time}"), time=Duration(length_ns)),
        evidence={"length_ns": length_ns},
        window=(longest[0], longest[-1]),
        extends_headline=("outage", "failures", "hanging"),
    )


def _observe_nines(run: FinishedRun[Config]) -> Iterator[Observation]:
    """Only where replicas fail at random: the availability under a scheduled fault depends on the length of the run."""
    share, nines = run.metric("availability"), run.metric("nines")
    if run.options.mtbf_s is None or not (share and share < 1 and nines):
        return
    claim = Text(N_("availability was {share}, or {nines} nines"), share=Share(share), nines=f"{nines:.1f}")
    yield Observation("nines", "note", claim, evidence={"availability": share, "nines": nines}, extends_headline=("outage", "failures"))
