"""Stores a stress test or a search for a fix: once for each idempotency key, and with a plan within the user's budget."""

from collections.abc import Callable, Sequence
from dataclasses import asdict
from typing import NamedTuple, TypeVar

from django.db import IntegrityError

from simulator.runs import Mistake, Phrase
from simulator.runs.access import Budget, Who, needs_create
from simulator.runs.deduplication.idempotency import Attempt
from simulator.runs.experiments.creation import store_experiment
from simulator.runs.experiments.staged import Json, Origin, build_common_plan
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Experiment, Scenario
from simulator.runs.recordings.storage import has_large_inputs
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.studies.fix.plan import Plan as FixPlan
from simulator.studies.stress.plan import Plan as StressPlan
from simulator.studies.study import Limits

Plan = TypeVar("Plan", StressPlan, FixPlan)

Planner = Callable[[ScenarioDocument, Json, Who], tuple[Json, float]]
"""Returns the fields of the stored plan that belong to its kind, and the expected requests. It may run in a job."""


class Source(NamedTuple):
    """What is tested. strategies: rows to show unless the request names its own."""

    document: Json
    scenario: Scenario | None = None
    origin: Origin | None = None
    strategies: Sequence[str] = ()


class Refusals(NamedTuple):
    """The sentences for a plan with too many runs or requests. Both have {count} and {most}."""

    runs: str
    requests: str


def create_staged(planner: Planner, source: Source, request: Json, who: Who, attempt: Attempt | None) -> Experiment:
    """A new experiment, queued, or the one that an earlier request with the same idempotency key created."""
    needs_create(who)
    if attempt and (earlier := attempt.earlier(Experiment.objects)):
        return earlier
    document = parse(dict(source.document))
    own, requests = web_jobs.call(planner, document, request, who, small=not has_large_inputs(document))
    plan = {**own, **build_common_plan(document, request, source.origin)}
    fields = {"scenario": source.scenario, **(asdict(attempt) if attempt else {})}
    try:
        return store_experiment(document, plan, requests, who, **fields)
    except IntegrityError:
        if attempt and (earlier := attempt.earlier(Experiment.objects)):
            return earlier
        raise


def plan_within_budget(make_plan: Callable[[Limits], Plan], budget: Budget, refusals: Refusals) -> Plan:
    """A plan that is too large gets smaller limits, as long as that helps."""
    limits = Limits()
    plan = make_plan(limits)
    while (excess := _measure_excess(plan, budget)) > 1:
        limits = limits._replace(seeds=max(2, int(limits.seeds / excess)), cell_requests=limits.cell_requests / max(excess, 2))
        smaller = make_plan(limits)
        if _measure_excess(smaller, budget) >= excess:
            raise Mistake("seeds", _explain_excess(plan, budget, refusals), status=413)
        plan = smaller
    return plan


def _measure_excess(plan: StressPlan | FixPlan, budget: Budget) -> float:
    return max(plan["requests"] / budget.experiment_requests, plan["runs"] / budget.experiment_replications)


def _explain_excess(plan: StressPlan | FixPlan, budget: Budget, refusals: Refusals) -> Phrase:
    if plan["runs"] > budget.experiment_replications:
        return Phrase(refusals.runs, count=plan["runs"], most=budget.experiment_replications)
    return Phrase(refusals.requests, count=round(plan["requests"]), most=budget.experiment_requests)
