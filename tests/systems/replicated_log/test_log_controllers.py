"""The controller quorum: when the leader stays, when it steps down, and how a restarted controller discovers it."""

import pytest

from tests.systems.replicated_log.logs import played, world

QUIET = {"producers": {"between": None}, "consumers": {"count": 0}}


def standing(actions, until_s, controllers=3):
    """(standing, epoch) of each running controller."""
    ended = world(played({**QUIET, "controllers": {"count": controllers}}, until_s, actions))
    return [(node.standing, node.epoch) for node in ended.of("controller") if node.state == "up"]


@pytest.mark.parametrize(("controllers", "down"), [(3, 1), (5, 2)])
def test_a_leader_stays_while_a_majority_follows_it(controllers, down):
    crashes = [(10 + nth, "crash", f"controller-{controllers - 1 - nth}") for nth in range(down)]
    assert standing(crashes, 60, controllers) == [("leader", 1)] + [("follower", 1)] * (controllers - down - 1)


def test_leader_steps_down_after_3_s_without_quorum_fetches():
    cuts = [(10, "cut", f"controller-{a}->controller-{b}") for a, b in ((0, 1), (1, 0), (0, 2), (2, 0))]
    assert standing(cuts, 12.45)[0] == ("leader", 1), "the last fetch came at most half a second before the cut"
    assert standing(cuts, 13.05)[0] == ("follower", 1)


def test_restarted_controller_rejoins_without_election():
    back = standing([(10, "crash", "controller-2"), (20, "restart", "controller-2")], 30)
    assert back == [("leader", 1), ("follower", 1), ("follower", 1)]
    after = standing([(10, "crash", "controller-0"), (20, "restart", "controller-0")], 40)
    assert sorted(standing for standing, _epoch in after) == ["follower", "follower", "leader"]
    assert {epoch for _standing, epoch in after} == {epoch for _standing, epoch in standing([(10, "crash", "controller-0")], 19)}
