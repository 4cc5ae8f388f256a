"""The subject of a case, and the arithmetic of the cost table."""

import pytest

from tests.suite import table
from tests.suite.cases import PROOF, QUICK, Group, subject_of
from tests.suite.meter import Sample
from tests.suite.recording import outgrown
from tests.suite.table import Cost


def proof(name: str) -> Group:
    return Group(PROOF, f"tests/test_a.py::{name}", "project")


def quick(number: int) -> Group:
    return Group(QUICK, f"tests/test_{number}.py")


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
    costs = {quick(1): Cost(3, 1.5), proof("long"): Cost(40, 600.0)}
    (tmp_path / "tests").mkdir()
    table.write(tmp_path, costs)
    assert table.read(tmp_path) == costs


def test_a_proof_is_cheap_by_the_mean_of_its_cases():
    costs = {quick(1): Cost(1, 0.1), proof("cheap"): Cost(100, 29.0), proof("expensive"): Cost(2, 0.6)}
    assert table.cheap_proofs(costs) == [proof("cheap").test]
    assert table.case_s(costs, proof("new")) == table.UNRECORDED_S


def test_sample_counts_fixture_setup_once():
    assert Sample(cases=2, setup_s=20, seconds=6).total_s(10) == 20 + 30


def test_a_slower_file_is_reported_and_a_slower_machine_is_not():
    recorded = {quick(number): Cost(1, 5.0) for number in range(30)}
    slow_machine = {group: Cost(1, 50.0) for group in recorded}
    assert outgrown(recorded, slow_machine) == []
    assert outgrown(recorded, slow_machine | {quick(4): Cost(1, 250.0)}) == [quick(4)]


def test_a_new_file_is_reported_only_if_it_is_slow():
    recorded = {quick(number): Cost(1, 5.0) for number in range(30)}
    assert outgrown(recorded, recorded | {quick(30): Cost(200, 3.0), quick(31): Cost(1, 30.0)}) == [quick(31)]
