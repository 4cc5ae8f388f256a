"""The work that runs of a scenario need, for the checks in local_limits.py."""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from simulator.engine.action import Action
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.size import expected_work, find_amplification


class Load(NamedTuple):
    """Runs of one scenario. requests: of them all; events, where a protocol runs. factor: multiplies the load of its config."""

    document: ScenarioDocument
    requests: float
    factor: float = 1.0


def find_load(document: ScenarioDocument, inputs: Mapping[str, object], runs: float = 1, journal: Iterable[Action] = ()) -> Load:
    """That of so many runs of `document` as it is."""
    actions = [*document.deeds(), *journal]
    return Load(document, runs * expected_work(document, actions, inputs), find_amplification(document, actions, inputs))
