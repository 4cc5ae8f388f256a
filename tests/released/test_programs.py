"""Programs that users wrote for a release, in Python, in the shell and as a node, run unchanged and get the recorded output."""

import json

import pytest

from simulator.engine import ENGINE_VERSION
from tests.released import user_programs
from tests.released.compare import differences
from tests.released.conftest import copies
from tests.released.outputs import output_differences, stable_differences

pytestmark = pytest.mark.slow


def check_python_program(release, scratch, name: str) -> None:
    before, now = release.document(f"programs/expected/{name}"), user_programs.python_api(release.folder, scratch, name)
    assert stable_differences(before["stable"], now["stable"]) == []
    assert release.engine != ENGINE_VERSION or differences(before["engine"], now["engine"], verbatim=True) == []


@copies(since="6212eb7e")
def test_python_program_gets_the_recorded_results(release, tmp_path):
    check_python_program(release, tmp_path, "python_api")


@copies(since="6212eb7e", quick=[], large=False)
def test_python_program_with_extensions_gets_the_recorded_results(release, tmp_path):
    check_python_program(release, tmp_path, "python_extensions")


@copies(since="6212eb7e", quick=[])
def test_shell_script_and_node_get_the_recorded_exit_codes_and_output(release, tmp_path):
    expected = release.folder / "programs" / "expected"
    before = {file.name: file.read_text(encoding="utf-8") for file in (expected / "commands").iterdir()}
    codes, now = user_programs.commands(release.folder, tmp_path)
    assert codes == (expected / "commands.txt").read_text(encoding="utf-8")
    assert before.keys() == now.keys() and len(before) > 10
    found = {name: output_differences(name, text, now[name], release.engine == ENGINE_VERSION) for name, text in before.items()}
    assert {name: paths[:5] for name, paths in found.items() if paths} == {}


@pytest.mark.parametrize(
    ("now", "found"),
    [
        ({"table": [["a", "new", "b"], 3], "ok": True, "new": 1}, []),
        ({"table": [["b", "a"], 3], "ok": True}, ["stable.table.0"]),
        ({"table": [["a"], 4], "ok": True}, ["stable.table.0", "stable.table.1"]),
        ({"table": [["a", "b"], 3, 0], "ok": 1}, ["stable.table", "stable.ok"]),
        ({"table": [["a", "b"], 3]}, ["stable.ok"]),
    ],
)
def test_stable_results_may_only_gain_columns_and_keys(now, found):
    assert stable_differences({"table": [["a", "b"], 3], "ok": True}, now) == found


RUN = {"digest": "ab", "latency_ms": {"p99": 5.5}, "servers": [{"sent": 1}], "verdict": "It is stable."}
VERDICT = {"verdict": "no", "steps": 22}


@pytest.mark.parametrize(
    ("before", "now", "same_engine", "other_engine"),
    [
        (RUN, RUN | {"verdict": "All is well.", "new": 1}, [], []),
        (RUN, RUN | {"digest": "cd", "latency_ms": {"p99": None}}, ["digest", "latency_ms.p99"], []),
        (RUN, RUN | {"latency_ms": 5.5, "servers": [{}]}, ["latency_ms", "servers.0.sent"], ["latency_ms", "servers.sent"]),
        (VERDICT, {"verdict": "yes", "steps": 9}, ["verdict", "steps"], ["verdict"]),
        ("sent: 5\nservice: Load sustained.", "sent: 6\nservice: All is well.", ["sent"], []),
        ("sent: 5\nok: 5", "sent: 5", ["ok"], ["ok"]),
        ("", "a traceback", ["it is no longer empty"], ["it is no longer empty"]),
    ],
)
def test_changed_output_of_a_command_is_found(before, now, same_engine, other_engine):
    given = ("a.txt", before, now) if isinstance(before, str) else ("a.json", json.dumps(before), json.dumps(now))
    assert [output_differences(*given, same) for same in (True, False)] == [same_engine, other_engine]
