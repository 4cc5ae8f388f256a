"""Computes the stress test of a load balancer in this process."""

from dataclasses import dataclass

from simulator.scenarios.document import FORMAT, ScenarioDocument, parse
from simulator.studies.stress import study as subjects
from simulator.studies.stress.tasks import SETUP
from simulator.studies.stress.verdict.model import StressResult


@dataclass
class Table:
    document: ScenarioDocument
    plan: dict
    results: dict
    result: StressResult

    def row(self, key):
        return next(row for row in self.result.rows if row.key == key)

    def cell(self, row, test):
        return self.row(row).cells[[column.key for column in self.result.tests].index(test)]

    def share(self, row, test):
        return self.cell(row, test).values["failed_or_late"].value

    def watch(self, row, test):
        return subjects.watch_cell(self.document, self.plan, self.results, row, test)

    @property
    def recommended(self):
        return next((row.key for row in self.result.rows if row.is_recommended), None)


def pool(rate=140, servers=10, fields=None, **options):
    """Servers that can do 20 requests/s each."""
    config = {
        "arrivals": {"law": "poisson", "rate_per_s": rate},
        "service": {"law": "exponential", "mean_ms": 50},
        "servers": [{"count": servers}] if isinstance(servers, int) else servers,
        "strategy": {"name": "round_robin"},
    }
    return parse({"format": FORMAT, "system": "load_balancer", "warm_up_s": 0, "config": config | options} | (fields or {}))


def plan_details(document, **request):
    return subjects.plan_stress(document, request, {})["details"]


def compute(document, *tests, inputs=None, **request):
    inputs = inputs or {}
    plan, results = subjects.plan_stress(document, {"tests": list(tests) or None, "seeds": 3} | request, inputs), {}
    while tasks := subjects.list_next_tasks(document, plan, results):
        results |= {task: subjects.perform_task(document, plan, task, results.get(SETUP), inputs).result for task in tasks}
    return Table(document, plan, results, subjects.describe_stress(document, plan, results))
