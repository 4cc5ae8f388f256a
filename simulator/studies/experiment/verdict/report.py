"""The report of an experiment: a grid of latencies, a grid of a system's own metrics, or a sizing."""

from collections import Counter
from collections.abc import Iterator, Sequence

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.reports import assumptions
from simulator.reports.headline import headline
from simulator.reports.measures import define_late
from simulator.reports.model import Report, Severity, Value, worst_first
from simulator.reports.replayed_log import name_refusal, with_planned_log
from simulator.reports.result import Result
from simulator.reports.sentences import Statement, counted, joined, listed, quoted
from simulator.reports.server_names import rename_servers
from simulator.reports.units import number, time
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.studies.experiment.action_axes import find_action_field, with_action_values
from simulator.studies.experiment.verdict.findings import RANKED
from simulator.studies.experiment.verdict.grid import Claim, Grid
from simulator.studies.experiment.verdict.latency_claims import latency_claims
from simulator.studies.experiment.verdict.metric_claims import describe_mean, metric_claims
from simulator.studies.experiment.verdict.ranking_claims import claims_by, ranking_claims
from simulator.studies.experiment.verdict.sizing_claims import list_sizing_assumptions, sizing_claims
from simulator.studies.experiment.verdict.standings import Criterion, Line, list_criteria, list_metrics, main_position, rank_lines
from simulator.studies.experiment.verdict.tables import experiment_tables

PRELIMINARY = N_("Preliminary results: the confidence intervals narrow as more seeds finish.")


def experiment_report(grid: Grid, warnings: Sequence[str] = ()) -> Report:
    """The verdict so far. A problem that some configuration is free of makes it a warning, unless it is a violation."""
    lines, (general, faults) = rank_lines(grid), _assumptions(grid)
    claims, tables = _claims(grid, lines), tuple(experiment_tables(grid, lines))
    findings = worst_first(claim.finding() for claim in claims)
    has_sound_cell = any(cell.severity is Severity.OK for row in tables[0].rows for cell in row.cells)
    is_partial = int(findings[0].evidence.get("configurations") or len(grid.cells)) < len(grid.cells)
    severity = Severity.OK if findings[0].severity is Severity.NOTE else findings[0].severity
    report = Report(
        "experiment",
        Severity.WARNING if severity is Severity.FAILURE and is_partial and has_sound_cell else severity,
        headline(general, _leading(claims)),
        _basis(grid),
        tuple(assumptions.all_assumptions(general, faults)),
        findings,
        tables,
        (*warnings, *([Phrase(PRELIMINARY)] if grid.unfinished and grid.answer else [])),
        outcome=findings[0].kind,
        late_ms=grid.plan.get("late_ms"),
    )
    if "log" in grid.plan:
        report = with_planned_log(report, grid.plan["log"], general, _leading(claims))
    return rename_servers(report, grid.document)


def headlines(grid: Grid) -> dict[str, Phrase]:
    """The headline of a grid as it would be if one metric decided, for each metric."""
    (general, _faults), lines = _assumptions(grid), rank_lines(grid, 1)
    claims = _claims(grid, lines)
    declared = {criterion.key: criterion for criterion in list_criteria(grid)}

    def list_claims(metric: Criterion) -> Sequence[str]:
        if claims[0].severity is Severity.VIOLATION or grid.is_withheld or not (lines or grid.of_metrics):
            return _leading(claims)
        is_ranked = lines and metric.measure.better
        return claims_by(grid, lines[0], declared.get(metric.key, metric)) if is_ranked else [describe_mean(grid, metric)]

    metrics = list_metrics(grid) if grid.of_metrics else (declared[key] for key in RANKED if key in declared)
    return {metric.key: headline(general, list_claims(metric)) for metric in metrics}


def _leading(claims: Sequence[Claim]) -> list[str]:
    """The alternatives for the headline."""
    claim = min(claims, key=lambda claim: (not claim.leads, claim.kind == "no_violation"))
    return [claim.text, *claim.shorter]


