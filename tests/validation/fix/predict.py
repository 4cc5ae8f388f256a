"""Runs the search on a setup, and keeps everything that the real runs and their scoring need of its result."""

import json
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from pydantic import JsonValue

from simulator.answers.fix import steps
from simulator.answers.fix.patch import write_patch
from simulator.engine.runtime import compiled
from simulator.inputs.errors import InputError
from simulator.inputs.simulation_inputs import Inputs
from simulator.reports.fix.model import OWN, FixResult
from simulator.reports.stress.model import StressRow
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.fix.tasks import SETUP, Plan, Results, Task
from simulator.scenarios.kernels import compile_on_demand
from simulator.scenarios.mistake import Mistake
from tests.validation.fix.definition import FAULT_S, Setup
from tests.validation.fix.deployment import PLACEHOLDER, PORTS, apply_patch, deploy, list_servers
from tests.validation.fix.inputs import read_setup
from tests.validation.fix.store import PredictedCell, PredictedSide, Prediction, Series
from tests.validation.rig import programs
from tests.validation.setups import Request
from tests.validation.stress.rig import run_trial
from tests.validation.stress.simulated import read_trial
from tests.validation.stress.trial import Trial


class Search(NamedTuple):
    """A finished search."""

    document: ScenarioDocument
    plan: Plan
    results: Results
    result: FixResult

    def watch(self, row: str, test: str) -> dict[str, JsonValue]:
        """The scenario of a cell. If it is shown beside the user's setup, its own lane is the last."""
        scenario, lanes, _at_ns = steps.watch_cell(self.document, self.plan, self.results, row, test)
        return scenario | {"config": scenario["config"] | lanes[-1]["config"]} if lanes else scenario


def predict_setups(setups: Sequence[Setup], series: Series) -> None:
    programs.require({setup.proxy for setup in setups})
    for setup in setups:
        prediction = Prediction(fingerprint=setup.take_fingerprint(), **_predict(setup))
        series.save_prediction(setup.name, prediction)
        print(f"{setup.name}: {prediction.get('failure') or '; '.join(prediction['changes'])}", flush=True)


def _predict(setup: Setup) -> Prediction:
    try:
        inputs = read_setup(setup)
        search = _search(inputs)
        result = search.result
        fix = next((fix for fix in result.fixes if fix.key == result.best), None)
        if fix is None:
            return Prediction(headline=str(result.headline), failure="No fix is proposed.")
        patch = write_patch(search.document, fix, inputs.setup, setup.file.name).decode()
    except (Mistake, InputError) as refusal:
        return Prediction(failure=f"Refused: {refusal}")
    proposal = Prediction(headline=str(result.headline), changes=[str(change.title) for change in fix.changes], patch=patch)
    _start_once(setup, setup.file.read_text(encoding="utf-8"), [])  # a fault of the machine must not count against the patch
    try:
        patched = apply_patch(setup, patch)
        added = _match_new_servers(list_servers(setup, patched), search.document.config, fix.config)
        _start_once(setup, patched, added)
    except programs.RigError as error:
        return proposal | Prediction(failure=str(error))
    slo = result.slo.objective
    allowed_share = min(round(1 - slo["percentile"], 9), slo["failure_share"])
    return proposal | Prediction(added=added, late_ms=slo["below_ms"], allowed_share=allowed_share, cells=_list_cells(search))


def _search(inputs: Inputs) -> Search:
    document, recordings = inputs.document, inputs.recordings
    results: dict[Task, JsonValue] = {}
    with compile_on_demand():
        plan = steps.plan_fix(document, {"fault_s": FAULT_S}, recordings)
        with compiled.expect_runs(plan["runs"]):
            while tasks := steps.find_next_stage(results).tasks:
                for task in tasks:
                    performed = steps.perform_task(document, plan, task, results.get(SETUP), recordings)
                    results[task] = json.loads(json.dumps(performed.result))
    return Search(document, plan, results, steps.describe_fix(document, plan, results))


def _start_once(setup: Setup, config: str, added: Sequence[int]) -> None:
    """Raises RigError if the real proxy does not accept the file."""
    deployment = deploy(setup, config, next(programs.port_blocks(PORTS)), added)
    run_trial(deployment, Trial(0.3, 0, ()), [Request(0, 0.001, "/", setup.traffic.addresses[0], "GET")], lead_s=0.2)


def _match_new_servers(addresses: Sequence[str], before: Mapping[str, JsonValue], after: Mapping[str, JsonValue]) -> list[int]:
    """For each placeholder, the user's server whose simulated capacity is closest. A real one cannot have a fitted speed."""
    old, new = _list_capacities(before), _list_capacities(after)
    if len(addresses) != len(new):
        raise programs.RigError(f"The patched file has {len(addresses)} servers, but {len(new)} were simulated.")
    wanted = [capacity for address, capacity in zip(addresses, new, strict=True) if address.startswith(PLACEHOLDER)]
    return [old.index(min(old, key=lambda known, capacity=capacity: abs(known - capacity))) for capacity in wanted]


def _list_capacities(config: Mapping[str, JsonValue]) -> list[float]:
    return [group.get("speed", 1) * group.get("slots", 1) for group in config["servers"] for _server in range(group.get("count", 1))]


def _list_cells(search: Search) -> list[PredictedCell]:
    result, cells = search.result, []
    for is_check, tests, rows in ((False, result.tests, result.rows), (True, result.checks, result.check_rows)):
        own, fixed = (next(row for row in rows if row.key == key) for key in (OWN, result.best))
        for column, test in enumerate(tests):
            before, after = (_read_side(search, row, column, test.key) for row in (own, fixed))
            cells.append(PredictedCell(key=test.key, is_check=is_check, is_named=fixed.cells[column].is_worse, before=before, after=after))
    assert len({cell["key"] for cell in cells}) == len(cells), "tests and checks have different keys"
    return cells


def _read_side(search: Search, row: StressRow, column: int, test: str) -> PredictedSide:
    scenario, calm = search.watch(row.key, test), search.watch(row.key, "none")
    assert parse(scenario).options == parse(calm).options, f"the rig can repeat {test} only if it consists of actions"
    cell = row.cells[column]
    return PredictedSide(share=cell.values[search.result.measure.key].value, passes=cell.state == "pass", trial=list(read_trial(scenario)))
