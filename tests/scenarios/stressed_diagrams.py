"""Runs the stress test of a diagram in this process."""

import json
from typing import NamedTuple

from simulator.scenarios.document import ScenarioDocument, parse
from simulator.studies.stress.plan import Plan
from simulator.studies.stress.study import describe_stress, list_next_tasks, perform_task, plan_stress, watch_cell
from simulator.studies.stress.tasks import SETUP, Results
from simulator.studies.stress.verdict.model import StressCell, StressResult


class Stressed(NamedTuple):
    """A finished stress test."""

    document: ScenarioDocument
    plan: Plan
    results: Results
    result: StressResult

    @property
    def headline(self) -> str:
        assert self.result.report
        return self.result.report.headline

    def cell(self, row: str, test: str) -> StressCell:
        cells = next(other.cells for other in self.result.rows if other.key == row)
        return cells[[other.key for other in self.result.tests].index(test)]

    def watch(self, row: str, test: str) -> ScenarioDocument:
        return parse(watch_cell(self.document, self.plan, self.results, row, test).document)


def stress(raw: dict, *tests: str | dict, **request: object) -> Stressed:
    """With two seeds. The plan and the results pass through JSON, as they do on a server."""
    document, results = parse(raw), {}
    plan = json.loads(json.dumps(plan_stress(document, {"seeds": 2, "tests": list(tests) or None, **request}, {})))
    while tasks := list_next_tasks(document, plan, results):
        results |= {task: json.loads(json.dumps(perform_task(document, plan, task, results.get(SETUP), {}).result)) for task in tasks}
    return Stressed(document, plan, results, describe_stress(document, plan, results))
