"""The claims about a grid of a system's own metrics, apart from its ranking: wrong results, missing values and means."""

from collections.abc import Iterator

from simulator.engine.words import N_
from simulator.reports.model import Severity, Value
from simulator.reports.sentences import counted, quoted
from simulator.reports.units import estimate
from simulator.scenarios.mistake import Phrase
from simulator.studies.experiment import metric_replication
from simulator.studies.experiment.results import Estimate
from simulator.studies.experiment.verdict.grid import Claim, Configuration, Grid
from simulator.studies.experiment.verdict.standings import Criterion, list_metrics


def metric_claims(grid: Grid, is_ranked: bool) -> Iterator[Claim]:
    """Without a ranking, the means are the result."""
    yield from _wrong_results(grid)
    for index, metric in enumerate(list_metrics(grid)):
        if lacking := [cell for cell in grid.cells if _count_values(cell, metric.key) < cell.done]:
            some, none = N_("{metric} has no value for some seeds {where}"), N_("{metric} has no value for any seed {where}")
            has_some = any(_count_values(cell, metric.key) for cell in lacking)
            text = Phrase(some if has_some else none, metric=quoted(metric.column.title), where=grid.where(lacking))
            yield Claim("lacking", Severity.NOTE if index else Severity.WARNING, text)
        elif not is_ranked:
            yield Claim("mean", Severity.NOTE, describe_mean(grid, metric))


def describe_mean(grid: Grid, metric: Criterion) -> Phrase:
    """The mean of a metric, or the range of the configurations' means."""
    means = [found["mean"] for cell in grid.cells if (found := _estimate(cell, metric.key))]
    least, most = (estimate(pick(means, default=None), None, metric.column.unit) for pick in (min, max))
    mean = least if least == most else Phrase(N_("{least} to {most}"), least=least, most=most)
    return Phrase(N_("{metric} is {mean} on average"), metric=quoted(metric.column.title), mean=mean)


def _wrong_results(grid: Grid) -> Iterator[Claim]:
    """The counts that should stay at 0, as in the report of a run."""
    for count in grid.document.facts.reporting.findings.counts:
        means = [(cell, found["mean"]) for cell in grid.cells if (found := _estimate(cell, count.metric)) and found["mean"] > 0]
        if means:
            most, where = max(mean for _cell, mean in means), grid.where([cell for cell, _mean in means])
            text = Phrase(N_("an average run has up to {what} {where}"), what=counted(most, count.forms), where=where)
            evidence: dict[str, Value] = {"metric": count.metric, "most": most, "configurations": len(means)}
            yield Claim("count", Severity(count.severity), text, evidence=evidence)


def _estimate(cell: Configuration, key: str) -> Estimate | None:
    return metric_replication.estimates(cell.metrics).get(key)


def _count_values(cell: Configuration, key: str) -> int:
    found = _estimate(cell, key)
    return found["count"] if found else 0
