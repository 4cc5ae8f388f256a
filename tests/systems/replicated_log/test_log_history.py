"""Producer and consumer histories are checked against the delivery guarantees: lost, duplicated and reordered records are reported."""

import pytest

from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare
from simulator.studies.hunt.rejection import rejection
from tests.systems.replicated_log.logs import RESTLESS, TWINS, changed, played


def complaint(playing) -> str:
    """The checker's reason for rejecting the run's history, or an empty string if the history is valid."""
    found = rejection(playing.told, "linearizable")
    return found["template"] if found else ""


@pytest.mark.proof_rows("log-zombie", "log-acks")
@pytest.mark.parametrize("key", ["log-first-records", "log-zombie", "log-last-replica", "log-acks"])
def test_stable_consumers_read_records_once_and_in_order(key):
    playing = prepare(builtin()[key], keep=False)
    playing.rush()
    assert complaint(playing) == ""


@pytest.mark.proof
@pytest.mark.parametrize(
    ("twin", "said"), [("sequences_forgotten", "appears at offset {first} and again"), ("commits_before_the_work", "never read")]
)
def test_duplicate_or_lost_record_is_reported(twin, said):
    config = changed(RESTLESS, {**TWINS[twin], "faulty": twin})
    runs = (played(config, 6, seed=seed) for seed in range(1, 200))
    assert any(said in complaint(run) for run in runs if run.breaches)
