"""The headline of the search for a fix, the line below it, and which fix comes first."""

from collections.abc import Sequence
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.reports.sentences import counted, enumerated, joined, listed
from simulator.reports.units import number, percent
from simulator.scenarios.mistake import Phrase
from simulator.studies.fix.search.evidence import ORIGINAL
from simulator.studies.fix.verdict.fixes import find_most_improved
from simulator.studies.fix.verdict.model import ALTERNATIVE, SERVERS, SETTINGS, FixResult
from simulator.studies.fix.verdict.table import Entry, Sheet
from simulator.studies.stress.suite import NO_FAULT
from simulator.studies.stress.verdict.guesses import ALL_UNDECIDED, add_undecided

PASSES_ALL = (N_("one change passes every test"), N_("{count} changes pass every test"))
PASSES_SOME = (N_("one change passes {passed} of {all} tests"), N_("{count} changes pass {passed} of {all} tests"))
EASES = (
    N_("one change lowers “{test}” from {before} to {after}"),
    N_("{count} changes lower “{test}” from {before} to {after}"),
)
SMALLEST = (
    N_("The smallest fix found among {candidates} candidates, confirmed on {seeds} runs of each test that the search did not use."),
    N_("The smallest fixes found among {candidates} candidates, confirmed on {seeds} runs of each test that the search did not use."),
)
ONLY = N_("It was the only candidate, and is confirmed on {seeds} runs of each test that the search did not use.")
NONE_BETTER = (
    N_("The only candidate was no better than your setup, or did harm elsewhere."),
    N_("None of {candidates} candidates was better than your setup without doing harm elsewhere."),
)
OUT_OF_REACH = N_("Nothing that was found meets the SLO even without a fault, so check the SLO against your service times.")
BOTH = N_("{first}; {second}")
UNSEARCHED = (N_("{claim}; one failing test was not searched"), N_("{claim}; {count} failing tests were not searched"))
MAX_NAMED = 4


class Recommendation(NamedTuple):
    """fix: the one to show first, if there is one. reason: a sentence; empty unless there is a choice."""

    fix: Entry | None
    reason: str = ""


def recommend_fix(sheet: Sheet, fixes: Sequence[Entry]) -> Recommendation:
    """Settings are free. More servers come first only if the usual load or the user's own faults need them."""
    if len(fixes) < 2:
        return Recommendation(fixes[0] if fixes else None)
    settings, servers = fixes
    with_settings, with_servers = _list_first_passed(sheet, settings), _list_first_passed(sheet, servers)
    if len(with_servers) <= len(with_settings):
        return Recommendation(settings, Phrase(N_("Fix A comes first, because it needs no more servers.")))
    gained = [sheet.quote(test) for test in with_servers if test not in with_settings]
    return Recommendation(servers, Phrase(N_("Fix B comes first, because only it passes {tests}."), tests=listed(gained)))


def list_claims(sheet: Sheet, own: Entry, fixes: Sequence[Entry], alternative: Entry | None) -> list[str]:
    """Clauses for the headline, the fullest first."""
    if not sheet.evidence.goals:
        return [Phrase(ALL_UNDECIDED)]
    claims = _list_decided_claims(sheet, own, fixes, alternative)
    if sheet.texts.weakness and sheet.list_passed(own) != sheet.evidence.goals:  # it takes the place of the count
        return claims
    return add_undecided(claims, len(sheet.evidence.undecided))


def admit_unsearched(claims: Sequence[str], tests: Sequence[int]) -> list[str]:
    """`claims` with the number of tests that still fail, and that the search did not try to pass."""
    return [counted(len(tests), UNSEARCHED, claim=claim) if tests else claim for claim in claims]


def name_unsearched(sheet: Sheet, tests: Sequence[int]) -> str:
    """A sentence on those tests, if there are any."""
    titles = [sheet.quote(test) for test in tests[:MAX_NAMED]]
    titles += [Phrase(N_("{count} more"), count=len(tests) - MAX_NAMED)] if tests[MAX_NAMED:] else []
    return Phrase(N_("To save time, the search did not look for changes that pass {tests}."), tests=listed(titles)) if tests else ""


