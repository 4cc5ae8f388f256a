"""A cell of a diagram's stress test as it is shown: its values, its comparison with the healthy system, and its chart."""

from statistics import fmean

from simulator.engine.words import N_
from simulator.judges.objective import Objective
from simulator.judges.ordering import Verdict
from simulator.judges.shares import relate_shares
from simulator.judges.statistics import mean_interval
from simulator.reports.sentences import joined
from simulator.reports.units import UNKNOWN, duration, number
from simulator.scenarios.mistake import Phrase
from simulator.studies.stress.diagram.records import PlannedRow, TimedTest
from simulator.studies.stress.diagram.runs import SAMPLES, are_stable
from simulator.studies.stress.diagram.suite import ALL_DOWN, ONE_DOWN
from simulator.studies.stress.suite import NO_FAULT
from simulator.studies.stress.verdict.diagram import causes
from simulator.studies.stress.verdict.diagram.verdicts import Judged, Loss, list_shares
from simulator.studies.stress.verdict.measures import FAILED_OR_LATE, P99, RECOVERY, choose_state, format_estimate, format_share
from simulator.studies.stress.verdict.model import CellChart, Line, StressCell, Value

LOSSES = {Loss.SINGLE_POINT: N_("single point of failure"), Loss.SHORTFALL: N_("overload"), Loss.BLIP: N_("brief")}


def describe_cell(cell: Judged, slo: Objective) -> StressCell:
    """A cell whose runs are done."""
    is_grave = bool(cell.violated) or cell.never_recovers or bool(cell.lost) or cell.loss is Loss.SINGLE_POINT
    limit = slo.failure_share if slo.below_ms is None else 1 - slo.percentile
    share = Value(cell.share, format_share(cell.share, limit), mean_interval(cell.shares).half)
    return StressCell(
        state="fail" if is_grave and not cell.passes else choose_state(cell.passes, cell.share),
        values={FAILED_OR_LATE: share, P99: _read_p99(cell), RECOVERY: _read_recovery(cell)},
        mark=_choose_mark(cell),
        cause=causes.state_cause(cell),
        detail=causes.explain(cell),
        comparison=_compare(cell),
        chart=_draw_chart(cell),
        watch=Phrase(N_("Watch this run")),
    )


def describe_omitted(row: PlannedRow, test: TimedTest, is_idle: bool) -> StressCell:
    """A cell whose test does not apply, with the reason where that is not obvious."""
    cause = ""
    if is_idle:
        cause = Phrase(N_("No call reaches {name} after the warm-up"), name=row["name"])
    elif row.get("assumed") == "component":
        cause = Phrase(N_("The import only assumed {name}, or the calls to it"), name=row["name"])
    elif row.get("assumed") == "instances" and test["key"] == ONE_DOWN:
        cause = Phrase(N_("The imported file does not show how many instances {name} has"), name=row["name"])
    elif row["kind"] and test["key"] == ONE_DOWN:
        cause = Phrase(N_("{name} is modelled as a managed service, without instances that fail alone"), name=row["name"])
    elif row["kind"] and test["key"] == ALL_DOWN:
        cause = Phrase(N_("{name} has only one instance: see “One down”"), name=row["name"])
    return StressCell("none", cause=cause)


def _read_p99(cell: Judged) -> Value:
    """The latency of a queue that keeps growing only says how long the run was."""
    runs = cell.record["runs"]
    if cell.never_recovers or not are_stable(runs):
        return Value(None, Phrase(N_("unstable")))
    values = [run["p99_ms"] for run in runs if run["stable"] and run["p99_ms"] is not None]
    if not values:
        return Value(None, UNKNOWN)
    return Value(fmean(values), duration(fmean(values)), mean_interval(values).half if values[1:] else None)


def _read_recovery(cell: Judged) -> Value:
    recovery = cell.recovery
    if recovery is None:
        return Value(None, UNKNOWN)
    if recovery["time_s"] is not None:
        return Value(recovery["time_s"], f"{number(recovery['time_s'], 2)} s")
    if recovery["state"] == "slow":
        return Value(None, f"> {number(round(recovery['observed_s']))} s")
    return Value(None, Phrase(N_("never") if cell.never_recovers else N_("unstable")))


def _choose_mark(cell: Judged) -> str:
    if cell.is_uncertain:
        return Phrase(N_("depends on guesses"))
    if cell.never_recovers:
        return Phrase(N_("no recovery"))
    if cell.violated:
        return Phrase(N_("invariant violated"))
    if cell.lost and cell.loss is not Loss.SINGLE_POINT:
        return Phrase(N_("messages lost"))
    if cell.loss in LOSSES:
        return Phrase(LOSSES[cell.loss])
    if cell.passes and not cell.slo.met:
        return Phrase(N_("recovers"))
    return Phrase(N_("backlog")) if cell.hides_backlog else ""


def _compare(cell: Judged) -> str:
    own = format_estimate(cell.share, mean_interval(cell.shares).half)
    if cell.test["key"] == NO_FAULT:
        return Phrase(N_("{share} failed or were late."), share=own)
    healthy = list_shares(cell.baseline["cell"])
    usual = format_estimate(fmean(healthy), mean_interval(healthy).half)
    both = Phrase(N_("{share} failed or were late, against {usual} without a fault."), share=own, usual=usual)
    if relate_shares(cell.shares, healthy) is not Verdict.WORSE:
        return joined(both, Phrase(N_("That is not clearly worse.")))
    worse = sum(share > other for share, other in zip(cell.shares, healthy, strict=True))
    return joined(both, Phrase(N_("Worse in {count} of {all} runs."), count=worse, all=len(healthy)))


def _draw_chart(cell: Judged) -> CellChart:
    """Goodput, unless the requests succeed and a backlog shows more."""
    timing, healthy, has_fault = cell.test["timing"], cell.baseline["cell"], cell.test["key"] != NO_FAULT
    shows_backlog = cell.hides_backlog
    own, usual = (tuple(record["queued"] if shows_backlog else record["goodput"]) for record in (cell.record, healthy))
    lines = [Line(Phrase(N_("With the fault")), own, cell.row["name"])] if has_fault else []
    lines += [] if cell.test["actions"] else [Line(Phrase(N_("No fault")), usual)]
    title, unit = (N_("Queued calls and messages"), "") if shows_backlog else (N_("Goodput: requests that succeed in time"), "1/s")
    step_s = timing["end_s"] / SAMPLES
    band = (timing["from_s"], max(timing["until_s"], timing["from_s"] + step_s)) if has_fault else (0.0, 0.0)
    return CellChart(Phrase(title), unit, step_s, tuple(lines), *band, causes.title_band(cell))
