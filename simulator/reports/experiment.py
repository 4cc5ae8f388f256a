"""The report of an experiment: a grid of latencies, a grid of a system's own metrics, or a sizing."""

from collections import Counter
from collections.abc import Iterator, Sequence
from functools import reduce
from typing import cast

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.reports import assumptions
from simulator.reports.experiment_grid import Claim, Grid
from simulator.reports.experiment_latency import MEASURES, latency_claims
from simulator.reports.experiment_metrics import metric_claims
from simulator.reports.experiment_sizing import lost_servers, sizing_claims
from simulator.reports.experiment_tables import experiment_tables
from simulator.reports.headline import headline
from simulator.reports.limits import has_unknown_limits
from simulator.reports.model import Report, Severity, worst_first
from simulator.reports.result import Result
from simulator.reports.sentences import Statement, counted, joined, listed, quoted
from simulator.reports.units import number, time
from simulator.scenarios.mistake import Phrase

RANKING = N_(
    "Latencies are compared only between configurations that are stable and within the error limit. "
    "The percentiles given are pooled over all seeds; significance is tested on each seed's own."
)
PRELIMINARY = N_("Preliminary results: the confidence intervals narrow as more seeds finish.")


def experiment_report(grid: Grid, warnings: Sequence[str] = ()) -> Report:
    """The verdict so far. A problem that some configuration is free of makes it a warning, unless it is a violation."""
    claims, (general, faults), tables = _claims(grid), _assumptions(grid), tuple(experiment_tables(grid))
    findings = worst_first(claim.finding() for claim in claims if claim.kind)
    has_sound_cell = any(cell.severity is Severity.OK for row in tables[0].rows for cell in row.cells)
    is_partial = int(findings[0].evidence.get("configurations") or len(grid.cells)) < len(grid.cells)
    return Report(
        "experiment",
        Severity.WARNING if findings[0].severity is Severity.FAILURE and is_partial and has_sound_cell else findings[0].severity,
        _headline(general, claims, next(iter(_metrics(grid)), "")),
        _basis(grid),
        tuple(assumptions.all_assumptions(general, faults)),
        findings,
        tables,
        (*warnings, *([Phrase(PRELIMINARY)] if grid.unfinished and grid.answer else [])),
        outcome=findings[0].kind,
    )


def headlines(grid: Grid) -> dict[str, str]:
    """The headline of a grid as it would be for each metric. That of the report is the first."""
    (general, _faults), claims = _assumptions(grid), _claims(grid)
    return {metric: _headline(general, claims, metric) for metric in _metrics(grid)}


def _metrics(grid: Grid) -> Sequence[str]:
    return cast(list[str], (grid.answer or {}).get("measures", [])) if grid.of_metrics else [*MEASURES]


def _headline(general: Sequence[str], claims: Sequence[Claim], metric: str) -> str:
    leading = [claim.text for claim in claims if claim.leads and claim.metric in ("", metric)] or [claims[0].text]
    return headline(general, [reduce(lambda first, second: Phrase(N_("{first}; {second}"), first=first, second=second), leading)])


def _claims(grid: Grid) -> list[Claim]:
    """In the order of the headline. There is at least one that is not a note."""
    if grid.answer is None:
        waiting = N_("the result is shown once every configuration has run with two seeds")
        ended = N_("the experiment ended before every configuration had run with two seeds")
        return [*_invariants(grid), Claim("undecided", Severity.UNDECIDED, Phrase(waiting if grid.unfinished else ended))]
    target = grid.plan["sizing"]
    return [*_invariants(grid), *(sizing_claims(grid, target) if target else (metric_claims if grid.of_metrics else latency_claims)(grid))]


def _invariants(grid: Grid) -> Iterator[Claim]:
    cells = [cell for cell in grid.cells if cell.metrics.get("broken")]
    if cells:
        statements = {check.key: check.sentence for check in grid.document.facts.properties}
        keys = sum((Counter(cell.metrics["breaches"]) for cell in cells), Counter[str]())
        broken, total = sum(cell.metrics["broken"] for cell in cells), sum(cell.metrics["done"] for cell in cells)
        detail = Phrase(
            N_("{broken} of their {total} replications violated {invariants}."),
            broken=number(broken),
            total=number(total),
            invariants=listed(quoted(Statement(statements.get(key, key))) for key, _count in keys.most_common()),
        )
        text = Phrase(N_("an invariant was violated {where}"), where=grid.where(cells))
        yield Claim("violation", Severity.VIOLATION, text, detail=detail, evidence={"configurations": len(cells), "replications": broken})
    elif grid.of_metrics and grid.answer:
        yield Claim("no_violation", Severity.OK, Phrase(N_("no invariant was violated")), leads=False)


def _assumptions(grid: Grid) -> tuple[list[str], list[assumptions.Fault]]:
    """What an axis varies, such as the planted bug, is the subject of the experiment and not an assumption."""
    config = dict(grid.document.config)
    for axis in grid.plan["axes"]:
        if axis["values"][1:]:
            config.pop(axis["path"].partition(".")[0], None)
        else:
            config[axis["path"]] = axis["values"][0]
    general = assumptions.conditions(Result(grid.document.model_copy(update={"config": config}), {"guess_note": grid.has_guesses}))
    general += [Phrase(assumptions.AMPLE_LIMITS)] if has_unknown_limits(grid.document) else []
    return [*dict.fromkeys(general), *lost_servers(grid)], assumptions.faults_of(Result(grid.document, {}))


def _basis(grid: Grid) -> str:
    replications = counted(sum(cell.latency.get("done", 0) for cell in grid.cells), (N_("{count} replication"), N_("{count} replications")))
    cells = counted(len(grid.cells), (N_("{count} configuration"), N_("{count} configurations")))
    ran = Phrase(
        N_("Based on {replications} of {time} in {cells}."), replications=replications, time=time(grid.document.duration_ns), cells=cells
    )
    warm_up_s = 0 if grid.of_metrics else grid.plan.get("warm_up_s", 0)
    warm_up = Phrase(N_("That includes a warm-up of {time}, which is not measured."), time=time(warm_up_s * S)) if warm_up_s else ""
    pilots = Phrase(N_("Pilot runs and warm-ups are not counted.")) if warm_up_s is None else ""
    return joined(ran, warm_up, pilots, Phrase(RANKING) if not grid.of_metrics and (grid.answer or {}).get("points") else "")