def claim_no_fix(failure: str, alternative: Entry | None) -> str:
    """The clause for the headline if a rollout fails and nothing fixes it. failure: why it does."""
    return Phrase(BOTH, first=failure, second=_deny_fix(alternative))


def write_caveat(sheet: Sheet, own: Entry, fixes: Sequence[Entry], seeds: int, lists_withheld: bool) -> str:
    """How far the verdict reaches, and where a fix does harm. lists_withheld: the report has all withheld changes anyway."""
    values = {"candidates": number(sheet.evidence.count_candidates()), "seeds": number(seeds)}
    if not fixes:
        if sheet.list_passed(own) == sheet.evidence.goals:
            return Phrase(N_("Each test had {seeds} runs. Another fault, or a larger one, may still break it."), **values)
        tried = sheet.evidence.count_candidates()
        outcome = counted(tried, NONE_BETTER, **values) if tried else Phrase(N_("No remedy applies that is not locked or withheld."))
        is_explained = lists_withheld or (tried and sheet.texts.weakness)
        return outcome if is_explained else joined(outcome, *sheet.texts.withheld[-1:])  # the last is the most specific
    template = N_("Fix {letter} is worse than your setup: {harm}.")
    # Only a search of an earlier release has such a fix.
    warnings = [Phrase(template, letter=fix.letter, harm=sheet.describe_harm(harm)) for fix in fixes for harm in sheet.list_harm(fix)[:1]]
    reach = Phrase(ONLY, **values) if sheet.evidence.count_candidates() == 1 else counted(len(fixes), SMALLEST, **values)
    return joined(reach, *warnings, recommend_fix(sheet, fixes).reason)


def introduce_alternative(sheet: Sheet, alternative: Entry | None) -> str:
    """Its gain and its worst harm."""
    harms = sheet.list_harm(alternative) if alternative else []
    if alternative is None or not harms:
        return ""
    template = N_("An alternative passes {passed} of {all} tests, but does harm: {harm}.")
    passed, total = len(sheet.list_passed(alternative)), len(sheet.evidence.goals)
    return Phrase(template, passed=number(passed), all=number(total), harm=sheet.describe_harm(harms[0]))


def list_doubts(sheet: Sheet, own: Entry, fixes: Sequence[Entry]) -> list[str]:
    """Sentences on inputs that may be wrong. They come first, because the fix would then be pointless."""
    evidence = sheet.evidence
    calm = [test for test in evidence.goals if evidence.setup["tests"][test]["key"] == NO_FAULT]
    is_out_of_reach = any(all(test not in sheet.list_passed(entry) for entry in (own, *fixes)) for test in calm)
    return [*sheet.texts.doubts, *([Phrase(OUT_OF_REACH)] if is_out_of_reach and evidence.setup["load"] < 1 else [])]


def name_restrictions(result: FixResult) -> str:
    """What the search was not allowed to change. A permission is mentioned only while the settings leave a test failing."""
    locks = [lock.title for lock in result.locks if lock.is_chosen]
    rows = [row for row in result.rows if row.key not in (SERVERS, ALTERNATIVE)]
    is_open = all(any(cell.state not in ("pass", "undecided") for cell in row.cells) for row in rows)
    missing = [permission for permission in result.permissions if is_open and not permission.is_chosen]
    withheld = [Phrase(N_("{permission} (allow: {key})"), permission=permission.title, key=permission.key) for permission in missing]
    return joined(
        Phrase(N_("Locked: {items}."), items=enumerated(locks)) if locks else "",
        Phrase(N_("Not tried, because you have not allowed it: {items}."), items=enumerated(withheld)) if withheld else "",
    )


