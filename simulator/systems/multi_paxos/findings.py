"""What the report of a run says about Multi-Paxos: what became of its leader, and of the slots of its log."""

from collections.abc import Iterator

from simulator.engine.clock import MS
from simulator.engine.findings import Duration, Findings, FinishedRun, Observation, plural
from simulator.engine.words import N_
from simulator.judges.leadership import observe_leadership, observe_snapshots, order_by_interest
from simulator.parts.occurrences import make_gauges, observe_occurrences
from simulator.systems.multi_paxos.config import Config

GAPS = (
    N_("a new leader filled {count} gap in the log with a no-op"),
    N_("{count} gaps in the log were filled with no-ops after elections"),
)
DUPLICATES = (
    N_("{count} duplicate command was logged but not executed again"),
    N_("{count} duplicate commands were logged but not executed again"),
)
PHASE_2_ONLY = (
    N_("after one successful phase 1, {count} slot needed only phase 2, taking {time}"),
    N_("after one successful phase 1, {count} slots needed only phase 2, averaging {time}"),
)


def observe(run: FinishedRun[Config]) -> Iterator[Observation]:
    """A gap is filled only after an election, so that says more than the election itself."""
    yield from observe_occurrences(run, "no_op", "ok", GAPS, extends_headline=False)
    duplicates = observe_occurrences(run, "deduplication", "ok", DUPLICATES)
    leadership = observe_leadership(run, run.options.election_maximum_ms * MS)
    yield from order_by_interest(leadership, [*duplicates, *observe_snapshots(run, "behind"), *_observe_steady_state(run)])


def _observe_steady_state(run: FinishedRun[Config]) -> Iterator[Observation]:
    """Only one election was won."""
    elections = len(run.timeline.get("leaders", ())) if run.timeline else 0
    slots, commit_ms = run.metric("slots"), run.metric("commit_ms")
    if elections == 1 and slots and commit_ms is not None:
        claim = plural(slots, PHASE_2_ONLY, time=Duration(commit_ms * MS))
        yield Observation("steady_state", "ok", claim, evidence={"slots": slots, "ms": commit_ms})


FINDINGS = Findings(observe=observe, gauges=make_gauges("no_op", "deduplication", "snapshot"))
