"""What the report of a run says about Raft: what became of its leader."""

from collections.abc import Iterator

from simulator.engine.clock import MS
from simulator.engine.findings import Findings, FinishedRun, Observation
from simulator.judges.leadership import observe_leadership
from simulator.systems.raft.config import Config


def observe(run: FinishedRun[Config]) -> Iterator[Observation]:
    """See `observe_leadership`."""
    return observe_leadership(run, run.options.election_timeout_max_ms * MS)


FINDINGS = Findings(observe=observe)
