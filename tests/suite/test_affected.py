"""Which proofs a changed file selects."""

from functools import cache
from pathlib import Path

import pytest

from tests.suite.affected import EVERYTHING, RULES, Targets, covers, find_targets, rank_targets
from tests.suite.changes import Changes
from tests.suite.durations import read_durations
from tests.suite.importers import Importers

pytestmark = pytest.mark.slow

ROOT = Path(__file__).resolve().parents[2]
PACKAGES = [file.parent.relative_to(ROOT / "simulator").as_posix() for file in sorted(ROOT.glob("simulator/*/__init__.py"))]
SYSTEMS = [file.parent.relative_to(ROOT / "simulator").as_posix() for file in sorted(ROOT.glob("simulator/systems/*/__init__.py"))]
importers = cache(Importers)


def targets(*paths: str) -> Targets:
    return find_targets(list(paths), importers(ROOT))


@pytest.mark.parametrize("target", ["@raft", "front", "front/test_a", "front@raft", EVERYTHING])
def test_a_target_is_a_path_a_system_or_both(target):
    assert covers(target, "tests/front/test_a.py", ["raft"])


@pytest.mark.parametrize("target", ["web@raft", "front@edge", "@edge", "test_"])
def test_other_paths_and_systems_do_not_match(target):
    assert not covers(target, "tests/front/test_a.py", ["raft"])


@pytest.mark.parametrize("package", PACKAGES + SYSTEMS)
def test_a_change_to_one_package_selects_its_proofs(package):
    """The recorded durations name the files that have proofs."""
    own = targets(f"simulator/{package}/new.py").own
    proofs = read_durations(ROOT)
    selected = {file for file in proofs if any(covers(target, file, []) for target in own)}
    assert selected >= {file for file in proofs if file.startswith(f"tests/{package}/")}
    assert 0 < len(selected) < len(proofs) / 2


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
    found = targets(path)
    assert own in found.own and spared not in found.own | found.users and not found.tests
    assert user in found.users if user else not found.users


def test_a_test_selects_itself_and_a_helper_the_tests_that_import_it():
    assert targets("tests/suite/test_affected.py") == ({"suite/test_affected.py"}, set(), set())
    assert "suite/test_changes.py" in targets("tests/suite/changes.py").users
    assert "released" in targets("tests/released/programs/python_api.py").users
    assert "test_deploy.py" not in targets("tests/suite/changes.py").users


def test_without_a_base_the_latest_commit_ranks_first_and_every_proof_is_a_candidate():
    steps = [["docs/README.md"], ["simulator/runs/shelf.py"], ["simulator/terminal/units.py", "docs/README.md"]]
    ranks = rank_targets(Changes(steps, False, ""), importers(ROOT))
    assert ranks["test_docs"] < ranks["runs"] < ranks["terminal"] < ranks["web"] < ranks[EVERYTHING]
    assert EVERYTHING not in rank_targets(Changes(steps, True, ""), importers(ROOT))


def test_the_rules_name_only_paths_that_exist():
    files = [file.relative_to(ROOT).as_posix() for file in (ROOT / "tests").rglob("test_*.py")]
    named = {target for _pattern, *lists in RULES for target in " ".join(lists).split() if "\\" not in target}
    assert [target for target in named if not any(covers(target, file, []) for file in files)] == []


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
