"""The search for a fix in a load balancer: the functions of subjects.Subject."""

from functools import partial

from simulator.answers.fix import balancer_texts
from simulator.answers.fix.subjects import Inputs
from simulator.answers.stress import strategies
from simulator.engine.clock import S
from simulator.reports.fix.subject_texts import CandidateTexts, SetupTexts
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.fix.balancer.candidates import Applied, Candidates, ReadBack
from simulator.scenarios.fix.balancer.plan import BalancerPlan, build_scenario, plan_search
from simulator.scenarios.fix.balancer.runs import BalancerSetup, build_setup, measure_test, read_scale
from simulator.scenarios.fix.fixed import with_options
from simulator.scenarios.fix.request import FixRequest, read_request
from simulator.scenarios.fix.tasks import Candidate, Task
from simulator.scenarios.stress.strategies.cells import Runner
from simulator.scenarios.stress.strategies.pilots import run_setup
from simulator.scenarios.stress.strategies.timing import STEPS
from simulator.scenarios.stress.suite import read_actions
from simulator.scenarios.stress.tasks import Beat, Limits, Performed, Watched

FEW_STEPS = 12
"""Samples cost a quarter of a small run. The search needs them only to see that a queue keeps growing."""


def plan(document: ScenarioDocument, request: FixRequest, inputs: Inputs, limits: Limits) -> BalancerPlan:
    """See Subject."""
    return plan_search(document, request, strategies.plan(document, request.as_stress(), inputs, limits), limits)


def set_up(document: ScenarioDocument, plan: BalancerPlan, inputs: Inputs, beat: Beat) -> Performed:
    """See Subject."""
    details = plan["details"]
    runner = Runner(details["stress"]["late_ms"], inputs, beat)
    pilot = run_setup(document, details["stress"], runner, inputs)
    pilot["warnings"] = strategies.list_log_warnings(document, inputs)
    setup = build_setup(document, details, pilot, inputs)
    if not (pilot["log"] and pilot["log"]["withheld"]):
        candidates = _build_candidates(document, plan, setup)
        setup["menu"] = candidates.build_menu()
        setup["details"]["permissions"] = sorted(candidates.list_permissions())
    return Performed(setup, runner.events, runner.requests)


def measure(document: ScenarioDocument, plan: BalancerPlan, setup: BalancerSetup, task: Task, inputs: Inputs, beat: Beat) -> Performed:
    """See Subject."""
    details, applied = plan["details"], _build_candidates(document, plan, setup).apply(task.candidate)
    if applied is None:
        return Performed(None, 0, 0)
    # The record of the file is large, and does not affect a run.
    changed = with_options(document.model_copy(update={"proxy": None}), applied.config.model_dump(mode="json"))
    runner = Runner(details["stress"]["late_ms"], inputs, beat, STEPS if task.phase == "confirm" else FEW_STEPS)
    seeds = plan["seeds"][task.phase]
    measured = [measure_test(changed, details, setup, task.phase, test, seeds, runner) for test in task.tests]
    return Performed(measured, runner.events, runner.requests)


def describe_setup(document: ScenarioDocument, plan: BalancerPlan, setup: BalancerSetup) -> SetupTexts:
    """See Subject."""
    return balancer_texts.describe_setup(document, plan, setup)


def describe_candidate(document: ScenarioDocument, plan: BalancerPlan, setup: BalancerSetup, candidate: Candidate) -> CandidateTexts:
    """See Subject."""
    return balancer_texts.describe_candidate(document, setup, _apply(document, plan, setup, candidate))


def watch(document: ScenarioDocument, plan: BalancerPlan, setup: BalancerSetup, candidate: Candidate, test: int) -> Watched:
    """It opens in the middle of the fault."""
    own, changed = setup["details"], with_options(document, _apply(document, plan, setup, candidate).config.model_dump(mode="json"))
    scenario = build_scenario(changed, plan["details"], "confirm", own["tests"][test], own["pilot"]["victims"])
    times_ns = [action.at_ns for action in read_actions(scenario["actions"])] or [0]
    until_ns = max(times_ns) if max(times_ns) > min(times_ns) else round(scenario["duration_s"] * S)
    return Watched(scenario, [], (min(times_ns) + until_ns) // 2)


def _apply(document: ScenarioDocument, plan: BalancerPlan, setup: BalancerSetup, candidate: Candidate) -> Applied:
    applied = _build_candidates(document, plan, setup).apply(candidate)
    assert applied is not None, "it has been measured"
    return applied


def _build_candidates(document: ScenarioDocument, plan: BalancerPlan, setup: BalancerSetup) -> Candidates:
    rows = plan["details"]["stress"]["rows"]
    return Candidates(document, read_request(plan["request"]), read_scale(setup), rows, _find_read_back(document))


def _find_read_back(document: ScenarioDocument) -> ReadBack | None:
    if document.proxy is None:
        return None
    from simulator.importers.proxies.read_back import read_back  # only an imported scenario needs the importers

    return partial(read_back, document)
