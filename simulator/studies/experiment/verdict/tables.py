"""The tables of an experiment: its configurations, the paired differences and the highest loads."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import islice

from simulator.engine.words import N_
from simulator.reports import columns
from simulator.reports.columns import column
from simulator.reports.model import Cell, Column, Row, Severity, Table
from simulator.reports.sentences import joined
from simulator.reports.units import UNKNOWN, estimate, number
from simulator.scenarios.mistake import Phrase
from simulator.studies.experiment import metric_replication
from simulator.studies.experiment.axes import amount, label_of, title_of, unit_of
from simulator.studies.experiment.cell import LATENCIES
from simulator.studies.experiment.results import (
    Estimate,
    LoadLimit,
    PairedDifference,
)
from simulator.studies.experiment.server_groups import pool_size
from simulator.studies.experiment.verdict.grid import Configuration, Grid, dotted
from simulator.studies.experiment.verdict.latency_claims import state_of
from simulator.studies.experiment.verdict.ranking_claims import RANKS, rank_of
from simulator.studies.experiment.verdict.readings import (
    differences_in,
    estimates_in,
    loads_in,
    points_in,
)
from simulator.studies.experiment.verdict.standings import ERRORS, FAILED_OR_LATE, PAIRED, Line, list_metrics
from simulator.studies.experiment.verdict.verdicts import check_slo, request_counts

MAX_PAIRS = 100
MAX_LIVE_ROWS = 100
"""A larger table has no rows until the experiment is over, because a page asks for it every second."""

GOODPUT = column("goodput_per_s", N_("Goodput"), "1/s", 1)
TIMELY = columns.SLO[1]
MAIN_ESTIMATES = (
    *(columns.LATENCIES[name] for name in LATENCIES),
    GOODPUT,
    ERRORS,
    columns.UTILISATION,
    column("server_hours", N_("Server-hours"), "", -1),
)
FURTHER_ESTIMATES = (columns.THROUGHPUT, column("offered_per_s", N_("Offered load"), "1/s"))
BRIEF = (columns.P99, columns.LATENCIES["mean"], GOODPUT, ERRORS)
"""The estimates of a latency experiment. A key is the dotted path of the estimate in the JSON of a cell."""
BRIEF_WITH_LATE = (FAILED_OR_LATE, columns.P99, columns.LATENCIES["mean"], ERRORS)
RANK = column("rank", N_("Rank"), "text")
RESULT = column("result", N_("Result"), "text")
COST = column("cost", N_("Server-hours per million responses"), "", -1)
SEEDS, NUMBER = column("done", N_("Seeds")), column("number", N_("Number"))

RESULTS = {
    "growing": (N_("unstable"), Severity.FAILURE),
    "errors": (N_("error limit exceeded"), Severity.FAILURE),
    "undecided": (N_("undecided"), Severity.UNDECIDED),
    "slo": (N_("SLO missed"), Severity.FAILURE),
    "met": (N_("SLO met"), Severity.OK),
    "keeps_up": (N_("stable"), Severity.OK),
    "testing": (N_("being tested"), None),
    "no_violation": (N_("no invariant violated"), Severity.OK),
}
MEANS = N_("Values are means over the seeds; ± is the 95 % confidence interval.")
POOLED = N_(
    "A percentile is pooled: it is that of the requests of all seeds together. Other values are means over the seeds. "
    "± is the 95 % confidence interval."
)
PER_SEED = N_(
    "Each difference is that of the two means beside it, which are taken over the seeds that have a value in both configurations."
)
NOT_POOLED = N_("For a percentile these are means of each seed's own percentile, so they differ from the pooled percentiles above.")


def experiment_tables(grid: Grid, lines: Sequence[Line] = ()) -> Iterator[Table]:
    """The configurations, in the order of `lines` if there are any, and those of the other tables that have rows."""
    own = {metric.key: metric.column for metric in list_metrics(grid)} if grid.of_metrics else None
    yield _configurations(grid, own, lines)
    paired = own or {key: of for key, of in PAIRED.items() if of != FAILED_OR_LATE or "late_ms" in grid.plan}
    yield from (table for table in (_differences(grid, paired), _loads(grid)) if table.rows)


def brief(table: Table) -> Table:
    """The configurations with their rank, their result and four main estimates, for a narrow screen."""
    keys = [of.key for of in table.columns]
    labels = keys.index(RESULT.key)
    estimates = BRIEF_WITH_LATE if FAILED_OR_LATE.key in keys else BRIEF
    main = [keys.index(of.key) for of in estimates] if ERRORS in table.columns else range(labels + 1, table.main)[: len(BRIEF)]
    shown = [*range(labels), *main, *([keys.index(RANK.key)] if RANK.key in keys else []), labels]
    rows = tuple(Row(row.name, tuple(replace(row.cells[index], best=False) for index in shown)) for row in table.rows)
    return replace(table, columns=tuple(table.columns[index] for index in shown), rows=rows, main=0)


def _configurations(grid: Grid, own: Mapping[str, Column] | None, lines: Sequence[Line]) -> Table:
    """A row's name is its value on the first axis, and the columns before RESULT have those on the others."""
    shares = [*([FAILED_OR_LATE] if "late_ms" in grid.plan else []), *([TIMELY] if grid.slo else [])]
    main = [*own.values()] if own is not None else [*shares, *MAIN_ESTIMATES, COST]
    figures = [*main, *(FURTHER_ESTIMATES if own is None else ())]
    head, *titles = _titles(grid)
    labels = [Column(f"axis.{index}", title, "text") for index, title in enumerate(titles, 1)]
    is_shown = not grid.unfinished or len(grid.cells) <= MAX_LIVE_ROWS
    rows = []
    for cell, rank, best in _list_in_order(grid, lines) if is_shown else ():
        name, *texts = _labels(grid, cell)
        found, done = _estimates(grid, cell), cell.done
        values = (_figure(of, found.get(of.key), done if own else 0, of.key in best) for of in figures)
        ranks = [Cell(rank, Phrase(RANKS[rank]))] if lines else []
        counts = (Cell(count, number(count)) for count in (done, cell.number))
        rows.append(Row(name, (*(Cell(text, text) for text in texts), _result(grid, cell), *values, *ranks, *counts)))
    title, note = Phrase(N_("Configurations")), Phrase(POOLED if own is None else MEANS)
    shown = (*labels, RESULT, *figures, *([RANK] if lines else []), SEEDS, NUMBER)
    return Table("configurations", title, shown, tuple(rows), head, note, main=len(labels) + 1 + len(main))


