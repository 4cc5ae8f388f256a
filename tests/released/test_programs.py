"""Programs that users wrote for the last release, in Python, in the shell and as a node, run unchanged with the recorded output."""

import json
import re
import shutil

import pytest

from simulator.engine import ENGINE_VERSION
from tests.released import user_programs
from tests.released.compare import differences
from tests.released.conftest import copies
from tests.released.outputs import output_differences, stable_differences
from tests.released.release import LAST, SHARED
from tests.released.server import SETTINGS, tasks_at_once

pytestmark = pytest.mark.slow

RESULTS_OF_A_SEARCH = ("stable.fix.0", "stable.fix.4", "stable.fixed", "engine.patch")
"""Whether a fix passes every test, how many fixes there are, and the patch's text. A better search changes them under the same engine."""

NO_WAITING = "sleep() { exit 1; }\n"
"""Tasks finish at once, so a script that waits would do so forever."""


def check_python_program(release, scratch, name: str) -> None:
    before, now = release.document(f"programs/expected/{name}"), user_programs.python_api(release.folder, scratch, name)
    found = stable_differences(before["stable"], now["stable"])
    if release.engine == ENGINE_VERSION:
        found += differences(before["engine"], now["engine"], "engine", verbatim=True)
    assert [path for path in found if path not in RESULTS_OF_A_SEARCH] == []


def without_verdicts_of_a_search(codes: str) -> str:
    """Whether a fix passes every test is up to the current search. A usage error or a patch that does not apply still shows."""
    return re.sub(r"^(fix|fix-log|stress-patched)\.json [01]$", r"\1.json 0 or 1", codes, flags=re.MULTILINE)


@copies(since=LAST)
def test_python_program_gets_the_recorded_results(release, tmp_path):
    check_python_program(release, tmp_path, "python_api")


@copies(since=LAST, quick=[], large=False)
def test_python_program_with_extensions_gets_the_recorded_results(release, tmp_path):
    check_python_program(release, tmp_path, "python_extensions")


@copies(since=LAST, quick=[], large=False)
def test_python_program_that_searches_for_a_fix_gets_the_documented_fields(release, tmp_path):
    check_python_program(release, tmp_path, "python_fix")


@pytest.mark.proof
@pytest.mark.skipif(not (shutil.which("curl") and shutil.which("jq")), reason="curl or jq is not installed")
@pytest.mark.parametrize("release", [SHARED / "94263520.tar.xz"], ids=["shared-94263520"], indirect=True)
def test_rest_script_gets_the_recorded_output(release, live_server, settings, tmp_path):
    settings.DISTVIZ_OPEN, settings.DISTVIZ_TASK_S = True, SETTINGS["DISTVIZ_TASK_S"]
    script = (release.folder / "programs" / "rest.sh").read_text(encoding="utf-8")
    with tasks_at_once():
        now = user_programs.run(["sh", "-c", NO_WAITING + script, "rest.sh", live_server.url], release.folder, tmp_path)
    before = (release.folder / "programs" / "expected" / "rest.txt").read_text(encoding="utf-8")
    assert stable_differences(read_rest_output(before), read_rest_output(now)) == []


def read_rest_output(text: str) -> list:
    """The CSV file may gain columns, and the search further fixes. Whether a fix passes every test is left out."""
    stress, stress_format, columns, watched, search, verdict, *others = text.splitlines()
    return [json.loads(stress), stress_format, columns.split(","), watched, json.loads(search), json.loads(verdict)[:2], *others]


@copies(since=LAST, quick=[])
def test_shell_script_and_node_get_the_recorded_exit_codes_and_output(release, tmp_path):
    expected = release.folder / "programs" / "expected"
    before = {file.name: file.read_text(encoding="utf-8") for file in (expected / "commands").iterdir()}
    codes, now = user_programs.commands(release.folder, tmp_path)
    assert without_verdicts_of_a_search(codes) == without_verdicts_of_a_search((expected / "commands.txt").read_text(encoding="utf-8"))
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


SEARCH = {"format": "distviz-fix/1", "is_solved": True, "fixes": [{"key": "settings", "config": {"strategy": {"name": "a", "choices": 2}}}]}


@pytest.mark.parametrize(
    ("change", "found"),
    [
        ({"is_solved": False, "fixes": []}, []),
        ({"fixes": [{"key": "alternative", "config": {"strategy": {"name": "b"}}}]}, []),
        ({"fixes": [{"key": "settings"}]}, ["fixes.config"]),
        ({"format": "distviz-fix/2"}, ["format"]),
    ],
)
def test_a_new_search_may_change_its_fixes_but_not_its_fields(change, found):
    assert output_differences("fix.json", json.dumps(SEARCH), json.dumps(SEARCH | change), same_engine=True) == found
