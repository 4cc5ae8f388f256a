"""Maps Elle's names of consistency models to those that distviz checks."""

from collections.abc import Iterable

from simulator.engine.words import N_
from simulator.judges.transactions import anomaly
from simulator.judges.transactions.models import FURTHER_MODELS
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
    "1sr": anomaly.SERIALIZABLE,
    "view-serializable": anomaly.SERIALIZABLE,
    "session-serializable": "strong-session-serializable",
    "strong-pl-1": "strong-read-uncommitted",
    "strong-pl-2": "strong-read-committed",
    "strong-session-pl-1": "strong-session-read-uncommitted",
    "strong-session-pl-2": "strong-session-read-committed",
    "pl-3u": "update-serializable",
    "pl-fcv": "forward-consistent-view",
    "pl-2+": "consistent-view",
    "pl-msr": "monotonic-snapshot-read",
    "pl-2l": "monotonic-view",
    "pl-cs": "cursor-stability",
}
TITLES = anomaly.LEVELS | {name: model.title for name, model in FURTHER_MODELS.items()}


class UnsupportedModelError(ValueError):
    """`template`, marked with N_, and `values` give the message."""

    def __init__(self, name: str) -> None:
        self.template = N_("The consistency model {name} cannot be checked. Choose from: {models}.")
        self.values = {"name": excerpt(name, 60), "models": ", ".join(TITLES)}
        super().__init__(self.template.format(**self.values))


def isolation_levels(names: Iterable[str]) -> tuple[str, ...]:
    """The distinct models that `names` stand for, in the order of TITLES. Raises UnsupportedModelError, a ValueError."""
    levels = []
    for name in names:
        spelling = name.strip().lower()
        levels.append(ALIASES.get(spelling, spelling))
        if levels[-1] not in TITLES:
            raise UnsupportedModelError(name)
    return tuple(level for level in TITLES if level in levels)
