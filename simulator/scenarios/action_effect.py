"""Measures the effect of an action by running the scenario with and without it and comparing the time after the action."""

from collections.abc import Callable, Generator, Iterable, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import TYPE_CHECKING, NamedTuple, TypedDict

from simulator.engine.action import Action
from simulator.engine.measure import Measure, compared
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.play import Playing, prepare

if TYPE_CHECKING:  # loads NumPy
    from simulator.scenarios.recordings.recording import Recording

SAMPLES = 400
"""Samples taken of each run after the action, to find the recovery time."""

SAMPLES_PER_STEP = 4
"""Nothing is measured before the action. A run stops there only for the heartbeat, after this many of its own samples."""

TAIL = SAMPLES // 10
"""A recovery counts only if it holds for this many samples at the end of the run."""

READINGS_AT_ONCE = TAIL // 4
"""A run may take this many samples in one step. It divides TAIL, so the run is never ahead at a checkpoint."""

BACKLOG_FACTOR = 2.0
"""The action counts as a disturbance if it multiplies the peak backlog by more than this."""

MIN_SUCCESSES = 5
"""If fewer requests succeed in the tail without the action, it can be random that none does with it."""

MIN_RISE = 20
"""A queue that rises by less does not count as growing."""

QUEUES = ("operations.open", "metrics.lag", "metrics.queued")
"""The queues of systems that have no stability check: operations in progress, consumer lag, and spooled messages."""

SUCCESSES, FAILURES = ("ok", "operations.ok"), ("failed", "operations.fail")
MAX_BASELINE_ERRORS = 0.01


class Aftermath(NamedTuple):
    """Measurements of the time after the action.

    facts: metrics, named as in a summary. waiting: the requests in flight at each sample. failing: failures since the previous sample.
    growing: whether a queue keeps growing to the end. late_successes: the requests that succeed in the tail.
    """

    facts: dict[str, object]
    waiting: Sequence[int]
    failing: Sequence[int]
    growing: bool = False
    late_successes: float = 0


class Recovery(TypedDict):
    """Whether and when a run returns to the baseline, the run without the action. `before` is the baseline, `after` the run itself.

    disturbed: whether the action raised the backlog or the failures, stopped all successes or made a queue grow. recovered_ns: how long
    after the action that ended; None if it did not, or if a queue keeps growing. peaks: the most requests in flight in the baseline,
    and after the recovery; None without one, or if `recovered_ns` does not show that the system works again.
    """

    disturbed: bool
    recovered_ns: int | None
    growing: dict[str, bool]
    peaks: dict[str, int] | None


class Effect(Recovery):
    """The metrics of the time after an action, without it (`before`) and with it (`after`)."""

    from_ns: int
    before: dict[str, object]
    after: dict[str, object]


def stored_recovery(effect: Effect) -> Recovery:
    """The recovery of a stored effect. Earlier releases stored no `growing` or `peaks`, and a recovery time even for a growing queue."""
    growing = effect.get("growing") or {"before": effect["before"].get("stable") is False, "after": effect["after"].get("stable") is False}
    recovered_ns = None if growing["after"] else effect["recovered_ns"]
    return {"disturbed": effect["disturbed"], "recovered_ns": recovered_ns, "growing": growing, "peaks": effect.get("peaks")}


def measure_effect(
    document: ScenarioDocument,
    seed: int,
    journal: Sequence[Action],
    inputs: Mapping[str, "Recording"],
    heartbeat: Callable[[], None] = lambda: None,
) -> Effect | None:
    """The effect of the last action in `journal`, or None if the system cannot measure it. `heartbeat` is called periodically."""
    steps = effect_steps(document, seed, journal, inputs)
    while True:
        try:
            next(steps)
        except StopIteration as finished:
            effect: Effect | None = finished.value
            return effect
        heartbeat()


def effect_steps(
    document: ScenarioDocument, seed: int, journal: Sequence[Action], inputs: Mapping[str, "Recording"]
) -> Generator[None, None, Effect | None]:
    """Like `measure_effect`, but yields after each sample, so that a single thread can do other work in between."""
    at_ns = journal[-1].at_ns
    bare = document.model_copy(update={"warm_up_s": 0, "objective": None})
    before = yield from _measure(bare, seed, journal[:-1], inputs, at_ns)
    after = yield from _measure(bare, seed, journal, inputs, at_ns)
    if before is None or after is None:
        return None
    recovery = _recovery(before, after, (document.duration_ns - at_ns) / SAMPLES)
    if not _is_healthy_load(before.facts):
        recovery["peaks"] = None
    if before.late_successes == 0 < after.late_successes:  # the action was the repair
        recovery["disturbed"] = False
    return {"from_ns": at_ns, "before": before.facts, "after": after.facts, **recovery}


