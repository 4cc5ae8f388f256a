"""A question about an architecture as an experiment: each of its tasks is a cell with one slot, whose record holds the result."""

from collections.abc import Callable
from typing import cast

from simulator.runs import Phrase
from simulator.runs.models import Experiment, ExperimentCell
from simulator.runs.recordings.storage import inputs_of
from simulator.scenarios.document import parse
from simulator.studies.question import request as questions
from simulator.studies.question import tasks as question_tasks
from simulator.studies.question.plan import Task
from simulator.studies.question.recovery_setup import Setup
from simulator.studies.question.request import RECOVERY, Question
from simulator.studies.question.results import restore_result, store_result
from simulator.studies.question.study import list_next_tasks
from simulator.studies.question.trials import Lab

KIND = "question"


def experiment_plan(question: Question, seed: int) -> dict[str, object]:
    """The plan to store. It has the fields of every experiment, so that lists can show it."""
    return {"kind": KIND, "question": question, "axes": [], "seeds": 1, "first_seed": seed, "warm_up_s": None, "sizing": None}


def heading(row: Experiment) -> Phrase:
    """The question in words."""
    return questions.title(row.plan["question"])


def next_tasks(row: Experiment, count: int) -> list[Task]:
    """The tasks that follow the first `count`. There are none once the question is answered."""
    return list_next_tasks(parse(row.document), row.plan["question"], count, setup_of(row))


def perform(row: Experiment, cell: ExperimentCell, beat: Callable[[], None]) -> dict[str, object]:
    """Compute a cell and return its record."""
    document = parse(row.document)
    lab = Lab(document, inputs_of(document, row), beat)
    result = question_tasks.perform(lab, row.plan["question"], Task(*cell.at), setup_of(row))
    return {"seed": document.seed, "events": lab.events, "sent": lab.requests, "result": store_result(result)}


def setup_of(row: Experiment) -> Setup | None:
    """The setup of a recovery map, once it is known."""
    if row.plan["question"]["key"] != RECOVERY:
        return None
    records = row.cells.filter(number=0).values_list("records", flat=True).first()
    return cast(Setup, records[0]["result"]) if records else None


def results(row: Experiment) -> dict[Task, object]:
    """The results of the finished tasks."""
    return {Task(*at): restore_result(records[0]["result"]) for at, records in row.cells.values_list("at", "records") if records}
