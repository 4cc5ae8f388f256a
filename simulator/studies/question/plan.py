"""The questions, and the independent tasks that answer each of them."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import NamedTuple, TypedDict

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.studies.question import edits, guesses, margins, mitigations, what_if
from simulator.studies.question.answers import Answer, Lifted, tested
from simulator.studies.question.capacity import capacity
from simulator.studies.question.lower_bounds import binding, throttling
from simulator.studies.question.recovery import Cell, recovery_row
from simulator.studies.question.recovery_setup import Setup, cell_trial, lasting_of, on_screen, set_up
from simulator.studies.question.sizing import has_limited_connections, size, sized_option, sizes_connections
from simulator.studies.question.trials import Lab, Trial, get_diagram, situation
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.unknown_limits import Limit, unknown_limits

RECOVERY = "recovery"
LIFTED, SLOWER, FASTER, UNTHROTTLED = range(3, 7)
"""Further variants of a row of a recovery map: the worse one without the limit that holds it back, those of margins.py, and the worse
one without the limits that hold retries back."""
FAULTS = ("slower", "down")
"""The questions that add a fault of their own."""
TITLES = {
    "slower": N_("What if {name} is 2× slower?"),
    "down": N_("What if {name} is down?"),
    "size": N_("What size does {name} need?"),
    "warm": N_("What if {name} is kept warm?"),
    "capacity": N_("How much load can it take?"),
    RECOVERY: N_("Will it recover?"),
}
ANSWERS: dict[str, Callable[[Lab, Trial, str], Answer]] = {
    "slower": what_if.slower,
    "down": what_if.down,
    "warm": what_if.warm,
    "size": size,
    "capacity": capacity,
}


class Question(TypedDict):
    """`component` and `mitigation` are empty if they do not apply or are to be chosen automatically."""

    key: str
    component: str
    mitigation: str


class LiftedRow(TypedDict):
    """The result of LIFTED. Both are empty if nothing queues for an unknown limit. limit: the fields of a Limit."""

    limit: list[str | int]
    cells: list[Cell]


class Task(NamedTuple):
    """variant: of the guesses. row: the index of a load of a recovery map, or -1 for its setup and for other questions."""

    variant: int = guesses.AS_DRAWN
    row: int = -1
    is_mitigated: bool = False


def checked(document: ScenarioDocument, key: str, component: str = "", mitigation: str = "") -> Question:
    """Raises Mistake if the question does not apply to the scenario."""
    config = document.options
    if not isinstance(config, Config):
        raise Mistake("document", N_("Questions apply only to scenarios whose system is architecture."))
    if all(clients.hostile for clients in config.clients):
        raise Mistake("document", N_("The diagram needs clients that are not malicious."))
    kind = next((part.kind for part in config.parts if part.name == component), None)
    if key == "capacity" and component:
        raise Mistake("component", N_("component must be omitted: this question is about the whole system."))
    if (component or key not in ("capacity", RECOVERY)) and kind in (None, "clients"):
        raise Mistake("component", N_("component must be the name of a component other than clients."))
    if key == "warm" and kind != "function":
        raise Mistake("component", N_("component must be a function: nothing else has cold starts."))
    if mitigation and key != RECOVERY:
        raise Mistake("mitigation", N_("mitigation must be omitted: only a recovery map has one."))
    if mitigation == mitigations.RETRY_BUDGET and not mitigations.unbudgeted(config):
        raise Mistake("mitigation", N_("No link retries without a retry budget, so adding one would change nothing."))
    return Question(key=key, component=component, mitigation=mitigation)


def title(question: Question) -> Phrase:
    """The question in words."""
    return Phrase(TITLES[question["key"]], name=question["component"])


def guesses_of(document: ScenarioDocument, question: Question, of_connections: bool = False) -> list[guesses.Guess]:
    """The guesses on which the answer may depend. The value that a question asks for is not one of them.

    of_connections: the answer of a sizing is a pool size or a connection limit, so it may depend on the size of its component too.
    """
    config, name = get_diagram(document), question["component"]
    if question["key"] == "size" and not of_connections:
        return guesses.guessed(config, name, tuple(sized_option(part) for part in config.parts if part.name == name))
    return guesses.guessed(config, name, ("arrivals",) if question["key"] == "capacity" else ())


def limits_of(document: ScenarioDocument, question: Question, of_connections: bool = False) -> list[Limit]:
    """The same for unknown limits."""
    config = get_diagram(document)
    asked = [(sized_option(part), part.name) for part in config.parts if question["key"] == "size" and part.name == question["component"]]
    return [limit for limit in unknown_limits(config) if of_connections or (limit.option, limit.name) not in asked]


def variants(document: ScenarioDocument, question: Question, of_connections: bool = False) -> list[int]:
    """The variants that differ from the diagram. A single core, for example, cannot be halved."""
    trial, found, limits = (
        situation(document),
        guesses_of(document, question, of_connections),
        limits_of(document, question, of_connections),
    )
    return [variant for variant in (guesses.WORSE, guesses.BETTER) if guesses.varied(trial, found, variant, limits) != trial]


def first_tasks(document: ScenarioDocument, question: Question) -> list[Task]:
    """The answer and its variants, or the setup of a recovery map."""
    if question["key"] == RECOVERY:
        return [Task()]
    needed = set(variants(document, question))
    if question["key"] == "size" and has_limited_connections(get_diagram(document), question["component"]):
        needed.update(variants(document, question, of_connections=True))
    return [Task(), *map(Task, sorted(needed))]


def map_tasks(document: ScenarioDocument, question: Question, setup: Setup) -> list[Task]:
    """The rows of a recovery map, starting with those that decide the verdict."""
    own = setup["loads"].index(setup["load"])
    rows = [
        Task(row=row, is_mitigated=is_mitigated)
        for row in sorted(range(len(setup["loads"])), key=lambda row: abs(row - own))
        for is_mitigated in (False, True)
    ]
    return [*rows[:2], *checks(document, question, setup), *rows[2:]]


def checks(document: ScenarioDocument, question: Question, setup: Setup) -> list[Task]:
    """The variants of the row of the diagram's own load. The verdict is open until they have finished."""
    own = setup["loads"].index(setup["load"])
    tasks = [Task(variant, own) for variant in variants(document, question)]
    if Task(guesses.WORSE, own) in tasks and limits_of(document, question):
        tasks += [Task(guesses.WORSE, own, True), Task(LIFTED, own)]
        if _throttling(document, question):
            tasks += [Task(UNTHROTTLED, own), Task(UNTHROTTLED, own, True)]
    return tasks + [Task(variant, own) for variant in (SLOWER, FASTER) if setup.get("is_sensitive")]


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
        trial = _varied(document, question, trial, guesses.WORSE, _throttling(document, question))
    else:
        trial = _varied(document, question, trial, task.variant)
    return recovery_row(lab, trial, setup, setup["loads"][task.row], task.is_mitigated)


def _throttling(document: ScenarioDocument, question: Question) -> list[Limit]:
    return throttling(get_diagram(document), limits_of(document, question))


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
