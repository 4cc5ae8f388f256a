"""Assembles the result of the search for a fix."""

from collections.abc import Callable, Sequence
from dataclasses import replace

from simulator.engine.words import N_
from simulator.reports.headline import headline
from simulator.reports.language import get_language
from simulator.reports.model import Report, ReportFinding, Severity
from simulator.reports.sentences import capitalised, counted, enumerated, joined, sentence
from simulator.reports.units import number
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.studies.fix.plan import Plan
from simulator.studies.fix.request import read_request
from simulator.studies.fix.search.course import Outcome
from simulator.studies.fix.search.evidence import ORIGINAL
from simulator.studies.fix.tasks import Candidate
from simulator.studies.fix.verdict import headline as verdict
from simulator.studies.fix.verdict.fixes import describe_fix, describe_rejected
from simulator.studies.fix.verdict.model import ALTERNATIVE, OWN, SERVERS, SETTINGS, Choice, FixResult
from simulator.studies.fix.verdict.rollout import BY_HAND, claim_failure, claim_safety, claim_trade, describe_safety, explain_unsafety
from simulator.studies.fix.verdict.subject_texts import CandidateTexts, SetupTexts
from simulator.studies.fix.verdict.table import Entry, Sheet, build_row
from simulator.studies.stress.verdict.guesses import find_missing_fact
from simulator.studies.stress.verdict.log_gaps import GapTexts, report_gap
from simulator.studies.stress.verdict.measures import MEASURES, choose_legend
from simulator.studies.stress.verdict.model import StressRow
from simulator.studies.stress.verdict.routes import build_route_tables
from simulator.studies.stress.verdict.tables import build_tables

Describe = Callable[[Candidate], CandidateTexts]
CHANGES = (N_("{count} change"), N_("{count} changes"))
OTHER_CHANGES = (N_("{count} other change"), N_("{count} other changes"))
BASIS = N_("Each cell pools {count} runs; all rows get the same requests.")
FEW_RUNS = N_("Your setup has {count} runs in each cell. A fix has fewer, and other requests, until it is confirmed.")
CHECK_RUNS = N_("A further check has at least {count} runs.")
MISMATCH = N_("No fix can be proposed, because the simulation does not match your system.")
TITLES = {SETTINGS: N_("{letter}. Settings only"), SERVERS: N_("{letter}. With more servers"), ALTERNATIVE: N_("Alternative")}


def describe_start(document: ScenarioDocument, plan: Plan) -> FixResult:
    """The result before anything has run."""
    title = Phrase(N_("Find a fix: {title}"), title=document.told(get_language())["title"])
    return FixResult(
        plan["subject"], title, plan["request"], Phrase(N_("No fix so far.")), MEASURES[0], seeds=len(plan["seeds"]["confirm"])
    )


def list_rows(outcome: Outcome) -> dict[str, Candidate]:
    """The candidates by the key of their row, with the rejected ones."""
    choices = {SETTINGS: outcome.settings, SERVERS: outcome.servers, ALTERNATIVE: outcome.alternative}
    fixes = {key: found.candidate for key, found in choices.items() if found}
    return {OWN: ORIGINAL, **fixes, **{f"rejected-{index + 1}": rival for index, (rival, _test) in enumerate(outcome.rejected)}}


def describe_search(start: FixResult, outcome: Outcome, texts: SetupTexts, describe: Describe) -> FixResult:
    """start: from `describe_start`."""
    if texts.gap:
        return start if outcome.tasks else _refuse(start, texts.gap, texts.warnings)
    sheet, own = Sheet(outcome.evidence.cover_table(), texts), Entry(OWN, "", ORIGINAL, describe(ORIGINAL), {})
    evidence, locks = sheet.evidence, read_request(start.request).locks
    found = [(key, fix) for key, fix in ((SETTINGS, outcome.settings), (SERVERS, outcome.servers)) if fix]
    fixes = [Entry(key, letter, fix.candidate, describe(fix.candidate), fix.needs) for letter, (key, fix) in zip("AB", found, strict=False)]
    other = outcome.alternative
    alternative = Entry(ALTERNATIVE, "", other.candidate, describe(other.candidate), other.needs) if other else None
    entries = [own, *fixes, alternative] if alternative else [own, *fixes]
    best = verdict.recommend_fix(sheet, fixes).fix
    heading, caveat = verdict.describe_progress(sheet, fixes)
    columns = sorted([*evidence.goals, *evidence.undecided])
    checks = [test for test in evidence.checks if test not in columns] if entries[1:] else []
    result = replace(
        start,
        headline=heading,
        caveat=caveat,
        tests=tuple(texts.tests[test] for test in columns),
        rows=_build_rows(sheet, entries, columns, best),
        checks=tuple(texts.tests[test] for test in checks),
        check_rows=_build_rows(sheet, entries, checks, best) if checks else (),
        fixes=tuple(describe_fix(sheet, entry) for entry in fixes),
        best=best.key if best else "",
        alternative=describe_fix(sheet, alternative) if alternative else None,
        slo=texts.slo,
        legend=choose_legend(bool(evidence.undecided), any(map(evidence.is_strict, columns))),
        basis=_state_basis(sheet, fixes, checks, start.seeds),
        locks=(
            *(Choice(kind, title, kind in locks) for kind, title in texts.kinds.items()),
            *(Choice(lock, lock, True) for lock in dict.fromkeys(locks) if lock not in texts.kinds),
        ),
        permissions=texts.permissions,
        product=texts.product,
        candidates=evidence.count_candidates(),
        progress=outcome.progress,
        inputs=texts.inputs,
        application=texts.application,
        missing_fact=find_missing_fact(evidence.undecided, texts.tests),
    )
    if outcome.tasks:
        return result
    rivals = zip([*list_rows(outcome)][len(entries) :], outcome.rejected, strict=True)
    rejected = tuple(describe_rejected(sheet, key, rival, describe(rival), test) for key, (rival, test) in rivals)
    if texts.refusal:
        return _refuse(result, GapTexts(Phrase(MISMATCH), texts.refusal), texts.warnings)
    return _add_verdict(replace(result, rejected=rejected), sheet, entries, outcome.evidence.rest)


