"""Performs the tasks of the search for a diagram's fix. They are judged by the stress test's rule."""

from collections.abc import Sequence
from statistics import fmean
from typing import get_args

from simulator.judges.objective import Objective
from simulator.scenarios.document import ScenarioDocument
from simulator.studies.fix.diagram.candidates import build_menu, list_unlocked
from simulator.studies.fix.diagram.checks import CHECKS
from simulator.studies.fix.diagram.columns import Scouted, choose_cells, list_cells, list_rest, list_whole_tests
from simulator.studies.fix.diagram.observation import Observation, find_target
from simulator.studies.fix.diagram.records import Column, DiagramPlan, DiagramSetup, Findings, get_details
from simulator.studies.fix.diagram.trials import Trials
from simulator.studies.fix.request import read_request
from simulator.studies.fix.tasks import Flaw, Measured, Phase, Role, SetupTest
from simulator.studies.question.trials import Lab, Trial, get_diagram
from simulator.studies.stress.diagram import records as stress
from simulator.studies.stress.diagram.runs import Runner, are_stable
from simulator.studies.stress.suite import NO_FAULT
from simulator.studies.stress.verdict.diagram.verdicts import Judged, Loss, judge_cell


class Tester:
    """Runs one diagram in one phase of a plan: the user's, or a candidate. healthy: the stress test's setup of the user's."""

    def __init__(self, lab: Lab, document: ScenarioDocument, plan: DiagramPlan, healthy: stress.Setup, phase: Phase) -> None:
        self._lab, self._phase, self._seeds = lab, phase, plan["seeds"][phase]
        self._details, self._slo = get_details(plan["details"], phase), Objective.model_validate(healthy["slo"])
        self.trials = Trials(document, read_request(plan["request"]).as_stress(), self._details, healthy)

    def measure(self, column: Column) -> Measured:
        """Following a recovery is expensive, and a run that meets the SLO has nearly always recovered, so only the confirmation does."""
        judged = self._judge(column, self._phase == "confirm" and column["role"] != "check")
        runs = judged.record["runs"]
        latencies_ms = [run["p99_ms"] for run in runs if run["stable"] and run["p99_ms"] is not None]
        return Measured(
            counted=[run["total"] for run in runs],
            harmed=[run["total"] - run["timely"] for run in runs],
            failed=sum(run["missed"] for run in runs),
            passes=judged.passes,
            attempts=fmean(run["attempts"] for run in runs),
            p99_ms=fmean(latencies_ms) if latencies_ms and are_stable(runs) else None,
            flaw=_find_flaw(judged),
            share=judged.share,
        )

    def scout(self, column: Column) -> Scouted:
        """What the choice of the goals needs."""
        judged = self._judge(column, False)
        is_grave = bool(judged.violated or judged.never_recovers or judged.lost)
        return Scouted(column, judged.passes, judged.share + is_grave, judged.saturated, judged.loss is Loss.SINGLE_POINT)

    def _judge(self, column: Column, follows: bool) -> Judged:
        test, baseline = self._details["tests"][column["test"]], self.trials.baseline
        record = self.trials.run(self._lab, column, self._seeds, follows)
        baseline = baseline | {"cell": record} if test["key"] == NO_FAULT else baseline
        return judge_cell(self._details, column["row"], test, record, baseline, self._slo)


def find_setup(lab: Lab, plan: DiagramPlan) -> DiagramSetup:
    """Run the stress test of the user's diagram on a seed of the search, and choose the tests and the menu from it."""
    request, layout = read_request(plan["request"]), plan["details"]
    healthy = Runner(lab, request.as_stress(), get_details(layout, "confirm")).set_up(finds_capacity=False)
    tester, whole = Tester(lab, lab.document, plan, healthy, "screen"), list_whole_tests(layout)
    observation = Observation(lab, tester.trials.build(next(column for column in whole if column["key"] == NO_FAULT)))
    utilisations = observation.list_utilisations()
    cells = list(list_cells(layout, healthy, utilisations))
    scouted = [tester.scout(column) for column in cells[: layout["scouted"]]]
    wanted = [column for column in whole if column["role"] != "check"]
    chosen = choose_cells(layout, scouted, needs_goal=not wanted)
    columns = [*whole, *chosen, *list_rest(layout, get_diagram(lab.document), cells, [*whole, *chosen])]
    columns.sort(key=lambda column: (get_args(Role).index(column["role"]), column["key"] not in CHECKS))
    goals = [cell for column in chosen for cell in scouted if cell.column == column and column["role"] == "goal"]
    failed = [(cell, tester.trials.build(cell.column)) for cell in (*map(tester.scout, wanted), *goals) if not cell.passes]
    troubled = _list_troubled(failed, sorted(utilisations, key=lambda name: -utilisations[name]))
    observed = observation.sum_up(troubled, [action for _cell, trial in failed for action in trial.actions])
    findings = Findings(stress=healthy, observed=observed, columns=columns)
    return DiagramSetup(
        menu=build_menu(list_unlocked(lab.document, request, observed), request),
        tests=[SetupTest(key=column["key"], role=column["role"]) for column in columns],
        objective=healthy["slo"],
        load=max(utilisations.values()),
        details=findings,
    )


def _find_flaw(judged: Judged) -> Flaw:
    """The gravest one."""
    runs = judged.record["runs"]
    flaws: dict[Flaw, object] = {
        "violation": judged.violated,
        "no_recovery": judged.never_recovers,
        "messages": judged.lost or judged.overdue,
        "single_point": judged.loss is Loss.SINGLE_POINT,
        "unstable": not are_stable(runs),
        "hanging": any(run["hanging_users"] for run in runs),
    }
    return next((flaw for flaw, is_present in flaws.items() if is_present), "")


def _list_troubled(failed: Sequence[tuple[Scouted, Trial]], busiest: Sequence[str]) -> list[str]:
    """What each failed test saturates and hits. If it hits no single component, as a change of the load does, the busiest stands in."""
    names = []
    for cell, trial in failed:
        targets = [find_target(trial.config, action) for action in trial.actions]
        names += [cell.bottleneck, *(target or busiest[0] for target in targets or [""])]
    return [name for name in dict.fromkeys(names or busiest[:1]) if name in busiest]
