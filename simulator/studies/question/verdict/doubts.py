"""The guesses and unknown limits behind the answer to a question: whether its variants agree, and what would settle it if not."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.reports.assumptions import AMPLE_LIMITS
from simulator.reports.sentences import clause_of, joined, listed
from simulator.reports.units import number
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.studies.question import plan
from simulator.studies.question.answers import Result
from simulator.studies.question.guesses import AS_DRAWN, BETTER, KINDS, WORSE, Guess, unbounded
from simulator.studies.question.request import Question
from simulator.studies.question.trials import get_diagram
from simulator.studies.question.verdict.limits import grouped, is_unrecorded, limit_name, name_some
from simulator.systems.architecture.options.unconfirmed import list_unconfirmed
from simulator.systems.architecture.options.unknown_limits import Limit, by_option, unknown_limits

GUESSES = {
    "cores": (N_("the cores of {names}"), N_("half the cores"), N_("4× the cores")),
    "instances": (N_("the instances of {names}"), N_("half the instances"), N_("4× the instances")),
    "pool": (N_("the pool size of {names}"), N_("half the pool size"), N_("4× the pool size")),
    "work": (N_("the service time of {names}"), N_("twice the service time"), N_("half the service time")),
    "speed": (
        N_("the CPU time of {names}, which its spans show only in part"),
        N_("the longest service time"),
        N_("the shortest service time"),
    ),
    "load": (N_("the load from {names}"), N_("twice the load"), N_("half the load")),
}
"""By kind: its name, and its change in the WORSE and the BETTER variant."""
AGREEMENT = 0.1
"""Two results that differ by less than this share are the same answer. Counts must be equal."""
COUNTS = ("count", "pool_size", "connections")
OVERLOADS = ("unstable", "unprocessed")
"""The value of these, a p99, is not part of the answer."""
RECOVERY_AGREEMENT, RECOVERY_SLACK_S = 0.25, 2
"""Recovery times are noisier."""

PENDING, RANGE, UNKNOWN, MARGINAL = UNCERTAIN = ("pending", "range", "unknown", "marginal")
"""The outcomes of a report that is not certain."""
UNCHECKED = N_("The runs that check this answer are incomplete.")
"""They may never finish: a question can be cancelled, or fail."""
CANNOT_TELL = N_("Cannot tell.")
TOO_CLOSE = N_("Too close to call.")
IF_UNLIMITED = N_("unlimited threads and connections")
SETTLE_LOAD = N_("To settle it, import the traces again with their sampling rate, or enter the real load.")
WITH_MORE = N_("With 5 % more service time: {result}.")
WITH_LESS = N_("With 5 % less: {result}.")


class Doubts(NamedTuple):
    """variants: those other than the diagram itself. is_unrecorded: its limits are unknown and have no lower bounds."""

    guesses: list[Guess]
    limits: list[Limit]
    variants: list[int]
    is_unrecorded: bool
    may_be_sampled: bool = False
    """Its load is that of traces whose sampling rate is unknown. The real one may be many times what any variant tries."""
    unconfirmed: Sequence[str] = ()
    """The components that an import made up, or whose calls it did. No variant tries another structure."""

    @property
    def assumed(self) -> list[str]:
        """For a headline."""
        guessed = [Phrase(N_("guessed values"))] if unbounded(self.guesses, self.limits) else []
        return [*guessed, *([Phrase(N_("unknown limits"))] if self.limits else [])]

    @property
    def as_drawn(self) -> list[str]:
        """The same for a claim that no variant has checked."""
        guessed = [Phrase(N_("guessed values"))] if unbounded(self.guesses, self.limits) else []
        return [*guessed, *([Phrase(AMPLE_LIMITS)] if self.limits or self.is_unrecorded else [])]


def doubts_of(document: ScenarioDocument, question: Question, of_connections: bool = False) -> Doubts:
    """Those on which the answer may depend. of_connections: see plan.guesses_of."""
    guesses, limits = plan.guesses_of(document, question, of_connections), plan.limits_of(document, question, of_connections)
    variants = plan.variants(document, question, of_connections) if guesses or limits else []
    is_traced = bool(unknown_limits(get_diagram(document)) or (document.calibration and document.calibration.limits_examined))
    may_be_sampled = is_traced and any(option == "arrivals" for _name, option in guesses)
    unconfirmed = list_unconfirmed(get_diagram(document).parts, question["component"])
    return Doubts(guesses, limits, variants, is_unrecorded(document), may_be_sampled, unconfirmed)


def if_unsampled(headline: Phrase) -> Phrase:
    """The headline of a positive answer whose traces may be a sample."""
    return Phrase(N_("If the traces hold every request, then {claim}."), claim=clause_of(headline))


def if_confirmed(headline: Phrase, unconfirmed: Sequence[str]) -> Phrase:
    """The headline of any answer, as a condition if it may rest on what an import made up."""
    template = N_("If the import's assumptions about {names} hold, then {claim}.")
    return Phrase(template, names=name_some(unconfirmed), claim=clause_of(headline)) if unconfirmed else headline


def ask_to_confirm(unconfirmed: Sequence[str]) -> Phrase:
    """What would settle such an answer."""
    template = N_(
        "The import guessed calls or routes to {names}. To settle it, correct them in the diagram, "
        "then confirm each component in the inspector or empty its option assumed."
    )
    return Phrase(template, names=name_some(unconfirmed))


def agree(first: Result, second: Result) -> bool:
    """Whether both are the same answer."""
    if first["kind"] in OVERLOADS:
        return first["kind"] == second["kind"]
    larger = max(first["value"], second["value"])
    tolerance = max(RECOVERY_SLACK_S, RECOVERY_AGREEMENT * larger) if first["kind"] == "recovers" else AGREEMENT * larger
    return first["kind"] == second["kind"] and abs(first["value"] - second["value"]) <= tolerance * (first["kind"] not in COUNTS)


def all_agree(results: Mapping[int, Result]) -> bool:
    """Whether each variant agrees with the diagram."""
    return all(agree(results[AS_DRAWN], result) for result in results.values())


def range_sentence(guesses: list[Guess], results: Mapping[int, Result] | None, limits: Sequence[Limit] = ()) -> Phrase:
    """Names what is guessed or unknown, and gives the result of each variant. `results` is None while some are missing."""
    free = unbounded(guesses, limits)
    named = grouped({GUESSES[kind][0]: names for kind, names in _by_kind(free).items()}) if free else ""
    ends = joined(*(_end(guesses, limits, variant, result) for variant, result in sorted((results or {}).items()) if variant != AS_DRAWN))
    if limits:
        guessed = Phrase(N_("Guessed values: {guesses}."), guesses=named) if free else ""
        unknown = Phrase(N_("Unknown limits: {limits}."), limits=grouped(by_option(limits)))
        return Phrase("{text}", text=joined(unknown, guessed, ends))
    if results is None or len(results) == 1:
        return Phrase(N_("The answer may depend on guessed values: {guesses}."), guesses=named)
    if all_agree(results):
        return Phrase(
            N_("Guessed values: {guesses}. The variants tried give about the same answer. {variants}"), guesses=named, variants=ends
        )
    return Phrase(N_("The answer depends on guessed values: {guesses}. {variants}"), guesses=named, variants=ends)


def _by_kind(guesses: Sequence[Guess]) -> dict[str, list[str]]:
    return {KINDS[option]: [name for name, other in guesses if KINDS[other] == KINDS[option]] for _, option in guesses}


def _end(guesses: list[Guess], limits: Sequence[Limit], variant: int, result: Result) -> Phrase:
    if variant == plan.UNTHROTTLED:
        return Phrase(N_("At the lower bounds, but with no limit in front of the retries: {result}."), result=result["text"])
    changes = [Phrase(GUESSES[kind][variant]) for kind in _by_kind(unbounded(guesses, limits) if variant == WORSE else guesses)]
    bounds = [Phrase(N_("the limits at their lower bounds"))] if limits and variant == WORSE else []
    return Phrase(N_("With {change}: {result}."), change=listed([*bounds, *changes]), result=result["text"])


def what_settles(results: Mapping[int, Result], limit: Limit | None, lifted: Result | None, traces: str) -> Phrase:
    """The one setting that would settle an answer, if the run without that `limit` shows that there is one. Otherwise the measurement.

    traces: a noun phrase for those in which the limits that matter would show.
    """
    drawn = results[AS_DRAWN]
    if limit is None:
        return Phrase(N_("To settle it, enter the real limits, or import {traces}."), traces=traces)
    values = {"limit": limit_name(limit), "bound": number(limit.value), "traces": traces}
    if lifted and agree(drawn, lifted) and (limit.option == "cores" or agree(drawn, results.get(BETTER, drawn))):
        return Phrase(N_("One setting would settle it: {limit}, for which the traces give only a lower bound of {bound}."), **values)
    return Phrase(N_("To settle it, enter the real limits, starting with {limit} (at least {bound}), or import {traces}."), **values)


def limit_from(stored: Sequence[str | int]) -> Limit | None:
    """A limit as a task stored it."""
    return Limit(str(stored[0]), str(stored[1]), str(stored[2]), int(stored[3])) if stored else None
