"""The rules of a round: client selection, which updates count, crash handling and costs."""

from base64 import b64decode

import numpy as np
import pytest

from simulator.scenarios.mistake import Mistake
from simulator.systems.federated_learning import aggregation
from simulator.systems.federated_learning.directions import projected
from tests.systems.federated_learning import textbook
from tests.systems.federated_learning.learning import SMALL, document, played, server, summary

pytestmark = pytest.mark.slow

SPLITS = [{"split": "equal"}, {"split": "shards"}, {"split": "dirichlet", "alpha": 0.05}, {"split": "late_label"}]
ONE_STEP = [
    {"algorithm": "fedsgd", "training": {"learning_rate": 1.0}},
    {"algorithm": "fedavg", "training": {"learning_rate": 1.0, "batch": None, "epochs": 1}},
]
UPDATES = np.array([[1.0, 10.0], [2.0, 30.0], [3.0, 20.0], [5.0, 25.0], [100.0, -90.0]])


@pytest.mark.quick_rows("equal-fedsgd")
@pytest.mark.soak_except("shards-fedsgd", "dirichlet-fedavg", "equal-fedsgd")
@pytest.mark.parametrize("step", ONE_STEP, ids=lambda step: step["algorithm"])
@pytest.mark.parametrize("data", SPLITS, ids=lambda data: data["split"])
def test_one_full_batch_step_of_all_clients_is_centralised_gradient_descent(data, step):
    found = server(step | {"clients": 7, "rounds": 20, "data": data, "devices": {"stragglers": 2, "straggler_factor": 1}}, seed=4)
    assert found.round == 20 and np.abs(found.weights.content - textbook.descended(textbook.training(4), 20, 1.0)).max() < 1e-9


def test_weights_depend_on_seed_not_on_response_order():
    config = {"clients": 6, "fraction": 0.5, "training": {"epochs": 1}}
    shaken = config | {"network": {"duplicate": 0.5, "reorder": 0.5, "reorder_ms": 900}, "devices": {"spread": 5}}
    assert server(config).weights == server(shaken).weights != server(config, seed=2).weights


@pytest.mark.parametrize(
    ("fraction", "minimum", "picks"), [(1.0, 2, 20), (0.25, 2, 5), (0.29, 2, 5), (0.05, 2, 2), (0.1, 7, 7), (0.5, 50, 20)]
)
def test_round_transfers_two_models_per_selected_client(fraction, minimum, picks):
    found = summary(SMALL | {"clients": 20, "rounds": 2, "fraction": fraction, "minimum": minimum}, 3)
    assert (found["counted"], found["model_bytes"], found["bytes"]) == (2 * picks, 650 * 8, 2 * 2 * 650 * 8 * picks)


def test_time_and_energy_sum_training_and_radio_costs():
    devices = {"example_ms": 2, "spread": 0, "download_kb_s": 52, "upload_kb_s": 13, "compute_w": 3, "radio_w": 0.5}
    found = summary(
        {
            "clients": 3,
            "rounds": 1,
            "training": {"epochs": 2},
            "devices": devices,
            "stagger_ms": 0,
            "network": {"delay": {"law": "constant", "delay_ms": 0}},
        },
        5,
    )
    assert found["round_s"] == pytest.approx(0.1 + 449 * 2 * 0.002 + 0.4)
    assert found["energy_j"] == pytest.approx(1347 * 2 * 0.002 * 3 + 3 * (0.1 + 0.4) * 0.5)


def test_straggler_updates_past_deadline_are_dropped():
    world = played(SMALL | {"devices": {"stragglers": 1, "straggler_factor": 3}})
    found, rows = world.nodes["server-0"], [row for client in world.of("client")[:4] for row in client._rows]
    assert np.abs(found.weights.content - textbook.descended(rows, 6, 1.0)).max() < 1e-9
    assert found.tally.missed == 6 and found.stale >= 4


def test_dropped_out_client_rejoins_later_rounds():
    found = server(SMALL | {"clients": 20, "rounds": 10, "devices": {"dropout": 0.3}})
    assert np.mean([score.answers for score in found.curve[1:]]) == pytest.approx(14, abs=1.5) and not found.stale


