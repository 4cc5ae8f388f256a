"""Nodes written for the user's directory (0.3.0) and for an empty one (0.4.0) get their verdicts, and no file is lost."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from simulator.programs import local_files, reaper, runner
from simulator.terminal.commands.maelstrom import Command
from tests.maelstrom.commands import maelstrom
from tests.maelstrom.hosting import ECHO, program, trial
from tests.maelstrom.local_file_cases import CASES, CONFIG, OPTIONS, STATE, Case

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def in_project(tmp_path, tmp_path_factory, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path_factory.getbasetemp()))
    monkeypatch.setattr(Command, "save_page", lambda *_: None)


@pytest.fixture
def access_times(tmp_path):
    link = tmp_path / "link"
    link.symlink_to("nothing")
    os.utime(link, (0, 1), follow_symlinks=False)
    if link.exists() or not link.lstat().st_atime:
        pytest.skip("this file system does not record that a link was followed")


def run(*words):
    return maelstrom("test", *OPTIONS.split(), "--seed", 1, "--deterministic", *words)


@pytest.mark.parametrize("name", CASES)
def test_a_node_sees_its_inputs_and_no_stale_state(tmp_path, access_times, name):
    case = CASES[name]
    case.write(tmp_path)
    code, output = run()
    assert code == 0 and "Repeat it exactly" in output, output
    assert {path: Path(path).read_text() for path in case.files} == case.files


@pytest.mark.parametrize("name", ["optional-config", "stale-state", "written-once", "listing"])
def test_without_access_times(tmp_path, monkeypatch, name):
    monkeypatch.setattr(local_files, "_was_read", lambda _path: False)
    CASES[name].write(tmp_path)
    assert run()[0] == 0


def test_a_bug_that_a_config_enables_is_found(tmp_path):
    Case("assert not read('node.ini')", {"node.ini": "on"}).write(tmp_path)
    assert (run()[0], run("--empty-dir")[0]) == (1, 0)


def test_a_python_module_reads_its_config_and_keeps_its_state(tmp_path, access_times):
    CASES["config-and-state"].write(tmp_path)
    os.rename("node", "main.py")
    code, output = run("--bin", sys.executable, "--", "-S", "-m", "main")
    assert code == 0 and "create their own state," in output


def test_a_node_that_touches_no_local_file_starts_once(tmp_path, access_times):
    node = program(tmp_path, ECHO, f"open('state', 'w'); open({str(tmp_path / 'starts')!r}, 'a').write('x')")
    runner.run_test(trial(node, time_limit_s=0.01))
    assert Path("starts").read_text() == "x"


@pytest.mark.proof
@pytest.mark.parametrize("name", ["config-and-state", "written-late", "listing"])
def test_real_time_and_hunts_see_the_same_files(tmp_path, access_times, monkeypatch, name):
    monkeypatch.setattr(runner, "SHORT_CONTROL_S", 0.01)
    CASES[name].write(tmp_path)
    assert maelstrom("test", *OPTIONS.split(), "--seed", 1)[0] == 0
    assert maelstrom("hunt", *OPTIONS.split(), "--seeds", 3, "--jobs", 2)[0] == 0


def test_inputs_and_state_survive_kills(tmp_path, access_times):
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


@pytest.mark.parametrize(("sent", "file", "is_kept"), [("", "n0/log", True), ("end\n", "n0/log", False), ("", ".copies/n0/a", False)])
def test_written_files_outlive_a_killed_command(tmp_path, sent, file, is_kept):
    path = tmp_path / "scratch/run" / file
    path.parent.mkdir(parents=True)
    path.touch()
    command = [sys.executable, "-I", "-S", reaper.__file__, f"UNUSED_MARKER={tmp_path}", "scratch"]
    errors = subprocess.run(command, input=sent, capture_output=True, text=True, check=True).stderr
    assert path.exists() == ("are in scratch" in errors) == is_kept


@pytest.mark.parametrize("argument", ["state", "./state", "--log=state"])
def test_a_file_named_by_an_argument_appears_but_is_not_shared_by_the_next_test(tmp_path, argument):
    Case(STATE.replace("'state'", "sys.argv[1].split('=')[-1]"), {}).write(tmp_path)
    for seed in (1, 2):
        code, output = run("--seed", seed, "--", argument)
        assert code == 0 and "starts over without" not in output
        assert Path("state").read_text() == "".join(Path("store/latest/node-files", node, "state").read_text() for node in ("n0", "n1"))


def test_a_shared_directory_does_not_change_an_earlier_tests_files(tmp_path):
    Case("write(sys.argv[1], 'x')", {}).write(tmp_path)
    run("--", "node.log")
    saved = Path("node.log").resolve()
    before = saved.read_text()
    run("--shared-dir", "--", "node.log")
    assert saved.read_text() == before < Path("node.log").read_text()


@pytest.mark.parametrize(("also", "is_hidden"), [("write('node.ini', ' ')", True), ("os.listdir(); write('a', '')", True), ("", False)])
def test_the_result_names_a_file_that_the_nodes_ran_without(tmp_path, access_times, also, is_hidden):
    Case(f"read('node.ini'); {also}", {"node.ini": "on", "notes": ""}).write(tmp_path)
    texts = run()[1], Path("store/latest/results.json").read_text()
    assert ["ran without your node.ini, which" in text for text in texts] == [is_hidden] * 2


def test_changing_an_existing_file_that_an_argument_names_gets_a_warning(tmp_path):
    Case("read(sys.argv[1]); write(sys.argv[2], 'x')", {"node.ini": "on", "state.txt": "old"}).write(tmp_path)
    assert "shared and changed state.txt, which" in run("--", "node.ini", "state.txt")[1]
