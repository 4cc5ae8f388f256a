"""Starts the search for a fix. Its sources are those of a stress test."""

from contextlib import suppress
from functools import partial

from simulator.engine.words import N_
from simulator.runs import Mistake
from simulator.runs.access import Who
from simulator.runs.deduplication.idempotency import Attempt
from simulator.runs.experiments import fix, stress
from simulator.runs.experiments.creation import check_runnable
from simulator.runs.experiments.staged import Json, select_shared
from simulator.runs.experiments.staged_creation import Refusals, Source, create_staged, plan_within_budget
from simulator.runs.models import Experiment
from simulator.scenarios.document import ScenarioDocument
from simulator.studies.fix import study as steps
from simulator.studies.stress.study import plan_stress

TOO_LARGE = Refusals(
    N_("The search needs about {count:,} runs, but your limit is {most:,}. Use fewer seeds or tests."),
    N_("The search needs about {count:,} requests, but your limit is {most:,}. Use fewer seeds or tests, or less load."),
)


def create_search(source: Source, request: Json, who: Who, attempt: Attempt | None = None) -> Experiment:
    """A new search, queued, or the one that an earlier request with the same idempotency key created. request: a FixRequest."""
    return create_staged(_plan_search, source, request, who, attempt)


def _plan_search(document: ScenarioDocument, request: Json, who: Who) -> tuple[Json, float]:
    """The plan of the corresponding stress test is kept too: it describes the faults that a user can select."""
    inputs = check_runnable(document, who)
    plan = plan_within_budget(partial(steps.plan_fix, document, request, inputs), who.budget, TOO_LARGE)
    fields: dict[str, object] = {"kind": fix.KIND, fix.KIND: plan}
    with suppress(Mistake):  # a setup can have a fix although it has no stress test
        fields[stress.KIND] = plan_stress(document, select_shared(request), inputs)
    return fields, plan["requests"]
