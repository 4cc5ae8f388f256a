"""What got better or worse, and the lines that are responsible."""

from collections.abc import Sequence

from simulator.engine.words import N_
from simulator.reports.sentences import joined, sentence
from simulator.scenarios.mistake import Phrase
from simulator.studies.edit.changes import Change
from simulator.studies.edit.comparison import Comparison, Pair
from simulator.studies.edit.model import EditFinding, EditRow, Place
from simulator.studies.edit.verdict.places import list_places, name_places
from simulator.studies.fix.balancer.checks import CHECKS
from simulator.studies.stress.suite import NO_FAULT
from simulator.studies.stress.verdict.measures import format_share
from simulator.studies.stress.verdict.model import StressTest, Value
from simulator.studies.stress.verdict.routes import name_routes

_SHARES = {
    "failed_or_late": N_("{after} of the requests fail or are late, instead of {before}."),
    "unrepeatable": N_("{after} of the requests that cannot be retried fail or are late, instead of {before}."),
    "failed": N_("{after} of the requests fail, instead of {before}."),
}
_ROUTE_SHARES = {
    "failed_or_late": N_("{after} of the requests to {route} fail or are late, instead of {before}."),
    "failed": N_("{after} of the requests to {route} fail, instead of {before}."),
}
_REVERTED = N_("Reverting {lines} gives {share}.")
_TOGETHER = N_("No single change is responsible: it takes reverting several of {lines}.")
MAX_REVERTS = 3


def list_findings(
    comparison: Comparison, changes: Sequence[tuple[Pair, Change]], columns: Sequence[StressTest], rows: Sequence[EditRow]
) -> tuple[EditFinding, ...]:
    """The worse ones first, then tests before checks, and then the largest change first."""
    by_key = {row.key: row for row in rows}
    findings = [_describe_change(comparison, pair, change, columns, by_key[pair.pool]) for pair, change in changes]
    return tuple(sorted(findings, key=_rank))


def _rank(finding: EditFinding) -> tuple[bool, bool, bool, float]:
    """Harm without any fault matters most."""
    size = abs((finding.after.value or 0) - (finding.before.value or 0))
    return finding.change != "worse", finding.test != NO_FAULT, finding.is_check, -size


def _describe_change(comparison: Comparison, pair: Pair, change: Change, columns: Sequence[StressTest], row: EditRow) -> EditFinding:
    key, share = pair.test["key"], change.share
    name: str
    cause: str
    if pair.edited.is_check:
        name, cause = Phrase(CHECKS[key].title), Phrase(CHECKS[key].reason)
    else:
        index = [test.key for test in columns].index(key)
        name, cause = columns[index].title, "" if share.kind == "failed" else sentence(row.cells[index].cause)  # it explains late ones too
    before, after = (Value(value, format_share(value, share.budget)) for value in (share.before, share.after))
    if share.route is None:
        text = Phrase(_SHARES[share.kind], before=before.text, after=after.text)
    else:
        planned = comparison.base.pools[pair.pool].planned
        route = name_routes(planned.document, planned.details["routes"])[share.route].title
        text = Phrase(_ROUTE_SHARES[share.kind], before=before.text, after=after.text, route=route)
    title = Phrase(N_("{test} in {pool} (a check)") if pair.edited.is_check else N_("{test} in {pool}"), test=name, pool=row.title)
    lines, evidence = _blame_lines(comparison, pair, change)
    return EditFinding(pair.pool, key, pair.edited.is_check, change.direction, title, text, cause, before, after, lines, evidence)


def _blame_lines(comparison: Comparison, pair: Pair, change: Change) -> tuple[tuple[Place, ...], str]:
    if comparison.stage != "done":
        return (), ""
    has_files = len(comparison.edited.version.texts) > 1
    blamed = [(list_places(each.suspect.hunks), each.reverted) for each in comparison.blame(pair, change)]
    if not blamed:
        suspects = comparison.list_suspects(pair.pool) or comparison.suspects.simulated
        places = list_places(hunk for suspect in suspects for hunk in suspect.hunks)
        return places, Phrase(_TOGETHER, lines=name_places(places, has_files))
    sentences = [
        Phrase(_REVERTED, lines=name_places(places, has_files), share=format_share(reverted, change.share.budget))
        for places, reverted in blamed[:MAX_REVERTS]
    ]
    return tuple(place for places, _reverted in blamed for place in places), joined(*dict.fromkeys(sentences))
