"""What the report of a run says about Multi-Paxos: what became of its leader."""

from collections.abc import Iterator

from simulator.engine.clock import MS
from simulator.engine.findings import Findings, FinishedRun, Observation
from simulator.judges.leadership import observe_leadership
from simulator.systems.multi_paxos.config import Config


def observe(run: FinishedRun[Config]) -> Iterator[Observation]:
    """See `observe_leadership`."""
    return observe_leadership(run, run.options.election_maximum_ms * MS)


FINDINGS = Findings(observe=observe)
