"""The report of a run or comparison that was repeated with other seeds: how often its verdict holds, and how its figures vary."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import combinations, permutations
from math import isfinite
from statistics import fmean
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.judges.ordering import Verdict, relate
from simulator.judges.paired import difference, holm
from simulator.judges.statistics import mean_interval
from simulator.reports.columns import THROUGHPUT, cell, column
from simulator.reports.comparison import comparison_report
from simulator.reports.conclusion import Contest, Setup
from simulator.reports.headline import headline
from simulator.reports.lanes import Lanes
from simulator.reports.measures import VIOLATION, Measured, late_limit_ms, read_measure, tabulate
from simulator.reports.model import Cell, Chart, Column, Report, ReportFinding, Row, Series, Severity, Table
from simulator.reports.quantities import Quantity
from simulator.reports.replayed_log import with_log_verdict
from simulator.reports.result import Result
from simulator.reports.run import run_report
from simulator.reports.sentences import clause_of, counted, joined
from simulator.reports.tables import throughput
from simulator.reports.units import number
from simulator.scenarios.mistake import Phrase

MAX_FIGURES = 3
MARKS = N_("Each mark is a mean, with its 95 % confidence interval.")
SKIPPED = N_("In {count} of {all} seeds, an action was skipped because it did not apply at its time.")
SAME_REQUESTS = N_("Every seed replays the same recorded requests, so the intervals do not show how traffic varies.")


class Repeat(NamedTuple):
    """What one seed gave. values: by figure, then by lane. has_skipped: an action of the original had no effect.

    measures: the lanes' values in each measure of a comparison, by its key.
    """

    seed: int
    outcome: str
    headline: str
    values: list[list[float | None]]
    has_skipped: bool
    measures: Mapping[str, Sequence[float | None]] = {}


def verdict(lanes: Lanes) -> Report:
    """The report of a comparison, or of a run if there is one lane."""
    return comparison_report(lanes) if lanes.results[1:] else run_report(lanes.results[0])


def figures_of(original: Lanes) -> list[Quantity]:
    """What is estimated: the measures that decide a comparison, the quantities of the worst problems, and then the other measures."""
    results, contest = original.results, original.contest
    measures = [measured for measured in contest.measures if measured.measure != VIOLATION]
    deciding = [contest.measures[index] for index in contest.conclusion.evidence] if results[1:] and measures else []
    wanted = [_as_quantity(original, measured) for measured in deciding]
    wanted += [next(iter(problem.values())).measured(results) for problem in original.problems]
    wanted += [Quantity(THROUGHPUT, throughput)] if results[0].is_load else []
    wanted += [_as_quantity(original, measured) for measured in measures if any(measured.scores.values)]
    return select_figures([*wanted, Quantity(THROUGHPUT, throughput)], results)


def select_figures(wanted: Sequence[Quantity], results: Sequence[Result]) -> list[Quantity]:
    """The first few that some lane has, each once."""
    by_title: dict[str, Quantity] = {}
    for figure in wanted:
        if any(figure.value(result) is not None for result in results):
            by_title.setdefault(figure.column.title, figure)
    return [*by_title.values()][:MAX_FIGURES]


def _as_quantity(original: Lanes, measured: Measured) -> Quantity:
    """All seeds use the original's limit for late requests."""
    limit_ms = late_limit_ms(original.results)

    def value(result: Result) -> float | None:
        found = read_measure(measured.measure, result, limit_ms)
        return found if found is not None and isfinite(found) else None

    return Quantity(measured.column, value)


def repeats_report(original: Lanes, repeats: Sequence[Repeat], columns: Sequence[Column] = (), outcome: str = "") -> Report:
    """The verdict on at least two repeats of `original`.

    columns, outcome: those of the figures and of the original when the seeds ran, since a later release may choose and decide otherwise.
    """
    base = verdict(original)
    columns, outcome = columns or [figure.column for figure in figures_of(original)], outcome or base.outcome
    others = [repeat for repeat in repeats if repeat.outcome != outcome]
    held, total, skipped = len(repeats) - len(others), number(len(repeats)), sum(repeat.has_skipped for repeat in repeats)
    severity = Severity.OK if not others else Severity.WARNING if held > len(others) else Severity.FAILURE
    warnings = [Phrase(SKIPPED, count=number(skipped), all=total)] if skipped else []
    if any(not replay.get("resampled") for result in original.results for replay in result.document.replays().values()):
        warnings.append(Phrase(SAME_REQUESTS))
    agreement = Phrase(N_("The verdict holds in {count} of {all} seeds."), count=number(held), all=total)
    # Where single seeds disagree or cannot tell, only all of them together answer the question.
    pooled = _pool(original, repeats) if others or outcome == Verdict.NOISY else None
    estimates = _estimate_measures(pooled, repeats) if pooled else _estimates(columns, repeats)
    claims: list[str] = [clause_of(agreement)]
    if pooled:
        severity = Severity.UNDECIDED if pooled.conclusion.verdict is Verdict.NOISY else Severity.OK
        claims = [Phrase(N_("over {seeds} seeds, {claim}"), seeds=total, claim=claim) for claim in pooled.conclusion.claims]
    report = Report(
        "repeats",
        severity,
        headline((), claims) if pooled else agreement,
        joined(Phrase(N_("The original verdict: {verdict}"), verdict=base.headline), agreement if pooled else "", Phrase(MARKS)),
        base.assumptions,
        (*([_other_verdict(others, Severity.NOTE if pooled else severity)] if others else []), *estimates),
        (_by_seed(base.lanes, outcome, columns, repeats),),
        tuple(warnings),
        f"holds in {held}",
        base.lanes,
    )
    return with_log_verdict(report, original.results, claims)


