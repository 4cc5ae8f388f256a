"""The verdict of a question other than recovery, from its answer and those of its variants: certain, a range, or cannot tell."""

from collections.abc import Iterator, Mapping
from typing import NamedTuple, cast

from simulator.engine.words import N_
from simulator.reports.model import Severity
from simulator.reports.sentences import clause_of, joined, listed, quoted
from simulator.scenarios.mistake import Phrase
from simulator.studies.question import sizing, what_if
from simulator.studies.question.answers import Answer, Case, Result
from simulator.studies.question.capacity import AT_LEAST
from simulator.studies.question.guesses import AS_DRAWN, WORSE
from simulator.studies.question.request import Question
from simulator.studies.question.verdict import doubts as doubt
from simulator.studies.question.verdict.doubts import Doubts
from simulator.studies.question.verdict.limits import limit_name
from simulator.studies.question.wording import latency, load_text, number, significant
from simulator.systems.architecture.config import Config

SEVERITIES = {"good": Severity.OK, "warning": Severity.WARNING, "bad": Severity.FAILURE}
CONDITIONS = {"slower": N_("if {name} is 2× slower, {claim}"), "down": N_("if {name} is down, {claim}")}
WORST_LAST = ("met", "late", "unprocessed", "failing", "unstable")
REASSURING = (what_if.ONE_DOWN[True], sizing.REPLICAS_WORK, sizing.LIMIT_WORKS)
"""Notes that are kept only if every variant has them."""
NEXT_LOAD = 1.2
"""Traces are advised at this multiple of the highest load that is known to work."""

Answers = Mapping[int, Answer]
"""By variant."""


class Conclusion(NamedTuple):
    """The headline is `opening`, `claim` under the assumptions, and `closing`. assumed: those that come from the doubts."""

    outcome: str
    severity: Severity
    claim: str
    result: Result
    assumed: tuple[str, ...] = ()
    opening: str = ""
    closing: str = ""
    needs_all_traces: bool = False

    @property
    def is_certain(self) -> bool:
        """Whether the diagram's own answer stands."""
        return self.outcome not in (doubt.PENDING, doubt.RANGE, doubt.UNKNOWN, doubt.MARGINAL)


def conclusion(question: Question, doubts: Doubts, answers: Answers) -> Conclusion:
    """A positive answer stands only if its load is known, all variants agree with it, and it holds with 5 % more service time.

    No answer stands on calls that an import made up.
    """
    found = _at_drawn_load(question, doubts, answers)
    needs_all_traces = doubts.may_be_sampled and not _is_negative(answers[AS_DRAWN])
    if not (doubts.unconfirmed or needs_all_traces) or found.outcome in (doubt.PENDING, doubt.UNKNOWN):
        return found
    unknown = _undecided(doubt.UNKNOWN, found.claim, found.result["value"], Phrase(doubt.CANNOT_TELL))
    return unknown._replace(assumed=found.assumed, closing=found.closing, needs_all_traces=needs_all_traces)


def _at_drawn_load(question: Question, doubts: Doubts, answers: Answers) -> Conclusion:
    answer, results = answers[AS_DRAWN], _results(answers)
    claim, result = clause_of(answer["sentence"]), answer["result"]
    if len(answers) <= len(doubts.variants):
        pending = _undecided(doubt.PENDING, claim, result["value"], Phrase(doubt.CANNOT_TELL))
        return pending._replace(assumed=tuple(doubts.as_drawn), closing=Phrase(doubt.UNCHECKED))
    if doubts.is_unrecorded and not _is_negative(answer):
        return _undecided(doubt.UNKNOWN, claim, result["value"], Phrase(doubt.CANNOT_TELL))._replace(assumed=(Phrase(doubt.IF_UNLIMITED),))
    if not doubt.all_agree(results) and any(other["kind"] != "none" for other in results.values()):
        return _range(question, answers)
    certain = Conclusion(result["kind"], SEVERITIES[answer["tone"]], claim, result, tuple(doubts.assumed))
    if result["kind"] == "load" and len(first := _first_to_saturate(answers)) > 1:
        claim = Phrase(N_("the system can take about {load}"), load=result["text"])
        certain = certain._replace(claim=claim, closing=Phrase(N_("Cannot tell what saturates first: {names}."), names=_either(first)))
    margins = answer.get("margins")
    if margins and margins["flips"] and (answer["tone"] == "good" or result["kind"] == "load"):
        closing = joined(certain.closing, Phrase(doubt.WITH_MORE, result=margins["slower"]["text"]))
        return certain._replace(outcome=doubt.MARGINAL, severity=Severity.WARNING, opening=Phrase(doubt.TOO_CLOSE), closing=closing)
    return certain


def _results(answers: Answers) -> dict[int, Result]:
    return {variant: answer["result"] for variant, answer in answers.items()}


def _is_negative(answer: Answer) -> bool:
    return answer["tone"] == "bad" or answer["result"]["kind"] == "late"


