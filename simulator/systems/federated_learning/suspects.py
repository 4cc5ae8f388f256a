"""The mechanisms of federated learning that may cause a run's problem."""

from collections.abc import Iterator

from simulator.engine.suspect import Suspect
from simulator.engine.words import N_
from simulator.systems.federated_learning.config import Config


def list_suspects(config: Config) -> Iterator[Suspect]:
    """Poisoning clients, and the aggregator that gives them their weight."""
    if config.attack.attackers:
        yield Suspect("no_attack", N_("Without the poisoning clients"), {"attack": {"attackers": 0}})
    if config.attack.attackers and config.aggregator == "mean" and not config.secure.enabled:
        yield Suspect("median", N_("With the median as aggregator"), {"aggregator": "median"})
