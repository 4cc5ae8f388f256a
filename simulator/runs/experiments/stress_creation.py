"""Starts a stress test: the scenario of each kind of source, and a plan within the user's budget."""

from functools import partial
from typing import cast

from simulator.engine.words import N_
from simulator.rendering.series_colours import strategy_of
from simulator.runs.access import Who
from simulator.runs.deduplication.idempotency import Attempt
from simulator.runs.experiments import stress
from simulator.runs.experiments.creation import check_runnable
from simulator.runs.experiments.staged import Json
from simulator.runs.experiments.staged_creation import Refusals, Source, create_staged, plan_within_budget
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Comparison, Experiment, Recording, Run, Scenario
from simulator.runs.privacy.redaction import known_scenario, redacted_document
from simulator.runs.recordings.storage import described
from simulator.scenarios.document import ScenarioDocument
from simulator.studies.stress.balancer.pool import describe_pool
from simulator.studies.stress.study import plan_stress

TOO_LARGE = Refusals(
    N_("The stress test needs {count:,} runs, but your limit is {most:,}. Use fewer seeds, tests or strategies."),
    N_("The stress test needs about {count:,} requests, but your limit is {most:,}. Use fewer seeds or tests, or less load."),
)

SMALL_POOL = 100
"""The configuration of a proxy with more servers is imported in a job."""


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
    request = {"strategies": list(source.strategies), **request} if source.strategies else request
    return create_staged(_plan_stress_test, source, request, who, attempt)


def _include_journal(run: Run, who: Who) -> Json:
    """The scenario of a run, with the actions that the user injected. Its story might not be true with them."""
    document = redacted_document(run, who)
    actions = sorted([*cast(list[Json], document["actions"]), *run.journal], key=lambda action: action["at_ns"])
    kept = {name: value for name, value in document.items() if name not in ("beats", "keep_beats")}
    return kept | {"actions": actions, "seed": run.seed}


def _plan_stress_test(document: ScenarioDocument, request: Json, who: Who) -> tuple[Json, float]:
    plan = plan_within_budget(partial(plan_stress, document, request, check_runnable(document, who)), who.budget, TOO_LARGE)
    return {"kind": stress.KIND, stress.KIND: plan}, plan["requests"]
