"""Which proofs a changed file selects."""

from functools import cache
from pathlib import Path

import pytest

from tests.suite.affected import EVERYTHING, RULES, affected, matches
from tests.suite.changes import Changes
from tests.suite.importers import Importers

pytestmark = pytest.mark.slow

ROOT = Path(__file__).resolve().parents[2]
importers = cache(Importers)


def targets(*paths: str, complete: bool = True) -> list[list[str]]:
    return affected(Changes(list(paths), complete, ""), importers(ROOT))


@pytest.mark.parametrize("target", ["@raft", "front", "front/test_a", "front@raft", EVERYTHING])
def test_a_target_is_a_path_a_system_or_both(target):
    assert matches("tests/front/test_a.py", ["raft"], [target])


def test_other_paths_and_systems_do_not_match():
    assert not matches("tests/front/test_a.py", ["raft"], ["web@raft", "front@edge", "@edge", "test_"])


@pytest.mark.parametrize(
    ("path", "own", "user", "spared"),
    [
        ("simulator/systems/raft/log.py", "systems/raft/", "course", "@edge"),
        ("simulator/scenarios/builtin/edge/edge-uplink-hour.json", "@edge", "scenarios", "@raft"),
        ("simulator/engine/actor.py", "engine", "@map_reduce", "browser"),
        ("simulator/parts/ballot.py", "parts", "systems/paxos/", "@load_balancer"),
        ("simulator/terminal/units.py", "terminal", "released", "web"),
        ("simulator/runs/shelf.py", "runs", "web", "@raft"),
        ("static/distviz/systems/edge/layout.js", "front@edge", "browser", "@edge"),
        ("tests/front/conftest.py", "front/", None, "browser"),
        ("tests/systems/transcripts/raft/new.txt", "systems", None, "web"),
        ("docs/guides/hunts.md", "test_docs", None, "test_"),
        ("requirements.txt", "test_", EVERYTHING, "@raft"),
    ],
)
def test_a_path_selects_its_own_proofs_before_those_of_its_users(path, own, user, spared):
    tests, owners, users, rest = targets(path)
    assert own in owners and spared not in owners + users and tests == rest == []
    assert user in users if user else users == []


def test_a_test_selects_itself_and_a_helper_the_tests_that_import_it():
    assert targets("tests/suite/test_affected.py") == [["suite/test_affected.py"], [], [], []]
    assert "suite/test_changes.py" in targets("tests/suite/changes.py")[2]
    assert "released" in targets("tests/released/programs/python_api.py")[2]
    assert "test_deploy.py" not in targets("tests/suite/changes.py")[2]


def test_unknown_changes_make_every_proof_a_candidate():
    assert targets(complete=False) == [[], [], [], [EVERYTHING]]


def test_the_rules_name_only_paths_that_exist():
    files = [file.relative_to(ROOT).as_posix() for file in (ROOT / "tests").rglob("test_*.py")]
    named = {target for _pattern, *lists in RULES for target in " ".join(lists).split() if "\\" not in target}
    assert [target for target in named if not any(matches(file, [], [target]) for file in files)] == []


def test_imports_are_followed_in_every_spelling(tmp_path):
    (tmp_path / "tests").mkdir()
    sources = {
        "a": "from simulator.pack import (\n    other,\n    core,\n)",
        "b": "def f():\n    import tests.a as a",
        "c": "from tests.b import f",
        "d": "from simulator.pack import other  # not the core",
        "e": "from simulator.pack.core_two import f",
    }
    for name, source in sources.items():
        (tmp_path / f"tests/{name}.py").write_text(source)
    assert Importers(tmp_path).of(["simulator/pack/core.py"], "tests/") == {"tests/a.py", "tests/b.py", "tests/c.py"}
