"""Each planted bug passes a test without faults, and fails a scripted test that its correct version passes.

This checks the catalogue rather than the product, so it runs in the soak. test_hunts.py finds each of the bugs among the proofs.
"""

import pytest

from simulator.programs.replay import replay
from simulator.programs.runner import Trial, run_test
from simulator.stage.data import JsonObject
from tests.maelstrom.planted.catalogue import ADAPTER_FOLDER, BUGS, PlantedBug
from tests.maelstrom.planted.witnesses import WITNESSES

each_bug = pytest.mark.parametrize("bug", BUGS, ids=[bug.name for bug in BUGS])


@pytest.fixture(autouse=True)
def adapter_on_path(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PYTHONPATH", str(ADAPTER_FOLDER))
    monkeypatch.setenv("PYTHONDONTWRITEBYTECODE", "1")


def test_every_bug_has_one_witness() -> None:
    assert sorted(bug.name for bug in BUGS) == sorted(WITNESSES)


@pytest.mark.soak
@each_bug
def test_the_witness_rejects_only_the_planted_bug(bug: PlantedBug) -> None:
    witness = WITNESSES[bug.name]
    checks = _results(witness.trial(bug, correct=False))["checks"]
    assert "no" in [check["verdict"] for check in checks if check["group"] == "workload"]
    assert _results(witness.trial(bug, correct=True))["valid"] == "yes"


@pytest.mark.soak
@each_bug
def test_the_planted_bug_passes_on_a_healthy_network(bug: PlantedBug) -> None:
    assert _results(Trial(bug.command(), bug.config(), seed=1))["valid"] == "yes"


def _results(trial: Trial) -> JsonObject:
    recorded = run_test(trial)
    assert not recorded.problem, recorded.tails
    return replay(recorded, with_trace=False).results
