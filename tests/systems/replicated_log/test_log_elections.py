"""Who may lead: in-sync and eligible leader replicas, the last known leader, unclean elections (KIP-966)."""

import pytest

from simulator.systems.replicated_log.metadata import Partition, Rules, complete_reassignment, update_partition
from tests.systems.replicated_log.logs import metrics, partition, played

QUIET = {"brokers": {"count": 4}, "producers": {"between": None}, "consumers": {"count": 0}}
DOWN, UP = "shut_down", "restart"


def ended(actions, replicas="1,2,3", least=2, until_s=None, **brokers):
    """(leader, epoch, in sync, eligible) after these Actions."""
    topics = {"partitions": 1, "replication_factor": 3, "min_insync_replicas": least, "placement": replicas}
    config = QUIET | {"topics": topics, "brokers": QUIET["brokers"] | brokers}
    state = partition(played(config, until_s or actions[-1][0] + 0.5, actions))
    return state.leader, state.leader_epoch, {*state.isr}, {*state.elr}


STOPS = [(1, DOWN, "broker-3"), (2, DOWN, "broker-2"), (3, DOWN, "broker-1")]


@pytest.mark.parametrize(("stopped", "found"), [
    (1, (1, 0, {1, 2}, set())), (2, (1, 0, {1}, {2})), (3, (None, 1, set(), {1, 2}))])
def test_who_leaves_a_set_that_is_too_small_stays_eligible(stopped, found):
    assert ended(STOPS[:stopped]) == found


def test_only_an_eligible_replica_leads_when_it_comes_back():
    assert ended([*STOPS, (4, UP, "broker-3")]) == (None, 1, set(), {1, 2})
    assert ended([*STOPS, (4, UP, "broker-2")]) == (2, 2, {2}, {1})


def test_with_three_needed_all_stay_eligible():
    stops = [(1, DOWN, "broker-2"), (2, DOWN, "broker-3"), (3, DOWN, "broker-1"), (4, UP, "broker-2")]
    assert ended(stops, "3,1,2", 3) == (2, 3, {2}, {1, 3})


def test_without_eligible_replicas_only_the_last_one_can_lead():
    others = [*STOPS, (4, UP, "broker-2"), (5, UP, "broker-3")]
    assert ended(others, eligible_leader_replicas=False) == (None, 1, {1}, set())
    assert ended([*others, (6, UP, "broker-1")], eligible_leader_replicas=False)[0] == 1


def test_after_a_crash_of_all_the_last_leader_leads_and_may_lack_records():
    crashes = [(1, "crash", "broker-3"), (15, "crash", "broker-2"), (30, "crash", "broker-1"), (45, UP, "broker-2")]
    assert ended(crashes, until_s=50) == (None, 1, set(), {1})
    topics = {"partitions": 1, "replication_factor": 3, "min_insync_replicas": 2, "placement": "1,2,3"}
    back = played(QUIET | {"topics": topics}, 61, [*crashes, (60, UP, "broker-1")])
    assert partition(back).leader == 1 and metrics(back)["unclean"] == 1


def test_a_dead_broker_is_fenced_nine_seconds_after_its_last_heartbeat():
    config = QUIET | {"topics": {"partitions": 1, "replication_factor": 3, "placement": "1,2,3"}}
    for crash_s in (10.0, 10.7, 11.4):
        assert partition(played(config, crash_s + 6.95, [(crash_s, "crash", "broker-1")])).leader == 1
        assert partition(played(config, crash_s + 9.1, [(crash_s, "crash", "broker-1")])).leader == 2


def test_any_living_replica_leads_where_unclean_elections_are_allowed():
    before = Partition((0, 1, 2), (0,), (), 0)
    for unclean, leader in ((False, None), (True, 1)):
        after = update_partition(before, Rules(1, True, unclean), lambda number: number != 0, ())
        assert after.leader == leader
    assert after.recovering and after.isr == (1,) and after.elr == ()


def test_nothing_changes_where_nothing_has_happened():
    before = Partition((0, 1, 2), (0, 1, 2), (), 0)
    assert update_partition(before, Rules(2, True, False), lambda _number: True) is before


def test_a_reassignment_ends_when_all_new_replicas_are_in_sync():
    before = Partition((2, 0, 1), (0, 1), (), 0, adding=(2,), removing=(1,))
    assert complete_reassignment(before) is before
    after = complete_reassignment(before._replace(isr=(2, 0, 1)))
    assert (after.replicas, after.isr, after.leader, after.adding, after.removing) == ((2, 0), (2, 0), 0, (), ())