def _is_healthy_load(facts: dict[str, object]) -> bool:
    """A return to the baseline is no recovery if that fails too. A protocol's few clients wait unseen, because they send no more."""
    failed, succeeded = (sum(_values(keys, facts).values()) for keys in (FAILURES, SUCCESSES))
    return "stable" in facts and failed <= MAX_BASELINE_ERRORS * succeeded


def _measure(
    document: ScenarioDocument,
    seed: int,
    journal: Iterable[Action],
    inputs: Mapping[str, "Recording"],
    at_ns: int,
) -> Generator[None, None, Aftermath | None]:
    run = prepare(document, seed, journal, inputs, keep=False)
    simulation = run.measuring
    if simulation is None:
        return None
    start = simulation.mark()
    step_ns = SAMPLES_PER_STEP * run.plan.sample_ns
    for _reading in _readings(run, [*range(step_ns, at_ns, step_ns), at_ns]):
        yield
    mark, samples = simulation.mark(), [simulation.open_and_failed()]
    tail, checkpoints = mark, []
    first_checkpoint = SAMPLES if simulation.checks_stability else SAMPLES // 2
    for number, reading in enumerate(_readings(run, _sample_times(at_ns, document.duration_ns)), 1):
        samples.append(reading)
        if number >= first_checkpoint and number % TAIL == 0:
            checkpoints.append(simulation.since(mark))
        if number == SAMPLES - TAIL:
            tail = simulation.mark()
        yield
    waiting, failed = zip(*samples, strict=True)
    facts = checkpoints[-1]
    # The time after a late action is too short for the stability check, so its verdict on the whole run counts too.
    growing = not (facts["stable"] and simulation.since(start)["stable"]) if simulation.checks_stability else _rises(checkpoints)
    failing = [later - earlier for earlier, later in pairwise(failed)]
    return Aftermath(facts, waiting[1:], failing, growing, sum(_values(SUCCESSES, simulation.since(tail)).values()))


def _readings(run: Playing, times: Sequence[int]) -> Iterator[tuple[int, int]]:
    for first in range(0, len(times), READINGS_AT_ONCE):
        yield from run.readings(times[first : first + READINGS_AT_ONCE])


def _values(keys: Sequence[str], facts: dict[str, object]) -> dict[str, float]:
    return {row["key"]: row["after"] or 0 for row in compared(tuple(map(Measure, keys)), None, facts) if row["key"] in keys}


def _rises(checkpoints: Sequence[dict[str, object]]) -> bool:
    """Whether one of the QUEUES is longer at each checkpoint than at the one before."""
    lengths = [_values(QUEUES, facts) for facts in checkpoints]
    steps = [[later.get(key, 0) - earlier.get(key, 0) for earlier, later in pairwise(lengths)] for key in lengths[-1]]
    return any(min(step) > 0 and sum(step) >= MIN_RISE for step in steps)


def _sample_times(from_ns: int, until_ns: int) -> list[int]:
    return [from_ns + (until_ns - from_ns) * number // SAMPLES for number in range(1, SAMPLES + 1)]


def _recovery(before: Aftermath, after: Aftermath, step_ns: float) -> Recovery:
    """A backlog ends when it is back at the baseline's peak, and failures end with the last sample above theirs."""
    baseline, usual_failures = max(before.waiting), max(before.failing)
    ends = [sample + 1 for sample, failures in enumerate(after.failing) if failures > usual_failures]
    high = [sample for sample, waiting in enumerate(after.waiting) if waiting > BACKLOG_FACTOR * max(baseline, 1)]
    if high:
        ends.append(next((sample for sample in range(high[-1], SAMPLES) if after.waiting[sample] <= baseline), SAMPLES))
    if (after.growing and not before.growing) or (after.late_successes == 0 and before.late_successes >= MIN_SUCCESSES):
        ends.append(SAMPLES)
    end = max(ends, default=SAMPLES)
    has_recovered = end <= SAMPLES - TAIL and not after.growing
    return {
        "disturbed": bool(ends),
        "recovered_ns": round((end + 1) * step_ns) if has_recovered else None,
        "growing": {"before": before.growing, "after": after.growing},
        "peaks": {"before": baseline, "after": max(after.waiting[end:])} if has_recovered else None,
    }
