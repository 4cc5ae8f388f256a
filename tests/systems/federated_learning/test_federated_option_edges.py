"""Each protective option at its defaults against the fault that it targets, and boundary values of limits."""

from math import nan
from types import SimpleNamespace

import pytest

from simulator.scenarios.challenges.goal_checks import _check_gauge
from simulator.scenarios.challenges.goals import GaugeGoal
from simulator.systems.federated_learning import privacy
from tests.systems.federated_learning.learning import SMALL, document, server, summary

POISONED = SMALL | {"clients": 10, "attack": {"attackers": 2}}
DEAD_CLIENT = [(0.1, "crash", "client-0")]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("defence", "learns"),
    [
        ({}, False),
        ({"aggregator": "median"}, True),
        ({"aggregator": "trimmed_mean"}, True),
        ({"aggregator": "krum"}, True),
        ({"aggregator": "trimmed_mean", "trimmed_share": 0}, False),
        ({"privacy": {"protection": "clip"}}, True),
    ],
)
def test_a_defence_at_its_defaults_withstands_two_poisoning_clients_of_ten(defence, learns):
    accuracy = server(POISONED | defence).accuracy
    assert accuracy > 0.5 if learns else accuracy < 0.2


def test_the_default_deadline_ends_a_round_with_a_dead_client_after_an_hour():
    config = {name: value for name, value in SMALL.items() if name != "deadline_s"} | {"rounds": 1}
    before, after = (summary(config, duration_s, DEAD_CLIENT) for duration_s in (3599, 3601))
    assert (before["rounds"], before["pending"], before["round_s"]) == (0, 5, None)
    assert (after["rounds"], after["counted"], after["missed"]) == (1, 4, 1)


def test_no_round_completes_if_all_miss_the_deadline():
    found = summary(SMALL | {"deadline_s": 0.01}, 2)
    assert (found["rounds"], found["counted"], found["target_s"]) == (0, 0, None) and found["missed"] == 5 * found["repeats"] > 0


@pytest.mark.parametrize(("needed", "rounds"), [(4, 2), (5, 0)])
def test_exact_minimum_of_updates_completes_round(needed, rounds):
    assert summary(SMALL | {"needed": needed, "rounds": 2}, 5, DEAD_CLIENT)["rounds"] == rounds


@pytest.mark.parametrize(("dead", "rounds"), [(1, 1), (2, 0)])
def test_the_default_threshold_of_secure_aggregation_needs_four_of_five(dead, rounds):
    actions = [(0.1, "crash", f"client-{number}") for number in range(dead)]
    assert summary(SMALL | {"secure": {"enabled": True}, "rounds": 1}, 4, actions)["rounds"] == rounds


@pytest.mark.parametrize(("factor", "rounds"), [(1, 3), (0.999, 2), (0.001, 0)])
def test_a_budget_equal_to_the_cost_of_three_rounds_allows_three(factor, rounds):
    found = summary(SMALL | {"privacy": {"protection": "noise", "budget": factor * privacy.epsilon(3, 1.0, 1.0, 1e-5)}}, 10)
    assert (found["rounds"], found["epsilon"]) == (rounds, round(privacy.epsilon(rounds, 1.0, 1.0, 1e-5), 4))


@pytest.mark.parametrize("config", [{}, {"privacy": {"protection": "clip", "budget": 1}}, {"secure": {"enabled": True}}])
def test_without_noise_no_epsilon_is_reported(config):
    found = server(SMALL | {"rounds": 1} | config)
    assert [found.epsilon, *(score.epsilon for score in found.curve)] == [None] * 3


@pytest.mark.parametrize(("values", "met"), [([nan, nan], False), ([nan, 3.0], True), ([nan, 9.0, 3.0], False)])
def test_epsilon_goal_ignores_nan_and_fails_without_samples(values, met):
    evidence = SimpleNamespace(document=document({}), samples=lambda gauge: list(enumerate(values)))
    assert _check_gauge(GaugeGoal(kind="gauge", gauge="epsilon", at_most=8), evidence)[0] == met