def _undecided(outcome: str, claim: str, value: float, opening: str = "") -> Conclusion:
    text = claim if outcome == doubt.RANGE else Phrase(N_("cannot tell"))
    return Conclusion(outcome, Severity.UNDECIDED, claim, Result(text=text, kind=outcome, value=value), opening=opening)


def _range(question: Question, answers: Answers) -> Conclusion:
    """Its value is the most cautious one. If every variant is bad news, so is the range."""
    results = [*_results(answers).values()]
    if question["key"] in CONDITIONS:
        found = _what_if_range(question, results)
    elif question["key"] == "capacity":
        found = _capacity_range(results)
    else:
        found = _size_range(answers[AS_DRAWN]["sentence"].values.get("name", question["component"]), results)
    is_negative = all(map(_is_negative, answers.values()))
    return found._replace(severity=SEVERITIES[answers[AS_DRAWN]["tone"]]) if is_negative else found


def _what_if_range(question: Question, results: list[Result]) -> Conclusion:
    best, *_others, worst = sorted(results, key=lambda result: (WORST_LAST.index(result["kind"]), result["value"]))
    is_mixed = best["kind"] == "met" != worst["kind"]
    if worst["kind"] == "met":
        template = N_("p99 is between {low} and {high}, and no variant tried misses the SLO")
    elif is_mixed:
        template = N_("the SLO may be met ({best}) or missed ({worst})")
    else:
        template = N_("the SLO is missed, with results from {best} to {worst}")
    claim = Phrase(template, best=best["text"], worst=worst["text"], low=latency(best["value"]), high=latency(worst["value"]))
    claim = Phrase(CONDITIONS[question["key"]], name=question["component"], claim=claim)
    if is_mixed:
        return _undecided(doubt.UNKNOWN, claim, worst["value"], Phrase(doubt.CANNOT_TELL))
    return _undecided(doubt.RANGE, claim, worst["value"])


def _capacity_range(results: list[Result]) -> Conclusion:
    low, *_others, high = sorted(results, key=lambda result: result["value"])
    if top := _read_lower_bound(high):
        template = N_("the system can take between {low} and {high} or more")
    else:
        template, top = N_("the system can take between {low} and {high}"), high["text"]
    return _undecided(doubt.RANGE, Phrase(template, low=number(low["value"], 4), high=top), low["value"])


def _read_lower_bound(capacity: Result) -> str | None:
    """The highest load that was tried, in words, if nothing saturated at it. None if the capacity was found."""
    text = cast(Phrase, capacity["text"])
    return text.values["load"] if text.template == AT_LEAST else None


def _size_range(name: str, results: list[Result]) -> Conclusion:
    low, *_others, high = sorted(results, key=lambda result: (result["kind"] == "none", result["value"]))
    if len({result["kind"] for result in results}) > 1:
        texts = {str(result["text"]): quoted(result["text"]) for result in results}
        claim = Phrase(N_("the variants tried give different answers for {name}: {answers}"), name=name, answers=listed(texts.values()))
        return _undecided(doubt.UNKNOWN, claim, high["value"], Phrase(doubt.CANNOT_TELL))
    least = number(low["value"], 6) if cast(Phrase, high["text"]).template.startswith("{count}") else low["text"]
    return _undecided(
        doubt.RANGE, Phrase(N_("{name} needs between {low} and {high}"), name=name, low=least, high=high["text"]), high["value"]
    )


def _first_to_saturate(answers: Answers) -> list[str]:
    saturated = [answer for _variant, answer in sorted(answers.items()) if _read_lower_bound(answer["result"]) is None]
    names = dict.fromkeys(answer["sentence"].values["name"] for answer in saturated)
    return sorted(names, key=lambda name: isinstance(name, Phrase))  # pools last: "the pool from a to b or c" is ambiguous


def _either(names: list[str]) -> str:
    first, *others = names
    return Phrase(N_("{first} or {second}"), first=first, second=_either(others)) if others else first


def settling_note(question: Question, config: Config, doubts: Doubts, answers: Answers, found: Conclusion) -> Phrase | None:
    """What would settle an answer, or a part of it, that an unknown load or the unknown limits leave open."""
    if doubts.unconfirmed and found.outcome != doubt.PENDING:
        return doubt.ask_to_confirm(doubts.unconfirmed)
    is_reassuring = any(note.template == what_if.ONE_DOWN[True] for note in answers[AS_DRAWN]["notes"])
    if doubts.may_be_sampled and found.outcome != doubt.PENDING and (found.outcome == doubt.UNKNOWN or is_reassuring):
        return Phrase(doubt.SETTLE_LOAD)
    is_missed = question["key"] in CONDITIONS and all(map(_is_negative, answers.values()))
    is_open = not is_missed and (found.outcome in (doubt.RANGE, doubt.UNKNOWN) or (found.is_certain and bool(found.closing)))
    if is_open and found.outcome != doubt.PENDING and (names := _with_guessed_speed(question, doubts, answers)):
        return _speed_note(names, answers)
    if not (doubts.limits and WORSE in answers and found.outcome != doubt.PENDING and (is_open or _one_down_differs(answers))):
        return None
    drawn, lifted = answers[AS_DRAWN], answers[WORSE].get("lifted")
    differs = not doubt.agree(drawn["result"], answers[WORSE]["result"])  # otherwise the run without the limit proves nothing
    limit = doubt.limit_from(lifted["limit"]) if lifted and (differs or _one_down_differs(answers)) else None
    traces = _traces(question, config, answers)
    return doubt.what_settles(_results(answers), limit, lifted["result"] if lifted and differs else None, traces)


