"""How much load can the system take, and what saturates first?"""

from __future__ import annotations

from math import floor, log10, sqrt
from typing import TYPE_CHECKING, NamedTuple

from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase
from simulator.studies.question import edits
from simulator.studies.question.answers import NOW, Answer, Deciding, Result, Tested, assumptions, tested, utilisations
from simulator.studies.question.trials import MAX_EVENTS, MIN_SPAN_S, Lab, Trial, is_steady, load_of
from simulator.studies.question.wording import load_text, number
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.unknown_limits import NAMES

if TYPE_CHECKING:
    from simulator.systems.architecture.probe import Limiter

PRECISION = 1.03
MIN_FACTOR, MAX_FACTOR = 0.002, 1000.0
AT_LEAST = N_("at least {load}")
FULL = 0.98
"""Above this utilisation a trial is too short to tell a stable queue from one that grows."""


class Capacity(NamedTuple):
    """The highest multiple of the load that passed, with its trial, and the trial just above it. Either trial may not exist."""

    factor: float
    passed: Tested | None
    failed: Tested | None

    @property
    def limiter(self) -> Limiter | None:
        """The resource that saturates first; None if nothing is in use."""
        return next((test.measured.limiter for test in (self.failed, self.passed) if test and test.measured.limiter), None)

    @property
    def first_to_saturate(self) -> str:
        """The name of a component, or "" if nothing is in use."""
        return self.limiter.component if self.limiter else ""


def _passes(test: Tested) -> bool:
    is_closed = load_of(test.trial.config, test.measured)[1] == "users"  # cannot be unstable
    return test.measured.meets_slo and (is_closed or max(utilisations(test.measured)) <= FULL)


def _highest_factor(lab: Lab, config: Config) -> float:
    """The multiple of the load above which a trial would take too long."""
    span_s = MIN_SPAN_S if is_steady(config) else lab.document.duration_s / 4
    is_recorded = any(clients.arrivals.law == "recorded" for clients in config.clients)
    return max(2.0, min(100.0 if is_recorded else MAX_FACTOR, MAX_EVENTS / span_s / lab.events_per_s(config)))


def find_capacity(lab: Lab, trial: Trial, now: Tested, first_step: float | None = None) -> Capacity:
    """Bisect the load. The utilisation of each passing trial suggests the next one until a trial fails.

    first_step: a small factor, if the capacity is expected near the load of `now`. Each further step is the square of the last.
    """
    step = first_step
    highest, factor, test = _highest_factor(lab, trial.config), 1.0, now
    low, high, passed, failed = 0.0, 0.0, None, None
    while True:
        if _passes(test):
            low, passed = factor, test
        else:
            high, failed = factor, test
        if (passed and failed and high / low <= PRECISION + 1e-9) or low >= highest or 0 < high <= MIN_FACTOR:
            return Capacity(low, passed, failed)
        if passed and failed:
            factor = sqrt(low * high)
        elif step:
            factor, step = min(highest, factor * step) if passed else factor / step, min(4.0, step * step)
        elif passed:
            limiter = test.measured.limiter
            factor = min(highest, factor * max(1.15, 0.85 / max(limiter.utilisation if limiter else 0.0, 0.01)))
        else:
            factor /= 2 if factor > 0.2 else 4
        test = tested(lab, trial.with_config(edits.with_load(trial.config, factor)))


def capacity_result(found: Capacity, load: float, unit: str, at_least: float = 0.0) -> Result:
    """The capacity in a few words. Its search began at `load`. It is rounded down, but not below `at_least`."""
    if found.passed is None:
        return Result(text=Phrase(N_("no load meets the SLO")), kind="none", value=0)
    most = _rounded_down(load * found.factor) if unit == "requests" else load_of(found.passed.trial.config, found.passed.measured)[0]
    most = max(most, at_least)
    amount = load_text(most, unit)
    return Result(text=amount if found.failed else Phrase(AT_LEAST, load=amount), kind="load", value=most)


def capacity(lab: Lab, trial: Trial, _name: str) -> Answer:
    """The highest load that meets the SLO."""
    now = tested(lab, trial)
    found, (load, unit) = find_capacity(lab, trial, now), load_of(trial.config, now.measured)
    result = capacity_result(found, load, unit, load if found.factor >= 1 else 0.0)
    if found.passed is None:
        return Answer(
            sentence=Phrase(N_("The system misses the SLO at any load.")),
            tone="bad",
            cases=[now.case(NOW)],
            result=result,
            change=None,
            notes=(found.failed or now).diagnosis(),
            assumptions=assumptions(lab, now),
        )
    most, name = result["value"], found.first_to_saturate
    if found.failed is None:
        sentence = N_("The system can take at least {load}, {factor}× the current load. Higher loads were not tested.")
    elif found.limiter and found.limiter.target:
        sentence = N_("The system can take about {load}, {factor}× the current load. The first to saturate is {name}.")
        name = Phrase(NAMES["pool_size"], name=name, target=found.limiter.target)
    else:
        sentence = N_("The system can take about {load}, {factor}× the current load. {name} saturates first.")
    amount = load_text(most, unit)
    cases = [now.case(NOW), *([found.passed.case(amount)] if found.passed is not now else [])]
    factor = number(most / load, 3 if 1 < most / load < 1.1 else 2)
    return Answer(
        sentence=Phrase(sentence, load=amount, factor=factor, name=name),
        tone="bad" if found.factor < 1 else "warning" if found.factor < 1.25 else "good",
        result=result,
        cases=cases,
        notes=[],
        assumptions=assumptions(lab, now),
        change=None,
        deciding=Deciding(amount, found.passed, found.factor),
    )


def _rounded_down(value: float) -> float:
    """To two significant digits, or three if the first is small."""
    step = 10.0 ** (floor(log10(max(value, 1e-9) / 3)) - 1)
    return round(floor(value / step + 1e-9) * step, 9)
