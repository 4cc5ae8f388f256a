"""The claims about the order of an experiment's configurations: which is best, and whether any beats a proxy's current strategy."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from simulator.engine.words import N_
from simulator.judges.ordering import Verdict, is_dominated, relate
from simulator.reports.conclusion import Contest
from simulator.reports.model import Severity, Value
from simulator.reports.sentences import joined, sentence, shortlist
from simulator.reports.units import number
from simulator.scenarios.mistake import Phrase
from simulator.studies.experiment.current import is_current_strategy
from simulator.studies.experiment.verdict.grid import Claim, Grid, at_place, dotted
from simulator.studies.experiment.verdict.standings import Criterion, Line, is_own_point, rank_line

KINDS = {Verdict.BETTER: "ranking", Verdict.TRADE_OFF: "trade_off", Verdict.SAME: "no_difference", Verdict.NOISY: "undecided"}
RANKS = {
    "best": N_("best"),
    "leads": N_("leads"),
    "same": N_("about the same"),
    "trade_off": N_("trade-off"),
    "noisy": N_("too noisy to tell"),
    "worse": N_("worse"),
    "baseline": N_("ideal baseline"),
}
"""How a configuration relates to the first of its line."""
MAX_NAMED = 3
MORE_SEEDS, MAX_SEEDS = 4, 1000
"""Four times the seeds halve an interval."""


def ranking_claims(grid: Grid, lines: Sequence[Line]) -> Iterator[Claim]:
    """Those about the first line, which answer for the experiment, and the points that have another answer."""
    main, *others = lines
    contest, conclusion = main.contest, main.contest.conclusion
    if (current := _find_current(grid)) is not None:
        yield _compare_with_current(grid, main, current)
    evidence: dict[str, Value] = {
        "figure": main.deciding[0].key,
        "column": main.deciding[0].column.key,
        "cell": main.cells[contest.standing.leader].number,
        "verdict": str(conclusion.verdict),
        "more_seeds": _suggest_seeds(grid) if contest.standing.others(Verdict.NOISY) else None,
    }
    text, *shorter = _locate(grid, main, conclusion.claims)
    severity = Severity.UNDECIDED if conclusion.verdict is Verdict.NOISY else Severity.NOTE
    detail = joined(contest.concession, *_describe_rivals(main), *_describe_other_winners(grid, main, others))
    yield Claim(KINDS[conclusion.verdict], severity, text, leads=True, shorter=shorter, detail=detail, evidence=evidence)


def claims_by(grid: Grid, main: Line, criterion: Criterion) -> list[str]:
    """The headline's alternatives if `criterion` decided. A latency does not decide alone, because it is low if slow requests fail."""
    criteria = [criterion, *([] if grid.of_metrics else main.criteria[:1])]
    level = [entry._replace(measure=replace(entry.measure, tier=1)) for entry in criteria]
    return _locate(grid, main, rank_line(grid, main.point, level).contest.conclusion.claims)


def rank_of(contest: Contest, setup: int) -> str:
    """A key of RANKS."""
    standing, conclusion = contest.standing, contest.conclusion
    if setup not in standing.order:
        return "baseline"
    verdict = standing.relations[setup].verdict if setup != standing.leader else None
    if conclusion.verdict is Verdict.BETTER and setup in conclusion.winners and (conclusion.evidence or verdict in (None, Verdict.SAME)):
        return "best" if {*standing.order} <= {*conclusion.winners, *standing.others(Verdict.BETTER)} else "leads"
    if verdict is Verdict.BETTER or (verdict is Verdict.TRADE_OFF and is_dominated(contest.scores, setup, standing.order)):
        return "worse"
    return {Verdict.SAME: "same", Verdict.TRADE_OFF: "trade_off"}.get(verdict or conclusion.verdict, "noisy")


def _locate(grid: Grid, line: Line, claims: Sequence[str]) -> list[str]:
    """`claims` with the name of their point. It may be left out if the scenario has those values."""
    place, is_own = grid.place(line.point["at"]), is_own_point(grid, line.point["at"])
    return [text for claim in claims for text in (at_place(place, claim), *([claim] if place and is_own else []))]