def _with_guessed_speed(question: Question, doubts: Doubts, answers: Answers) -> list[str]:
    """The services whose CPU time keeps the answer open, whatever else becomes known."""
    deciding = _first_to_saturate(answers) if question["key"] == "capacity" else [question["component"]]
    return [name for name, option in doubts.guesses if option == "speed" and name in deciding]


def _speed_note(names: list[str], answers: Answers) -> Phrase:
    """An unknown limit is worth entering only if the worse variant is clearly better without it."""
    note = Phrase(N_("Traces do not show all of the CPU time of {names}, so only a load test can settle it."), names=listed(names))
    lifted = answers[WORSE].get("lifted") if WORSE in answers else None
    limit = doubt.limit_from(lifted["limit"]) if lifted and not doubt.agree(lifted["result"], answers[WORSE]["result"]) else None
    if limit is None:
        return note
    advice = Phrase(N_("To narrow it, enter {limit} (at least {bound})."), limit=limit_name(limit), bound=f"{limit.value:,}")
    return Phrase("{text}", text=joined(advice, note))


def _traces(question: Question, config: Config, answers: Answers) -> Phrase:
    """Twice the load keeps as many calls in progress as twice the service time does (Little's law)."""
    if question["key"] == "down":
        return Phrase(N_("traces recorded during such an outage"))
    rate = sum(getattr(clients.arrivals, "rate_per_s", 0.0) for clients in config.clients if not clients.hostile)
    if not rate:
        return Phrase(N_("traces recorded at a higher load"))
    if question["key"] == "capacity":
        rate = NEXT_LOAD * max(rate, min(answer["result"]["value"] for answer in answers.values()))
    elif question["key"] == "slower":
        rate *= 2
    template = N_("traces recorded at about {load}") if question["key"] == "capacity" else N_("traces recorded at {load} or more")
    return Phrase(template, load=load_text(significant(rate, 2), "requests"))


def _one_down_differs(answers: Answers) -> bool:
    templates = {note.template for answer in answers.values() for note in answer["notes"]}
    return templates >= {*what_if.ONE_DOWN.values()}


def notes(doubts: Doubts, answers: Answers, found: Conclusion) -> Iterator[str]:
    """The notes of the diagram's own answer that its variants bear out, and its margins."""
    answer, margins = answers[AS_DRAWN], answers[AS_DRAWN].get("margins")
    if found.outcome == doubt.PENDING:
        return
    if found.outcome == doubt.RANGE and answer["result"]["kind"] == "load":
        yield from _capacity_notes(doubts, answers)
    is_unchecked = doubts.is_unrecorded or doubts.may_be_sampled or bool(doubts.unconfirmed)
    for note in answer["notes"]:
        template = note.template
        is_open = template in REASSURING and (is_unchecked or any(note not in other["notes"] for other in answers.values()))
        if template in what_if.ONE_DOWN.values() and (is_open or _one_down_differs(answers) or (margins and margins["flips"])):
            yield Phrase(N_("Cannot tell whether the SLO is met with one of its instances down."))
        elif not is_open:
            yield note
    if margins and found.outcome not in (doubt.RANGE, doubt.UNKNOWN):
        yield joined(
            Phrase(N_("The case “{case}” is above 80 % utilisation."), case=margins["case"]),
            Phrase(doubt.WITH_MORE, result=margins["slower"]["text"]),
            Phrase(doubt.WITH_LESS, result=margins["faster"]["text"]),
        )


def _capacity_notes(doubts: Doubts, answers: Answers) -> Iterator[str]:
    """What a range leaves out. With ample cores in place of unknown ones, the diagram's own figure is no estimate."""
    first = _first_to_saturate(answers)
    if not any(limit.option == "cores" and limit.name in first for limit in doubts.limits):
        yield Phrase(N_("The diagram as drawn takes {load}."), load=answers[AS_DRAWN]["result"]["text"])
    if len(first) > 1:
        yield Phrase(N_("Cannot tell what saturates first: {names}."), names=_either(first))
    elif first:
        yield Phrase(N_("The first to saturate is {name}."), name=first[0])


def cases(question: Question, doubts: Doubts, answers: Answers) -> list[Case]:
    """The diagram's own, and the one that shows what the lower bounds change."""
    if not doubts.limits or WORSE not in answers:
        return answers[AS_DRAWN]["cases"]
    worse = answers[WORSE]["cases"]
    case = worse[0 if question["key"] == "size" else 1 if _one_down_differs(answers) else -1]
    return [*answers[AS_DRAWN]["cases"], {**case, "title": Phrase(N_("{case}, lower bounds"), case=case["title"])}]
