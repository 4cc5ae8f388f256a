"""Runs the stress test of a diagram in this process."""

from typing import NamedTuple

from simulator.scenarios.document import ScenarioDocument, parse
from simulator.studies.stress.plan import Plan
from simulator.studies.stress.study import StressStudy
from simulator.studies.stress.tasks import Results
from simulator.studies.stress.verdict.model import StressCell, StressResult
from tests.studies.computing import compute_all, plan_study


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
        return parse(StressStudy(self.document, self.plan).watch(self.results, row, test).document)


def stress(raw: dict, *tests: str | dict, **request: object) -> Stressed:
    """With two seeds. The plan and the results pass through JSON, as they do on a server."""
    study = plan_study(StressStudy, parse(raw), {"seeds": 2, "tests": list(tests) or None, **request})
    results = compute_all(study)
    return Stressed(study.document, study.plan, results, study.conclude(results))
