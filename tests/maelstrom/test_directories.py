"""A node's directory is new in each run and survives kills, while the user's relative paths keep working."""

import os
import shutil
import sys
from dataclasses import replace
from pathlib import Path

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import MS
from simulator.programs import local_files
from simulator.programs.command import Command, ProgramError, find_command
from simulator.programs.directories import NodeDirectories
from simulator.programs.replay import replay
from simulator.programs.runner import run_test
from simulator.terminal.maelstrom_report import results_document
from tests.maelstrom.hosting import program, script, trial

pytestmark = pytest.mark.slow

COUNTING = """
if kind == "generate":
    count = len(os.listdir()) - 1
    open(str(count), "w").close()
    reply(id=[me, count])
else:
    assert os.path.samefile('.', os.environ['DISTVIZ_NODE_DIR'])
    reply()
"""


@pytest.fixture(autouse=True)
def in_project(tmp_path, tmp_path_factory, monkeypatch):
    monkeypatch.chdir(tmp_path)
    scratch = str(tmp_path_factory.mktemp("scratch"))
    monkeypatch.setattr("simulator.programs.directories.scratch_directory", lambda: scratch)


def results_with(command):
    return results_document(replay(run_test(replace(trial(Path("node"), deterministic=True), command=command)), False), None)


def test_files_survive_a_kill_but_not_the_run(tmp_path):
    kill = [Action(200 * MS, "crash", "n0"), Action(200 * MS, "restart", "n0")]
    options = {"workload": "unique-ids", "nodes": ("n0", "n1"), "time_limit_s": 0.5, "deterministic": True}
    run = replay(run_test(trial(program(tmp_path, COUNTING), actions=kill, **options)), False)
    for node in options["nodes"]:
        counts = [row["result"][1] for row in run.history if row["result"][0] == node]
        assert counts == [*range(len(counts))] and counts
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
        *((word, word) for word in ("state.db", "./state.db", "0.5", "", "/etc", "lib", "http://localhost:1/lib", "a,b")),
    ],
)
def test_paths_that_the_copy_lacks_become_absolute(tmp_path, word, passed):
    (tmp_path / "lib").mkdir()
    (tmp_path / "a.json").touch()
    launch = NodeDirectories(Command(("/bin/node", word), "node"), ["n0"]).launch("n0")
    assert (launch.argv[1], os.listdir(launch.cwd)) == (passed.format(tmp_path), [])
    copied = NodeDirectories(find_command(sys.executable, [word]), ["n0"]).launch("n0")
    assert copied.argv[1] == (passed.format(tmp_path) if word == "../other" else word)


@pytest.mark.parametrize("copies_files", [True, False])
@pytest.mark.parametrize("arguments", [["main.py"], ["-m", "main"]])
def test_an_interpreter_finds_its_script(tmp_path, arguments, copies_files):
    (tmp_path / "main.py").write_text(program(tmp_path).read_text())
    found = results_with(find_command(sys.executable, ["-S", *arguments], copies_files=copies_files))
    assert (found["valid"], found["warnings"]) == (True, [])


def test_a_wrapper_finds_its_program_without_sharing_the_directory(tmp_path):
    (tmp_path / "src").mkdir()
    program(tmp_path / "src", setup="open('lock', 'x')")
    found = results_with(find_command(str(script(tmp_path, '#!/bin/sh\nexec ./src/node "$@"\n'))))
    assert (found["valid"], found["warnings"]) == (True, [])


def prepare(*nodes):
    directories = NodeDirectories(find_command(sys.executable), nodes)
    return directories, *(Path(directories.launch(node).cwd) for node in nodes)


def test_no_link_leads_out_of_a_copy(tmp_path, tmp_path_factory):
    outside = tmp_path_factory.mktemp("outside")
    for folder in (tmp_path, outside):
        (folder / "notes").write_text("mine")
    links = {"absolute": tmp_path / "notes", "relative": "notes", "file": outside / "notes", "folder": outside, "here": tmp_path}
    for name, target in (links | {"dangling": outside / "new", "up": "..", "loop": "loop"}).items():
        Path(name).symlink_to(target)
    (outside / "back").symlink_to(tmp_path / "notes")
    os.link("notes", "hard")
    os.mkfifo("pipe")
    _directories, copy = prepare("n0")

    assert set(os.listdir(copy)) == {*links, "notes", "hard"}
    for path in ("absolute", "relative", "file", "folder/notes", "folder/back", "here/notes", "hard"):
        assert (copy / path).read_text().startswith("mine")
        (copy / path).write_text("mine no more")
    assert Path("notes").read_text() == (outside / "notes").read_text() == "mine"


