"""The product's own table for a configuration file, computed as `distviz stress SCENARIO --proxy-config FILE` does."""

import json
import tempfile
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from pydantic import JsonValue

from simulator.inputs.simulation_inputs import Options, read_inputs
from simulator.scenarios.document import FORMAT, ScenarioDocument
from simulator.studies.stress.study import StressStudy
from simulator.studies.stress.tasks import SETUP, Results, Task
from tests.studies.computing import compute_all, plan_study
from tests.validation.stress.cases import MEAN_WORK_S, OWN, RATE_PER_S, SERVERS, SLO, TESTS, WORKERS, Table
from tests.validation.stress.trial import Action, Trial

FILE_PORT = 8000
"""In the file that is imported. The real runs use free ports."""


@dataclass(frozen=True)
class Cell:
    """share: failed or late, as the table shows it. shares: the same for each run."""

    share: float
    passes: bool
    shares: tuple[float, ...]


@dataclass(frozen=True)
class SimulatedTable:
    """cells: by the keys of row and test. trials: by the key of the test."""

    cells: Mapping[tuple[str, str], Cell]
    trials: Mapping[str, Trial]


def import_file(table: Table, row: str = OWN, pairs: Sequence[str] = ()) -> ScenarioDocument:
    """The scenario has only the traffic, the servers' capacity and the SLO. pairs: as for --set."""
    config = {
        "arrivals": {"law": "poisson", "rate_per_s": RATE_PER_S},
        "service": {"law": "exponential", "mean_ms": 1000 * MEAN_WORK_S},
        "servers": [{"count": SERVERS, "slots": WORKERS}],
    }
    scenario = {"format": FORMAT, "system": "load_balancer", "warm_up_s": 0, "config": config, "objective": SLO}
    with tempfile.TemporaryDirectory() as folder:
        scenario_file, config_file = Path(folder, "scenario.json"), Path(folder, table.config_name)
        scenario_file.write_text(json.dumps(scenario))
        config_file.write_text(table.write_config(row, FILE_PORT))
        return read_inputs(Options(scenario=str(scenario_file), proxy_config=str(config_file), pairs=pairs)).document


def simulate_table(table: Table, pairs: Sequence[str] = ()) -> SimulatedTable:
    """With the product's defaults for tests, times and seeds. Rows that the proxy does not offer are left out."""
    document = import_file(table, pairs=pairs)
    study = plan_study(StressStudy, document)
    planned_rows = [row["key"] for row in study.plan["details"]["rows"]]
    wanted = {SETUP.row, *map(planned_rows.index, table.directives)}
    results = compute_all(study, lambda task: task.row in wanted)
    shown = study.conclude(results)
    cells = {}
    for row in (row for row in shown.rows if row.key in table.directives):
        for column, (test, cell) in enumerate(zip(shown.tests, row.cells, strict=True)):
            result = results[Task(planned_rows.index(row.key), column)]
            shares = tuple(harmed / counted for harmed, counted in zip(result["harmed"], result["counted"], strict=True))
            cells[row.key, test.key] = Cell(cell.values[shown.measures[0].key].value, cell.state == "pass", shares)
    return SimulatedTable(cells, {test: _read_trial(study, results, test) for test in TESTS})


def _read_trial(study: StressStudy, results: Results, test: str) -> Trial:
    """From the scenario that the cell opens on the stage."""
    return read_trial(study.watch(results, OWN, test).document)


def read_trial(scenario: Mapping[str, JsonValue]) -> Trial:
    actions = []
    for action in scenario["actions"]:
        server = int(action["target"].removeprefix("server-")) if action.get("target") else None
        actions.append(Action(action["at_ns"] / 1e9, action["kind"], server, dict(action.get("params", {}))))
    return Trial(float(scenario["duration_s"]), float(scenario["warm_up_s"]), tuple(actions))
