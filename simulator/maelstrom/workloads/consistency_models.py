"""Maps Elle's names of consistency models to the isolation levels that distviz checks."""

from collections.abc import Iterable

from simulator.engine.words import N_
from simulator.judges.transactions import anomaly
from simulator.maelstrom.values import excerpt

ALIASES = {
    "strong-serializable": anomaly.STRICT_SERIALIZABLE,
    "pl-ss": anomaly.STRICT_SERIALIZABLE,
    "conflict-serializable": anomaly.SERIALIZABLE,
    "pl-3": anomaly.SERIALIZABLE,
    "pl-si": anomaly.SNAPSHOT_ISOLATION,
    "pl-2.99": anomaly.REPEATABLE_READ,
    "pl-2": anomaly.READ_COMMITTED,
    "pl-1": anomaly.READ_UNCOMMITTED,
}
TITLES = anomaly.LEVELS


class UnsupportedModelError(ValueError):
    """`template`, marked with N_, and `values` give the message."""

    def __init__(self, name: str) -> None:
        self.template = N_("The consistency model {name} cannot be checked. Choose from: {models}.")
        self.values = {"name": excerpt(name, 60), "models": ", ".join(anomaly.MODELS)}
        super().__init__(self.template.format(**self.values))


def isolation_levels(names: Iterable[str]) -> tuple[str, ...]:
    """The distinct levels that `names` stand for, strongest first. Raises UnsupportedModelError, a ValueError."""
    levels = []
    for name in names:
        spelling = name.strip().lower()
        levels.append(ALIASES.get(spelling, spelling))
        if levels[-1] not in anomaly.MODELS:
            raise UnsupportedModelError(name)
    return tuple(level for level in anomaly.MODELS if level in levels)
