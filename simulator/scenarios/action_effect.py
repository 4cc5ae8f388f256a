"""Measures the effect of an action by running the scenario with and without it and comparing the time after the action."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import NamedTuple, TypedDict

import numpy as np
from numpy.typing import NDArray

from simulator.engine.action import Action
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.play import prepare
from simulator.scenarios.recordings.recording import Recording

SAMPLES = 400
"""Samples taken of each run after the action, to find the recovery time."""

BACKLOG_FACTOR = 2.0
"""The action counts as a disturbance if it multiplies the peak backlog by more than this."""


class Aftermath(NamedTuple):
    """Measurements of the time after the action.

    facts: metrics, named as in a summary. waiting: the backlog at each sample. failing: failures since the previous sample.
    """

    facts: dict[str, object]
    waiting: NDArray[np.int64]
    failing: NDArray[np.int64]


class Effect(TypedDict):
    """The metrics of the time after an action, without it (`before`) and with it (`after`).

    disturbed: whether backlog or failures exceeded their peaks without the action. recovered_ns: how long after the action that ended;
    None if it did not.
    """

    from_ns: int
    before: dict[str, object]
    after: dict[str, object]
    disturbed: bool
    recovered_ns: int | None


def measure_effect(
    document: ScenarioDocument,
    seed: int,
    journal: Sequence[Action],
    inputs: Mapping[str, Recording],
    heartbeat: Callable[[], None] = lambda: None,
) -> Effect | None:
    """The effect of the last action in `journal`, or None if the system cannot measure it. `heartbeat` is called periodically."""
    at_ns = journal[-1].at_ns
    without_warm_up = document.model_copy(update={"warm_up_s": 0})
    runs = [_measure(without_warm_up, seed, actions, inputs, at_ns, heartbeat) for actions in (journal[:-1], journal)]
    if runs[0] is None or runs[1] is None:
        return None
    disturbed, recovered_ns = _recovery(runs[0], runs[1], (document.duration_ns - at_ns) / SAMPLES)
    return {"from_ns": at_ns, "before": runs[0].facts, "after": runs[1].facts, "disturbed": disturbed, "recovered_ns": recovered_ns}


def _measure(
    document: ScenarioDocument,
    seed: int,
    journal: Iterable[Action],
    inputs: Mapping[str, Recording],
    at_ns: int,
    heartbeat: Callable[[], None],
) -> Aftermath | None:
    run = prepare(document, seed, journal, inputs, keep=False)
    simulation = run.measuring
    if simulation is None:
        return None
    for until_ns in _sample_times(0, at_ns):
        run.live(until_ns)
        heartbeat()
    mark, samples = simulation.mark(), [simulation.open_and_failed()]
    for until_ns in _sample_times(at_ns, document.duration_ns):
        run.live(until_ns)
        samples.append(simulation.open_and_failed())
        heartbeat()
    waiting, failed = np.array(samples, np.int64).T
    return Aftermath(simulation.since(mark), waiting[1:], np.diff(failed))


def _sample_times(from_ns: int, until_ns: int) -> list[int]:
    return [from_ns + (until_ns - from_ns) * number // SAMPLES for number in range(1, SAMPLES + 1)]


def _recovery(before: Aftermath, after: Aftermath, step_ns: float) -> tuple[bool, int | None]:
    """(disturbed, recovered_ns) of an Effect. Recovery is complete when backlog and failures are within their peaks without the action."""
    baseline, peak = int(before.waiting.max()), int(after.waiting.argmax())
    ends = []
    if after.waiting[peak] > BACKLOG_FACTOR * max(baseline, 1):
        recovered = np.flatnonzero(after.waiting[peak:] <= baseline)
        ends.append(peak + int(recovered[0]) if len(recovered) else SAMPLES)
    worse = np.flatnonzero(after.failing > before.failing.max())
    if len(worse):
        ends.append(int(worse[-1]) + 1)
    if not ends:
        return False, None
    return True, None if max(ends) >= SAMPLES else round((max(ends) + 1) * step_ns)
