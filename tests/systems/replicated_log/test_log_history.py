"""What producers and consumers saw is judged by promises of delivery: lost, repeated and overtaken records are named."""

import pytest

from simulator.scenarios.hunts.rejection import rejection
from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare
from tests.systems.replicated_log.logs import RESTLESS, TWINS, changed, played


def complaint(playing) -> str:
    """What the judge says of the run's history; "" where it is in order."""
    found = rejection(playing.asked(), "linearizable")
    return found["template"] if found else ""


@pytest.mark.parametrize("key", ["log-first-records", "log-zombie", "log-last-replica", "log-acks"])
def test_records_come_out_once_and_in_order_where_consumers_stay(key):
    playing = prepare(builtin()[key], keep=False)
    playing.rush()
    assert complaint(playing) == ""


@pytest.mark.quick_rows("commits_before_the_work-never read")
@pytest.mark.parametrize(("twin", "said"), [
    ("sequences_forgotten", "appears at offset {first} and again"), ("commits_before_the_work", "never read")])
def test_a_record_that_comes_twice_or_never_is_named(twin, said):
    config = changed(RESTLESS, {**TWINS[twin], "faulty": twin})
    runs = (played(config, 6, seed=seed) for seed in range(1, 200))
    assert any(said in complaint(run) for run in runs if run.breaches)
