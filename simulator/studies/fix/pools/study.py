"""The search in several pools as a study."""

from functools import partial
from typing import cast

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.pool_documents import join_pools, list_pools
from simulator.studies.fix.balancer.plan import plan_search
from simulator.studies.fix.plan import Plan
from simulator.studies.fix.request import list_seeds, read_request
from simulator.studies.fix.study import PROGRESS_STEPS, FixStudy
from simulator.studies.fix.tasks import Results, Task
from simulator.studies.fix.verdict.model import OWN, FixResult
from simulator.studies.fix.verdict.pools.fixes import choose_fixes
from simulator.studies.fix.verdict.pools.result import describe_pools
from simulator.studies.fix.verdict.result import describe_start
from simulator.studies.stress.pools.composite import Composite
from simulator.studies.stress.pools.plan import add_up, plan_pools
from simulator.studies.stress.watched import Watched
from simulator.studies.study import Inputs, Limits, Request


class PoolsSearch(Composite[Plan, Task, FixResult], FixStudy):
    """A row's key is that of a pool, followed for a fix by a dot and the fix's key."""

    @classmethod
    def make_plan(cls, document: ScenarioDocument, request: Request, inputs: Inputs, limits: Limits) -> Plan:
        """request: a FixRequest."""
        wanted = read_request(request)
        details = plan_pools(document, wanted, partial(plan_search, inputs=inputs, limits=limits), limits)
        return Plan(
            subject="pools",
            request=wanted.model_dump(mode="json", exclude_unset=True),
            runs=int(add_up(details["pools"], "runs")),
            requests=add_up(details["pools"], "requests"),
            seeds=list_seeds(wanted, 0),
            details=details,
        )

    def open_pool(self, document: ScenarioDocument, plan: Plan) -> FixStudy:
        """See Composite."""
        return FixStudy(document, plan, self.inputs)

    def expect_total(self, plan: Plan) -> int:
        """See Composite."""
        return PROGRESS_STEPS

    def conclude(self, results: Results) -> FixResult:
        """The fixes of all pools as one, from any number of results."""
        return describe_pools(describe_start(self.document, self.plan), self.survey(), self.conclude_pools(results))

    def watch(self, results: Results, row: str, test: str) -> Watched:
        """A run of a pool, or of one of its fixes beside it."""
        pool, _dot, key = row.partition(".")
        index = self.find_pool(pool)
        return self._get_search(index).watch(self.select_results(results, index), key or OWN, test)

    def apply(self, results: Results, key: str) -> dict[str, JsonValue]:
        """The scenario in which each pool has its part of the fix. Raises Mistake."""
        fixes = choose_fixes(self.conclude_pools(results), key)
        if not fixes:
            raise Mistake("key", Phrase(N_("The search has found no fix “{key}”."), key=key[:100]), status=404)
        pools, rest = list_pools(self.document), self.document.pools
        assert rest is not None, "it has several pools"
        for index, fix in fixes.items():
            pools[index] = self._get_search(index).apply(self.select_results(results, index), fix.key)
        return join_pools(pools, rest.requests, rest.skipped)

    def _get_search(self, index: int) -> FixStudy:
        return cast(FixStudy, self.get_study(index))
