"""The workloads' checks and the reports of saved tests are as recorded."""

from pathlib import Path

import pytest

from simulator.maelstrom.config import WORKLOADS
from tests.maelstrom.hosting import GOSSIP, THREE, program, results
from tests.maelstrom.recorded_runs import VERDICTS, path_of
from tests.maelstrom.workload_driver import drive, workload
from tests.maelstrom.workload_models import BUGS, MODELS
from tests.readable import checksum, sections
from tests.recorded_text import assert_as_recorded
from tests.terminal.screens import as_json, shown

pytestmark = pytest.mark.slow

FOLDER = Path(__file__).with_name("transcripts")


def checked(name, bug, timeouts):
    load = workload(name, nemesis={"faults": ("loss",) if timeouts else ()})
    history = drive(load, MODELS[name](bug), 120, timeouts=timeouts)
    result = load.check(history)
    verdicts = {
        verdict.model: {key: value for key, value in verdict.row().items() if (value or key == "values") and key != "model"}
        for verdict in result.verdicts
    }
    if bug:  # the correct cluster shows the sentences of the checks that pass
        verdicts = {model: "yes" if row["verdict"] == "yes" else row for model, row in verdicts.items()}
    return verdicts | dict(result.figures) | {"history": checksum(history)}


@pytest.mark.parametrize("name", WORKLOADS)
def test_checks_of_a_workload(pytestconfig, name):
    parts = {"correct, with timeouts": checked(name, None, 0.1)}
    parts |= {bug: checked(name, bug, 0) for key, bug, _words in BUGS if key == name}
    assert_as_recorded(pytestconfig, FOLDER / f"workload-{name}.txt", sections(parts))


@pytest.mark.parametrize("name", VERDICTS)
def test_report_of_a_saved_test(pytestconfig, monkeypatch, name):
    monkeypatch.chdir(Path(path_of(name)).parent)
    file = f"{name}.json"
    parts = {"terminal": shown("simulate", file, columns=120), "output of --json": as_json("simulate", file)["output"]}
    assert_as_recorded(pytestconfig, FOLDER / f"saved-{name}.txt", sections(parts, rows=2))


def test_results_of_a_deterministic_test_under_faults(pytestconfig, tmp_path):
    node = program(tmp_path, GOSSIP, "seen = []")
    faults = {"faults": ("partition", "loss"), "rate_per_s": 5}
    found = results(node, **THREE, deterministic=True, time_limit_s=1, recovery_s=0.5, network={"latency_ms": 20}, nemesis=faults)
    assert_as_recorded(pytestconfig, FOLDER / "gossip.txt", sections({"results": found}, rows=8))
