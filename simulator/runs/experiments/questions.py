"""A question about an architecture as an experiment: each of its tasks is a cell with one slot, whose record holds the result."""

from collections.abc import Callable, Mapping
from typing import TypeVar, cast

from simulator.moved import forward
from simulator.runs import Phrase
from simulator.runs.models import Experiment, ExperimentCell
from simulator.runs.recordings.storage import inputs_of
from simulator.scenarios.document import parse
from simulator.scenarios.questions import plan
from simulator.scenarios.questions.plan import Question, Task
from simulator.scenarios.questions.recovery_setup import Setup
from simulator.scenarios.questions.trials import Lab
from simulator.standalone.told import kept

forward(__name__, "simulator.former.runs")

KIND = "question"

Value = TypeVar("Value")


def experiment_plan(question: Question, seed: int) -> dict[str, object]:
    """The plan to store. It has the fields of every experiment, so that lists can show it."""
    return {"kind": KIND, "question": question, "axes": [], "seeds": 1, "first_seed": seed, "warm_up_s": None, "sizing": None}


def heading(row: Experiment) -> Phrase:
    """The question in words."""
    return plan.title(row.plan["question"])


def next_tasks(row: Experiment, count: int) -> list[Task]:
    """The tasks that follow the first `count`. There are none once the question is answered."""
    document, question = parse(row.document), row.plan["question"]
    if count == 0:
        return plan.first_tasks(document, question)
    return plan.map_tasks(document, question, setup) if count == 1 and (setup := setup_of(row)) else []


def perform(row: Experiment, cell: ExperimentCell, beat: Callable[[], None]) -> dict[str, object]:
    """Compute a cell and return its record."""
    document = parse(row.document)
    lab = Lab(document, inputs_of(document), beat)
    result = plan.perform(lab, row.plan["question"], Task(*cell.at), setup_of(row))
    return {"seed": document.seed, "events": lab.events, "sent": lab.requests, "result": map_phrases(result, kept)}


def setup_of(row: Experiment) -> Setup | None:
    """The setup of a recovery map, once it is known."""
    if row.plan["question"]["key"] != plan.RECOVERY:
        return None
    records = row.cells.filter(number=0).values_list("records", flat=True).first()
    return cast(Setup, records[0]["result"]) if records else None


def results(row: Experiment) -> dict[Task, object]:
    """The results of the finished tasks."""
    return {Task(*at): _restored(records[0]["result"]) for at, records in row.cells.values_list("at", "records") if records}


def map_phrases(value: Value, change: Callable[[Phrase], object]) -> Value:
    """A copy of nested dicts and lists with `change` applied to each Phrase."""
    if isinstance(value, Phrase):
        return cast(Value, change(value))
    if isinstance(value, Mapping):
        return cast(Value, {key: map_phrases(item, change) for key, item in value.items()})
    return cast(Value, [map_phrases(item, change) for item in value]) if isinstance(value, list | tuple) else value


def _restored(value: object) -> object:
    if isinstance(value, list):
        return [_restored(item) for item in value]
    if not isinstance(value, dict):
        return value
    if value.keys() == {"template", "values"} and isinstance(value["template"], str):
        return Phrase(value["template"], **{name: _restored(item) for name, item in value["values"].items()})
    return {key: _restored(item) for key, item in value.items()}
