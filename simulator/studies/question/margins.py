"""How an answer near saturation changes if all service times are 5 % longer or shorter. Traces rarely give them more precisely."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase
from simulator.studies.question import edits
from simulator.studies.question.answers import Deciding, Margins, Result, tested, utilisations
from simulator.studies.question.capacity import PRECISION, capacity_result, find_capacity
from simulator.studies.question.trials import Lab, Trial, load_of
from simulator.studies.question.wording import latency, percent
from simulator.systems.architecture.findings import MARGIN, NEARLY_FULL

if TYPE_CHECKING:
    from simulator.systems.architecture.probe import Measurement

FACTORS = (1 + MARGIN, 1 - MARGIN)


def with_service_times(trial: Trial, factor: float) -> Trial:
    """`trial` in which the work and pauses of all components take `factor` times as long."""
    config, faults = trial.config, trial.actions
    for part in trial.config.parts:
        if part.kind != "clients":
            config, faults = edits.slowed(config, faults, part.name, factor)
    return replace(trial, config=config, actions=faults)


def margins(lab: Lab, deciding: Deciding) -> Margins | None:
    """None unless something is nearly full in the case that decides."""
    measured = deciding.test.measured
    if max([*utilisations(measured), measured.limiter.utilisation if measured.limiter else 0.0]) <= NEARLY_FULL:
        return None
    if deciding.load_factor is None:
        slower, faster = (_result(tested(lab, with_service_times(deciding.test.trial, factor)).measured) for factor in FACTORS)
        return Margins(case=deciding.title, slower=slower, faster=faster, flips=measured.meets_slo and slower["kind"] != "met")
    (slower, share), (faster, _share) = (_capacity(lab, deciding.test.trial, factor) for factor in FACTORS)
    return Margins(case=deciding.title, slower=slower, faster=faster, flips=deciding.load_factor >= 1 > deciding.load_factor * share)


def _result(measured: Measurement) -> Result:
    if not measured.stable:
        return Result(text=Phrase(N_("overloaded")), kind="unstable", value=0)
    template = N_("p99 {p99}, {errors} % errors, SLO met") if measured.meets_slo else N_("p99 {p99}, {errors} % errors, SLO missed")
    text = Phrase(template, p99=latency(measured.p99_ms), errors=percent(measured.errors))
    return Result(text=text, kind="met" if measured.meets_slo else "missed", value=measured.p99_ms or 0.0)


def _capacity(lab: Lab, highest: Trial, factor: float) -> tuple[Result, float]:
    """(the capacity with other service times, its share of the load of `highest`). The search starts where it is expected."""
    trial = with_service_times(Trial(edits.with_load(highest.config, 1 / factor), highest.actions, highest.seed, highest.slo), factor)
    first = tested(lab, trial)
    found = find_capacity(lab, trial, first, first_step=PRECISION)
    return capacity_result(found, *load_of(trial.config, first.measured)), found.factor / factor