def describe_progress(sheet: Sheet, fixes: Sequence[Entry]) -> tuple[Phrase, Phrase]:
    """The headline and the line below it while the search is incomplete. They also have to be true once it has been stopped."""
    caveat = Phrase(N_("The search is not complete: {count} candidates have been tried."), count=number(sheet.evidence.count_candidates()))
    best = max(fixes, key=lambda entry: len(sheet.list_passed(entry)), default=None)
    if best is None:
        return Phrase(N_("No fix so far.")), caveat
    template = N_("The best fix so far passes {passed} of {all} tests.")
    return Phrase(template, passed=number(len(sheet.list_passed(best))), all=number(len(sheet.evidence.goals))), caveat


def _list_decided_claims(sheet: Sheet, own: Entry, fixes: Sequence[Entry], alternative: Entry | None) -> list[str]:
    by_key, total = {entry.key: entry for entry in fixes}, len(sheet.evidence.goals)
    now = Phrase(N_("your setup passes {passed} of {all}"), passed=number(len(sheet.list_passed(own))), all=number(total))
    if len(sheet.list_passed(own)) == total:
        return [now if sheet.evidence.undecided else Phrase(N_("your setup passes every test, so there is nothing to fix"))]
    load = sheet.evidence.setup["load"]
    overload = Phrase(N_("the load reaches {load} of the capacity"), load=percent(load, 0)) if load >= 1 else None
    is_solved = any(len(sheet.list_passed(fix)) == total for fix in fixes)
    obstacle = overload or (now if is_solved else sheet.texts.weakness or now)
    if not fixes:
        return [Phrase(BOTH, first=_claim_no_fix(sheet, alternative), second=obstacle)]
    settings = _claim_settings(sheet, own, by_key[SETTINGS]) if SETTINGS in by_key else None
    if SERVERS not in by_key:
        assert settings is not None
        return [Phrase(BOTH, first=settings, second=obstacle), settings]
    servers = _claim_servers(sheet, by_key[SERVERS])
    no_settings = N_("no harmless setting is enough") if alternative else N_("no setting is enough")
    firsts = [overload, settings, Phrase(N_("settings help") if settings else no_settings)]
    return [Phrase(BOTH, first=first, second=servers) for first in firsts if first]


def _list_first_passed(sheet: Sheet, entry: Entry) -> list[int]:
    """Those of its passed tests that have the usual load or the user's own faults."""
    return [test for test in sheet.list_passed(entry) if sheet.evidence.is_first(test)]


def _deny_fix(alternative: Entry | None) -> Phrase:
    return Phrase(N_("no fix was found that makes nothing worse") if alternative else N_("no fix was found"))


def _claim_no_fix(sheet: Sheet, alternative: Entry | None) -> Phrase:
    if not sheet.texts.weakness:
        return _deny_fix(alternative)
    if alternative is None:
        return Phrase(N_("no setting that was tried helps") if sheet.evidence.count_candidates() else N_("there is no setting to try"))
    return Phrase(N_("a trade-off helps in “{test}”"), test=sheet.name(find_most_improved(sheet, alternative)))


def _claim_settings(sheet: Sheet, own: Entry, entry: Entry) -> Phrase:
    evidence, passed, count = sheet.evidence, len(sheet.list_passed(entry)), len(entry.candidate)
    if passed == len(evidence.goals) and not evidence.undecided:
        return counted(count, PASSES_ALL)
    if passed > len(sheet.list_passed(own)):
        return counted(count, PASSES_SOME, passed=number(passed), all=number(len(evidence.goals)))
    test = find_most_improved(sheet, entry)
    before, after = (sheet.format(evidence.get("confirm", row, test)) for row in (ORIGINAL, entry.candidate))
    return counted(count, EASES, test=sheet.name(test), before=before, after=after)


def _claim_servers(sheet: Sheet, entry: Entry) -> Phrase:
    passed, total = len(sheet.list_passed(entry)), len(sheet.evidence.goals)
    passes_all = passed == total and not sheet.evidence.undecided
    template = N_("a fix with {added} passes every test") if passes_all else N_("a fix with {added} passes {passed} of {all}")
    return Phrase(template, added=entry.texts.added, passed=number(passed), all=number(total))
