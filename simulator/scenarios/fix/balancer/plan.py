"""The plan of the search in a load balancer, and the scenario of a candidate in a test."""

from collections.abc import Sequence
from math import ceil, floor
from typing import TypedDict

from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.fix.balancer.checks import CHECKS, list_check_actions
from simulator.scenarios.fix.locks import check_locks
from simulator.scenarios.fix.request import FixRequest, list_seeds
from simulator.scenarios.fix.tasks import Phase, PlanOf
from simulator.scenarios.stress import tasks as stress
from simulator.scenarios.stress.strategies import plan as stress_plan
from simulator.scenarios.stress.strategies.options import get_balancer
from simulator.scenarios.stress.strategies.plan import CALM, CellScenario
from simulator.scenarios.stress.strategies.rows import get_strategy
from simulator.scenarios.stress.strategies.timing import MIN_SEEDS, follows_schedule, shorten
from simulator.scenarios.stress.suite import PlannedTest
from simulator.systems.load_balancer.remedies.base import KINDS

RUNS, CONFIRMED_CELLS = {"screen": 300, "search": 400}, 45
"""What a search usually takes: the runs of the first two phases, and the cells of the last."""
SHARES = {"screen": 1 / 200, "search": 1 / 75, "confirm": 1 / 16}
"""The requests of a candidate in one test, as a share of those in a cell of a stress test, which has far fewer cells."""
LATE_LIMITS = {"screen": 9, "search": 15}
"""A shortened fault still lasts this many late limits, and seconds. Otherwise no check or timeout would have the time to act."""
MAX_SEARCH_SEEDS, MIN_CONFIRM_SEEDS = 3, 3


class Details(TypedDict):
    """stress: those of the stress test, with the seeds that confirm. fault_s: how long a fault lasts in each phase."""

    stress: stress_plan.Details
    fault_s: dict[str, float]


BalancerPlan = PlanOf[Details]


def plan_search(document: ScenarioDocument, request: FixRequest, tested: stress_plan.StrategiesPlan, limits: stress.Limits) -> BalancerPlan:
    """tested: the plan of the stress test for the same request. Raises Mistake."""
    check_locks(request.locks, KINDS, document.options)
    details, run_requests = tested["details"], max(1.0, tested["requests"] / tested["runs"])
    fault_s, affordable = details["fault_s"], {phase: share * limits.cell_requests / run_requests for phase, share in SHARES.items()}
    seeds = request.seeds or min(details["seeds"], max(MIN_CONFIRM_SEEDS, floor(affordable["confirm"])))
    faults_s = {phase: _shorten(document, details, affordable[phase], least) for phase, least in LATE_LIMITS.items()}
    # Small runs are noisy and cheap, so they get more seeds. One that could not be shortened enough has little noise.
    is_large = affordable["search"] < faults_s["search"] / fault_s / 2
    searching = 1 if is_large else min(MAX_SEARCH_SEEDS, max(MIN_SEEDS, floor(affordable["search"])))
    full_runs = CONFIRMED_CELLS * seeds + sum(runs * faults_s[phase] / fault_s for phase, runs in RUNS.items())
    planned = Details(stress=details | {"seeds": seeds}, fault_s={**faults_s, "confirm": fault_s})
    return BalancerPlan(
        subject="balancer",
        request=request.model_dump(mode="json", exclude_unset=True),
        runs=CONFIRMED_CELLS * seeds + sum(RUNS.values()),
        requests=full_runs * run_requests,
        seeds=list_seeds(request, seeds, searching),
        details=planned,
    )


def build_scenario(document: ScenarioDocument, details: Details, phase: Phase, test: PlannedTest, victims: Sequence[int]) -> CellScenario:
    """The scenario of a test, without a seed. document: with the candidate's options."""
    timed = details["stress"] | {"fault_s": details["fault_s"][phase if not test["actions"] else "confirm"]}
    is_check, strategy = test["key"] in CHECKS and not test["actions"], get_strategy(document)
    scenario = stress_plan.build_scenario(document, timed, strategy, CALM if is_check else test, victims)
    if not is_check:
        return scenario
    window = stress_plan.find_window(document, timed["fault_s"])
    actions = list_check_actions(test["key"], test["params"], get_balancer(document), window)
    return scenario | {"actions": [action.document() for action in actions]}


def _shorten(document: ScenarioDocument, details: stress_plan.Details, factor: float, late_limits: int) -> float:
    """A shorter run would leave out a part of the load that the scenario schedules."""
    if follows_schedule(get_balancer(document)):
        return details["fault_s"]
    least_s = late_limits * ceil(details["late_ms"] / 1000)
    return min(details["fault_s"], max(least_s, shorten(details["fault_s"], factor)))
