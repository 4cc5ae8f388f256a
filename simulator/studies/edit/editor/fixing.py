"""Finds a fix for the latest edit: runs the search in every pool, and writes the settings that it finds into the text."""

from collections.abc import Generator, Mapping, Sequence
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.reports.language import gettext
from simulator.reports.model import as_json
from simulator.reports.sentences import by_lanes, counted, enumerated, joined, shortened
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.studies.edit.baseline import Baseline
from simulator.studies.edit.editor.searching import NEXT_STEP, PoolSearch, Work, state_assumptions
from simulator.studies.edit.editor.session import Body, Replies, Session
from simulator.studies.edit.editor.verifying import is_harmless, list_changed_files, write_options
from simulator.studies.edit.variants import Variant
from simulator.studies.edit.verdict.unsimulated import list_untested
from simulator.studies.fix.study import PROGRESS_STEPS
from simulator.studies.fix.verdict.model import SERVERS, SETTINGS, Fix, FixResult

MAX_NAMED = 5

_NOT_WRITTEN = N_("A fix was found, but it is not applied.")
_HARMFUL = N_("With the new text, a test or check got worse.")
_UNCHANGED = N_("The new text gave the same results as yours.")
_BY_HAND = N_("Servers are not added to the text, because their addresses are not known.")
_UNDECIDED = N_(
    "The table shows an undecided test with the guessed traffic; with other guesses its verdict changes. Add a log, or state the traffic."
)
_TRADE_OFF = N_("A trade-off helps, but does harm elsewhere: {changes}.")
_CHANGED = (N_("The fix changes one of {all} pools."), N_("The fix changes {count} of {all} pools."))
_NONE_CHANGED = N_("None of the {all} pools was changed.")
_NEW_POOL = N_("The new pool {pool} is not tested, because the base has no requests for it.")
_OTHERS = N_("{count} more pools are not listed.")


class _Report(NamedTuple):
    """What happened in one pool. caveats: sentences."""

    name: str
    is_changed: bool
    headline: str
    caveats: Sequence[str]


def find_fix(session: Session, _body: Body) -> Replies:
    """Replies with {"progress"}, and at last with {"fix"}. Its `files` are the changed texts, or null."""
    comparison = session.get_comparison()
    current = patched = comparison.edited
    reports = []
    for index, pool in enumerate(current.pools.values()):
        result = yield from _search(PoolSearch(session, pool), index, len(current.pools))
        patched, report = yield from _apply(session, comparison.baseline, (current, patched), pool.planned.key, result)
        reports.append(report)
    headline, detail = _summarise(reports)
    untested = [*list_untested(comparison), *(Phrase(_NEW_POOL, pool=name) for name in current.added)]
    texts = as_json({"headline": headline, "detail": joined(detail, *shortened(untested, MAX_NAMED, _OTHERS))}, gettext)
    assert isinstance(texts, dict)
    yield {"fix": {"files": list_changed_files(current, patched) or None, **texts}}


def _search(search: PoolSearch, index: int, count: int) -> Generator[Mapping[str, object] | None, None, FixResult]:
    yield from search.prepare()
    while (stage := search.study.list_tasks(search.results)).tasks:
        yield {"progress": {"done": index * PROGRESS_STEPS + stage.done, "total": count * PROGRESS_STEPS}}
        yield from search.perform(stage.tasks)
    return search.study.conclude(search.results)


def _apply(
    session: Session, baseline: Baseline, texts: tuple[Variant, Variant], pool: str, result: FixResult
) -> Work[tuple[Variant, _Report]]:
    """texts: the user's, and that with the fixes of the earlier pools. A pool whose new text cannot be verified is left out."""
    current, earlier = texts
    name = current.pools[pool].planned.name
    fixes = {fix.key: fix for fix in result.fixes}
    by_hand = [Phrase(_BY_HAND)] if SERVERS in fixes else []
    undecided = [Phrase(_UNDECIDED)] if result.missing_fact else []
    if SETTINGS not in fixes:  # the search's own caveat names options that the editor does not have
        return earlier, _Report(name, False, result.headline, [*by_hand, *undecided, *_list_next_steps(result)])
    try:
        version, notes = write_options(earlier, pool, fixes[SETTINGS].config)
        patched = Variant(baseline, version)
    except Mistake as error:
        return earlier, _Report(name, False, Phrase(_NOT_WRITTEN), [error.sentence])
    if patched.signatures.get(pool) == current.signatures[pool]:
        return earlier, _Report(name, False, Phrase(_NOT_WRITTEN), [Phrase(_UNCHANGED)])
    if not (yield from is_harmless(session, current, patched)):
        return earlier, _Report(name, False, Phrase(_NOT_WRITTEN), [Phrase(_HARMFUL)])
    return patched, _Report(name, True, result.headline, [*by_hand, *undecided, *_list_caveats(fixes[SETTINGS]), *notes])


def _list_next_steps(result: FixResult) -> list[str]:
    """For a pool in which no harmless setting helps."""
    if result.passed:
        return []
    if result.alternative is None:
        return [Phrase(NEXT_STEP)]
    changes = enumerated([change.title for change in result.alternative.changes])
    return [Phrase(_TRADE_OFF, changes=changes), Phrase(NEXT_STEP)]


def _list_caveats(fix: Fix) -> list[str]:
    return [fix.remaining, *fix.warnings, state_assumptions(fix.assumptions)]


def _summarise(reports: Sequence[_Report]) -> tuple[str, str]:
    """The headline and the detail. Of many pools, those that were left as they are come first."""
    if len(reports) == 1:
        return reports[0].headline, joined(*reports[0].caveats)
    count = sum(report.is_changed for report in reports)
    headline = counted(count, _CHANGED, all=len(reports)) if count else Phrase(_NONE_CHANGED, all=len(reports))
    ordered = sorted(reports, key=lambda report: (report.headline != _NOT_WRITTEN, not report.is_changed))
    verdicts = [Phrase(N_("{lanes}: {warning}"), lanes=report.name, warning=report.headline) for report in ordered]
    lanes = [(report.name, [text for text in report.caveats if text]) for report in ordered]
    return headline, joined(*shortened(verdicts, MAX_NAMED, _OTHERS), *by_lanes(lanes))
