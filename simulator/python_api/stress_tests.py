"""`stress`: validates the arguments, and runs the stress test on local cores or on a server."""

import json
from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import cast

from simulator.python_api.arguments import ActionLike, Options, as_json, check_progress, check_token, require_type
from simulator.python_api.errors import DistvizError, user_errors
from simulator.python_api.pool import Progress
from simulator.python_api.scenarios import Scenario, Source, load_scenario, variable
from simulator.python_api.stress_results import Stress
from simulator.python_api.stress_runner import run_stress
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.slo_text import parse_slo
from simulator.scenarios.stress.request import read_request
from simulator.standalone.stress.subjects import Inputs, describe_stress, plan_stress

Json = dict[str, object]

_DEFAULTS: Json = {"strategies": [], "all_strategies": False, "load": 1, "first_seed": 1}


def stress(
    scenario: Source,
    tests: Iterable[str | Mapping[str, object]] | None = None,
    *,
    params: Mapping[str, float] | None = None,
    options: Options | None = None,
    objective: str | Mapping[str, object] | None = None,
    actions: Iterable[ActionLike] = (),
    strategies: Iterable[str] = (),
    all_strategies: bool = False,
    proxy: str | None = None,
    load: float = 1,
    fault_s: float | None = None,
    seeds: int | None = None,
    first_seed: int = 1,
    jobs: int | None = None,
    server: str | None = None,
    token: str | None = None,
    progress: Progress | None = None,
) -> Stress:
    """Run a suite of faults against a load balancer's strategies, or against each component of a diagram, with the same seeds.

    tests: keys such as "crash", or custom tests as {"key", "title", "actions"}. By default, the whole suite.
    params: parameters of the tests, such as {"slow.factor": 10}.
    options, actions: change the scenario first, as in `load_scenario`. The scenario's actions are the test "own".
    objective: the SLO that a cell must meet. By default the scenario's, or else one that is scaled to its service times.
    strategies: names of rows besides the usual ones. proxy: recommend only what this product offers, such as "nginx".
    load: a factor for the scenario's load. fault_s: how long a fault lasts; by default, long enough for timeouts and checks to act.
    jobs: the number of processes, by default one per core. server, token: use that server's workers instead. Results are identical.
    """
    check_progress(progress)
    check_token(server, token)
    loaded = variable(load_scenario(scenario, options, actions=actions))
    with user_errors():
        document = parse(loaded.to_dict())
        inputs = _find_recordings(document, loaded)
        wanted = {
            "tests": None if tests is None else _list_items("tests", tests, '["crash", "slow"]'),
            "strategies": _list_items("strategies", strategies, '["maglev"]'),
            "all_strategies": all_strategies,
            "proxy": proxy,
            "objective": parse_slo(objective) if isinstance(objective, str) else objective,
            "load": load,
            "fault_s": fault_s,
            "seeds": seeds,
            "first_seed": first_seed,
        }
        given = {name: json.loads(as_json(value, name)) for name, value in wanted.items()}
        request = {name: value for name, value in given.items() if as_json(value, name) != as_json(_DEFAULTS.get(name), name)}
        if params is not None:
            request["tests"] = _apply_params(params, _list_tests(document, request, inputs))
        plan, url = plan_stress(document, request, inputs), None
        if server is None:
            result = describe_stress(document, plan, run_stress(document, plan, inputs, jobs, progress))
        else:
            from simulator.python_api.remote_stress import run_remotely

            result, url = run_remotely(server, token, document, request, inputs, progress)
    return Stress(Scenario(replace(loaded.inputs, document=document, journal=(), seed=None), loaded.changes), result, url)


def _find_recordings(document: ScenarioDocument, loaded: Scenario) -> Inputs:
    """The recordings that the scenario replays. No other is sent to a server."""
    for key in document.recordings():
        if key not in loaded.recordings:
            raise DistvizError(f"The recording {key} is not loaded. Pass its log: load_scenario(scenario, log=read_log(path)).", "scenario")
    return {key: loaded.recordings[key] for key in document.recordings()}


def _list_items(name: str, items: Iterable[object], example: str) -> list[object]:
    if isinstance(items, str | bytes | Mapping | set | frozenset) or not isinstance(items, Iterable):
        raise DistvizError(f"{name} must be a list, such as {example}, not {type(items).__name__}.", name)
    return list(items)


def _list_tests(document: ScenarioDocument, request: Json, inputs: Inputs) -> list[Json]:
    """The selected tests in their long form. Only a plan knows which tests of the suite apply to a scenario."""
    if chosen := read_request(request).tests:
        return [test.model_dump(mode="json", exclude_unset=True) for test in chosen]
    empty = describe_stress(document, plan_stress(document, request, inputs), {})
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
