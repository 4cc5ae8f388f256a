"""Which proofs run, in which order and until when, in a small project."""

import json
import re
from functools import partial

import pytest

from tests.suite.durations import read_durations
from tests.suite.repository import commit, git
from tests.suite.small_project import list_passed, run

__all__ = ["run"]

pytestmark = pytest.mark.slow

SYSTEMS = """
@pytest.mark.parametrize("system", ["raft", "edge", "paxos"])
def test_system(system): pass
"""

CLOCK = """
from tests.suite import deadline

@pytest.mark.parametrize("second", range(3))
def test_tick(second):
    deadline.time = lambda: 1e12 + second
"""


@pytest.fixture
def run_proofs(run, tmp_path):
    """As `run`, with the plugins of `make proof` and an empty cache, after a change to the system `edge`."""
    git(tmp_path, "init")
    commit(tmp_path, "first")
    (tmp_path / "simulator/systems/edge").mkdir(parents=True)
    (tmp_path / "simulator/systems/edge/roles.py").touch()
    run_at_home = partial(run, HOME=str(tmp_path / "home"), XDG_CACHE_HOME="")
    return lambda files, *options: run_at_home(files, "-pxdist", "-ptests.suite.deadline", "-ptests.suite.selection", *options)


def test_the_proofs_of_a_change_run_alone_or_before_the_others(run_proofs, tmp_path):
    (tmp_path / "tests/durations.json").write_text(json.dumps({"tests/test_a.py": 9, "tests/test_b.py": 5, "tests/test_c.py": 1}))
    files = {"a": "def test_a(): pass", "b": SYSTEMS, "c": "def test_c(): pass"}
    output = run_proofs(files, "--affected-only")
    assert list_passed(output) == ["test_system[edge]"]
    assert "1 passed, 4 deselected" in output and " tests/*[edge] tests/systems/edge/* " in output
    expected = ["test_system[edge]", "test_c", "test_system[raft]", "test_system[paxos]", "test_a"]
    assert list_passed(run_proofs({}, "--numprocesses=1")) == expected


def test_an_unknown_base_is_an_error_unless_it_only_decides_the_order(run_proofs):
    refused = run_proofs({"a": "def test_a(): pass"}, "--changed-since=mian", "--affected-only")
    assert refused.startswith("ERROR") and "mian" in refused
    assert list_passed(run_proofs({}, "--changed-since=mian")) == ["test_a"]


@pytest.mark.proof
def test_every_worker_begins_with_affected_proofs(run_proofs):
    output = run_proofs(dict.fromkeys("abcd", SYSTEMS), "--numprocesses=2", "--dist=worksteal", "--verbose")
    for worker in ("gw0", "gw1"):
        systems = re.findall(rf"^\[{worker}\] .* PASSED .*\[(\w+)\]", output, re.MULTILINE)
        assert systems[0] == "edge" and systems == sorted(systems, key=lambda system: system != "edge")


@pytest.mark.proof
def test_a_failure_runs_first_until_it_has_passed(run_proofs):
    assert "1 failed, 3 passed" in run_proofs({"a": SYSTEMS, "b": "def test_b(): assert False"})
    assert "4 left out" in run_proofs({"b": "def test_b(): pass"}, "--until=1")
    assert list_passed(run_proofs({}, "--affected-only")) == ["test_b", "test_system[edge]"]
    assert list_passed(run_proofs({}, "--affected-only")) == ["test_system[edge]"]


@pytest.mark.proof
def test_the_clock_ends_the_run_and_what_was_left_out_is_printed_and_runs_first_next_time(run_proofs):
    files = {"a": "def test_a(): pass", "b": CLOCK, "c": "def test_c(): pass"}
    output = run_proofs(files, "--numprocesses=1", f"--until={1e12 + 1}")
    assert list_passed(output) == ["test_a", "test_tick[0]", "test_tick[1]"]
    assert re.findall(r"^ +(\d+) (tests/\S+)$", output, re.MULTILINE) == [("1", "tests/test_b.py"), ("1", "tests/test_c.py")]
    assert list_passed(run_proofs({}))[-2:] == ["test_c", "test_a"]


@pytest.mark.proof
def test_recording_some_files_keeps_the_durations_of_the_others(run, tmp_path):
    (tmp_path / "tests/durations.json").write_text(json.dumps({"tests/test_a.py": 1e6, "tests/test_gone.py": 5}))
    run({"a": SYSTEMS, "b": SYSTEMS}, "-ptests.suite.durations", "tests/test_a.py")
    recorded = read_durations(tmp_path)
    assert recorded.pop("tests/test_a.py") < 1e6 and recorded == {"tests/test_gone.py": 5}
    run({}, "-pxdist", "--numprocesses=1", "-ptests.suite.durations")
    assert list(read_durations(tmp_path)) == ["tests/test_a.py", "tests/test_b.py"]
