"""Starts a stress test: the scenario of each kind of source, and a plan within the user's budget."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from typing import NamedTuple, cast

from django.db import IntegrityError

from simulator.engine.words import N_
from simulator.runs import Mistake, Phrase
from simulator.runs.access import Budget, Who, needs_create
from simulator.runs.deduplication.idempotency import Attempt
from simulator.runs.experiments import stress
from simulator.runs.experiments.creation import check_runnable, store_experiment
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Comparison, Experiment, Recording, Run, Scenario
from simulator.runs.privacy.redaction import known_scenario, redacted_document
from simulator.runs.recordings.storage import described, has_large_inputs
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.stress.tasks import Plan
from simulator.standalone.series_colours import strategy_of
from simulator.standalone.stress.pool import describe_pool
from simulator.standalone.stress.subjects import DEFAULT_LIMITS, plan_stress

Json = Mapping[str, object]

SMALL_POOL = 100
"""The configuration of a proxy with more servers is imported in a job."""


class Source(NamedTuple):
    """What is tested. strategies: rows to show unless the request names its own."""

    document: Json
    scenario: Scenario | None = None
    origin: stress.Origin | None = None
    strategies: Sequence[str] = ()


def read_source(item: Scenario | Recording | Run | Comparison | Experiment, who: Who) -> Source:
    """What `who` may see of a stored item. Of a comparison, the first lane is the user's setup, and the others' strategies are rows."""
    if isinstance(item, Recording):
        return Source(described(item)["document"])
    if isinstance(item, Scenario):
        return Source(redacted_document(item, who), item)
    scenario, origin = known_scenario(item, who), (item._meta.model_name, str(item.pk))
    if isinstance(item, Experiment):
        return Source(redacted_document(item, who), scenario, origin)
    first, *others = item.runs.order_by("lane") if isinstance(item, Comparison) else [item]
    names = [strategy_of(lane.document["config"]) for lane in others]
    strategies = [name for name in dict.fromkeys(names) if name and name != strategy_of(first.document["config"])]
    return Source(_include_journal(first, who), scenario, origin, strategies)


def read_pool(raw: Json) -> Source:
    """The scenario of a pool of equal servers."""
    servers = raw.get("servers")
    is_large = bool(raw.get("proxy")) and isinstance(servers, int | float) and servers > SMALL_POOL
    return Source(web_jobs.call(describe_pool, raw, small=not is_large))


def create_stress_test(source: Source, request: Json, who: Who, attempt: Attempt | None = None) -> Experiment:
    """A new stress test, queued, or the one that an earlier request with the same idempotency key created. request: a StressRequest."""
    needs_create(who)
    if attempt and (earlier := attempt.earlier(Experiment.objects)):
        return earlier
    document = parse(dict(source.document))
    request = {"strategies": list(source.strategies), **request} if source.strategies else request
    plan = web_jobs.call(_plan_within_budget, document, request, who, small=not has_large_inputs(document))
    fields = {"scenario": source.scenario, **(asdict(attempt) if attempt else {})}
    try:
        return store_experiment(document, stress.build_plan(plan, source.origin), plan["requests"], who, **fields)
    except IntegrityError:
        if attempt and (earlier := attempt.earlier(Experiment.objects)):
            return earlier
        raise


def _include_journal(run: Run, who: Who) -> Json:
    """The scenario of a run, with the actions that the user injected. Its story might not be true with them."""
    document = redacted_document(run, who)
    actions = sorted([*cast(list[Json], document["actions"]), *run.journal], key=lambda action: action["at_ns"])
    kept = {name: value for name, value in document.items() if name not in ("beats", "keep_beats")}
    return kept | {"actions": actions, "seed": run.seed}


def _plan_within_budget(document: ScenarioDocument, request: Json, who: Who) -> Plan:
    """A plan that is too large gets smaller limits, as long as that helps."""
    inputs, limits = check_runnable(document, who), DEFAULT_LIMITS
    plan = plan_stress(document, request, inputs, limits)
    while (excess := _measure_excess(plan, who.budget)) > 1:
        limits = limits._replace(seeds=max(2, int(limits.seeds / excess)), cell_requests=limits.cell_requests / max(excess, 2))
        smaller = plan_stress(document, request, inputs, limits)
        if _measure_excess(smaller, who.budget) >= excess:
            raise _explain_excess(plan, who.budget)
        plan = smaller
    return plan


def _measure_excess(plan: Plan, budget: Budget) -> float:
    return max(plan["requests"] / budget.experiment_requests, plan["runs"] / budget.experiment_replications)


def _explain_excess(plan: Plan, budget: Budget) -> Mistake:
    if plan["runs"] > budget.experiment_replications:
        sentence = N_("The stress test needs {count:,} runs, but your limit is {most:,}. Use fewer seeds, tests or strategies.")
        return Mistake("seeds", Phrase(sentence, count=plan["runs"], most=budget.experiment_replications), status=413)
    sentence = N_("The stress test needs about {count:,} requests, but your limit is {most:,}. Use fewer seeds or tests, or less load.")
    return Mistake("seeds", Phrase(sentence, count=round(plan["requests"]), most=budget.experiment_requests), status=413)