def _state_basis(sheet: Sheet, fixes: Sequence[Entry], checks: Sequence[int], seeds: int) -> str:
    if any(entry.needs is None for entry in fixes):
        return Phrase(FEW_RUNS, count=number(seeds))
    scores = (sheet.evidence.find("confirm", ORIGINAL, test) for test in checks)
    fewest = min((len(score.shares) for score in scores if score), default=seeds)
    return joined(Phrase(BASIS, count=number(seeds)), Phrase(CHECK_RUNS, count=number(fewest)) if fewest < seeds else "")


def _build_rows(sheet: Sheet, entries: Sequence[Entry], tests: Sequence[int], best: Entry | None) -> tuple[StressRow, ...]:
    return tuple(build_row(sheet, entry, _name_row(entry), _annotate_row(entry), tests, entry is best) for entry in entries)


def _name_row(entry: Entry) -> Phrase:
    return Phrase(TITLES[entry.key], letter=entry.letter) if entry.candidate else Phrase(N_("Your setup"))


def _annotate_row(entry: Entry) -> str:
    """It counts servers as the headline does."""
    settings, added = sum(change.kind != SERVERS for change in entry.texts.changes), entry.texts.added
    if entry.key in (SETTINGS, ALTERNATIVE):
        return counted(settings, CHANGES)
    if entry.key == OWN or not added:
        return entry.texts.size
    return Phrase(N_("{first}, {second}"), first=added, second=counted(settings, OTHER_CHANGES)) if settings else added


def _refuse(result: FixResult, gap: GapTexts, warnings: Sequence[str]) -> FixResult:
    report = report_gap("fix", gap, warnings)
    return replace(result, headline=gap.headline, caveat=gap.advice, report=report, progress=1.0, log_lines=gap.lines)


def _judge(sheet: Sheet, entries: Sequence[Entry]) -> bool | None:
    """Whether one of these rows passes every test. None if that depends on a guess."""
    passing = [entry for entry in entries if sheet.list_passed(entry) == sheet.evidence.goals]
    if not passing:
        return False
    return any(map(sheet.passes_undecided, passing)) or None


def _choose_severity(passed: bool | None, has_fix: bool) -> Severity:
    if passed is None:
        return Severity.UNDECIDED
    return Severity.OK if passed else Severity.WARNING if has_fix else Severity.FAILURE


def _add_verdict(result: FixResult, sheet: Sheet, entries: Sequence[Entry], rest: Sequence[int]) -> FixResult:
    """entries: the user's setup first. rest: the tests in which a fix is only confirmed."""
    own, fixes = entries[0], [entry for entry in entries if entry.key in (SETTINGS, SERVERS)]
    alternative = next((entry for entry in entries if entry.key == ALTERNATIVE), None)
    texts, counts = sheet.texts, [len(sheet.list_passed(entry)) for entry in (own, *fixes)]
    passed, is_solved = _judge(sheet, [own]), _judge(sheet, [own, *fixes])
    findings = [
        ReportFinding("fix", Severity.NOTE, fix.title, enumerated([change.title for change in fix.changes])) for fix in result.fixes
    ]
    best = verdict.recommend_fix(sheet, fixes).fix
    safe_claims = claim_safety(sheet, own, best)
    failure = claim_failure(sheet, best or own)
    trade = claim_trade(sheet, best or own, alternative)
    no_fix = [verdict.claim_no_fix(failure, alternative)] if failure and not best else []
    unsearched = [test for test in rest if all(test not in sheet.list_passed(entry) for entry in (own, *fixes))]
    claims = safe_claims or trade or no_fix or verdict.list_claims(sheet, own, fixes, alternative)
    report = Report(
        "fix",
        _choose_severity(passed, bool(fixes)),
        headline(texts.marks, verdict.admit_unsearched(claims, unsearched)),
        result.basis,
        tuple(capitalised(text) for text in (*texts.marks, *texts.assumptions)),
        tuple(findings),
        (build_tables(result.tests, result.rows, Phrase(N_("Setup")), result.basis)[0], *build_route_tables(result.tests, result.rows)),
        texts.warnings,
        " ".join([*(entry.key for entry in fixes), *map(str, counts)]),
        late_ms=sheet.evidence.objective.below_ms,
    )
    doubts = verdict.list_doubts(sheet, own, fixes)
    missing = result.missing_fact.text if result.missing_fact else ""
    reach = verdict.write_caveat(sheet, own, fixes, result.seeds, lists_withheld=bool(failure))
    unsafety = sentence(failure) if failure else ""
    caveat = joined(
        texts.scope,
        *doubts,
        verdict.name_unsearched(sheet, unsearched),
        unsafety if best or trade else "",
        "" if safe_claims else describe_safety(sheet, best or own),
        explain_unsafety(sheet, [own, *fixes], alternative) if (alternative or not failure) and not trade else "",
        texts.advice if is_solved is False and not failure else "",
        missing,
        reach,
        Phrase(BY_HAND) if failure and texts.withheld and not trade else "",
        verdict.introduce_alternative(sheet, alternative),
        verdict.name_restrictions(result),
        texts.application.text if texts.application else "",
    )
    withheld = texts.withheld if passed is False else ()
    result = replace(result, headline=report.headline, caveat=caveat, unsafety=unsafety, withheld=withheld)
    return replace(result, report=report, passed=passed, is_solved=is_solved)
