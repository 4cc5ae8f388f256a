"""Each selection of a client ends in exactly one reported outcome, and so does each attempt at a round."""

import pytest

from simulator.engine.clock import S
from simulator.engine.nemesis import PALETTE
from simulator.scenarios.play import prepare
from tests.proof import proof_seeds, soak_seeds
from tests.systems.federated_learning.learning import SMALL, document, summary

OUTCOMES = ("counted", "missed", "discarded", "pending")
KINDS = [
    {},
    {"needed": 3, "fraction": 0.8},
    {"secure": {"enabled": True, "threshold": 0.6}},
    {"privacy": {"protection": "noise"}, "fraction": 0.6},
]
ROUGH = SMALL | {
    "nemesis": {"rate_per_s": 3, "mean_duration_ms": 300, "spare": "nobody", "faults": list(PALETTE)},
    "network": {"duplicate": 0.1},
    "disk": {"fsync_ms": 100},
    "devices": {"dropout": 0.1},
}


def check(scenario):
    """Checks ten times per simulated second that the counts add up, and returns the final metrics."""
    playing = prepare(scenario, keep=False)
    for at_ns in range(S // 10, scenario.duration_ns + 1, S // 10):
        playing.live(at_ns)
        whole = playing.summary()
        found = {metric["key"]: metric["value"] for metric in whole["metrics"]}
        assert sum(found[outcome] for outcome in OUTCOMES) == found["selected"] and min(found[outcome] for outcome in OUTCOMES) >= 0
        assert found["pending"] <= whole["operations"]["open"] * scenario.options.clients
        if not scenario.options.poisson_sampling:
            assert found["selected"] == sum(whole["operations"].values()) * scenario.options.clients_per_round
    return found


@pytest.mark.parametrize("some", [*proof_seeds(10), *soak_seeds(120)])
def test_outcomes_always_sum_to_selections_under_faults(some):
    runs = [check(document(ROUGH | KINDS[seed % len(KINDS)], 6, seed=seed)) for seed in some]
    assert all(any(found[outcome] for found in runs) for outcome in OUTCOMES)


@pytest.mark.parametrize(
    ("actions", "outcomes"),
    [
        ([], [10, 0, 0, 0]),
        ([(0.1, "crash", "client-0")], [8, 2, 0, 0]),
        ([(0.1, "crash", "server-0")], [0, 0, 5, 0]),
        ([(0.1, "pause", "server-0")], [0, 0, 0, 5]),
        ([(3, "crash", "server-0"), (3.1, "restart_wiped", "server-0")], [10, 0, 10, 0]),
    ],
)
def test_each_outcome_is_reported(actions, outcomes):
    found = summary(SMALL | {"rounds": 2}, 8, actions)
    assert [found[outcome] for outcome in OUTCOMES] == outcomes


def test_the_check_catches_an_update_that_counts_twice():
    actions = [(0.65, "crash", "server-0"), (1, "restart", "server-0")]
    check(document(SMALL, 3, actions))
    with pytest.raises(AssertionError):
        check(document(SMALL | {"faulty": "answers_outlive_a_crash"}, 3, actions))
