"""Turns the arguments that `stress` and `fix` share into a request."""

import json
from collections.abc import Iterable, Mapping
from typing import cast

from simulator.python_api.arguments import as_json, require_type
from simulator.python_api.errors import DistvizError
from simulator.python_api.scenarios import Scenario, find_recordings
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.slo_text import parse_slo
from simulator.studies.stress.request import read_request
from simulator.studies.stress.study import StressStudy
from simulator.studies.study import Inputs, Limits

Json = dict[str, object]
Tests = Iterable[str | Mapping[str, object]]

_DEFAULTS: Json = {"strategies": [], "all_strategies": False, "load": 1, "first_seed": 1, "locks": [], "allow": []}


def build_request(tests: Tests | None, objective: str | Mapping[str, object] | None, **others: object) -> Json:
    """The arguments as JSON, without those that have their default."""
    wanted = {
        "tests": None if tests is None else list_items("tests", tests, '["crash", "slow"]'),
        "objective": parse_slo(objective) if isinstance(objective, str) else objective,
        **others,
    }
    given = {name: json.loads(as_json(value, name)) for name, value in wanted.items()}
    return {name: value for name, value in given.items() if as_json(value, name) != as_json(_DEFAULTS.get(name), name)}


def find_traffic(loaded: Scenario, document: ScenarioDocument) -> Inputs:
    """The recordings that `document` replays. A log that it ignores is refused, because the verdict would be taken for that log's."""
    recordings, log = find_recordings(loaded, document), loaded.inputs.log
    if log and log.key not in recordings:
        from simulator.advice.simulation_advice import REPLAY_OPTIONS, UNUSED_LOG  # a stress test needs none of the other advice

        raise DistvizError(UNUSED_LOG.format(options=REPLAY_OPTIONS.format(key=log.key)), "scenario")
    return recordings


def add_params(params: Mapping[str, float] | None, document: ScenarioDocument, request: Json, inputs: Inputs) -> Json:
    """The request of a stress test with these parameters in its tests."""
    return request if params is None else request | {"tests": _apply_params(params, _list_tests(document, request, inputs))}


def list_items(name: str, items: Iterable[object], example: str) -> list[object]:
    """The items of an argument that must be a list."""
    if isinstance(items, str | bytes | Mapping | set | frozenset) or not isinstance(items, Iterable):
        raise DistvizError(f"{name} must be a list, such as {example}, not {type(items).__name__}.", name)
    return list(items)


def _list_tests(document: ScenarioDocument, request: Json, inputs: Inputs) -> list[Json]:
    """The selected tests in their long form. Only a plan knows which tests of the suite apply to a scenario."""
    if chosen := read_request(request).tests:
        return [test.model_dump(mode="json", exclude_unset=True) for test in chosen]
    empty = StressStudy(document, StressStudy.make_plan(document, request, inputs, Limits())).conclude({})
    return [{"key": test.key} for test in empty.tests]


def _apply_params(params: Mapping[str, float], tests: list[Json]) -> list[Json]:
    require_type("params", params, Mapping, 'a mapping, such as {"slow.factor": 10}')
    by_key = {str(test["key"]): test for test in tests}
    for path, value in json.loads(as_json(params, "params")).items():
        key, _dot, name = path.partition(".")
        if not name:
            raise DistvizError(f"The parameter {path} must have the form TEST.NAME, such as slow.factor.", "params")
        if key not in by_key:
            raise DistvizError(f"The parameter {path} belongs to none of the selected tests: {', '.join(by_key)}.", "params")
        if not isinstance(value, int | float):
            raise DistvizError(f"The parameter {path} must be a number.", "params")
        by_key[key]["params"] = cast(Json, by_key[key].get("params", {})) | {name: int(value) if isinstance(value, bool) else value}
    return tests
