"""A node's directory is new in each run and survives kills, while the user's relative paths keep working."""

import os
import sys
from dataclasses import replace
from pathlib import Path

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import MS
from simulator.programs.command import Command, find_command
from simulator.programs.directories import NodeDirectories
from simulator.programs.replay import replay
from simulator.programs.runner import run_test, with_directory_chosen
from simulator.terminal.maelstrom_report import results_document
from tests.maelstrom.hosting import ECHO, program, script, trial

pytestmark = pytest.mark.slow

COUNTING = """
if kind == "generate":
    count = len(os.listdir())
    open(str(count), "w").close()
    reply(id=[me, count])
else:
    print(os.getcwd(), file=sys.stderr)
    reply()
"""


@pytest.fixture(autouse=True)
def in_project(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def results_with(command):
    return results_document(replay(run_test(replace(trial(Path("node"), deterministic=True), command=command)), False), None)


def test_files_survive_a_kill_but_not_the_run(tmp_path):
    kill = [Action(200 * MS, "crash", "n0"), Action(200 * MS, "restart", "n0")]
    options = {"workload": "unique-ids", "nodes": ("n0", "n1"), "time_limit_s": 0.5, "deterministic": True}
    run = replay(run_test(trial(program(tmp_path, COUNTING), actions=kill, **options)), False)
    for node in options["nodes"]:
        counts = [row["result"][1] for row in run.history if row["result"][0] == node]
        assert counts == [*range(len(counts))] and counts
        assert not os.path.exists(run.recorded.tails[node].splitlines()[0])
    assert run.results["repeatable"] and run.results["exercised"]["restarts_served"] == 1 and os.listdir() == ["node"]


@pytest.mark.parametrize(
    ("word", "passed"),
    [
        ("a.json", "{}/a.json"),
        ("--config=a.json", "--config={}/a.json"),
        ("@a.json", "@{}/a.json"),
        ("lib/*:.", "{0}/lib/*:{0}/."),
        ("lib/new.log", "{}/lib/new.log"),
        ("../other", "{}/../other"),
        *((word, word) for word in ("state.db", "./state.db", "0.5", "", "/etc", "http://localhost:1/lib", "a,b")),
    ],
)
def test_paths_of_existing_files_become_absolute(tmp_path, word, passed):
    (tmp_path / "lib").mkdir()
    (tmp_path / "a.json").touch()
    launch = NodeDirectories(Command(("/bin/node", word), "node")).launch("n0")
    assert (launch.argv[1], os.listdir(launch.cwd)) == (passed.format(tmp_path), [])


def test_a_bare_word_works_as_a_subcommand_and_as_a_path(tmp_path):
    (tmp_path / "broadcast").mkdir()
    (tmp_path / "broadcast/kept").touch()
    directories = NodeDirectories(Command(("/bin/node", "broadcast"), "node"))
    launch = directories.launch("n0")
    assert launch.argv[1] == "broadcast" and Path(launch.cwd, "broadcast/kept").exists()
    directories.remove()
    assert (tmp_path / "broadcast/kept").exists()


@pytest.mark.parametrize("arguments", [["main.py"], ["-m", "main"]])
def test_an_interpreter_finds_its_script(tmp_path, arguments):
    (tmp_path / "main.py").write_text(program(tmp_path).read_text())
    found = results_with(find_command(sys.executable, ["-S", *arguments]))
    assert (found["valid"], found["warnings"]) == (True, [])


def test_a_wrapper_finds_its_program_without_sharing_the_directory(tmp_path):
    (tmp_path / "src").mkdir()
    program(tmp_path / "src", setup="open('lock', 'x')")
    found = results_with(find_command(str(script(tmp_path, '#!/bin/sh\nexec ./src/node "$@"\n'))))
    assert (found["valid"], found["warnings"]) == (True, [])


@pytest.mark.parametrize("late", [False, True])
def test_a_program_that_needs_the_users_files_runs_among_them(tmp_path, late):
    (tmp_path / "settings.json").touch()
    node = program(
        tmp_path, f"kind == {'echo' if late else 'init'!r} and open('settings.json'); {ECHO}", "os.listdir(os.environ['DISTVIZ_NODE_DIR'])"
    )
    found = results_with(find_command("./node"))
    assert found["valid"] is True and "all nodes ran in the current one" in found["warnings"][0]
    assert results_with(replace(find_command("./node"), shares_directory=True))["warnings"] == []
    assert late or with_directory_chosen(trial(node)).command.shares_directory is True


@pytest.mark.parametrize(("path", "valid"), [("data/new", True), ("./data/new", True), ("absent/new", False)])
def test_a_program_may_create_a_file_in_a_folder_of_the_user(tmp_path, path, valid):
    (tmp_path / "data").mkdir()
    program(tmp_path, f"kind == 'echo' and open({path!r}, 'w'); {ECHO}")
    found = results_with(find_command("./node"))
    assert (found["valid"], bool(found["warnings"])) == (valid, valid)
