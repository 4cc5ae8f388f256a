"""Systems in a cell, a test or an imported module: keys, redefinition, versions, errors, and their transfer to another process."""

import importlib
import subprocess
import sys
import warnings

import pytest

import distviz
from simulator.engine import ENGINE_VERSION
from simulator.engine.custom.node_warnings import NodeError, NodeWarning
from simulator.engine.system import system_named
from simulator.python_api.notebook_systems import engine_version, export_systems, system_key
from tests.own_folder import example, opened
from tests.python_api.cells import BUGGY, RING, cell  # noqa: F401  (a fixture)
from tests.web.html_files import content_of

pytestmark = pytest.mark.slow

# ruff: noqa: F811

SLOWER = RING.replace("1000 * MS", "1500 * MS")
ELSEWHERE = """
import sys, distviz
from simulator.python_api.notebook_systems import import_systems
import_systems(sys.stdin.buffer.read())
print(distviz.simulate(sys.argv[1], {"faulty": "makes_a_new_token", "duration_s": 2}).digest)
"""


def with_key(key: object) -> str:
    return RING.replace("@actors(", f"@actors(key={key!r}, ")


def digest_elsewhere(key: str) -> str:
    done = subprocess.run([sys.executable, "-c", ELSEWHERE, key], input=export_systems(), capture_output=True, check=False)
    assert done.returncode == 0, done.stderr.decode()
    return done.stdout.decode().strip()


@pytest.mark.parametrize(
    ("source", "name", "key"),
    [
        (RING, "cast", "token_ring"),
        (RING.replace("def cast(", "def MyRing("), "MyRing", "my_ring"),
        (with_key("ring_2"), "cast", "ring_2"),
    ],
    ids=["title", "function", "explicit"],
)
def test_key_of_a_system_in_a_cell(cell, source, name, key):
    assert system_key(getattr(cell(source), name)) == system_key(key) == key
    assert distviz.simulate(key, BUGGY).violations[0].invariant == "one_at_a_time"


def test_other_values_name_no_system(cell):
    cell(RING)
    assert [system_key(value) for value in ("calm", "raft", {}, len, with_key)] == [None] * 5


def test_same_code_gives_the_same_run_in_a_cell_and_in_a_folder(cell, tmp_path):
    with opened(tmp_path) as folder:
        folder.save("token_ring.py", RING)
        expected = distviz.simulate("token-ring", BUGGY).digest
        with pytest.raises(ValueError, match="already the key"):
            cell(RING)
        folder.save("token_ring.py", with_key("other"))
        assert "named after its file" in folder.said()[0]
    assert distviz.simulate(cell(RING).cast, BUGGY).digest == expected


def test_running_the_cell_again_replaces_the_system(cell):
    first = cell(RING).cast
    old = distviz.simulate(first, BUGGY)
    cell(SLOWER)
    assert old.violations[0].at_ns < 1_500_000_000 <= distviz.simulate("token_ring", BUGGY).violations[0].at_ns
    assert "code has changed" in old._repr_html_()


@pytest.mark.parametrize(("key", "message"), [("raft", "already the key"), ("My Ring", "not a valid key"), (7, "not a valid key")])
def test_bad_key_is_refused(cell, key, message):
    with pytest.raises(ValueError, match=message):
        cell(with_key(key))
    assert system_named("raft").actors.cast.__module__.startswith("simulator.systems.raft")


def test_errors_in_a_cell_are_explained(cell):
    with pytest.raises(NodeError, match="The timer 'work' is not declared"):
        distviz.simulate(cell(RING.replace('timers=("work", ', "timers=(")).cast)
    with pytest.raises(distviz.DistvizError, match="must return a mapping"):
        distviz.simulate(cell(RING.replace("Member for n", "Token for n")).cast)
    with pytest.raises(ValueError, match="cannot be defined in a notebook cell"):
        cell(example("add-a-strategy.md"))


def test_engine_version_follows_the_code(cell):
    def version(source: str) -> str:
        cell(source)
        return engine_version({"system": "token_ring"})

    first = version(RING)
    distviz.simulate("token_ring", BUGGY)
    assert engine_version({"system": "token_ring"}) == first == version(f"# a comment\n{RING}")
    edits = [SLOWER, RING.replace("len(working) > 1", "len(working) > 2"), RING.replace("quantity(20.0", "quantity(30.0")]
    assert len({first, *map(version, edits)}) == 4
    assert first.startswith(f"{ENGINE_VERSION}+")
    assert engine_version({"system": "raft"}) == ENGINE_VERSION


@pytest.mark.proof
def test_another_process_gets_the_latest_definition(cell):
    old = distviz.simulate(cell(RING).cast, BUGGY)
    new = distviz.simulate(cell(SLOWER).cast, BUGGY)
    assert digest_elsewhere("token_ring") == new.digest != old.digest


@pytest.mark.proof
@pytest.mark.parametrize(("name", "key"), [("test_my_ring", "token_ring"), ("my_ring", "my_ring")])
def test_system_in_an_imported_module(cell, tmp_path, monkeypatch, name, key):
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    file = tmp_path / f"{name}.py"
    file.write_text(RING)
    module = importlib.import_module(name)
    try:
        old = distviz.simulate(module.cast, BUGGY)
        file.write_text(SLOWER)
        new = distviz.simulate(importlib.reload(module).cast, BUGGY)
        file.unlink()
        assert digest_elsewhere(key) == new.digest != old.digest
    finally:
        del sys.modules[name]


@pytest.mark.proof
def test_the_stage_shows_a_warning_without_repeating_it(cell, capfd):
    with pytest.warns(NodeWarning, match="index is reserved"):
        run = distviz.simulate(cell(RING.replace("self.working = True", "self.working = self.index = True")).cast, BUGGY)
    with warnings.catch_warnings(action="error", category=NodeWarning):
        [shown] = content_of(run.html())["languages"]["en"]["page_data"]["runs"]
    assert shown["summary"]["warnings"] == run.warnings != [] and capfd.readouterr().err == ""


@pytest.mark.proof
def test_a_system_with_a_cached_property_has_a_stage(cell):
    cached = "    @cached_property\n    def label(self):\n        return self.id.upper()\n\n    def begin("
    source = f"from functools import cached_property\n{RING}".replace("    def begin(", cached, 1)
    assert "def label" in source and content_of(distviz.simulate(cell(source).cast, BUGGY).html())["languages"]["en"]["explanations"][0]


def test_global_that_cannot_be_pickled_is_named(cell):
    cell("import threading\nLOCK = threading.Lock()\n" + RING.replace("self.working = True", "self.working = bool(LOCK)"))
    assert "<iframe" in distviz.simulate("token_ring", BUGGY)._repr_html_()
    with pytest.warns(RuntimeWarning, match="token_ring"):
        export_systems()
    with pytest.raises(distviz.DistvizError, match="token_ring"):
        export_systems(only="token_ring")
