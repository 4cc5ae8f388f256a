"""Nodes read the user's files and never change them, and what they write is kept."""

import json
import os
import re
import subprocess
import sys
from dataclasses import replace
from pathlib import Path

import pytest

from simulator.maelstrom.results import CHANGED_FILES
from simulator.programs import local_files, reaper, runner, store
from simulator.programs.command import find_command
from simulator.terminal.management.commands.maelstrom import Command
from tests.maelstrom.commands import maelstrom
from tests.maelstrom.hosting import ECHO, program, trial
from tests.maelstrom.local_file_cases import CASES, CONFIG, OPTIONS, STATE, Case

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def in_project(tmp_path, tmp_path_factory, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path_factory.getbasetemp()))
    monkeypatch.setattr(Command, "save_page", lambda *_: None)


def run(*words):
    return maelstrom("test", *OPTIONS.split(), "--seed", 1, "--deterministic", *words)


def read_project():
    return {path: path.read_bytes() for path in Path().rglob("*") if path.is_file() and "unique-ids" not in path.parts}


def changed_files():
    return store.load(Path("store/latest")).recording.header.changed_files


@pytest.mark.soak_except("hidden-folder", "sibling-module", "appending", "renaming", "deleting", "adding-to-a-folder", "beside-the-script")
@pytest.mark.parametrize("name", CASES)
def test_each_node_has_its_own_fresh_copy(tmp_path, name):
    case = CASES[name]
    case.write(tmp_path)
    before = read_project()
    code, output = run()
    assert code == 0 and "Repeat it exactly" in output, output
    assert read_project() == before and changed_files() == case.changed


def test_state_from_an_earlier_run_is_named_in_the_result(tmp_path):
    Case(STATE, {"state": "old", "notes": ""}).write(tmp_path)
    assert run()[0] == 1
    assert json.loads(Path("store/latest/results.json").read_text())["warnings"] == [CHANGED_FILES.format(files="state")]
    assert run("--empty-dir")[0] == 0 and Path("state").read_text() == "old"


def test_a_failure_names_the_files_that_the_nodes_could_read(tmp_path):
    Case("assert not read('snapshot')", {"snapshot": "old"}).write(tmp_path)
    code, output = run()
    assert code == 1 and "your snapshot." in output


def test_what_is_left_out_is_named_and_can_be_passed(tmp_path, monkeypatch):
    monkeypatch.setattr(local_files, "MAX_MB", 1)
    Case("assert read(sys.argv[1]) and not read('big.db')", {"big.db": "x" * 1_000_001}).write(tmp_path)
    code, output = run("--", "big.db")
    assert code == 0 and "without big.db" in output and "--shared-dir" in output


def test_a_node_starts_once(tmp_path, tmp_path_factory):
    starts = tmp_path_factory.mktemp("outside") / "starts"
    Path("notes").touch()
    starts.touch()
    node = program(tmp_path, ECHO, "open('notes', 'r+').write('x'); open(sys.argv[1], 'a').write('x')")
    runner.run_test(replace(trial(node, time_limit_s=0.01), command=find_command(str(node), [str(starts)])))
    assert starts.read_text() == "x"


def test_real_time_hunts_and_again_get_fresh_copies_too(tmp_path):
    CASES["appending"].write(tmp_path)
    assert maelstrom("test", *OPTIONS.split(), "--seed", 1)[0] == 0
    assert maelstrom("again", "--bin", "./node")[0] == 0
    code, output = maelstrom("hunt", *OPTIONS.split(), "--seeds", 3, "--jobs", 2, "--strategy", "uniform", "--json")
    assert code == 0 and CHANGED_FILES.format(files="log") in output
    assert Path("log").read_text() == "old"


def test_inputs_and_state_survive_kills(tmp_path):
    Case(f"write('state', 'x'); count = len(read('state')); {CONFIG}", {"node.ini": "on"}).write(tmp_path)
    assert run("--nemesis", "kill", "--nemesis-interval", 0.1)[0] == 0


@pytest.mark.parametrize("flags", [[], ["--no-store"]])
def test_written_files_are_kept_and_reported(tmp_path, flags):
    Case("count == 1 and write('debug.log', me)", {"notes": ""}).write(tmp_path)
    kept = Path(re.search(r"wrote are in (.*)\.", run(*flags)[1])[1])
    assert {str(path.relative_to(kept)): path.read_text() for path in kept.glob("*/*")} == {"n0/debug.log": "n0", "n1/debug.log": "n1"}
    assert not os.path.lexists("debug.log")


def test_written_files_are_kept_after_ctrl_c(tmp_path, monkeypatch):
    def interrupted(*arguments, drive=runner.drive):
        drive(*arguments)
        raise KeyboardInterrupt

    monkeypatch.setattr(runner, "drive", interrupted)
    CASES["state"].write(tmp_path)
    with pytest.raises(KeyboardInterrupt):
        run("--", "state")
    assert Path("state").read_text()


@pytest.mark.parametrize(("sent", "modified_ns", "is_kept"), [("", 6, True), ("end\n", 6, False), ("", 4, False)])
def test_written_files_outlive_a_killed_command(tmp_path, sent, modified_ns, is_kept):
    path = tmp_path / "scratch/run/n0/log"
    path.parent.mkdir(parents=True)
    path.touch()
    os.utime(path, ns=(modified_ns, modified_ns))
    command = [sys.executable, "-I", "-S", reaper.__file__, f"UNUSED_MARKER={tmp_path}", "scratch", "5"]
    errors = subprocess.run(command, input=sent, capture_output=True, text=True, check=True).stderr
    assert path.exists() == ("are in scratch" in errors) == is_kept


@pytest.mark.soak_except("--log=state")
@pytest.mark.parametrize("argument", ["state", "./state", "--log=state"])
def test_a_file_named_by_an_argument_appears_but_is_not_shared_by_the_next_test(tmp_path, argument):
    Case(STATE.replace("'state'", "sys.argv[1].split('=')[-1]"), {}).write(tmp_path)
    for seed in (1, 2):
        code, output = run("--seed", seed, "--", argument)
        assert code == 0 and not changed_files(), output
        assert Path("state").read_text() == "".join(Path("store/latest/node-files", node, "state").read_text() for node in ("n0", "n1"))


def test_a_shared_directory_does_not_change_an_earlier_tests_files(tmp_path):
    Case("write(sys.argv[1], 'x')", {}).write(tmp_path)
    run("--", "node.log")
    saved = Path("node.log").resolve()
    before = saved.read_text()
    run("--shared-dir", "--", "node.log")
    assert saved.read_text() == before < Path("node.log").read_text()


def test_a_relative_argument_names_each_nodes_own_copy(tmp_path):
    Case(STATE.replace("'state'", "sys.argv[1]"), {"data/state.txt": ""}).write(tmp_path)
    assert run("--", "data/state.txt")[0] == 0 and Path("data/state.txt").read_text() == ""


def test_an_absolute_argument_names_the_original(tmp_path):
    Case("write(sys.argv[1], 'x')", {"state.txt": "old"}).write(tmp_path)
    assert f"shared and changed {tmp_path / 'state.txt'}, which" in run("--", tmp_path / "state.txt")[1]
