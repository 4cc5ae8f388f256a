"""Under a nemesis, every invariant holds and the system recovers."""

import pytest

from simulator.engine.nemesis import PALETTE
from simulator.scenarios.play import prepare
from tests.proof import fixed_soak_seeds, proof_seeds, seeds
from tests.systems.edge.running import UPDATE, document, drawn, laid, numbers, rough


@pytest.mark.parametrize("numbers_of_seeds", [*proof_seeds(12), *fixed_soak_seeds(1000, pieces=5)])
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


@pytest.mark.parametrize("numbers_of_seeds", [*seeds(5, 12), *fixed_soak_seeds(300)])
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
@pytest.mark.parametrize("numbers_of_seeds", [*seeds(3, 6), *fixed_soak_seeds(100)])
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