def _pool(original: Lanes, repeats: Sequence[Repeat]) -> Contest | None:
    """The lanes by their means, with the noise of paired seeds. None for a single run, and for seeds that kept no measures."""
    templates = [measured for measured in original.contest.measures if all(measured.column.key in repeat.measures for repeat in repeats)]
    if len(original.results) < 2 or len(templates) < 2:
        return None
    measures = [_pool_measure(measured, repeats) for measured in templates]
    has_violated = next(measured.scores.values for measured in measures if measured.measure == VIOLATION)
    setups = [
        Setup(setup.name, is_baseline=setup.is_baseline, invariant=Phrase(N_("an invariant")) if share else "")
        for setup, share in zip(original.contest.setups, has_violated, strict=True)
    ]
    return Contest(setups, measures)


def _pool_measure(measured: Measured, repeats: Sequence[Repeat]) -> Measured:
    """A lane has no mean if a seed has no value, because that of the others would be biased."""
    by_lane = [*zip(*(repeat.measures[measured.column.key] for repeat in repeats), strict=True)]
    means = [None if None in values else fmean(values) for values in by_lane]
    return tabulate(measured.measure, measured.column, means, lambda first, second: difference(by_lane[first], by_lane[second]).half)


def _other_verdict(others: Sequence[Repeat], severity: Severity) -> ReportFinding:
    outcome, count = Counter(repeat.outcome for repeat in others).most_common(1)[0]
    example = next(repeat for repeat in others if repeat.outcome == outcome)
    forms = (N_("Seed {seed} gives another verdict"), N_("{count} seeds, such as seed {seed}, agree on another verdict"))
    title = counted(count, forms, seed=str(example.seed))
    return ReportFinding("other_verdict", severity, title, example.headline, {"count": count, "seed": example.seed})


def _estimates(columns: Sequence[Column], repeats: Sequence[Repeat]) -> Iterator[ReportFinding]:
    """A lane is left out of a figure that is unknown in some seed, because the mean of the other seeds would be biased."""
    samples = [_complete_lanes(repeat.values[index] for repeat in repeats) for index in range(len(columns))]
    extremes = {index: sorted(lanes.values(), key=sum) for index, lanes in enumerate(samples) if len(lanes) > 1}
    pairs = sum(len([*combinations(lanes, 2)]) for lanes in samples)  # the extremes are chosen from all of these
    ps = [difference(ordered[0], ordered[-1]).p for ordered in extremes.values()]
    is_clear = dict(zip(extremes, holm(ps, untested=pairs - len(ps)), strict=True))
    for index, (of, lanes) in enumerate(zip(columns, samples, strict=True)):
        if lanes:
            yield _estimate(of, lanes, is_clear.get(index))


def _estimate_measures(pooled: Contest, repeats: Sequence[Repeat]) -> Iterator[ReportFinding]:
    """The evidence for the verdict of all seeds together: its own measures, the deciding ones first, and clear by its own rule."""
    ordered = [pooled.measures[index] for index in dict.fromkeys([*pooled.conclusion.evidence, *range(len(pooled.measures))])]
    for measured in [measured for measured in ordered if any(measured.scores.values)][:MAX_FIGURES]:
        known = [lane for lane, mean in enumerate(measured.scores.values) if mean is not None and isfinite(mean)]
        complete = _complete_lanes(repeat.measures[measured.column.key] for repeat in repeats)
        lanes = {lane: complete[lane] for lane in known}
        is_clear = any(relate([measured.scores], *pair).verdict is Verdict.BETTER for pair in permutations(known, 2))
        if lanes:
            yield _estimate(measured.column, lanes, is_clear if known[1:] else None)


def _complete_lanes(by_seed: Iterable[Sequence[float | None]]) -> dict[int, list[float]]:
    """The values of one figure by lane, for the lanes that have one in every seed."""
    lanes = {}
    for lane, values in enumerate(zip(*by_seed, strict=True)):
        known = [value for value in values if value is not None]
        if len(known) == len(values):
            lanes[lane] = known
    return lanes


def _estimate(of: Column, lanes: Mapping[int, Sequence[float]], is_clear: bool | None) -> ReportFinding:
    intervals = {lane: mean_interval(values) for lane, values in lanes.items()}
    series = tuple(Series(lane, (), (found.mean, found.low, found.high)) for lane, found in intervals.items())
    detail = "" if is_clear is None else Phrase(N_("clear difference") if is_clear else N_("no clear difference"))
    evidence, chart = {"figure": of.key, "clear": is_clear}, Chart("intervals", of.title, of.unit, series)
    return ReportFinding("estimate", Severity.NOTE, of.title, detail, evidence, lanes=tuple(lanes), chart=chart)


def _by_seed(titles: Sequence[str], outcome: str, columns: Sequence[Column], repeats: Sequence[Repeat]) -> Table:
    same, text = column("same", N_("Same verdict"), "yes", 1), column("headline", N_("Verdict"), "text")
    by_lane = [
        Column(
            f"{index}.{lane}", Phrase(N_("{lanes}: {warning}"), lanes=title, warning=of.title) if title else of.title, of.unit, of.better
        )
        for index, of in enumerate(columns)
        for lane, title in enumerate(titles or ("",))
    ]

    def cells(repeat: Repeat) -> tuple[Cell, ...]:
        values = [value for lanes in repeat.values for value in lanes]
        return cell(same, repeat.outcome == outcome), *map(cell, by_lane, values), cell(text, repeat.headline)

    rows = tuple(Row(str(repeat.seed), cells(repeat)) for repeat in repeats)
    return Table("seeds", Phrase(N_("By seed")), (same, *by_lane, text), rows, Phrase(N_("Seed")))
