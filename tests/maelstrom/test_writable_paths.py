"""A node can change only the files that its arguments name, wherever its program is and however it spells a path."""

import os
import sys
from pathlib import Path

import pytest

from simulator.programs import landlock, writable_paths
from simulator.terminal.maelstrom_files import DENIED_WRITE, MISSING_FILE
from simulator.terminal.management.commands.maelstrom import Command
from tests.maelstrom.commands import maelstrom
from tests.maelstrom.hosting import program

pytestmark = pytest.mark.slow
needs_landlock = pytest.mark.skipif(not landlock.is_available(), reason="the system has no Landlock")

OPTIONS = "-w echo --node-count 2 --time-limit 0.2 --rate 40 --recovery-time 0 --seed 1 --deterministic --no-store"
BESIDE_SCRIPT = "open(os.path.dirname(os.path.realpath(__file__)) + '/notes', 'w')"
CHANGES = {
    "append": "open(path, 'a')",
    "remove": "os.remove(path)",
    "rename": "os.rename(path, 'taken')",
    "link": "os.link(path, 'link')",
    "create": "open(path + '.new', 'x')",
}


@pytest.fixture(autouse=True)
def root(tmp_path, monkeypatch):
    """Holds the project, the home folder, a stand-in for /tmp and another folder, each with the user's notes."""
    for name in ("project", "home", "tmp", "other"):
        (tmp_path / name).mkdir()
        (tmp_path / name / "notes").write_text("mine")
    monkeypatch.chdir(tmp_path / "project")
    monkeypatch.setenv("HOME", str(tmp_path / "home"))
    monkeypatch.delenv("XDG_CACHE_HOME", raising=False)
    monkeypatch.setattr(writable_paths, "SYSTEM_FOLDERS", (*writable_paths.SYSTEM_FOLDERS, str(tmp_path / "tmp")))
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path.parent))
    monkeypatch.setattr(Command, "save_page", lambda *_: None)
    return tmp_path


def run(statement, *words, folder="."):
    """Nodes that start with `statement`. The program is `node` in `folder`, and without `words` it is run directly."""
    node = program(Path(folder), setup=statement).absolute()
    return maelstrom("test", *OPTIONS.split(), *([] if "--bin" in words else ["--bin", node]), *words)


def read_files(root):
    return {path: path.read_text() for path in root.rglob("*") if path.is_file() and path.name != "node"}


@needs_landlock
@pytest.mark.soak_except("append-other", "remove-project", "rename-home", "link-other", "create-home")
@pytest.mark.parametrize("folder", ["project", "home", "other"])
@pytest.mark.parametrize("statement", CHANGES.values(), ids=CHANGES)
def test_an_absolute_path_can_be_read_but_not_changed(root, folder, statement):
    before = read_files(root)
    code, output = run(f"path = '{root / folder}/notes'; assert open(path).read() == 'mine'; {statement}")
    assert code == 1 and DENIED_WRITE in output and read_files(root) == before


@needs_landlock
@pytest.mark.parametrize(
    ("folder", "words"), [(".", ["--empty-dir"]), ("../other", []), ("../tmp", []), ("../tmp", ["--bin", sys.executable, "../tmp/node"])]
)
def test_a_program_outside_the_copy_cannot_write_beside_itself(root, folder, words):
    before = read_files(root)
    assert run(BESIDE_SCRIPT, *words, folder=folder)[0] == 1 and read_files(root) == before


@needs_landlock
def test_a_script_is_not_writable_although_an_argument_names_it():
    assert run("open(__file__, 'a')", "--bin", sys.executable, "../other/node", folder="../other")[0] == 1


@pytest.mark.parametrize("path", ["{root}/project/node", "../project/node"])
def test_without_landlock_a_script_of_the_project_still_runs_from_the_copy(root, monkeypatch, path):
    monkeypatch.setattr(landlock, "is_available", lambda: False)
    assert run(BESIDE_SCRIPT, "--bin", sys.executable, path.format(root=root))[0] == 0 and Path("notes").read_text() == "mine"


def test_ordinary_scratch_files_work(root):
    statements = f"""
    open(os.devnull, 'w'), open('/dev/stderr', 'w'), open('{root}/tmp/node.log', 'a')
    os.makedirs(os.path.expanduser('~/.cache/build'), exist_ok=True)
    open(os.environ['TMPDIR'] + '/state', 'x')
    os.rename(os.environ['TMPDIR'] + '/state', 'state')
    """
    code, output = run(statements)
    assert code == 0, output


@needs_landlock
def test_a_scratch_folder_that_holds_the_project_is_protected(root, monkeypatch):
    (root / "tmp/project").mkdir()
    monkeypatch.chdir(root / "tmp/project")
    assert run(f"open('{root}/tmp/notes', 'w')", folder=root / "other")[0] == 1


@pytest.mark.parametrize(
    ("argument", "written"),
    [("{root}/other/notes", ""), ("--log=../other/new.log", ""), ("../other", "/new.log"), ("{root}/project/data", "/new.log")],
)
def test_a_path_that_an_argument_names_is_writable(root, argument, written):
    argument = argument.format(root=root)
    statement = f"path = sys.argv[1].split('=')[-1] + '{written}'; os.makedirs(os.path.dirname(path), exist_ok=True)"
    code, output = run(f"{statement}; open(path, 'a').write('x')", "--", argument)
    assert code == 0 and Path(argument.split("=")[-1] + written).read_text().endswith("xxxx")
    assert ("shared and changed" in output) == argument.endswith("notes")


@needs_landlock
def test_a_new_path_opens_nothing_beside_it_and_is_not_left_behind(root):
    assert run(f"open('{root}/other/notes', 'w')", "--", root / "other/new.log", root / "other/data", "--prefix=/")[0] == 1
    assert os.listdir(root / "other") == ["notes"]


def test_shared_dir_lifts_the_restriction(root):
    assert run(f"open('{root}/other/notes', 'w')", "--shared-dir")[0] == 0 and (root / "other/notes").read_text() == ""


def test_a_missing_file_is_not_blamed_on_earlier_state():
    code, output = run("open('../other/notes')")
    assert code == 1 and MISSING_FILE in output and "earlier run" not in output