def _list_in_order(grid: Grid, lines: Sequence[Line]) -> Iterator[tuple[Configuration, str, list[str]]]:
    """(cell, its key in RANKS, the keys of the columns in which it wins), best first at each point."""
    if not lines:
        yield from ((cell, "", []) for cell in sorted(grid.cells, key=lambda cell: (cell.at, cell.servers or 0)))
    for line in lines:
        for setup in line.order:
            wins = [line.criteria[index - 1].column.key for starred, index in line.contest.stars if starred == setup]
            yield line.cells[setup], rank_of(line.contest, setup), wins


def _titles(grid: Grid) -> list[str]:
    titles: list[str] = [title_of(grid.document, axis["path"]) for axis in grid.plan["axes"]]
    target = grid.plan["sizing"]
    return [*titles, Phrase(N_("Load") if target.get("largest") else N_("Servers"))] if target else titles


def _labels(grid: Grid, cell: Configuration) -> Iterator[str]:
    for axis, index in zip(grid.plan["axes"], cell.at, strict=True):
        value = axis["values"][index]
        unit = unit_of(grid.document, axis["path"]) if type(value) in (int, float) else ""
        suffix = "/s" if unit == "1/s" else f" {unit}".rstrip()
        yield Phrase("{label}{suffix}", label=label_of(grid.document, axis["path"], value), suffix=suffix)
    if cell.servers is not None:
        pool = pool_size(grid.document, grid.plan, cell.at, cell.servers)
        yield Phrase(N_("{total} ({count} in group {group})"), count=cell.servers, **pool) if pool else number(cell.servers)


def _estimates(grid: Grid, cell: Configuration) -> Mapping[str, Estimate | None]:
    """By column key."""
    if not cell.facts:
        return {}
    if grid.of_metrics:
        return {f"metrics.{key}": found for key, found in metric_replication.estimates(cell.metrics).items()}
    found = estimates_in(cell.latency) | {TIMELY.key: cell.latency.get("within")}
    hours, (succeeded, _failed) = found.get("server_hours"), request_counts(cell.latency)
    if hours and succeeded:
        found[COST.key] = {"mean": 1e6 * hours["mean"] * hours["count"] / succeeded, "half": None, "count": hours["count"]}
    return found