def _claims(grid: Grid, lines: Sequence[Line]) -> list[Claim]:
    """There is at least one. Any violation is the first."""
    if grid.is_withheld:
        return [Claim("no_prediction", Severity.UNDECIDED, name_refusal(grid.plan["log"].get("wrong_load")))]
    claims = list(_invariants(grid, lines))
    if grid.answer is None:
        waiting = N_("the result is shown once every configuration has run with two seeds")
        ended = N_("the experiment ended before every configuration had run with two seeds")
        return [*claims, Claim("undecided", Severity.UNDECIDED, Phrase(waiting if grid.unfinished else ended))]
    if target := grid.plan["sizing"]:
        return [*claims, *sizing_claims(grid, target)]
    facts = list(metric_claims(grid, bool(lines)) if grid.of_metrics else latency_claims(grid))
    has_values = bool(lines) and any(value is not None for scores in lines[0].contest.scores[1:] for value in scores.values)
    return [*claims, *(ranking_claims(grid, lines) if has_values else ()), *facts]


def _invariants(grid: Grid, lines: Sequence[Line]) -> Iterator[Claim]:
    """A violation is the headline. Where it tells the compared values apart, the ranking says so."""
    cells = [cell for cell in grid.cells if cell.broken]
    if cells:
        statements = {check.key: check.sentence for check in grid.document.facts.actors.properties}
        keys = sum((Counter(cell.breaches) for cell in cells), Counter[str]())
        broken, total = sum(cell.broken for cell in cells), sum(cell.done for cell in cells)
        detail = Phrase(
            N_("{broken} of their {total} replications violated {invariants}."),
            broken=number(broken),
            total=number(total),
            invariants=listed(quoted(Statement(statements.get(key, key))) for key, _count in keys.most_common()),
        )
        text, brief = (Phrase(N_("an invariant was violated {where}"), where=grid.where(cells, named)) for named in (True, False))
        is_ranked = bool(lines) and len({bool(setup.invariant) for setup in lines[0].contest.setups}) > 1 and not lines[0].contest.baselines
        evidence: dict[str, Value] = {"configurations": len(cells), "replications": broken}
        yield Claim("violation", Severity.VIOLATION, text, not is_ranked, [brief], detail, evidence)
    elif grid.of_metrics and grid.answer:
        yield Claim("no_violation", Severity.OK, Phrase(N_("no invariant was violated")))


def _assumptions(grid: Grid) -> tuple[list[str], list[assumptions.Fault]]:
    """What an axis varies, such as the planted bug, is the subject of the experiment and not an assumption."""
    config = dict(grid.document.config)
    for axis in grid.plan["axes"]:
        if axis["values"][1:]:
            config.pop(axis["path"].partition(".")[0], None)
        elif not find_action_field(grid.document, axis["path"]):
            config[axis["path"]] = axis["values"][0]
    result = Result(grid.document.model_copy(update={"config": config}), {"guess_note": grid.has_guesses})
    general = assumptions.conditions(result)
    if result.declared.has_unknown_limits(grid.document.options, result.origin):
        general.append(Phrase(assumptions.AMPLE_LIMITS))
    return [*dict.fromkeys(general), *list_sizing_assumptions(grid)], _list_shared_faults(grid)


def _list_shared_faults(grid: Grid) -> list[assumptions.Fault]:
    """The faults at the point of the headline. One whose own values are compared there is the subject, and so no assumption."""
    placed = zip(grid.plan["axes"], main_position(grid), strict=True)
    axes = [(axis, index) for axis, index in placed if find_action_field(grid.document, axis["path"])]

    def set_values(compared: int) -> ScenarioDocument:
        values = {axis["path"]: axis["values"][compared if index is None else index] for axis, index in axes}
        return with_action_values(grid.document, values)

    ends = [set_values(0), set_values(-1)] if axes else []
    first, *others = [assumptions.faults_of(Result(document, {})) for document in ends or [grid.document]]
    return [fault for fault in first if all(fault.text in [other.text for other in faults] for faults in others)]


def _basis(grid: Grid) -> str:
    replications = counted(sum(cell.done for cell in grid.cells), (N_("{count} replication"), N_("{count} replications")))
    cells = counted(len(grid.cells), (N_("{count} configuration"), N_("{count} configurations")))
    ran = Phrase(
        N_("Based on {replications} of {time} in {cells}."), replications=replications, time=time(grid.document.duration_ns), cells=cells
    )
    warm_up_s = 0 if grid.of_metrics else grid.plan.get("warm_up_s", 0)
    warm_up = Phrase(N_("That includes a warm-up of {time}, which is not measured."), time=time(warm_up_s * S)) if warm_up_s else ""
    pilots = Phrase(N_("Pilot runs and warm-ups are not counted.")) if warm_up_s is None else ""
    return joined(ran, warm_up, pilots, define_late(grid.plan.get("late_ms"), [grid.slo]))
