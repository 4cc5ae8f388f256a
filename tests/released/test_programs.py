"""Programs that users wrote for the last release, in Python, in the shell and as a node, run unchanged with the recorded output.

Those of the large archive use every function and command, and run in the soak.
"""

import json
import shutil

import pytest

from simulator.engine import ENGINE_VERSION
from tests.released import user_programs
from tests.released.compare import differences
from tests.released.conftest import LAST_ARCHIVE, copies
from tests.released.outputs import output_differences, stable_differences
from tests.released.release import LAST, SHARED
from tests.released.server import SETTINGS, tasks_at_once

pytestmark = pytest.mark.slow

ON_THE_ARCHIVE = pytest.mark.parametrize("release", [SHARED / f"{LAST}.tar.xz"], ids=[LAST_ARCHIVE], indirect=True)

NO_WAITING = "sleep() { exit 1; }\n"
"""Tasks finish at once, so a script that waits would do so forever."""


def read_program(release, name: str) -> str:
    return (release.folder / "programs" / name).read_text(encoding="utf-8")


def check_python_program(release, scratch, name: str) -> None:
    before, now = release.document(f"programs/expected/{name}"), user_programs.python_api(release.folder, scratch, name)
    assert stable_differences(before["stable"], now["stable"]) == []
    if release.engine == ENGINE_VERSION:
        assert differences(before["engine"], now["engine"], "engine", verbatim=True) == []


def read_exit_codes(text: str) -> dict[str, str]:
    """Whether a fix passes every test is up to the current search. A usage error or a patch that does not apply still shows."""
    codes = dict(line.split() for line in text.splitlines())
    return codes | ({"fix.json": "0 or 1"} if codes.get("fix.json") in ("0", "1") else {})


def check_commands(release, scratch, script: str) -> None:
    """`script` is commands.sh, or a part of it."""
    printed, outputs = user_programs.commands(release.folder, scratch, script)
    codes, expected = read_exit_codes(printed), read_exit_codes(read_program(release, "expected/commands.txt"))
    assert codes == {name: expected[name] for name in codes} and len(codes) > 10

    recorded = [file.name for file in (release.folder / "programs" / "expected" / "commands").iterdir() if file.name in codes]
    assert sorted(recorded) == sorted(outputs)
    same_engine = release.engine == ENGINE_VERSION
    found = {
        name: output_differences(name, read_program(release, f"expected/commands/{name}"), now, same_engine)
        for name, now in outputs.items()
    }
    assert {name: paths[:5] for name, paths in found.items() if paths} == {}


def read_rest_output(text: str) -> dict:
    """Each line is a name and a JSON value."""
    return {name: json.loads(value) for name, _, value in (line.partition(" ") for line in text.splitlines())}


@copies(since=LAST, quick=[], proof=[LAST])
def test_python_program_gets_the_recorded_results(release, tmp_path):
    check_python_program(release, tmp_path, "python_api")


@copies(since=LAST, large=False, quick=[], proof=[LAST])
def test_python_program_with_extensions_gets_the_recorded_results(release, tmp_path):
    check_python_program(release, tmp_path, "python_extensions")


@copies(since=LAST, large=False, quick=[], proof=[])
def test_python_program_that_searches_for_a_fix_gets_the_documented_fields(release, tmp_path):
    check_python_program(release, tmp_path, "python_fix")


@copies(since=LAST, large=False, quick=[], proof=[LAST])
def test_shell_script_and_node_get_the_recorded_exit_codes_and_output(release, tmp_path):
    check_commands(release, tmp_path, read_program(release, "commands.sh"))


@pytest.mark.soak
@pytest.mark.skipif(not shutil.which("patch"), reason="patch is not installed")
@pytest.mark.parametrize("part", [pytest.param(slice(4), id="studies"), pytest.param(slice(4, None), id="others")])
@ON_THE_ARCHIVE
def test_every_command_gets_the_recorded_exit_code_and_output(release, tmp_path, part):
    """Each paragraph of the script needs only the first one, so two processes can share the work."""
    setup, *paragraphs = read_program(release, "commands.sh").split("\n\n")
    check_commands(release, tmp_path, "\n".join([setup, *paragraphs[part]]))


@pytest.mark.soak
@pytest.mark.skipif(not (shutil.which("curl") and shutil.which("jq")), reason="curl or jq is not installed")
@ON_THE_ARCHIVE
def test_rest_script_gets_the_recorded_output(release, live_server, settings, tmp_path):
    settings.DISTVIZ_OPEN, settings.DISTVIZ_TASK_S = True, SETTINGS["DISTVIZ_TASK_S"]
    script = NO_WAITING + read_program(release, "rest.sh")
    with tasks_at_once():
        now = user_programs.run(["sh", "-c", script, "rest.sh", live_server.url], release.folder, tmp_path)
    assert stable_differences(read_rest_output(read_program(release, "expected/rest.txt")), read_rest_output(now)) == []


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
