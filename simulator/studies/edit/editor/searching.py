"""The search for a fix in one pool of an edit, under the conditions of the base. Notes and "Find a fix" share its measurements."""

import json
from collections.abc import Callable, Generator, Iterable, Iterator, Sequence
from hashlib import sha256
from typing import TypeVar, cast

from simulator.engine.words import N_
from simulator.reports.sentences import joined
from simulator.scenarios.mistake import Phrase
from simulator.studies.edit.editor.session import Session
from simulator.studies.edit.variants import PoolVariant
from simulator.studies.edit.verdict.table import build_grid
from simulator.studies.fix.balancer import subject
from simulator.studies.fix.balancer.plan import BalancerPlan, plan_search
from simulator.studies.fix.balancer.runs import BalancerSetup
from simulator.studies.fix.request import read_request
from simulator.studies.fix.search.course import search
from simulator.studies.fix.search.evidence import ORIGINAL, Evidence, Losses, Pending
from simulator.studies.fix.search.harm import require_harm
from simulator.studies.fix.search.improvement import improve
from simulator.studies.fix.search.menu import Menu
from simulator.studies.fix.search.necessity import prune
from simulator.studies.fix.study import FixStudy
from simulator.studies.fix.tasks import SETUP, Candidate, SetupTest, Task
from simulator.studies.fix.verdict.subject_texts import CandidateTexts
from simulator.studies.stress.balancer.rows import list_rows
from simulator.studies.study import Limits

_Result = TypeVar("_Result")
Work = Generator[None, None, _Result]
"""It yields wherever it can be dropped, and returns its result."""

ROUNDS = 3
"""For one test: the best change, one that removes its harm, and the next best."""
KEPT_SEARCHES = 32

NEXT_STEP = N_("Next, try “Compare strategies” and “Find a fix” on its page. That search shows trade-offs, and can add servers.")
"""For a search that leaves a test failing."""


class PoolSearch:
    """results: those of any earlier search in an equal pool, so that a new comment costs nothing. Call `prepare` first."""

    def __init__(self, session: Session, pool: PoolVariant) -> None:
        self.pool, self._session = pool, session
        self._plan = _plan_search(pool)
        self._losses = Losses()
        self.study = FixStudy(pool.document, self._plan, pool.edited.inputs)  # type: ignore[arg-type]  # its subject's plan
        key = _identify(pool, self._plan)
        self.results = session.searches[key] = session.searches.pop(key, {})
        if len(session.searches) > KEPT_SEARCHES:
            del session.searches[next(iter(session.searches))]

    @property
    def setup(self) -> BalancerSetup:
        """The tests and the menu."""
        return cast(BalancerSetup, self.results[SETUP])

    def prepare(self) -> Work[None]:
        """Add the setup to the results, unless they have it."""
        if SETUP not in self.results:
            pool = self.pool
            setup = yield from subject.complete_setup(pool.document, self._plan, build_grid(pool).setup, pool.edited.inputs)
            self.study.add(self.results, [(SETUP, setup)])

    def perform(self, tasks: Iterable[Task]) -> Iterator[None]:
        """One test at a time."""
        for task in tasks:
            for part in (task._replace(tests=(test,)) for test in task.tests):
                if part not in self.results:
                    self.study.add(self.results, [(part, self.study.perform(part, self.results[SETUP], self._session.beat).result)])
                    yield

    def find_smallest(self, test: str) -> Work[Candidate]:
        """The fewest settings found that help in this test, and did no harm in the search. Empty if there are none."""
        return self._solve(test, _improve_goal)

    def narrow_fix(self, test: str) -> Work[list[Candidate]]:
        """The part of the pool's whole fix that this test needs, and then that fix. Empty if the whole search finds no settings."""
        while (outcome := search(self.results, self._losses)).tasks:
            yield from self.perform(outcome.tasks)
        if outcome.settings is None:
            return []
        whole = outcome.settings.candidate
        part = yield from self._solve(test, lambda evidence: prune(evidence, whole)[0])
        return list(dict.fromkeys(filter(None, (part, whole))))

    def holds_in_range(self, test: str, candidate: Candidate) -> Work[bool]:
        """Whether it does no harm with each guess at both ends of its range."""
        return self._solve(test, lambda evidence: not require_harm(evidence, "confirm", candidate, evidence.ranged))

    def is_undecided(self, test: str) -> Work[bool]:
        """Whether a guess decides the test's verdict. No change is made for the sake of such a test."""

        def decide(evidence: Evidence) -> bool:
            evidence.require("confirm", [ORIGINAL], evidence.goals if evidence.ranged else ())
            return not evidence.goals

        return self._solve(test, decide)

    def describe(self, candidate: Candidate) -> CandidateTexts:
        """Its options, and what it assumes."""
        return subject.describe_candidate(self.pool.document, self._plan, self.setup, candidate)

    def _solve(self, test: str, decide: Callable[[Evidence], _Result]) -> Work[_Result]:
        """With only this test as a goal, as if the user had selected it."""
        focused = self.setup | {"tests": [_focus(other, test) for other in self.setup["tests"]]}
        while True:
            try:
                return decide(Evidence(self.results | {SETUP: focused}))
            except Pending as pending:
                tasks = pending.tasks
            yield from self.perform(tasks)


def _plan_search(pool: PoolVariant) -> BalancerPlan:
    """The base sizes the runs. The rows have the product's own strategies."""
    request = read_request(pool.planned.request.model_dump(mode="json", exclude_unset=True))
    plan = plan_search(pool.planned.document, request, pool.planned.inputs, Limits())
    rows = list_rows(pool.document, request.as_stress(), pool.details["product"], compares=True)
    return plan | {"details": plan["details"] | {"stress": pool.details | {"rows": rows}}}


def _identify(pool: PoolVariant, plan: BalancerPlan) -> str:
    """What a remedy may change also depends on how the file is written, but not on its line numbers."""
    origin = pool.document.proxy
    assert origin is not None, "it was read from a configuration"
    directives = [(each.scope, each.words) for each in (*origin.directives, *(own for route in origin.routes for own in route.directives))]
    findings = sorted({(found.directive, found.reason) for found in origin.report})
    return sha256(json.dumps([pool.signature, plan, directives, findings], sort_keys=True).encode()).hexdigest()


def _focus(test: SetupTest, goal: str) -> SetupTest:
    is_other = test["role"] in ("first", "goal") and test["key"] != goal
    return test | {"role": "check", "suite_role": test["role"]} if is_other else test


def _improve_goal(evidence: Evidence) -> Candidate:
    evidence.require("search", [ORIGINAL], evidence.tests)
    best = next(filter(None, improve(evidence, Menu(evidence.setup["menu"]), ORIGINAL, ROUNDS, [])), ORIGINAL)
    return prune(evidence, best)[0] if best[1:] else best


def state_assumptions(assumptions: Sequence[str]) -> str:
    """Those of a remedy. Without a label they would read as facts."""
    return Phrase(N_("Assumptions: {assumptions}"), assumptions=joined(*assumptions)) if assumptions else ""
