"""The stored answer to a question: a sentence, the cases that it compares, and how. Its report adds the faults and guesses."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Literal, NamedTuple, NotRequired, TypedDict

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase
from simulator.studies.question.trials import Lab, Overrides, Trial, load_of
from simulator.studies.question.wording import load_text, number, slo_text

if TYPE_CHECKING:
    from simulator.systems.architecture.probe import Measurement

Tone = Literal["good", "warning", "bad"]
NOW = Phrase(N_("Now"))


class ShownCase(TypedDict):
    """One run that an answer compares."""

    title: str
    stable: bool
    meets_slo: bool
    p99_ms: float | None
    errors: float
    cost_per_h: float


class Case(ShownCase):
    """A row of the table. `trial`: the fields that make the scenario document of its run."""

    trial: Overrides


class Change(TypedDict):
    """A recommended edit: the text of its button, and the user's config with the edit."""

    title: str
    config: dict[str, JsonValue]


class Result(TypedDict):
    """An answer in a few words. Two answers agree if they have the same `kind` and about the same `value`."""

    text: str
    kind: str
    value: float


class Margins(TypedDict):
    """The results of a case with 5 % more and less service time. flips: it meets the SLO, but not with more."""

    case: str
    slower: Result
    faster: Result
    flips: bool


class Lifted(TypedDict):
    """The result of the worse variant without the unknown limit that holds it back. limit: the fields of a Limit."""

    limit: list[str | int]
    result: Result


class Answer(TypedDict):
    """The report tells its sentences apart by their templates, so they are stored as Phrases.

    `deciding` is not stored: tasks.py replaces it with `margins` or `lifted`, if they apply.
    sizes_connections: present if a sizing is about the connections to its component.
    """

    sentence: Phrase
    tone: Tone
    result: Result
    cases: list[Case]
    notes: list[Phrase]
    assumptions: list[Phrase]
    change: Change | None
    deciding: NotRequired[Deciding]
    margins: NotRequired[Margins]
    lifted: NotRequired[Lifted]
    sizes_connections: NotRequired[bool]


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

    def diagnosis(self) -> list[Phrase]:
        """The sentence about what is saturated, if anything is."""
        limiter = self.measured.limiter
        return [Phrase(limiter.template, **limiter.values)] if limiter and limiter.saturated else []


class Deciding(NamedTuple):
    """The case on which an answer rests. load_factor: its load as a multiple of the diagram's, if the answer is a capacity."""

    title: str
    test: Tested
    load_factor: float | None = None


def utilisations(measured: Measurement) -> list[float]:
    """Of all cores, concurrency limits, threads and connection pools."""
    threads = [usage.pool.utilisation for usage in measured.usage.values() if usage.kind == "service"]
    return [*(usage.utilisation for usage in measured.usage.values()), *threads, *(pool.utilisation for pool in measured.pools.values())]


def tested(lab: Lab, trial: Trial) -> Tested:
    """Run a trial."""
    trial = lab.applicable(lab.timed(lab.scaled_out(trial)))
    return Tested(trial, lab.measure(trial))


def assumptions(lab: Lab, now: Tested, more: Sequence[Phrase] = ()) -> list[Phrase]:
    """The SLO, the load and the length of the runs. `now` is the unchanged situation."""
    assert now.trial.slo, "every question has an SLO"
    slo = N_("SLO: {slo}.") if lab.document.objective else N_("Assumed SLO: {slo}.")
    return [
        Phrase(slo, slo=slo_text(now.trial.slo)),
        Phrase(N_("Load: {load}."), load=load_text(*load_of(now.trial.config, now.measured))),
        *more,
        Phrase(N_("One seed, {time} measured."), time=f"{number(now.measured.span_s)} s"),
    ]
