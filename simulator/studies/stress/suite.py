"""What a suite of tests consists of, and the choice of a request from it."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TypedDict

from pydantic import JsonValue

from simulator.engine.action import Action
from simulator.engine.words import N_
from simulator.scenarios.content import ScheduledAction
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.studies.stress.request import ChosenTest, StressRequest

NO_FAULT, OWN = "none", "own"
"""The keys of the test without a fault, and of the one with the scenario's own actions."""


@dataclass(frozen=True, slots=True)
class Parameter:
    """A number of a test that the user can edit. unit: "", "s", "share" or "yes"."""

    key: str
    title: str
    value: float
    least: float
    most: float
    unit: str = ""
    is_integer: bool = False


@dataclass(frozen=True, slots=True)
class SuiteTest:
    """reason: why the suite has it. params: with their defaults. is_default: false if it runs only on request."""

    key: str
    title: str
    reason: str
    params: tuple[Parameter, ...] = ()
    is_default: bool = True


class PlannedTest(TypedDict):
    """A column. params: all of its test. Only a custom test has `actions`, and a `title` by the user."""

    key: str
    params: dict[str, float]
    title: str
    actions: list[dict[str, JsonValue]]


def select_tests(suite: Sequence[SuiteTest], request: StressRequest) -> list[PlannedTest]:
    """The columns that `request` asks for; by default the whole suite. suite: the tests that apply to the scenario. Raises Mistake."""
    chosen = request.tests or [ChosenTest(key=test.key) for test in suite if test.is_default]
    by_key = {test.key: test for test in suite}
    planned: list[PlannedTest] = []
    for index, test in enumerate(chosen):
        field = f"tests.{index}"
        if any(earlier["key"] == test.key for earlier in planned):
            raise Mistake(f"{field}.key", Phrase(N_("The test {key} is selected twice."), key=test.key))
        planned.append(_plan_custom(test, by_key, field) if test.actions else _plan_standard(test, by_key, field))
    return planned


def list_given_actions(document: ScenarioDocument, test: PlannedTest) -> list[Action]:
    """The actions that the user gave a test, in order of time: the scenario's own, or a custom test's. Empty for the other tests."""
    return _sort_by_time(document.deeds()) if test["key"] == OWN else read_actions(test["actions"])


def read_actions(stored: list[dict[str, JsonValue]]) -> list[Action]:
    """Stored actions, in order of time."""
    return _sort_by_time([Action(**ScheduledAction.model_validate(action).model_dump()) for action in stored])


def _sort_by_time(actions: list[Action]) -> list[Action]:
    return sorted(actions, key=lambda action: action.at_ns)


def _plan_custom(test: ChosenTest, suite: dict[str, SuiteTest], field: str) -> PlannedTest:
    if test.key in (*suite, NO_FAULT, OWN) or test.params:
        raise Mistake(f"{field}.key", N_("A test with actions needs a key that the suite does not use, and has no params."))
    actions = [action.model_dump(mode="json") for action in test.actions]
    return PlannedTest(key=test.key, params={}, title=test.title or test.key, actions=actions)


def _plan_standard(test: ChosenTest, suite: dict[str, SuiteTest], field: str) -> PlannedTest:
    if test.key not in suite:
        sentence = N_("This scenario has no test “{key}”. Its tests are: {keys}.")
        raise Mistake(f"{field}.key", Phrase(sentence, key=test.key, keys=", ".join(suite)))
    params = {param.key: param for param in suite[test.key].params}
    for name, value in test.params.items():
        if name not in params:
            sentence = N_("The test {key} has no parameter “{name}”. Its parameters are: {names}.")
            raise Mistake(f"{field}.params.{name}", Phrase(sentence, key=test.key, name=name[:40], names=", ".join(params) or "–"))
        _check_value(params[name], value, test.key, f"{field}.params.{name}")
    return PlannedTest(key=test.key, params={name: param.value for name, param in params.items()} | test.params, title="", actions=[])


def _check_value(param: Parameter, value: float, key: str, field: str) -> None:
    if param.least <= value <= param.most and (value == int(value) or not param.is_integer):
        return
    integer, real = N_("{name} must be an integer from {least} to {most}."), N_("{name} must be a number from {least} to {most}.")
    limits = {"least": f"{param.least:g}", "most": f"{param.most:g}"}
    raise Mistake(field, Phrase(integer if param.is_integer else real, name=f"{key}.{param.key}", **limits))
