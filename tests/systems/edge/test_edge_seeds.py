"""Under a nemesis, every invariant holds and the system recovers."""

from random import Random

import pytest

from simulator.engine.nemesis import PALETTE
from simulator.scenarios.play import prepare
from tests.fixed_seeds import fixed_soak_seeds
from tests.proof import proof_seeds, seeds
from tests.systems.edge.running import UPDATE, document, laid, numbers, rough


def drawn(seed: int) -> dict:
    """A config with every fault type, and options randomized by seed."""
    pick = Random(seed).choice
    version = pick(
        [{"version": "v3_1_1", "resend_s": pick([None, 0.3])}, {"will_delay_s": pick([0, 1]), "session_expiry_s": pick([1, 100])}]
    )
    return laid(
        rough(PALETTE),
        {
            "devices": {"count": 6, "nodes": pick([2, 6]), "on_disk": pick([False, True]), "says_goodbye": pick([False, True])},
            "readings": {"qos": pick([0, 1, 2, 2]), "at_most": 8},
            "cloud": {"qos": pick([1, 2])},
            "mqtt": {
                **version,
                "kept_sessions": pick([True, True, False]),
                "persistence": pick([False, True]),
                "in_flight": pick([1, 20]),
                "connects_per_s": pick([None, 50]),
                "queue": 20,
            },
            "sites": {
                "summary_s": pick([None, None, 2]),
                "spool": {
                    "drop": pick(["oldest", "newest", "lowest_priority"]),
                    "newest_first": pick([False, True]),
                    "on_disk": pick([False, True]),
                },
            },
            "value": {"winner": pick(["later_time", "version_vector", "cloud"])},
            "network": {"duplicate": pick([0, 0.05])},
        },
    )


@pytest.mark.parametrize("numbers_of_seeds", [*proof_seeds(60), *fixed_soak_seeds(1000, pieces=5)])
def test_invariants_hold_under_faults_and_system_recovers(numbers_of_seeds):
    """Devices roam in half of the runs. The other runs end with all devices connected, no readings queued and the rollout done."""
    for seed in numbers_of_seeds:
        config = laid(drawn(seed), {"devices": {"move_every_s": None}} if seed % 2 else {})
        playing = prepare(document(config, 30, UPDATE, seed), keep=False)
        playing.rush()
        found, update = numbers(playing.summary()), playing._simulation.cluster.nodes["cloud-0"].rollout
        assert not found["breaches"], seed
        if seed % 2:
            assert (found["connected"], found["queued"]) == (6, 0), seed
            assert update is None or update.phase == "done", seed  # None: the cloud was down at the time, or has lost its disk


@pytest.mark.parametrize("numbers_of_seeds", [*seeds(5, 40), *fixed_soak_seeds(300)])
def test_qos_2_with_persistence_delivers_to_region_exactly_once(numbers_of_seeds):
    config = laid(
        rough([fault for fault in PALETTE if fault != "restart_wiped"]),
        {
            "devices": {"on_disk": True, "queue": 100, "move_every_s": None},
            "readings": {"at_most": 10},
            "tasks": {"every_s": None},
            "mqtt": {"persistence": True, "queue": 1000},
            "sites": {"spool": {"on_disk": True, "size_bytes": 10**6}},
            "value": {"change_every_s": None},
        },
    )
    for seed in numbers_of_seeds:
        playing = prepare(document(config, 40, (), seed), keep=False)
        playing.rush()
        found = numbers(playing.summary())
        assert (found["made"], found["arrived"], found["twice"], found["queued"], found["connected"]) == (40, 40, 0, 0, 4), seed
        assert not found["breaches"], seed


@pytest.mark.parametrize("winner", ["later_time", "version_vector", "cloud"])
@pytest.mark.parametrize("numbers_of_seeds", [*seeds(3, 20), *fixed_soak_seeds(100)])
def test_shared_value_converges(winner, numbers_of_seeds):
    config = laid(
        rough(("crash", "pause", "cut", "isolate", "lose", "skew")),
        {"value": {"winner": winner, "change_every_s": None}, "tasks": {"every_s": None}, "readings": {"at_most": 5}},
    )
    writes = [(1 + nth, "set_value", ("site-0", "site-1", "cloud-0")[nth % 3], {"value": nth}) for nth in range(12)]
    for seed in numbers_of_seeds:
        playing = prepare(document(config, 30, writes, seed), keep=False)
        playing.rush()
        assert numbers(playing.summary())["views"] == 1, seed
