"""The plan of the search in a load balancer, and the scenario of a candidate in a test."""

from collections.abc import Sequence
from math import floor
from typing import TypedDict, cast

from pydantic import JsonValue

from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.fix.balancer.checks import CHECKS, list_check_actions
from simulator.scenarios.fix.locks import check_locks
from simulator.scenarios.fix.request import FixRequest, list_seeds
from simulator.scenarios.fix.tasks import Phase, Plan
from simulator.scenarios.stress import tasks as stress
from simulator.scenarios.stress.strategies import plan as stress_plan
from simulator.scenarios.stress.strategies.plan import CALM, Json
from simulator.scenarios.stress.strategies.rows import Strategy
from simulator.scenarios.stress.strategies.timing import MIN_SEEDS, shorten
from simulator.scenarios.stress.suite import PlannedTest
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.remedies.base import KINDS

RUNS = {"screen": 450, "search": 500}
CONFIRMED_CELLS = 55
"""What a search usually takes: the runs of the first two phases, and the cells of the last."""
RUN_SHARES = {"screen": 1 / 150, "search": 1 / 60}
MAX_SEARCH_SEEDS = 4
"""Small runs are noisy and cheap, so they get more seeds."""
CELL_SHARE = 1 / 8
"""RUN_SHARES limit a run, and this a confirmed cell. Both are shares of the requests in a cell of a stress test, which has far fewer."""


class Details(TypedDict):
    """stress: those of the stress test, with the seeds that confirm. fault_s: how long a fault lasts in each phase."""

    stress: stress_plan.Details
    fault_s: dict[str, float]


def plan_search(document: ScenarioDocument, request: FixRequest, tested: stress.Plan, limits: stress.Limits) -> Plan:
    """tested: the plan of the stress test for the same request. Raises Mistake."""
    check_locks(request.locks, KINDS, document.options)
    details, run_requests = stress_plan.read_details(tested), max(1.0, tested["requests"] / tested["runs"])
    affordable = max(MIN_SEEDS + 1, floor(CELL_SHARE * limits.cell_requests / run_requests))
    seeds, fault_s = request.seeds or min(details["seeds"], affordable), details["fault_s"]
    faults_s = {phase: min(fault_s, shorten(fault_s, share * limits.cell_requests / run_requests)) for phase, share in RUN_SHARES.items()}
    searching = min(MAX_SEARCH_SEEDS, max(MIN_SEEDS, floor(RUN_SHARES["search"] * limits.cell_requests / run_requests)))
    full_runs = CONFIRMED_CELLS * seeds + sum(runs * faults_s[phase] / fault_s for phase, runs in RUNS.items())
    planned = Details(stress=details | {"seeds": seeds}, fault_s={**faults_s, "confirm": fault_s})
    return Plan(
        subject="balancer",
        request=request.model_dump(mode="json", exclude_unset=True),
        runs=CONFIRMED_CELLS * seeds + sum(RUNS.values()),
        requests=full_runs * run_requests,
        seeds=list_seeds(request, seeds, searching),
        details=cast(Json, planned),
    )


def read_details(plan: Plan) -> Details:
    """The part of a plan that this subject has written."""
    return cast(Details, plan["details"])


def build_scenario(document: ScenarioDocument, details: Details, phase: Phase, test: PlannedTest, victims: Sequence[int]) -> Json:
    """The scenario of a test, without a seed. document: with the candidate's options."""
    timed = details["stress"] | {"fault_s": details["fault_s"][phase if not test["actions"] else "confirm"]}
    is_check, strategy = test["key"] in CHECKS and not test["actions"], cast(Strategy, document.config["strategy"])
    scenario = stress_plan.build_scenario(document, timed, strategy, CALM if is_check else test, victims)
    if not is_check:
        return scenario
    window = stress_plan.find_window(document, timed["fault_s"])
    actions = list_check_actions(test["key"], test["params"], cast(Config, document.options), window)
    return scenario | {"actions": cast(JsonValue, [action.document() for action in actions])}
