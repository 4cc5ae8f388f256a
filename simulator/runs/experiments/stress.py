"""A stress test as an experiment: each of its tasks is a cell with one slot, whose record holds the result."""

from collections.abc import Callable
from typing import cast
from uuid import UUID

from pydantic import JsonValue

from simulator.engine.runtime.compiled import expect_runs
from simulator.engine.words import N_
from simulator.runs import Phrase
from simulator.runs.models import Experiment, ExperimentCell
from simulator.runs.recordings.storage import inputs_of
from simulator.runs.scheduling.task_queue import CHAINS
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.stress.tasks import SETUP, Plan, Task
from simulator.standalone.single_flight import SingleFlight
from simulator.standalone.stress.subjects import list_next_tasks, perform_task

KIND = "stress"

Origin = tuple[str, str]
"""The kind and the id of the run, comparison or experiment from which a stress test was started."""

_documents: SingleFlight[UUID, ScenarioDocument] = SingleFlight(4)
_setups: SingleFlight[tuple[UUID, str], JsonValue] = SingleFlight(4)
"""By experiment and engine version: another engine restarts the experiment."""


def build_plan(plan: Plan, origin: Origin | None) -> dict[str, object]:
    """The plan to store. It has the fields of every experiment, so that lists can show it."""
    common = {"axes": [], "seeds": 1, "first_seed": plan["request"].get("first_seed", 1), "warm_up_s": None, "sizing": None}
    return {"kind": KIND, "stress": plan, "origin": origin, **common}


def get_plan(row: Experiment) -> Plan:
    """The plan that the subject made."""
    return cast(Plan, row.plan["stress"])


def heading(row: Experiment) -> Phrase:
    """What lists call it."""
    load = cast(float, get_plan(row)["request"].get("load", 1))
    return Phrase(N_("Stress test")) if load == 1 else Phrase(N_("Stress test at {factor}× the load"), factor=f"{load:.3g}")


def next_tasks(row: Experiment, count: int) -> list[Task]:
    """The tasks that follow the first `count`, all of which are done."""
    return list_next_tasks(_load_document(row), get_plan(row), read_results(row)) if count else [SETUP]


def perform(row: Experiment, cell: ExperimentCell, beat: Callable[[], None]) -> dict[str, object]:
    """Compute a cell and return its record."""
    document, plan, task = _load_document(row), get_plan(row), Task(*cell.at)
    setup = None if task == SETUP else _setups.do((row.pk, row.engine_version), lambda: _read_setup(row))
    share_left = 1 - row.done / row.total
    with expect_runs(plan["runs"] * share_left / CHAINS):
        performed = perform_task(document, plan, task, setup, inputs_of(document, row), beat)
    return {"seed": document.seed, "events": performed.events, "sent": performed.requests, "result": performed.result}


def read_results(row: Experiment) -> dict[Task, JsonValue]:
    """The results of the finished tasks."""
    cells = row.cells.order_by("number").values_list("at", "records")
    return {Task(*at): records[0]["result"] for at, records in cells if records}


def _load_document(row: Experiment) -> ScenarioDocument:
    """A worker parses it only once. Its title may be outdated after a rename."""
    return _documents.do(row.pk, lambda: parse(row.document))


def _read_setup(row: Experiment) -> JsonValue:
    return cast(JsonValue, row.read_cell(0, "records").records[0]["result"])
