"""The stress test of several pools as a study."""

from functools import partial
from typing import cast

from simulator.scenarios.document import ScenarioDocument
from simulator.studies.stress.balancer.plan import StrategiesPlan, plan_strategies
from simulator.studies.stress.balancer.rows import OWN
from simulator.studies.stress.plan import Plan
from simulator.studies.stress.pools.composite import Composite
from simulator.studies.stress.pools.plan import add_up, plan_pools
from simulator.studies.stress.request import read_request
from simulator.studies.stress.study import StressStudy
from simulator.studies.stress.tasks import Results, Task
from simulator.studies.stress.verdict.model import StressResult
from simulator.studies.stress.verdict.pools.result import describe_pools
from simulator.studies.stress.watched import Watched
from simulator.studies.study import Inputs, Limits, Request


class PoolsStudy(Composite[Plan, Task, StressResult], StressStudy):
    """Only the user's own setup is tested in each pool. The strategies of one are a stress test of its scenario."""

    @classmethod
    def make_plan(cls, document: ScenarioDocument, request: Request, inputs: Inputs, limits: Limits) -> Plan:
        """request: a StressRequest."""
        wanted = read_request(request)
        details = plan_pools(document, wanted, partial(plan_strategies, inputs=inputs, limits=limits, compares=False), limits)
        runs, requests = int(add_up(details["pools"], "runs")), add_up(details["pools"], "requests")
        return Plan(
            subject="pools", request=wanted.model_dump(mode="json", exclude_unset=True), runs=runs, requests=requests, details=details
        )

    def open_pool(self, document: ScenarioDocument, plan: Plan) -> StressStudy:
        """See Composite."""
        return StressStudy(document, plan, self.inputs)

    def expect_total(self, plan: Plan) -> int:
        """The setup and the cells, and one for whatever they call for."""
        return len(cast(StrategiesPlan, plan)["details"]["tests"]) + 2

    def conclude(self, results: Results) -> StressResult:
        """A row for each pool, from any number of results."""
        return describe_pools(self.survey(), self.conclude_pools(results), self.plan["request"])

    def watch(self, results: Results, row: str, test: str) -> Watched:
        """A run of a pool's cell."""
        index = self.find_pool(row)
        return cast(StressStudy, self.get_study(index)).watch(self.select_results(results, index), OWN, test)
