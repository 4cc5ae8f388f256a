"""The parts of an edit whose effect the simulation cannot show. Silence about them would read as "no change"."""

from collections.abc import Iterator

from simulator.engine.words import N_
from simulator.importers.proxies.edits.paths import Paths
from simulator.importers.proxies.report import MAX_WARNINGS, warnings_in
from simulator.importers.proxies.typo_search import TYPO_REASONS, write_warning
from simulator.importers.proxies.typos import Typo
from simulator.reports.sentences import shortlist
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.proxy_origin import Finding
from simulator.studies.edit.comparison import Comparison
from simulator.studies.edit.model import Unsimulated
from simulator.studies.edit.variants import PoolVariant, Variant
from simulator.studies.edit.verdict.places import list_places, name_places

_LINES = N_("Not simulated, or without effect on the simulation: {lines}.")
_UNSORTED = N_("The edit is too large to check that each of these lines is simulated: {lines}.")
_REMOVED = N_("No route leads to {pool} any more. Where its requests go now is not simulated.")
_ADDED = N_("The new pool {pool} is not tested, because the base has no requests for it.")
_STRAYED = N_("Requests to {routes} no longer go to {pool}. That is not simulated: they still count for it.")
_OF_FRONT_END = ("unvalidated", "unknown_front_end")
_REFUSED = N_("{name} is not tested. {cause}")


def list_unsimulated(comparison: Comparison) -> Iterator[Unsimulated]:
    """Those with a risk first. The lines are complete only when the comparison is done."""
    base, edited = comparison.base, comparison.edited
    for key, pool in base.pools.items():
        if key in edited.pools and (strayed := edited.pools[key].edited.strayed):
            yield Unsimulated(Phrase(_STRAYED, routes=shortlist(strayed), pool=pool.planned.name), risk="unrouted")
        elif key not in edited.pools and key not in edited.emptied:
            yield Unsimulated(Phrase(_REMOVED, pool=pool.planned.name), risk="unrouted")
    yield from (Unsimulated(text, risk="invalid") for text in _warn_of_typos(base, edited))
    for name in edited.added:
        yield Unsimulated(Phrase(_ADDED, pool=name))
    paths = Paths(edited.version)
    typos = {paths.locate(typo.path, typo.finding.lines[0]) for typo in _list_new_typos(base, edited)}
    for template, hunks in ((_LINES, comparison.suspects.unsimulated), (_UNSORTED, comparison.suspects.unsorted)):
        if places := tuple(place for place in list_places(sorted(hunks)) if (place.file, place.line) not in typos):
            yield Unsimulated(Phrase(template, lines=name_places(places, len(edited.version.texts) > 1)), places)
    added = [found for found in _list_added(comparison) if found.reason not in (*_OF_FRONT_END, *TYPO_REASONS)]
    yield from map(Unsimulated, dict.fromkeys(warnings_in(added)))


def list_untested(comparison: Comparison) -> list[str]:
    """The pools of the base that have no row."""
    return [Phrase(_REFUSED, name=name, cause=error.sentence) for name, error in comparison.baseline.refused.items()]


def warn_of_front_ends(comparison: Comparison) -> list[str]:
    """Those that only the edited version has, and whose model is in doubt."""
    return [*warnings_in([found for found in _list_added(comparison) if found.reason in _OF_FRONT_END][:1])]


def _list_new_typos(base: Variant, edited: Variant) -> list[Typo]:
    known = {(typo.written, typo.finding.reason) for typo in base.typos}
    return [typo for typo in edited.typos if (typo.written, typo.finding.reason) not in known]


def _warn_of_typos(base: Variant, edited: Variant) -> list[str]:
    """Of many with the same words, the first stands for all."""
    added: dict[str, Typo] = {}
    for typo in _list_new_typos(base, edited):
        added.setdefault(typo.written, typo)
    return [write_warning(edited.setup, typo) for typo in list(added.values())[:MAX_WARNINGS]]


def _list_added(comparison: Comparison) -> list[Finding]:
    return [found for key, pool in comparison.edited.pools.items() for found in _list_new_findings(comparison.base.pools[key], pool)]


def _list_new_findings(base: PoolVariant, edited: PoolVariant) -> list[Finding]:
    """A changed line may be simulated only in part, as its pool's report then says."""
    before, after = (pool.document.proxy.report if pool.document.proxy else [] for pool in (base, edited))
    known = {(found.directive, found.reason) for found in before}
    return [found for found in after if (found.directive, found.reason) not in known]