def test_round_with_too_few_updates_is_retried():
    found = server(SMALL | {"needed": 5}, actions=[(0.1, "crash", "client-2"), (2, "restart", "client-2")])
    assert (found.repeats, found.weights) == (2, server(SMALL).weights)


@pytest.mark.parametrize(
    "fault",
    [
        (1.55, "crash", "server-0"),
        (1.2, "crash_at", "server-0", {"point": "collecting"}),
        (1.2, "crash_at", "server-0", {"point": "aggregated"}),
    ],
    ids=["timed", "collecting", "aggregated"],
)
@pytest.mark.parametrize(
    "more",
    [{}, {"algorithm": "scaffold", "fraction": 0.6}, {"secure": {"enabled": True}}, {"privacy": {"protection": "noise"}}],
    ids=["fedsgd", "scaffold", "masks", "noise"],
)
def test_server_crash_retries_round_and_yields_same_weights(more, fault):
    config = SMALL | {"rounds": 3, "training": {"epochs": 1, "batch": 100}, "pause_s": 0.4} | more
    found, undisturbed = server(config, actions=[fault, (3, "restart", "server-0")]), server(config)
    assert (found.repeats, found.weights, found.curve) == (1, undisturbed.weights, undisturbed.curve)


def test_updates_in_flight_during_crash_are_ignored_in_retried_round():
    found = server(SMALL | {"deadline_s": 5}, actions=[(0.2, "crash", "server-0"), (0.3, "restart", "server-0")])
    assert (found.stale, found.curve) == (5, server(SMALL).curve)


def test_scaffold_matches_paper():
    world = played(
        {
            "clients": 4,
            "rounds": 4,
            "algorithm": "scaffold",
            "data": {"split": "shards"},
            "devices": {"stragglers": 1},
            "deadline_s": 3,
            "training": {"batch": None, "epochs": 3, "learning_rate": 0.5},
        }
    )
    hands = [list(client._rows) for client in world.of("client")[:3]]  # the last client always misses the deadline
    weights, control, own = np.zeros(650), np.zeros(650), np.zeros((3, 650))
    for _ in range(4):
        local = np.tile(weights, (3, 1))
        for _step in range(3):
            local -= 0.5 * (np.array([textbook.gradient(*pair) for pair in zip(local, hands, strict=True)]) - own + control)
        new = own - control + (weights - local) / (3 * 0.5)
        weights, control, own = np.average(local, 0, [*map(len, hands)]), control + (new - own).mean(axis=0) * 3 / 4, new
    assert np.abs(world.nodes["server-0"].weights.content - weights).max() < 1e-9
    assert not world.nodes["client-3"]._control.content.any(), "what did not count has not moved its control variate"


def test_fedprox_without_a_proximal_term_is_fedavg():
    config = {"clients": 4, "rounds": 1, "training": {"epochs": 1}}
    assert server(config | {"algorithm": "fedprox"}).weights == server(config).weights


def test_aggregators_on_a_small_example():
    assert aggregation.mean(UPDATES, [4, 3, 2, 1, 0]).step == pytest.approx([2.1, 19.5])
    assert [aggregation.median(rows).step.tolist() for rows in (UPDATES, UPDATES[:4])] == [[3, 20], [2.5, 22.5]]
    trimmed = aggregation.trimmed_mean(UPDATES, 0.39)
    assert trimmed.step == pytest.approx([10 / 3, 55 / 3]) and trimmed.parts * 6 == pytest.approx([1, 1, 2, 2, 0])
    assert aggregation.clipped(np.array([3.0, 4.0]), 1) == pytest.approx([0.6, 0.8])
    assert aggregation.clipped(np.array([3.0, 4.0]), 6).tolist() == [3, 4]


@pytest.mark.parametrize("malicious", range(5))
def test_krum_takes_the_update_nearest_to_its_neighbours(malicious):
    for updates in np.random.default_rng(1).normal(size=(20, 11, 3)):
        distances = [sorted(((update - other) ** 2).sum() for other in updates if (update != other).any()) for update in updates]
        scores = [sum(row[: 11 - malicious - 2]) for row in distances]
        assert aggregation.krum(updates, malicious).step.tolist() == updates[np.argmin(scores)].tolist()


