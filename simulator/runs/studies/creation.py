"""Starts any study. A TaskStudy gets a plan within the user's budget; hunts and experiments have budgets of their own."""

from collections.abc import Callable
from functools import partial

from simulator.engine.words import N_
from simulator.runs import Mistake, Phrase
from simulator.runs.access import Budget, Who
from simulator.runs.deduplication.idempotency import Attempt
from simulator.runs.experiments.creation import plan_experiment
from simulator.runs.hunts.creation import plan_hunt
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Experiment, Hunt, StudyRow
from simulator.runs.recordings.storage import has_large_inputs
from simulator.runs.studies.admission import Fields, admit, allow_events, check_runnable
from simulator.runs.studies.sources import Source
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.program_replay import refuse_program
from simulator.scenarios.proxy_names import hide_names
from simulator.studies.api_requests import load_requested_study
from simulator.studies.experiment.study import ExperimentStudy
from simulator.studies.hunt.study import HuntStudy
from simulator.studies.registry import AnyTaskStudy
from simulator.studies.study import Cost, Limits, Refusals, Request, TaskStudy, TooManyPools

FEWEST_SEEDS = 2

NO_GRID: Fields = {"axes": [], "seeds": 1, "first_seed": 1, "warm_up_s": None, "sizing": None}
"""The fields of every experiment's plan, so that lists can show a TaskStudy."""


def create_study(key: str, document: dict[str, object], request: Request, who: Who, attempt: Attempt | None = None) -> StudyRow:
    """A new study of this key, queued. The scenario is taken as it is. request: what its `make_plan` takes."""
    kind = load_requested_study(key)
    if kind is HuntStudy:
        return admit(Hunt, who, attempt, lambda: plan_hunt(parse(document), request, who))
    if kind is ExperimentStudy:
        return admit(Experiment, who, attempt, lambda: plan_experiment(parse(document), request, who))
    if not issubclass(kind, TaskStudy):
        raise Mistake("study", Phrase(N_("This server does not have the study {key}."), key=key))
    return create_task_study(kind, Source(document), request, who, attempt)


def create_task_study(kind: type[AnyTaskStudy], source: Source, request: Request, who: Who, attempt: Attempt | None = None) -> Experiment:
    """A new study, queued, or the one that an earlier request with the same idempotency key created."""

    def plan() -> Fields:
        document = parse(dict(source.document))
        own, requests = web_jobs.call(_plan, kind, hide_names(document), request, who, small=not has_large_inputs(document))
        stored = {**NO_GRID, **own, "kind": kind.key, "origin": source.origin}
        return {"document": document.document(), "plan": stored, "budget_events": allow_events(requests), "scenario": source.scenario}

    return admit(Experiment, who, attempt, plan)


def _plan(kind: type[AnyTaskStudy], document: ScenarioDocument, request: Request, who: Who) -> tuple[Fields, float]:
    """The plan as it is stored, and the requests that it expects."""
    inputs = check_runnable(document, who)
    study = _fit_budget(lambda limits: kind(document, kind.make_plan(document, request, inputs, limits), inputs), who.budget)
    refuse_program(document)
    return study.dump_plan(), study.estimate().requests


def _fit_budget(make_study: Callable[[Limits], AnyTaskStudy], budget: Budget) -> AnyTaskStudy:
    """A plan that is too large gets smaller limits, as long as that helps."""
    limits, measure = Limits(runs=budget.experiment_replications), partial(_measure_excess, budget)
    try:
        study = make_study(limits)
    except TooManyPools:
        limits = limits._replace(seeds=FEWEST_SEEDS)
        study = make_study(limits)
    while (excess := measure(study.estimate())) > 1:
        limits = limits._replace(seeds=max(FEWEST_SEEDS, int(limits.seeds / excess)), cell_requests=limits.cell_requests / max(excess, 2))
        smaller = make_study(limits)
        if measure(smaller.estimate()) >= excess:
            raise _refuse(study.estimate(), budget, study.refusals)
        study = smaller
    return study


def _measure_excess(budget: Budget, cost: Cost) -> float:
    return max(cost.requests / budget.experiment_requests, cost.runs / budget.experiment_replications)


def _refuse(cost: Cost, budget: Budget, refusals: Refusals) -> Mistake:
    if cost.runs > budget.experiment_replications:
        return Mistake(refusals.field, Phrase(refusals.runs, count=cost.runs, most=budget.experiment_replications), status=413)
    return Mistake(refusals.field, Phrase(refusals.requests, count=round(cost.requests), most=budget.experiment_requests), status=413)
