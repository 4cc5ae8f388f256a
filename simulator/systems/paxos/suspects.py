"""The mechanisms of Paxos that may cause a run's problem."""

from collections.abc import Iterator

from simulator.engine.suspect import Suspect
from simulator.engine.words import N_
from simulator.systems.paxos.config import Config


def list_suspects(config: Config) -> Iterator[Suspect]:
    """Proposers that retry in step can preempt each other forever."""
    if not config.backoff_ms:
        yield Suspect("backoff", N_("With random backoff"), {"backoff_ms": Config.model_fields["backoff_ms"].default})
