"""The report of a run or comparison that was repeated with other seeds: how often its verdict holds, and how its figures vary."""

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import combinations
from typing import NamedTuple, cast

from simulator.engine.words import N_
from simulator.judges.paired import difference, holm
from simulator.judges.statistics import mean_interval
from simulator.reports.columns import THROUGHPUT, cell, column
from simulator.reports.comparison import Lanes, comparison_report
from simulator.reports.model import Cell, Chart, Column, Report, ReportFinding, Row, Series, Severity, Table
from simulator.reports.quantities import Quantity
from simulator.reports.ranking import figures
from simulator.reports.run import run_report
from simulator.reports.sentences import counted, joined
from simulator.reports.tables import throughput
from simulator.reports.units import number
from simulator.scenarios.mistake import Phrase

MAX_FIGURES = 3
MARKS = N_("Each mark is a mean, with its 95 % confidence interval.")
SKIPPED = N_("In {count} of {all} seeds, an action was skipped because it did not apply at its time.")
SAME_REQUESTS = N_("Every seed replays the same recorded requests, so the intervals do not show how traffic varies.")


class Repeat(NamedTuple):
    """What one seed gave. values: by figure, then by lane. has_skipped: an action of the original had no effect."""

    seed: int
    outcome: str
    headline: str
    values: list[list[float | None]]
    has_skipped: bool


def verdict(lanes: Lanes) -> Report:
    """The report of a comparison, or of a run if there is one lane."""
    return comparison_report(lanes) if lanes.results[1:] else run_report(lanes.results[0])


def figures_of(original: Lanes) -> list[Quantity]:
    """What is estimated: the quantities of the worst problems, then throughput and the figures by which lanes are ranked."""
    results = original.results
    wanted = [problem.worst.measured(results) for problem in original.problems]
    wanted += [Quantity(THROUGHPUT, throughput)] if results[0].is_load else []
    wanted += [
        *(ranking.quantity for ranking in original.rankings if ranking.is_clear),
        *figures(results),
        Quantity(THROUGHPUT, throughput),
    ]
    by_title: dict[str, Quantity] = {}
    for figure in wanted:
        if any(figure.value(result) is not None for result in results):
            by_title.setdefault(figure.column.title, figure)
    return [*by_title.values()][:MAX_FIGURES]


def repeats_report(original: Lanes, repeats: Sequence[Repeat]) -> Report:
    """The verdict on at least two repeats of `original`."""
    base, columns = verdict(original), [figure.column for figure in figures_of(original)]
    others = [repeat for repeat in repeats if repeat.outcome != base.outcome]
    held, total, skipped = len(repeats) - len(others), number(len(repeats)), sum(repeat.has_skipped for repeat in repeats)
    severity = Severity.OK if not others else Severity.WARNING if held > len(others) else Severity.FAILURE
    warnings = [Phrase(SKIPPED, count=number(skipped), all=total)] if skipped else []
    if any(not replay.get("resampled") for result in original.results for replay in result.document.replays().values()):
        warnings.append(Phrase(SAME_REQUESTS))
    return Report(
        "repeats",
        severity,
        Phrase(N_("The verdict holds in {count} of {all} seeds."), count=number(held), all=total),
        joined(Phrase(N_("The original verdict: {verdict}"), verdict=base.headline), Phrase(MARKS)),
        base.assumptions,
        (*([_other_verdict(others, severity)] if others else []), *_estimates(columns, repeats)),
        (_by_seed(base, columns, repeats),),
        tuple(warnings),
        f"holds in {held}",
        base.lanes,
    )


def _other_verdict(others: Sequence[Repeat], severity: Severity) -> ReportFinding:
    outcome, count = Counter(repeat.outcome for repeat in others).most_common(1)[0]
    example = next(repeat for repeat in others if repeat.outcome == outcome)
    forms = (N_("Seed {seed} gives another verdict"), N_("{count} seeds, such as seed {seed}, agree on another verdict"))
    title = counted(count, forms, seed=str(example.seed))
    return ReportFinding("other_verdict", severity, title, example.headline, {"count": count, "seed": example.seed})


def _estimates(columns: Sequence[Column], repeats: Sequence[Repeat]) -> Iterator[ReportFinding]:
    """A lane is left out of a figure that is unknown in some seed, because the mean of the other seeds would be biased."""
    samples = [
        {
            lane: cast(Sequence[float], values)
            for lane, values in enumerate(zip(*(repeat.values[index] for repeat in repeats), strict=True))
            if None not in values
        }
        for index in range(len(columns))
    ]
    extremes = {index: sorted(lanes.values(), key=sum) for index, lanes in enumerate(samples) if len(lanes) > 1}
    pairs = sum(len([*combinations(lanes, 2)]) for lanes in samples)  # the extremes are chosen from all of these
    ps = [difference(ordered[0], ordered[-1]).p for ordered in extremes.values()]
    is_clear = dict(zip(extremes, holm(ps, untested=pairs - len(ps)), strict=True))
    for index, (of, lanes) in enumerate(zip(columns, samples, strict=True)):
        intervals = {lane: mean_interval(values) for lane, values in lanes.items()}
        if series := tuple(Series(lane, (), (found.mean, found.low, found.high)) for lane, found in intervals.items()):
            clear = is_clear.get(index)
            detail = "" if clear is None else Phrase(N_("clear difference") if clear else N_("no clear difference"))
            evidence, chart = {"figure": of.key, "clear": clear}, Chart("intervals", of.title, of.unit, series)
            yield ReportFinding("estimate", Severity.NOTE, of.title, detail, evidence, lanes=tuple(lanes), chart=chart)


def _by_seed(base: Report, columns: Sequence[Column], repeats: Sequence[Repeat]) -> Table:
    same, headline = column("same", N_("Same verdict"), "yes", 1), column("headline", N_("Verdict"), "text")
    by_lane = [
        Column(
            f"{index}.{lane}", Phrase(N_("{lanes}: {warning}"), lanes=title, warning=of.title) if title else of.title, of.unit, of.better
        )
        for index, of in enumerate(columns)
        for lane, title in enumerate(base.lanes or ("",))
    ]

    def cells(repeat: Repeat) -> tuple[Cell, ...]:
        values = [value for lanes in repeat.values for value in lanes]
        return cell(same, repeat.outcome == base.outcome), *map(cell, by_lane, values), cell(headline, repeat.headline)

    rows = tuple(Row(str(repeat.seed), cells(repeat)) for repeat in repeats)
    return Table("seeds", Phrase(N_("By seed")), (same, *by_lane, headline), rows, Phrase(N_("Seed")))
