"""What is said about one fix: why it has each change, what it costs, and what remains."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from simulator.engine.words import N_
from simulator.reports.fix.model import Change, Fix, Rejected
from simulator.reports.fix.subject_texts import CandidateTexts
from simulator.reports.fix.table import Entry, Sheet
from simulator.reports.sentences import counted, enumerated, listed
from simulator.reports.stress.measures import format_share
from simulator.reports.units import number
from simulator.scenarios.fix.evidence import ORIGINAL, Score
from simulator.scenarios.fix.loss import CHANGE_COST, measure_harm, measure_test
from simulator.scenarios.fix.menu import remove
from simulator.scenarios.fix.necessity import Need
from simulator.scenarios.fix.tasks import Candidate
from simulator.scenarios.mistake import Phrase

NOTICEABLE, MORE_ERRORS = 0.002, 1.1
"""Less extra load or fewer extra errors than this share of the requests are not mentioned, nor errors that grow by a smaller factor."""
UNCONFIRMED = N_("This fix is not confirmed: it has had only the search's own runs, and may have needless or harmful changes.")
REMAINING = (N_("It still fails {tests}."), N_("It still fails {count} tests: {tests}."))


def describe_fix(sheet: Sheet, entry: Entry) -> Fix:
    """It may be unconfirmed."""
    texts, title = entry.texts, Phrase(N_("Fix {letter}"), letter=entry.letter)
    fix = Fix(entry.key, title, texts.changes, texts.config, texts.lines, texts.warnings, texts.costs, texts.assumptions)
    if entry.needs is None:
        return replace(fix, warnings=(Phrase(UNCONFIRMED), *fix.warnings), focus=sheet.texts.tests[0].key)
    evidence = sheet.evidence
    failed = [test for test in evidence.goals if test not in sheet.list_passed(entry)]
    return replace(
        fix,
        changes=tuple(_explain(sheet, entry, change, entry.needs[change.key]) for change in texts.changes),
        warnings=(*_list_harm(sheet, entry), *_list_possible_harm(sheet, entry), *_warn_of_errors(sheet, entry), *fix.warnings),
        costs=(_summarise_harm(sheet, entry), *_list_costs(sheet, entry), *fix.costs),
        remaining=counted(len(failed), REMAINING, tests=_list_shares(sheet, entry.candidate, failed)) if failed else "",
        focus=sheet.texts.tests[find_most_improved(sheet, entry)].key,
    )


def describe_rejected(sheet: Sheet, key: str, candidate: Candidate, texts: CandidateTexts, test: int) -> Rejected:
    """test: the one in which it does harm."""
    after, before = (sheet.evidence.get("confirm", row, test) for row in (candidate, ORIGINAL))
    text = Phrase(
        N_("{changes}. This passed {count} of {all} tests in the search, but raises “{test}” from {before} to {after}."),
        changes=enumerated([change.title for change in texts.changes]),
        count=number(len(sheet.evidence.list_passed("search", candidate))),
        all=number(len(sheet.evidence.goals)),
        test=sheet.name(test),
        before=sheet.format(before),
        after=sheet.format(after),
    )
    return Rejected(key, sheet.texts.tests[test].key, text)


def find_most_improved(sheet: Sheet, entry: Entry) -> int:
    """The goal in which a confirmed fix helps most."""
    evidence = sheet.evidence

    def measure_gain(test: int) -> float:
        return measure_test(evidence, "confirm", ORIGINAL, test) - measure_test(evidence, "confirm", entry.candidate, test)

    return max(evidence.goals, key=measure_gain)


def list_worse(sheet: Sheet, entry: Entry) -> list[int]:
    """The goals and checks in which it is worse than the user's setup."""
    return [test for test in sheet.evidence.tests if sheet.is_worse(entry, test)]


def _explain(sheet: Sheet, entry: Entry, change: Change, need: Need) -> Change:
    other = remove(entry.candidate, change.key)
    if need.kind == "invalid":
        return replace(change, reason=_name_dependant(sheet, entry, change))
    if need.kind == "fails":
        forms = (N_("Without it, {tests} fails."), N_("Without it, {tests} fail."))
        return replace(change, reason=counted(len(need.tests), forms, tests=_list_shares(sheet, other, need.tests)))
    test, is_eased = need.tests[0], need.kind == "worse"
    without, rival = (sheet.format(sheet.evidence.get("confirm", row, test)) for row in (other, entry.candidate if is_eased else ORIGINAL))
    eased = N_("Without it, {without} fail or are late in “{test}” instead of {rival}.")
    harmed = N_("Without it, the other changes raise “{test}” from {rival} to {without}.")
    return replace(change, reason=Phrase(eased if is_eased else harmed, test=sheet.name(test), without=without, rival=rival))


