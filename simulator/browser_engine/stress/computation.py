"""Computes a stress test a few tasks at a time. The page asks for each slice, so the work stops when the page stops asking."""

from dataclasses import dataclass, field
from time import monotonic
from typing import Literal

from simulator.browser_engine import budget
from simulator.browser_engine.failures import as_mistake
from simulator.browser_engine.laboratory import linked_run
from simulator.browser_engine.stress.links import decode_id
from simulator.engine.cost import MB
from simulator.engine.runtime.garbage import rare_collections
from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.studies.stress.plan import Plan
from simulator.studies.stress.study import list_next_tasks, perform_task, plan_stress
from simulator.studies.stress.tasks import SETUP, Task
from simulator.studies.study import Limits, TaskResult

LIMITS = Limits(seeds=3, cell_requests=120_000)
MAX_REQUESTS = 100_000_000
"""In all runs together. Only chosen seeds, durations or loads can exceed it."""
SLICE_S = 0.6
"""A slice ends with the first task after this time. Each one costs a description of the whole table."""

TOO_LARGE = N_(
    "This stress test needs about {count:,} requests, but the limit in the browser is {most:,}. Use fewer seeds, tests or strategies, "
    "or an installed distviz."
)


@dataclass(slots=True)
class LinkedStress:
    """The stress test of an id, as far as it is computed. stage: the tasks of the current stage that have no result yet."""

    id: str
    document: ScenarioDocument
    plan: Plan
    results: dict[Task, TaskResult] = field(default_factory=dict)
    stage: list[Task] = field(default_factory=lambda: [SETUP])
    state: Literal["running", "done", "cancelled", "failed", "budget"] = "running"
    error: Phrase | None = None


def open_stress(stress_id: str) -> LinkedStress:
    """The stress test with this id, of which nothing is computed yet. Raises Mistake, also if it is too large for a browser."""
    link, request = decode_id(stress_id)
    document = linked_run(link.encoded(), {}).inputs.document
    plan = plan_stress(document, request, {}, LIMITS)
    if plan["requests"] > MAX_REQUESTS:
        raise Mistake("seeds", Phrase(TOO_LARGE, count=round(plan["requests"] / 1e6) * 1_000_000, most=MAX_REQUESTS), status=413)
    return LinkedStress(stress_id, document, plan)


def advance(stress: LinkedStress) -> None:
    """Compute one slice. If a package is missing, the worker repeats the call, and the finished tasks are kept."""
    started = monotonic()
    max_memory = max(budget.MAX_MEMORY_MB * MB, budget.memory_bytes())

    def check_memory() -> None:
        if budget.memory_bytes() > max_memory:
            raise MemoryError

    try:
        while stress.state == "running":
            task = stress.stage[0]
            with rare_collections():
                performed = perform_task(stress.document, stress.plan, task, stress.results.get(SETUP), {}, check_memory)
            stress.results[task] = performed.result
            stress.stage = stress.stage[1:] or list_next_tasks(stress.document, stress.plan, stress.results)
            if not stress.stage:
                stress.state = "done"
            if monotonic() - started >= SLICE_S:
                break
    except Exception as error:
        mistake = as_mistake(error)
        stress.state = "budget" if mistake.status == 413 else "failed"
        stress.error = mistake.sentence


def restore(stress: LinkedStress, results: dict[Task, TaskResult]) -> None:
    """Take the results that an earlier worker computed for the same id."""
    stress.stage = list_next_tasks(stress.document, stress.plan, results)
    stress.results = results
    stress.state = "running" if stress.stage else "done"