def test_a_linked_program_keeps_its_name_and_its_modules(tmp_path):
    (tmp_path / "src").mkdir()
    (tmp_path / "src/helper.py").touch()
    Path("echo").symlink_to(program(tmp_path / "src", setup="import helper; assert sys.argv[0].endswith('echo')"))
    assert results_with(find_command("./echo"))["valid"] is True
    assert sorted(os.listdir("src")) == ["helper.py", "node"]


def test_a_program_that_links_to_an_installed_one_runs_in_place(tmp_path):
    Path("python").symlink_to(sys.executable)
    assert NodeDirectories(find_command("./python"), ["n0"]).launch("n0").argv == (str(tmp_path / "python"),)


def test_the_next_run_gets_the_current_files_and_nothing_that_a_node_wrote(monkeypatch):
    for name in ("a", "b", "edited", "removed", "untouched"):
        Path(name).write_text(name)
        os.utime(name, (0, 0))
    directories, copy = prepare("n0")
    (copy / "a").replace(copy / "b")
    (copy / "a/new").mkdir(parents=True)
    directories.remove()
    Path("edited").write_text("EDITED")
    Path("removed").unlink()
    copied, copy_file = [], shutil.copy
    monkeypatch.setattr(shutil, "copy", lambda source, target: copied.append(source) or copy_file(source, target))

    _directories, copy = prepare("n0")
    assert {path.name: path.read_text() for path in copy.iterdir()} == {"a": "a", "b": "b", "edited": "EDITED", "untouched": "untouched"}
    assert sorted(copied) == ["a", "b", "edited"]


def test_a_folder_that_a_node_locked_is_saved_and_open_in_the_next_run(tmp_path_factory):
    Path("data").mkdir()
    Path("data/state").touch()
    directories, copy = prepare("n0")
    (copy / "data/state").write_text("new")
    (copy / "data").chmod(0)
    directories.remove(kept := tmp_path_factory.mktemp("kept"))
    assert directories.changed == {"data/state"} and (kept / "n0/data/state").read_text() == "new"
    assert (prepare("n0")[1] / "data").stat().st_mode & 0o700 == 0o700


def test_the_largest_entries_are_left_out_whole(monkeypatch):
    monkeypatch.setattr(local_files, "MAX_FILES", 10)
    results = "store/echo/20300101T000000.0/node-logs/n0.log"
    for path in (*(f"node_modules/{number}" for number in range(11)), "src/main.js", "logs/node-logs/a", ".git/HEAD", "video", results):
        Path(path).parent.mkdir(parents=True, exist_ok=True)
        Path(path).touch()
    Path("store/latest").symlink_to("echo/20300101T000000.0")
    os.truncate("video", local_files.MAX_MB * 1_000_000 + 1)
    assert find_command(sys.executable).files == (("logs", "src"), ("node_modules", "video"))
    _directories, copy = prepare("n0")
    assert sorted(os.listdir(copy)) == ["logs", "src"] and (copy.parent / "node_modules/10").exists()


def test_copies_that_would_fill_the_disk_are_refused(monkeypatch):
    Path("data").write_bytes(bytes(1000))
    usage = shutil.disk_usage(".")._replace(free=5000)
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: usage)
    prepare("n0", "n1")
    with pytest.raises(ProgramError, match="--empty-dir"):
        prepare("n0", "n1", "n2")


def test_a_stack_trace_is_the_same_in_each_run(tmp_path):
    program(tmp_path, "1 / 0")
    first, second = (run_test(trial(Path("node"), deterministic=True)) for _run in range(2))
    assert 'File "./node"' in first.tails["n0"] and first.recording.digest == second.recording.digest
