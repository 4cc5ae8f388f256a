"""The mechanisms of a MapReduce cluster that may cause a run's problem."""

from collections.abc import Iterator

from simulator.engine.suspect import Suspect
from simulator.engine.words import N_
from simulator.systems.map_reduce.config import Config


def list_suspects(config: Config) -> Iterator[Suspect]:
    """The remedies for stragglers and bad records that are off."""
    if not config.backups.on:
        yield Suspect("speculation", N_("With speculative execution"), {"backups": {"on": True}})
    if config.crashing_record and not config.failures.skip_records:
        yield Suspect("skip_records", N_("With bad records skipped"), {"failures": {"skip_records": True}})