def _figure(of: Column, found: Estimate | None, seeds: int, best: bool) -> Cell:
    if not found:
        return Cell(None, UNKNOWN)
    return Cell(found["mean"], _of_seeds(estimate(found["mean"], found["half"], of.unit), found["count"], seeds), best)


def _of_seeds(text: str, count: int, seeds: int) -> str:
    return Phrase(N_("{value} (in {count} of {seeds} seeds)"), value=text, count=count, seeds=seeds) if count < seeds else text


def _result(grid: Grid, cell: Configuration) -> Cell:
    if not cell.facts:
        return Cell(None, UNKNOWN)
    if cell.broken:
        text = _of_seeds(Phrase(N_("invariant violated")), cell.broken, cell.done)
        return Cell("violation", text, severity=Severity.VIOLATION)
    state: str = "no_violation" if grid.of_metrics else state_of(cell.latency, grid.slo)
    probe = next((probe for size in grid.sizes for probe in size["probes"] if probe["cell"] == cell.number), None)
    if probe and state != "growing":  # a sizing decides by a test over the seeds
        state = "undecided" if probe["undecided"] else {True: "met", False: "slo", None: "testing"}[probe["holds"]]
    elif state == "keeps_up" and check_slo(cell.latency, grid.slo):
        state = "met"
    is_default_limit = state == "errors" and not grid.slo  # nobody asked for it, and it decides no ranking
    return Cell(state, Phrase(RESULTS[state][0]), severity=Severity.WARNING if is_default_limit else RESULTS[state][1])


def _differences(grid: Grid, paired: Mapping[str, Column]) -> Table:
    def rows() -> Iterator[Row]:
        for point in points_in(grid.answer):
            for pair in point["pairs"]:
                by_metric = differences_in(pair)
                if any(by_metric[name] for name in paired):
                    names = Phrase("{first} → {second}", first=grid.compared(pair["a"]), second=grid.compared(pair["b"]))
                    title = dotted([name for name in (grid.place(point["at"]), names) if name])
                    yield Row(title, tuple(_difference(of, by_metric[name]) for name, of in paired.items()))

    note = joined(Phrase(PER_SEED), "" if grid.of_metrics else Phrase(NOT_POOLED))
    title = Phrase(N_("Paired differences (same seeds)"))
    return Table("differences", title, tuple(paired.values()), tuple(islice(rows(), MAX_PAIRS)), note=note)


def _difference(of: Column, found: PairedDifference | None) -> Cell:
    if not found:
        return Cell(None, UNKNOWN)
    gap, before = found["difference"], found["mean_a"]
    template = N_("{difference} ({first} → {second}), significant") if found["significant"] else "{difference} ({first} → {second})"
    first, second = (estimate(mean, None, of.unit) for mean in (before, before + gap))
    return Cell(gap, Phrase(template, difference=estimate(gap, found["half"], of.unit, signed=True), first=first, second=second))


def _loads(grid: Grid) -> Table:
    served = column("largest_served", N_("Stable and within the error limit"), "", 1)
    met = column("largest_met", N_("SLO met"), "", 1)
    knee = column("knee", N_("Knee"), "", 1)
    shown = (served, met, knee) if grid.slo else (served, knee)

    def bound(limit: LoadLimit, of: Column) -> Cell:
        load, is_open = {
            served: (limit["largest_served"], limit["served_open"]),
            met: (limit.get("largest_met"), limit.get("met_open", False)),
            knee: (limit["knee"], limit["knee_open"]),
        }[of]
        if load is None:
            return Cell(None, UNKNOWN if of is knee else Phrase(N_("below {load}"), load=grid.name(limit["axis"], 0)))
        text = amount(grid.document, grid.plan["axes"][limit["axis"]]["path"], load)
        return Cell(load, Phrase("≥ {load}", load=text) if is_open else text)

    rows = tuple(Row(grid.place(limit["at"]), tuple(bound(limit, of) for of in shown)) for limit in loads_in(grid.answer))
    return Table("loads", Phrase(N_("Highest load")), shown, rows)
