"""Measures the effect of an action by running the scenario with and without it and comparing the time after the action."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from simulator.engine.action import Action
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.play import prepare

LOOKS = 400
"""Samples taken of each run after the action, to find the recovery time."""

DISTURBED = 2.0
"""The action counts as a disturbance if it multiplies the peak backlog by more than this."""


class Future(NamedTuple):
    """Measurements of the time after the action.

    facts: metrics, named as in a summary. waiting: the backlog at each sample. failing: failures since the previous sample.
    """

    facts: dict[str, Any]
    waiting: NDArray[np.int64]
    failing: NDArray[np.int64]


def changed(document: ScenarioDocument, seed: int, journal: Sequence[Action], inputs: Mapping[str, Any],
            lived: Callable[[], None] = lambda: None) -> dict[str, Any] | None:
    """The effect of the last action in `journal`, or None if the system cannot measure it. `heartbeat` is called periodically."""
    at_ns = journal[-1].at_ns
    whole = document.model_copy(update={"warm_up_s": 0})
    futures = [_future(whole, seed, deeds, inputs, at_ns, lived) for deeds in (journal[:-1], journal)]
    if futures[0] is None or futures[1] is None:
        return None
    disturbed, recovered_ns = _recovery(futures[0], futures[1], (document.duration_ns - at_ns) / LOOKS)
    return {"from_ns": at_ns, "before": futures[0].facts, "after": futures[1].facts, "disturbed": disturbed, "recovered_ns": recovered_ns}


def _future(document: ScenarioDocument, seed: int, journal: Iterable[Action], inputs: Mapping[str, Any], at_ns: int,
            lived: Callable[[], None]) -> Future | None:
    playing = prepare(document, seed, journal, inputs, keep=False)
    simulation = playing.measuring
    if simulation is None:
        return None
    for until_ns in _stops(0, at_ns):
        playing.live(until_ns)
        lived()
    mark, seen = simulation.mark(), [simulation.standing()]
    for until_ns in _stops(at_ns, document.duration_ns):
        playing.live(until_ns)
        seen.append(simulation.standing())
        lived()
    waiting, failed = np.array(seen, np.int64).T
    return Future(simulation.since(mark), waiting[1:], np.diff(failed))


def _stops(from_ns: int, until_ns: int) -> list[int]:
    return [from_ns + (until_ns - from_ns) * number // LOOKS for number in range(1, LOOKS + 1)]


def _recovery(before: Future, after: Future, step_ns: float) -> tuple[bool, int | None]:
    """(disturbed, recovered_ns) of an Effect. Recovery is complete when backlog and failures are within their peaks without the action."""
    usual, crest = int(before.waiting.max()), int(after.waiting.argmax())
    ends = []
    if after.waiting[crest] > DISTURBED * max(usual, 1):
        calm = np.flatnonzero(after.waiting[crest:] <= usual)
        ends.append(crest + int(calm[0]) if len(calm) else LOOKS)
    worse = np.flatnonzero(after.failing > before.failing.max())
    if len(worse):
        ends.append(int(worse[-1]) + 1)
    if not ends:
        return False, None
    return True, None if max(ends) >= LOOKS else round((max(ends) + 1) * step_ns)
