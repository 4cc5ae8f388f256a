"""What a stress test and a search say about guessed numbers: their values, and the fact that would settle the undecided cells."""

from collections import Counter
from collections.abc import Mapping, Sequence

from simulator.engine.words import N_
from simulator.reports.sentences import counted, joined, listed, quoted
from simulator.reports.units import duration, number
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.proxy_origin import FACT_FLAGS, Fact
from simulator.studies.stress.guess_records import Flip, Guesses
from simulator.studies.stress.verdict.measures import format_share
from simulator.studies.stress.verdict.model import Input, MissingFact, StressTest

NAMES: dict[Fact, str] = {
    "rate_per_s": N_("the request rate"),
    "service_ms": N_("the service time"),
    "workers": N_("the number of workers per server"),
}
WORKERS = (N_("{count} worker per server"), N_("{count} workers per server"))
UNDECIDED = (N_("{tests} is undecided."), N_("{tests} are undecided."))
WITH_UNDECIDED = (N_("{claim}; one more test is undecided"), N_("{claim}; {count} more tests are undecided"))
DEPENDS = N_("Passing depends on {fact}, which is a guess: state it with {flag}.")
DEPENDS_MOST = N_("Passing depends on guesses, most of all on {fact}: state it with {flag}.")
ALL_UNDECIDED = N_("there is no verdict, because every test depends on a guess")


def describe_inputs(guesses: Guesses | None) -> tuple[Input, ...]:
    """In the order of their flags."""
    return tuple(_describe_input(guesses, fact) for fact in FACT_FLAGS if fact in guesses["facts"]) if guesses else ()


def find_missing_fact(flips: Mapping[int, Sequence[Flip]], tests: Sequence[StressTest]) -> MissingFact | None:
    """The guess on which most undecided tests depend. flips: by the index of each such test."""
    counts = Counter(fact for found in flips.values() for fact in {flip["fact"] for flip in found})
    if not counts:
        return None
    fact = max(FACT_FLAGS, key=counts.__getitem__)
    names = counted(len(flips), UNDECIDED, tests=listed(quoted(tests[test].title) for test in flips))
    advice = Phrase(DEPENDS if len(counts) == 1 else DEPENDS_MOST, fact=Phrase(NAMES[fact]), flag=FACT_FLAGS[fact])
    return MissingFact(fact, FACT_FLAGS[fact], tuple(tests[test].key for test in flips), joined(names, advice))


def explain_flips(flips: Sequence[Flip], passes: bool) -> Phrase:
    """A sentence for the cell of the user's setup. passes: its verdict with the guesses as they are."""
    cases = listed(
        Phrase(N_("{test} ({share})"), test=format_fact(flip["fact"], flip["value"]), share=format_share(flip["share"])) for flip in flips
    )
    if passes:
        return Phrase(N_("Your setup passes with the guessed numbers, but fails with {cases}."), cases=cases)
    return Phrase(N_("Your setup fails with the guessed numbers, but passes with {cases}."), cases=cases)


def add_undecided(claims: Sequence[str], count: int) -> list[str]:
    """Clauses for a headline that counts only the decided tests, the fullest first."""
    return [*(counted(count, WITH_UNDECIDED, claim=claim) for claim in claims if count), *claims]


def format_fact(fact: Fact, value: float) -> Phrase:
    """With its unit."""
    if fact == "rate_per_s":
        return Phrase(N_("{rate} requests/s"), rate=number(value))
    if fact == "service_ms":
        return Phrase(N_("{time} per request"), time=duration(value))
    return counted(value, WORKERS)


def _describe_input(guesses: Guesses, fact: Fact) -> Input:
    value = guesses["facts"][fact]
    values = [value, *(extreme["value"] for extreme in guesses["extremes"] if extreme["fact"] == fact)]
    low, high, text = min(values), max(values), format_fact(fact, value)
    if low < high:
        ends = {name: duration(end) if fact == "service_ms" else number(end) for name, end in (("low", low), ("high", high))}
        text = Phrase(N_("{value} (a guess, tested from {low} to {high})"), value=text, **ends)
    return Input(fact, FACT_FLAGS[fact], value, low, high, low < high, text)
