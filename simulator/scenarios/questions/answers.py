"""The answer to a question: a sentence, the cases that it compares, and its assumptions."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Literal, NamedTuple, TypedDict, cast

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.questions import faults
from simulator.scenarios.questions.trials import Lab, Trial, lasting_faults, load_of
from simulator.scenarios.questions.wording import listed, load_text, seconds, slo_text
from simulator.systems.architecture.config import Config

if TYPE_CHECKING:
    from simulator.systems.architecture.probe import Measurement

Tone = Literal["good", "warning", "bad"]
NOW = Phrase(N_("Now"))


class Case(TypedDict):
    """A row of the table. `trial`: the fields that make the scenario document of its run."""

    title: str
    stable: bool
    meets_slo: bool
    p99_ms: float | None
    errors: float
    cost_per_h: float
    trial: dict[str, JsonValue]


class Change(TypedDict):
    """A recommended edit: the text of its button, and the user's config with the edit."""

    title: str
    config: dict[str, JsonValue]


class Result(TypedDict):
    """An answer in a few words. Two answers agree if they have the same `kind` and about the same `value`."""

    text: str
    kind: str
    value: float


class Answer(TypedDict):
    """All texts are Phrases."""

    sentence: str
    tone: Tone
    result: Result
    cases: list[Case]
    notes: list[str]
    assumptions: list[str]
    change: Change | None


class Tested(NamedTuple):
    """A trial with its duration, and what it measured."""

    trial: Trial
    measured: Measurement

    def case(self, title: str) -> Case:
        """Its row of the table."""
        found = self.measured
        return Case(
            title=title,
            stable=found.stable,
            meets_slo=found.meets_slo,
            p99_ms=found.p99_ms,
            errors=found.errors,
            cost_per_h=found.cost_per_h,
            trial=self.trial.overrides(),
        )

    def diagnosis(self) -> list[str]:
        """The sentence about what is saturated, if anything is."""
        limiter = self.measured.limiter
        return [Phrase(limiter.template, **limiter.values)] if limiter and limiter.saturated else []


def tested(lab: Lab, trial: Trial) -> Tested:
    """Run a trial."""
    trial = lab.applicable(lab.timed(lab.scaled_out(trial)))
    return Tested(trial, lab.measure(trial))


def assumptions(lab: Lab, now: Tested, more: Sequence[str] = ()) -> list[str]:
    """The SLO, the load, the faults and the length of the runs. `now` is the unchanged situation."""
    assert now.trial.slo, "every question has an SLO"
    slo = N_("SLO: {slo}.") if lab.document.objective else N_("Assumed SLO: {slo}.")
    lasting = lasting_faults(lab.document)
    included = faults.describe(lasting)
    about_faults = [Phrase(N_("Faults throughout: {faults}."), faults=listed(included))] if included else []
    if len(lasting) < len(lab.document.actions) or cast(Config, lab.document.options).nemesis.rate_per_s:
        about_faults.append(Phrase(N_("Temporary faults are left out.")))
    return [
        Phrase(slo, slo=slo_text(now.trial.slo)),
        Phrase(N_("Load: {load}."), load=load_text(*load_of(now.trial.config, now.measured))),
        *(about_faults or [Phrase(N_("No faults from the scenario."))]),
        *more,
        Phrase(N_("One seed, {time} measured."), time=seconds(now.measured.span_s)),
    ]
