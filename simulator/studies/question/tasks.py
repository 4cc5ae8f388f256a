"""Computes the tasks of a question."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import TypedDict

from simulator.scenarios.document import ScenarioDocument
from simulator.studies.question import edits, guesses, margins, what_if
from simulator.studies.question.answers import Answer, Lifted, tested
from simulator.studies.question.capacity import capacity
from simulator.studies.question.lower_bounds import binding
from simulator.studies.question.plan import FASTER, LIFTED, SLOWER, UNTHROTTLED, Task, find_throttling, guesses_of, limits_of
from simulator.studies.question.recovery import Cell, recovery_row
from simulator.studies.question.recovery_setup import Setup, cell_trial, lasting_of, on_screen, set_up
from simulator.studies.question.request import RECOVERY, Question
from simulator.studies.question.sizing import size, sizes_connections
from simulator.studies.question.trials import Lab, Trial, situation
from simulator.systems.architecture.options.unknown_limits import Limit

ANSWERS: dict[str, Callable[[Lab, Trial, str], Answer]] = {
    "slower": what_if.slower,
    "down": what_if.down,
    "warm": what_if.warm,
    "size": size,
    "capacity": capacity,
}


class LiftedRow(TypedDict):
    """The result of LIFTED. Both are empty if nothing queues for an unknown limit. limit: the fields of a Limit."""

    limit: list[str | int]
    cells: list[Cell]


def perform(lab: Lab, question: Question, task: Task, setup: Setup | None = None) -> Answer | Setup | list[Cell] | LiftedRow:
    """The result of a task. The rows of a recovery map need its `setup`."""
    document = lab.document
    if question["key"] != RECOVERY:
        return _answer(lab, question, task.variant)
    if setup is None:
        shown = on_screen(document, question["component"])
        return set_up(lab, situation(document, shown.lasting), question["component"], question["mitigation"], shown)
    trial = situation(document, lasting_of(document, setup))
    if task.variant == LIFTED:
        return _lifted_row(lab, question, trial, setup)
    if task.variant in (SLOWER, FASTER):
        trial = margins.with_service_times(trial, margins.FACTORS[task.variant - SLOWER])
    elif task.variant == UNTHROTTLED:
        trial = _varied(document, question, trial, guesses.WORSE, find_throttling(document, question))
    else:
        trial = _varied(document, question, trial, task.variant)
    return recovery_row(lab, trial, setup, setup["loads"][task.row], task.is_mitigated)


def _varied(document: ScenarioDocument, question: Question, trial: Trial, variant: int, lifted: Sequence[Limit] = ()) -> Trial:
    return guesses.varied(trial, guesses_of(document, question), variant, limits_of(document, question), lifted)


def _answer(lab: Lab, question: Question, variant: int) -> Answer:
    trial = situation(lab.document)
    trial = replace(trial, slo=trial.slo or lab.default_slo(trial))
    of_connections = question["key"] == "size" and variant != guesses.AS_DRAWN and sizes_connections(lab, trial, question["component"])
    guessed, limits = guesses_of(lab.document, question, of_connections), limits_of(lab.document, question, of_connections)
    may_merge = question["key"] in ("capacity", "slower") and not trial.actions

    def ask(*lifted: Limit) -> Answer:
        return ANSWERS[question["key"]](lab, guesses.varied(trial, guessed, variant, limits, lifted, may_merge), question["component"])

    answer = ask()
    deciding = answer.pop("deciding", None)
    if deciding and variant == guesses.AS_DRAWN and (found := margins.margins(lab, deciding)):
        answer["margins"] = found
    if deciding and variant == guesses.WORSE and (limit := binding(limits, deciding.test.measured)):
        answer["lifted"] = Lifted(limit=[*limit], result=ask(limit)["result"])
    return answer


def _lifted_row(lab: Lab, question: Question, trial: Trial, setup: Setup) -> LiftedRow:
    """A backlog drains as fast as the bottleneck allows, which shows at twice the load."""
    calm = cell_trial(_varied(lab.document, question, trial, guesses.WORSE), setup, setup["load"], None, False)
    busy = tested(lab, Trial(edits.with_load(calm.config, 2), calm.actions, calm.seed))
    if not (limit := binding(limits_of(lab.document, question), busy.measured)):
        return LiftedRow(limit=[], cells=[])
    lifted = _varied(lab.document, question, trial, guesses.WORSE, [limit])
    return LiftedRow(limit=[*limit], cells=recovery_row(lab, lifted, setup, setup["load"], False))
