"""What stress tests and searches for a fix share as experiments: each task is a cell with one slot, and the first is the setup."""

import json
from collections.abc import Callable, Mapping
from hashlib import sha256
from typing import TypeVar, cast
from uuid import UUID

from simulator.runs.models import Experiment
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.studies.fix.request import SHARED
from simulator.studies.single_flight import SingleFlight
from simulator.studies.stress.request import read_request
from simulator.studies.study import Performed, TaskResult

Json = Mapping[str, object]

TaskT = TypeVar("TaskT")
StoredT = TypeVar("StoredT")

Origin = tuple[str, str]
"""The kind and the id of the run, comparison or experiment from which one was started."""

_documents: SingleFlight[UUID, ScenarioDocument] = SingleFlight(4)
_setups: SingleFlight[tuple[UUID, str], TaskResult] = SingleFlight(4)
"""By experiment and engine version: another engine restarts the experiment."""


def build_common_plan(document: ScenarioDocument, request: Json, origin: Origin | None) -> dict[str, object]:
    """The fields of every experiment's plan, so that lists can show it, and those by which it is grouped with others."""
    common = {"axes": [], "seeds": 1, "first_seed": request.get("first_seed", 1), "warm_up_s": None, "sizing": None}
    return common | {"origin": origin, "conditions": hash_conditions(document, request)}


def select_shared(request: Json) -> dict[str, object]:
    """The fields that a stress test and a search for a fix have in common."""
    return {name: request[name] for name in SHARED if name in request}


def hash_conditions(document: ScenarioDocument, request: Json) -> str:
    """Equal for a stress test and a search with the same scenario, tests, SLO and seeds, even after one was renamed."""
    scenario = {name: value for name, value in document.document().items() if name != "title"}
    choices = read_request(select_shared(request)).model_dump(mode="json", include=set(SHARED))
    return sha256(json.dumps([scenario, choices], sort_keys=True).encode()).hexdigest()


def load_document(row: Experiment) -> ScenarioDocument:
    """A worker parses it only once. Its title may be outdated after a rename."""
    return _documents.do(row.pk, lambda: parse(row.document))


def get_load(request: Json) -> float:
    """The factor for the scenario's load in a request that has been checked."""
    return cast(float, request.get("load", 1))


def load_setup(row: Experiment) -> TaskResult:
    """The result of the first task. A worker reads it only once."""
    return _setups.do((row.pk, row.engine_version), lambda: cast(TaskResult, row.read_cell(0, "records").records[0]["result"]))


def build_record(document: ScenarioDocument, performed: Performed) -> dict[str, object]:
    """What a cell stores of its task."""
    return {"seed": document.seed, "events": performed.events, "sent": performed.requests, "result": performed.result}


def read_finished(row: Experiment, read_task: Callable[[StoredT], TaskT]) -> dict[TaskT, TaskResult]:
    """The results of the finished tasks. read_task: makes a task of the `at` of its cell."""
    cells = row.cells.order_by("number").values_list("at", "records")
    return {read_task(at): records[0]["result"] for at, records in cells if records}
