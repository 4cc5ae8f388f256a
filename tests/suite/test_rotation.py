"""Shares of the proofs, and the arithmetic of the cost table."""

import subprocess
from collections import Counter

import pytest

from tests.suite import rotation, table
from tests.suite.cases import PROOF, QUICK, Group, subject_of
from tests.suite.meter import Sample
from tests.suite.recording import outgrown, updated
from tests.suite.table import Cost


def proof(name: str) -> Group:
    return Group(PROOF, f"tests/test_a.py::{name}", "project")


def quick(number: int) -> Group:
    return Group(QUICK, f"tests/test_{number}.py")


@pytest.mark.parametrize(("cost", "times"), [(Cost(1, 0.5, 3), 10), (Cost(7, 900, 39), 1), (Cost(40, 900), 1), (Cost(162, 900, 5), 1)])
@pytest.mark.parametrize("first", [0, 17])
def test_forty_consecutive_commits_run_each_case_and_cheap_ones_more_often(cost, times, first):
    seen = Counter(case for commit in range(first, first + 40) for case in rotation.due(cost, commit % 40))
    assert seen == dict.fromkeys(range(cost.cases), times)


def test_new_proofs_balance_shares_and_old_ones_keep_their_slot():
    old = {proof("old"): Cost(1, 100, 7)}
    result = rotation.placed(old, {proof(f"new_{number}"): Cost(1, 100) for number in range(39)})
    assert result[proof("old")].slot == 7
    assert rotation.share_totals(result) == [100] * 40
    assert updated(result, {proof("old"): Cost(1, 120)}) == result | {proof("old"): Cost(1, 120, 7)}


def test_share_advances_per_commit(tmp_path, monkeypatch):
    monkeypatch.setenv("GIT_CEILING_DIRECTORIES", str(tmp_path.parent))

    def git(*arguments: str) -> str:
        command = ["git", "-c", "user.name=test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false", *arguments]
        return subprocess.run(command, cwd=tmp_path, check=True, capture_output=True, text=True).stdout

    shares = [rotation.share_of_commit(tmp_path)]
    git("init")
    for _ in range(3):
        git("commit", "--allow-empty", "-m", "A change")
        shares.append(rotation.share_of_commit(tmp_path))
    assert shares == [0, 1, 2, 3]
    git("clone", "--depth=1", tmp_path.as_uri(), "shallow")
    assert rotation.share_of_commit(tmp_path / "shallow") == int(git("rev-parse", "HEAD"), 16) % 40


@pytest.mark.parametrize(
    ("file", "parameters", "subject"),
    [
        ("tests/systems/raft/test_stories.py", ["paxos"], "raft"),
        ("tests/systems/test_truth_raft.py", [], "raft"),
        ("tests/scenarios/test_thousand_seeds.py", ["edge"], "edge"),
        ("tests/web/test_html_file.py", ["en", "paxos-duel"], "paxos"),
        ("tests/web/accounts/test_sign_in.py", ["en"], "web"),
        ("tests/test_deploy.py", [], "project"),
    ],
)
def test_case_subject_is_its_system_or_else_its_folder(file, parameters, subject):
    assert subject_of(file, parameters) == subject


def test_cost_table_round_trip(tmp_path):
    costs = {quick(1): Cost(3, 1.5), proof("long"): Cost(40, 600.0, 12)}
    (tmp_path / "tests").mkdir()
    table.write(tmp_path, costs)
    assert table.read(tmp_path) == costs


def test_unrecorded_cases_count_against_the_budget():
    costs = {quick(1): Cost(10, 1.0), quick(2): Cost(2, 10.0), quick(3): Cost(5, 2.0)}
    assert table.quick_total(table.estimated(costs, {quick(1): 10, quick(3): 4})) == 13
    assert table.quick_total(table.estimated(costs, {quick(1): 12, quick(2): 3, quick(4): 30})) == 13 + 2 + 5 + 30


def test_sample_counts_fixture_setup_once():
    assert Sample(cases=2, setup_s=20, seconds=6).total_s(10) == 20 + 30


def test_a_slower_file_is_reported_and_a_slower_machine_is_not():
    recorded = {quick(number): Cost(1, 5.0) for number in range(30)}
    slow_machine = {group: Cost(1, 50.0) for group in recorded}
    assert outgrown(recorded, slow_machine) == []
    assert outgrown(recorded, slow_machine | {quick(4): Cost(1, 250.0)}) == [quick(4)]
