"""Which proofs a change selects, and what gives way when they exceed the time limit."""

from collections import Counter
from functools import cache
from pathlib import Path

import pytest

from tests.suite import affected, table
from tests.suite.cases import SUBJECT_OF_FILE, systems
from tests.suite.changes import Changes
from tests.suite.importers import Importers
from tests.suite.plan import ROTATION_ONLY, Proof, matches, plan
from tests.suite.rotation import SHARES

ROOT = Path(__file__).resolve().parents[2]
importers = cache(Importers)


def cases(function: str, count: int, seconds: float, subject: str = "raft") -> list[Proof]:
    return [Proof(f"tests/{subject}/test_a.py::{function}", position, (subject,), seconds) for position in range(count)]


def targets(*paths: str, complete: bool = True) -> list[list[str]]:
    return affected.affected(Changes(list(paths), complete, ""), importers(ROOT))


@pytest.mark.parametrize("count", [1, 7, 40, 162])
def test_the_shares_run_each_case_once_and_spread_a_function(count):
    proofs = cases("test_seeds", count, 100)
    shares = [plan(proofs, share, [], 0)[0] for share in range(SHARES)]
    assert Counter(proof for share in shares for proof in share) == dict.fromkeys(proofs, 1)
    assert max(map(len, shares)) == -(-count // SHARES)


def test_a_change_adds_its_proofs_to_the_share():
    raft, edge = cases("test_seeds", 80, 1), cases("test_seeds", 80, 1, "edge")
    chosen, left_out = plan(raft + edge, 7, [["raft"]], 1000)
    assert (chosen - set(edge), len(chosen & set(edge)), left_out) == (set(raft), 2, set())


@pytest.mark.parametrize("file", ROTATION_ONLY)
def test_a_sweep_runs_only_in_its_shares(file):
    proofs = [Proof(f"{file}::test_a", position, ("parity", "raft"), 1) for position in range(2 * SHARES)]
    chosen, left_out = plan(proofs, 7, [[file], ["parity", "raft"], ["tests"]], 1000)
    assert (ROOT / file).is_file()
    assert (len(chosen), left_out) == (2, set())


def test_the_less_relevant_proofs_give_way():
    raft, edge = cases("test_seeds", 10, 5), cases("test_seeds", 10, 1, "edge")
    chosen, left_out = plan(raft + edge, None, [["raft"], ["tests"]], 53)
    assert (chosen, left_out) == ({*raft, *edge[:3]}, set(edge[3:]))


def test_another_function_comes_before_many_cases_of_one_and_commits_take_turns():
    seeds, single = cases("test_seeds", 40, 1), cases("test_single", 1, 4)
    choices = [plan(seeds + single, share, [["raft"]], 10)[0] for share in (0, 20)]
    assert all(single[0] in chosen and sum(proof.seconds for proof in chosen) == 10 for chosen in choices)
    assert choices[0] & choices[1] == set(single)


@pytest.mark.parametrize(
    ("target", "expected"),
    [
        ("raft", True),
        ("tests/front", True),
        ("tests/front/test_a.py", True),
        ("raft@tests/front", True),
        ("raft@tests/web", False),
        ("edge@tests/front", False),
        ("tests/fro", False),
    ],
)
def test_a_target_is_a_subject_a_path_or_both(target, expected):
    assert matches("tests/front/test_a.py::test_b", ["stage", "raft"], [target]) == expected


@pytest.mark.parametrize(
    ("path", "own", "user", "spared"),
    [
        ("simulator/systems/raft/log.py", "raft", "course", "edge"),
        ("simulator/scenarios/builtin/edge/edge-uplink-hour.json", "edge", "scenarios", "raft"),
        ("simulator/engine/actor.py", "engine", "map_reduce", "browser"),
        ("simulator/parts/ballot.py", "parts", "paxos", "load_balancer"),
        ("simulator/terminal/units.py", "terminal", "released", "web"),
        ("simulator/runs/service.py", "runs", "restarts", "raft"),
        ("static/distviz/systems/edge/layout.js", "edge@tests/front", "browser", "edge"),
        ("tests/front/conftest.py", "tests/front", None, "browser"),
        ("tests/systems/transcripts/raft/new.txt", "tests/systems", None, "web"),
        ("docs/guides/hunts.md", "tests/test_docs.py", None, "project"),
        ("requirements.txt", "project", "tests", "raft"),
    ],
)
def test_a_path_selects_its_own_proofs_before_those_of_its_users(path, own, user, spared):
    tests, owners, users, rest = targets(path)
    assert own in owners and spared not in owners + users and tests == rest == []
    assert user in users if user else users == []


def test_a_test_selects_itself_and_a_helper_the_tests_that_import_it():
    assert targets("tests/suite/test_plan.py") == [["tests/suite/test_plan.py"], [], [], []]
    assert "tests/suite/test_changes.py" in targets("tests/suite/changes.py")[2]
    assert "released" in targets("tests/released/programs/python_api.py")[2]
    assert "tests/test_deploy.py" not in targets("tests/suite/changes.py")[2]


def test_unknown_changes_make_every_proof_a_candidate():
    assert targets(complete=False) == [[], [], [], ["tests"]]


def test_the_rules_name_only_subjects_and_paths_that_exist_and_reach_every_subject():
    paths = [file.relative_to(ROOT).as_posix() + "/x" for file in (*ROOT.glob("simulator/*"), *ROOT.glob("simulator/systems/[a-z]*"))]
    named = {target for _pattern, *lists in affected.RULES for target in " ".join(lists).split() if "\\" not in target}
    named |= {target for rank in targets(*paths) for target in rank}
    folders = {folder.name for folder in (ROOT / "tests").iterdir()}
    subjects = {*table.subject_totals(table.read(ROOT)), *systems().values(), *SUBJECT_OF_FILE.values()}
    assert [target for target in named if target not in subjects | folders and not (ROOT / target).exists()] == []
    assert subjects - named == set()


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