@pytest.mark.parametrize(("attackers", "stands"), [(2, True), (3, False)])
def test_trimmed_mean_tolerates_attackers_up_to_trim_count(attackers, stands):
    found = server(SMALL | {"clients": 10, "aggregator": "trimmed_mean", "attack": {"attackers": attackers, "scale": 100}})
    assert found.accuracy > 0.7 if stands else found.accuracy < 0.2


def test_projection_preserves_coplanar_lengths_and_angles():
    plane = np.linalg.qr(np.random.default_rng(1).normal(size=(650, 2)))[0].T
    arrows, step = projected("abcde", UPDATES @ plane, aggregation.mean(UPDATES @ plane, [1] * 5), robust=False)
    flat = np.array([[arrow.x, arrow.y] for arrow in arrows])
    assert flat @ flat.T == pytest.approx(UPDATES @ UPDATES.T, abs=0.05) and [step.x, step.y] == pytest.approx(flat.mean(axis=0), abs=1e-3)


def test_poisoned_update_is_reversed_and_median_ignores_it():
    found = server(SMALL | {"clients": 10, "rounds": 1, "aggregator": "median", "attack": {"attackers": 1}})
    assert [(arrow.x > 0, arrow.kept) for arrow in found.directions] == [(False, False), *[(True, True)] * 9]


@pytest.mark.parametrize("how", ["reverse", "noise", "labels"])
def test_attack_action_poisons_updates_and_saves_prior_model(how):
    # Forged updates are scaled by 50 and cost over 0.7 of accuracy. Training on wrong labels is not scaled, and costs 0.11 here.
    harm = 0.1 if how == "labels" else 0.5
    lies = [(2, "attack", f"client-{number}", {"how": how, "scale": 50}) for number in range(3)]
    world, honest = played(SMALL, actions=[*lies, (20, "crash", "client-0"), (21, "restart", "client-0")]), server(SMALL)
    liar, found = world.nodes["client-0"], world.nodes["server-0"]
    assert (liar.attack, liar.lied_from, liar.before_attack) == (how, 3, server(SMALL | {"rounds": 2}).model)
    assert found.curve[:3] == honest.curve[:3] and found.accuracy < honest.accuracy - harm


def test_attack_can_be_cancelled_before_it_starts():
    config = SMALL | {"attack": {"attackers": 1, "from_round": 3}}
    assert server(config, actions=[(1, "attack", "client-0", {"how": "none"})]).weights == server(SMALL).weights != server(config).weights


def test_trace_snapshot_matches_full_model_accuracy():
    found, rows = server(SMALL), textbook.held_out(1)
    weights = np.frombuffer(b64decode(found.model.weights), np.int8) * found.model.scale
    assert (textbook.probabilities(weights, rows).argmax(axis=1) == textbook.Y[rows]).mean() == pytest.approx(found.accuracy, abs=0.01)


def test_finished_training_can_resume():
    assert server(SMALL | {"rounds": 2}, actions=[(10, "train", "server-0", {"rounds": 4})]).curve == server(SMALL).curve


@pytest.mark.parametrize(
    ("config", "message"),
    [
        ({"attack": {"attackers": 21}}, "stragglers or poisoning clients cannot exceed"),
        ({"data": {"split": "late_label"}}, "at least one straggler"),
        ({"aggregator": "krum", "malicious": 9}, r"2f \+ 3"),
        ({"secure": {"enabled": True}, "clients": 101}, "2 to 100"),
        ({"needed": 6, "fraction": 0.25}, "minimum number of updates cannot exceed"),
        ({"secure": {"enabled": True}, "aggregator": "median"}, "weighted mean"),
        ({"privacy": {"protection": "noise"}, "algorithm": "scaffold"}, "control variates"),
        ({"algorithm": "fedprox", "training": {"mu": 21}}, "weights diverge"),
    ],
)
def test_incompatible_options_are_rejected(config, message):
    with pytest.raises(Mistake, match=message):
        document(config)
