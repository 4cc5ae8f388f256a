"""`distviz.stress`: its verdict, tables, files and errors."""

import csv
import json

import pytest

import distviz
from tests.python_api.experiment_cases import queued_log
from tests.python_api.stress_cases import DIAGRAM, ERROR_SHARE, POOL, SMALL

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def found():
    return distviz.stress(POOL, ["none", "errors"], **SMALL, jobs=1)


def test_the_table_has_the_share_that_round_robin_sends_to_a_failing_server(found):
    own = found.table()[0]
    assert (own["row.key"], own["none"], own["row.passed"]) == ("own", 0, 1)
    assert own["errors"] == pytest.approx(ERROR_SHARE, abs=0.02)
    assert found.table("p99")[0]["none"] == pytest.approx(10, rel=0.5)
    assert [cell["passed"] for cell in found.cells if cell["is_own"]] == [True, False]


def test_a_failed_stress_test_fails_an_assertion_with_its_causes(found):
    assert (found.ok, found.passed) == (False, False)
    with pytest.raises(distviz.InvariantViolation) as raised:
        found.assert_ok()
    assert found.cells[1]["cause"] in " ".join(str(raised.value).split())
    with pytest.raises(TypeError, match=r"\.ok"):
        bool(found)
    distviz.stress(POOL, ["none"], **SMALL, jobs=1).assert_ok()


def test_a_parameter_changes_only_its_own_test(found):
    changed = distviz.stress(POOL, ["none", "errors"], params={"errors.servers": 2}, **SMALL, jobs=1)
    assert changed.table()[0]["errors"] == pytest.approx(2 * ERROR_SHARE, abs=0.03)
    assert changed.table("p99")[0]["none"] == found.table("p99")[0]["none"]


def test_custom_tests_and_the_scenarios_actions_become_columns():
    fault = {"kind": "errors", "target": "server-1", "params": {"share": 1}}
    tests = [{"key": "whole", "actions": [{"at_ns": 0, **fault}]}, "own"]
    own = distviz.stress(POOL, tests, actions=[(5, *fault.values())], **SMALL, jobs=1).table()[0]
    assert (own["whole"], own["own"]) == pytest.approx((1 / 4, 1 / 8), abs=0.02)


def test_processes_share_a_log_and_change_no_result(tmp_path):
    log, steps = queued_log(tmp_path), []
    alone = distviz.stress(log, ["crash"], **SMALL, jobs=1, progress=lambda done, total: steps.append((done, total)))
    assert distviz.stress(log, ["crash"], **SMALL, jobs=2).summary == alone.summary
    assert steps == sorted(steps) and steps[-1][0] == steps[-1][1] > len(alone.cells)


@pytest.mark.parametrize(("fault_s", "is_short"), [(6, False), (40, True)])
def test_a_log_with_fewer_requests_than_a_run_gets_a_warning(tmp_path, fault_s, is_short):
    report = distviz.stress(queued_log(tmp_path), ["none"], seeds=2, fault_s=fault_s, jobs=1).report
    assert any("fewer requests (1,500) than one run" in warning for warning in report.warnings) == is_short


def test_a_diagram_fails_without_its_only_database():
    found = distviz.stress(DIAGRAM, ["one_down"], **SMALL, jobs=1)
    assert not found.ok and {cell["row"]: cell["passed"] for cell in found.cells}["products"] is False


def test_the_files_hold_the_summary_the_cells_and_the_page(found, tmp_path):
    for name in ("a.json", "a.csv", "a.html"):
        found.save(tmp_path / name)
    assert json.loads((tmp_path / "a.json").read_bytes()) == found.summary
    assert (tmp_path / "a.html").read_text(encoding="utf-8") == found.html()
    with (tmp_path / "a.csv").open(encoding="utf-8", newline="") as file:
        shares = [float(line["failed_or_late_share"]) for line in csv.DictReader(file)]
    assert shares == [cell["values"]["failed_or_late"]["value"] for row in found.summary["rows"] for cell in row["cells"]]
    with pytest.raises(distviz.DistvizError, match=r"\.csv"):
        found.save(tmp_path / "a.txt")


@pytest.mark.parametrize(
    ("arguments", "field"),
    [
        ({"scenario": "paxos-duel"}, "system"),
        ({"tests": "crash"}, "tests"),
        ({"tests": []}, "tests"),
        ({"tests": ["crash", "flood"]}, "tests.1.key"),
        ({"strategies": ["fastest"]}, "strategies.0"),
        ({"params": {"factor": 2}}, "params"),
        ({"tests": ["crash"], "params": {"slow.factor": 2}}, "params"),
        ({"params": {"slow.factor": "high"}}, "params"),
        ({"seeds": 1}, "seeds"),
        ({"load": 0}, "load"),
        ({"proxy": "apache"}, "proxy"),
    ],
)
def test_invalid_input_names_its_field(arguments, field):
    with pytest.raises(distviz.DistvizError) as raised:
        distviz.stress(**{"scenario": POOL} | arguments)
    assert raised.value.field == field