def _suggest_seeds(grid: Grid) -> int | None:
    """None if more would not help: all seeds of a resampled log draw on the same recording."""
    seeds = grid.plan["seeds"]
    is_resampled = any(replay.get("resampled") for replay in grid.document.replays().values())
    return None if is_resampled or grid.unfinished or seeds >= MAX_SEEDS else min(MAX_SEEDS, MORE_SEEDS * seeds)


def _describe_rivals(line: Line) -> Iterator[str]:
    contest, conclusion = line.contest, line.contest.conclusion
    leader = contest.named([contest.standing.leader])
    templates = {
        Verdict.SAME: N_("About the same as {leader}: {names}."),
        Verdict.NOISY: N_("Too noisy to tell apart from {leader}: {names}."),
    }
    for verdict, template in templates.items():
        rivals = [setup for setup in contest.standing.others(verdict) if setup not in conclusion.winners]
        if rivals and verdict is not conclusion.verdict:
            yield Phrase(template, leader=leader, names=shortlist([contest.setups[setup].name for setup in rivals]))
    measured = contest.measures[next(iter(conclusion.evidence), 1)]
    for setup in contest.baselines:
        template = N_("{name} has {figure}, but is an ideal baseline that cannot be deployed.")
        yield Phrase(template, name=contest.named([setup]), figure=measured.figure(setup))


def _describe_other_winners(grid: Grid, main: Line, others: Sequence[Line]) -> Iterator[str]:
    """The points at which some value is clearly better than the main line's leader, or has a clear lead where that line has none."""
    leader, has_winner = main.contest.standing.leader, bool(main.contest.conclusion.winners)
    differing = [
        line
        for line in others
        if (rank_of(line.contest, leader) in ("worse", "trade_off") if has_winner else line.contest.conclusion.winners)
    ]
    for line in differing[:MAX_NAMED]:
        yield sentence(at_place(grid.place(line.point["at"]), line.contest.conclusion.claims[0]))
    if omitted := differing[MAX_NAMED:]:
        yield Phrase(N_("Other points with a different ranking: {count}."), count=number(len(omitted)))


def _find_current(grid: Grid) -> int | None:
    """The compared value that is the strategy of the scenario's proxy configuration."""
    axis = grid.plan["axes"][grid.compared_axis]
    return next((index for index, value in enumerate(axis["values"]) if is_current_strategy(grid.document, axis["path"], value)), None)


def _compare_with_current(grid: Grid, line: Line, current: int) -> Claim:
    contest = line.contest
    relations = {setup: relate(contest.scores, setup, current) for setup in contest.standing.order if setup != current}
    better = [setup for setup, relation in relations.items() if relation.verdict is Verdict.BETTER]
    unclear = [setup for setup, relation in relations.items() if relation.verdict is Verdict.NOISY and relation.won is not None]
    rival = next(iter(better or unclear), current)
    index = relations[rival].won if rival != current else None
    measured = contest.measures[index or contest.first_measure([current])]
    if better:
        templates = [
            N_("{name} beats the current strategy: {figure} instead of {other}"),
            N_("{name} beats the current strategy"),
        ]
    elif unclear:
        templates = [N_("it is too noisy to tell whether {name} beats the current strategy")]
    else:
        templates = [N_("nothing beats the current strategy, which has {figure}"), N_("nothing beats the current strategy")]
    values = {"name": contest.named([rival]), "figure": measured.figure(rival), "other": measured.text(current)}
    text, *shorter = (_at_load(grid, line, Phrase(template, **values)) for template in templates)
    also = Phrase(N_("Also better than the current strategy: {names}."), names=grid.compared(*better[1:])) if better[1:] else ""
    return Claim("current", Severity.NOTE, text, leads=True, shorter=shorter, detail=also)


def _at_load(grid: Grid, line: Line, claim: str) -> str:
    at, replays = line.point["at"], grid.document.replays().values()
    if not is_own_point(grid, at):
        tested = [grid.name(axis, index) for axis, index in enumerate(at) if index is not None]
        return at_place(dotted(tested), claim)
    is_as_recorded = bool(replays) and all(replay.get("growth", 1) == replay.get("speed_up", 1) == 1 for replay in replays)
    return Phrase(N_("at today's load, {claim}") if is_as_recorded else N_("at the scenario's load, {claim}"), claim=claim)