def _name_dependant(sheet: Sheet, entry: Entry, change: Change) -> Phrase:
    items = {item["key"]: item for item in sheet.evidence.setup["menu"]}
    for other in entry.texts.changes:
        if any(items[key]["setting"] == items[change.key]["setting"] for key in items[other.key]["companions"] if key in items):
            return Phrase(N_("Without it, “{change}” has no effect."), change=other.title)
    return Phrase(N_("Another change depends on it."))


def _list_shares(sheet: Sheet, candidate: Candidate, tests: Sequence[int]) -> str:
    scores = {test: sheet.evidence.get("confirm", candidate, test) for test in tests}
    reasons = {test: sheet.name_flaw(score) or sheet.format(score) for test, score in scores.items()}
    return listed(Phrase(N_("{test} ({share})"), test=sheet.quote(test), share=reasons[test]) for test in tests)


def _list_harm(sheet: Sheet, entry: Entry) -> Iterator[str]:
    for test in list_worse(sheet, entry):
        after, before = (sheet.evidence.get("confirm", row, test) for row in (entry.candidate, ORIGINAL))
        worse = N_("Worse than your setup in “{test}”: {after} fail or are late instead of {before}.")
        missed = N_("It misses the SLO in “{test}” ({after}), which your setup meets ({before}).")
        if after.is_worse_than(before):
            yield Phrase(worse, test=sheet.name(test), after=sheet.format(after), before=sheet.format(before))
        else:
            yield Phrase(missed, test=sheet.name(test), after=sheet.name_flaw(after) or sheet.format(after), before=sheet.format(before))


def _list_possible_harm(sheet: Sheet, entry: Entry) -> Iterator[str]:
    template = N_("Perhaps worse in “{test}”: {after} fail or are late instead of {before}, but the runs vary too much to be sure.")
    for test in (test for test in sheet.evidence.tests if _may_be_worse(sheet, entry, test)):
        after, before = (sheet.format(sheet.evidence.get("confirm", row, test)) for row in (entry.candidate, ORIGINAL))
        yield Phrase(template, test=sheet.name(test), after=after, before=before)


def _may_be_worse(sheet: Sheet, entry: Entry, test: int) -> bool:
    """A collapse in one run of a few is not clearly worse, but the user should know."""
    return measure_harm(sheet.evidence, "confirm", entry.candidate, test) > CHANGE_COST and not sheet.is_worse(entry, test)


def _summarise_harm(sheet: Sheet, entry: Entry) -> Phrase:
    if worse := list_worse(sheet, entry):
        return Phrase(N_("It is worse than your setup in {tests}."), tests=listed(map(sheet.quote, worse)))
    template = N_("Counting failed and late requests together, no test is clearly worse, nor is any of {count} further checks.")
    return Phrase(template, count=number(len(sheet.evidence.checks)))


def _list_costs(sheet: Sheet, entry: Entry) -> Iterator[str]:
    """What the table does not show: more servers, errors in place of late responses, and more calls to the servers."""
    if entry.texts.added:
        yield Phrase(N_("It needs {added}."), added=entry.texts.added)
    if rises := _find_error_rises(sheet, entry):
        yield Phrase(N_("It turns late responses into errors in {tests}."), tests=listed(map(sheet.quote, rises)))
    evidence = sheet.evidence
    pairs = {test: [evidence.get("confirm", row, test) for row in (ORIGINAL, entry.candidate)] for test in evidence.tests}
    extra, test = max((_count_repeats(after) - _count_repeats(before), test) for test, (before, after) in pairs.items())
    if extra > NOTICEABLE:
        template = N_("Repeated requests add up to {share} to the calls to the servers, in “{test}”.")
        yield Phrase(template, share=format_share(extra), test=sheet.name(test))


def _count_repeats(score: Score) -> float:
    """For each request. Requests that reach no server lower the attempts, and serving them again is no repetition."""
    return max(0.0, score.measured["attempts"] - 1)


def _warn_of_errors(sheet: Sheet, entry: Entry) -> Iterator[str]:
    items = [
        Phrase(N_("from {before} to {after} in “{test}”"), test=sheet.name(test), before=format_share(before), after=format_share(after))
        for test, (before, after) in _find_error_rises(sheet, entry).items()
    ]
    if items:
        yield Phrase(N_("Errors take the place of late responses. They rise {items}."), items=listed(items))


def _find_error_rises(sheet: Sheet, entry: Entry) -> dict[int, tuple[float, float]]:
    """By test, the error rates before and after. A cell does not show that a limit or a timeout turns late responses into errors."""
    rises = {}
    for test in sheet.evidence.tests:
        before, after = (sheet.evidence.get("confirm", row, test).error_share for row in (ORIGINAL, entry.candidate))
        if after > MORE_ERRORS * before + NOTICEABLE and not (sheet.is_worse(entry, test) or _may_be_worse(sheet, entry, test)):
            rises[test] = before, after
    return rises
