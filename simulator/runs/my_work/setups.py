"""Compares the setups of runs and saved scenarios."""

from collections.abc import Iterator, Mapping

from simulator.runs.models import Run
from simulator.runs.owners.owned import Owned
from simulator.stage.data import JsonObject

FIELDS = ("system", "config", "actions", "seed", "duration_s", "warm_up_s", "objective")
"""Those of a document that decide the results."""

Path = tuple[str, ...]


def get_setup(subject: Owned) -> JsonObject:
    """What decides its results. A run's actions include those that were injected."""
    setup = {name: subject.document.get(name) for name in FIELDS}
    if isinstance(subject, Run):
        setup |= {"seed": subject.seed, "actions": [*subject.document["actions"], *subject.journal]}
    return setup


def list_differences(ours: object, theirs: object, path: Path = ()) -> Iterator[tuple[Path, object]]:
    """The path of each value in which two setups differ, with our value. A list of another length and another choice differ as a whole."""
    if ours == theirs:
        return
    if isinstance(ours, Mapping) and isinstance(theirs, Mapping) and all(ours.get(tag) == theirs.get(tag) for tag in ("name", "law")):
        for key in {**ours, **theirs}:
            yield from list_differences(ours.get(key), theirs.get(key), (*path, key))
    elif isinstance(ours, list) and isinstance(theirs, list) and len(ours) == len(theirs):
        for index, pair in enumerate(zip(ours, theirs, strict=True)):
            yield from list_differences(*pair, (*path, str(index)))
    else:
        yield path, ours
