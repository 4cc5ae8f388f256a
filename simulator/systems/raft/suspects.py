"""The mechanisms of a Raft cluster that may cause a run's problem."""

from collections.abc import Iterator

from simulator.engine.suspect import Suspect
from simulator.engine.words import N_
from simulator.systems.raft.config import Config


def list_suspects(config: Config) -> Iterator[Suspect]:
    """The safeguards against needless elections and isolated leaders that are off."""
    if not config.pre_vote:
        yield Suspect("pre_vote", N_("With pre-vote"), {"pre_vote": True})
    if not config.check_quorum:
        yield Suspect("check_quorum", N_("With a leader that steps down without a majority"), {"check_quorum": True})
