"""Under faults, no invariant is violated and training completes."""

import numpy as np
import pytest

from simulator.engine.nemesis import PALETTE
from simulator.studies.hunt.search import search
from simulator.systems.federated_learning import server
from tests.proof import proof_seeds, soak_seeds
from tests.systems.federated_learning.learning import SMALL, document, played

KINDS = {
    "plain": {},
    "krum": {"aggregator": "krum", "attack": {"attackers": 1}, "malicious": 1},
    "scaffold": {"algorithm": "scaffold", "fraction": 0.6, "training": {"epochs": 1, "batch": 150}},
    "masks": {"secure": {"enabled": True, "threshold": 0.6}, "privacy": {"protection": "clip", "clip": 0.3}},
    "noise": {"privacy": {"protection": "noise"}, "fraction": 0.6},
    "masks and noise": {"secure": {"enabled": True}, "privacy": {"protection": "noise"}},
}
ROUGH = {
    "nemesis": {
        "rate_per_s": 3,
        "mean_duration_ms": 300,
        "spare": "nobody",
        "until_share": 0.1,
        "faults": [fault for fault in PALETTE if fault not in ("restart_wiped", "crash_at")],
    },
    "network": {"duplicate": 0.1, "reorder": 0.1, "reorder_ms": 300},
    "disk": {"fsync_ms": 20},
    "devices": {"dropout": 0.03},
}


@pytest.mark.parametrize("some", [*proof_seeds(3), *soak_seeds(200)])
@pytest.mark.parametrize("kind", KINDS)
def test_training_completes_and_invariants_hold_under_faults(kind, some):
    for seed in some:
        world = played(SMALL | ROUGH | KINDS[kind], 60, seed=seed)
        found = world.nodes["server-0"]
        assert (found.phase, [score.round for score in found.curve]) == ("done", [*range(7)]), seed
        if kind == "scaffold":
            own = [
                client._proposed[1] if client._proposed and client._proposed[0] == found._counted_ns.get(client.id) else client._control
                for client in world.of("client")
            ]
            assert np.abs(np.mean([control.content for control in own], axis=0) - found._control.content).max() < 1e-12, seed


def test_byte_invariant_catches_model_sent_twice(monkeypatch):
    train = server.Train
    monkeypatch.setattr(
        server, "Train", lambda number, began_ns, weights, _control, at_ns: train(number, began_ns, weights, weights, at_ns)
    )
    assert list(search(document({"rounds": 1}, 3), [1])["properties"]) == ["bytes_add_up"]
