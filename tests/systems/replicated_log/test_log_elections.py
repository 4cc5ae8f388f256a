"""Leader election: ISR, eligible leader replicas, the last known leader and unclean elections (KIP-966)."""

import pytest

from simulator.systems.replicated_log.groups.lag_metrics import age_s
from simulator.systems.replicated_log.metadata import Partition, Rules, complete_reassignment, update_partition
from tests.systems.replicated_log.logs import metrics, partition, played, world

QUIET = {"brokers": {"count": 4}, "producers": {"between": None}, "consumers": {"count": 0}}
DOWN, UP = "shut_down", "restart"


def ended(actions, replicas="1,2,3", least=2, until_s=None, **brokers):
    """(leader, epoch, ISR, ELR) after these Actions."""
    topics = {"partitions": 1, "replication_factor": 3, "min_insync_replicas": least, "placement": replicas}
    config = QUIET | {"topics": topics, "brokers": QUIET["brokers"] | brokers}
    state = partition(played(config, until_s or actions[-1][0] + 0.5, actions))
    return state.leader, state.leader_epoch, {*state.isr}, {*state.elr}


STOPS = [(1, DOWN, "broker-3"), (2, DOWN, "broker-2"), (3, DOWN, "broker-1")]


@pytest.mark.parametrize(("stopped", "found"), [(1, (1, 0, {1, 2}, set())), (2, (1, 0, {1}, {2})), (3, (None, 1, set(), {1, 2}))])
def test_replica_leaving_isr_below_min_isr_joins_elr(stopped, found):
    assert ended(STOPS[:stopped]) == found


def test_only_eligible_replica_is_elected_on_restart():
    assert ended([*STOPS, (4, UP, "broker-3")]) == (None, 1, set(), {1, 2})
    assert ended([*STOPS, (4, UP, "broker-2")]) == (2, 2, {2}, {1})


def test_min_isr_3_keeps_all_replicas_eligible():
    stops = [(1, DOWN, "broker-2"), (2, DOWN, "broker-3"), (3, DOWN, "broker-1"), (4, UP, "broker-2")]
    assert ended(stops, "3,1,2", 3) == (2, 3, {2}, {1, 3})


def test_without_elr_only_last_isr_member_can_lead():
    others = [*STOPS, (4, UP, "broker-2"), (5, UP, "broker-3")]
    assert ended(others, eligible_leader_replicas=False) == (None, 1, {1}, set())
    assert ended([*others, (6, UP, "broker-1")], eligible_leader_replicas=False)[0] == 1


def test_last_known_leader_is_elected_uncleanly_after_all_crash():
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


def test_unclean_election_picks_any_live_replica():
    before = Partition((0, 1, 2), (0,), (), 0)
    for unclean, leader in ((False, None), (True, 1)):
        after = update_partition(before, Rules(1, True, unclean), lambda number: number != 0, ())
        assert after.leader == leader
    assert after.recovering and after.isr == (1,) and after.elr == ()


def test_unread_records_keep_their_age_after_an_election_that_may_lose_data():
    """The consumer stops at 5 s, so at 8 s its oldest unread record is 3 s old."""
    config = {
        "topics": {"partitions": 1, "replication_factor": 3, "placement": "0,1,2", "unclean_election": True},
        "producers": {"count": 1, "between": {"law": "constant", "delay_ms": 100}},
        "consumers": {"count": 1},
    }
    run = played(config, 8, [(5, "pause", "consumer-0"), (6, "pause", "producer-0"), (7, DOWN, "broker-0")])
    assert partition(run).leader == 1
    assert age_s(world(run)) == pytest.approx(3, abs=0.15)


def test_healthy_partition_update_is_no_op():
    before = Partition((0, 1, 2), (0, 1, 2), (), 0)
    assert update_partition(before, Rules(2, True, False), lambda _number: True) is before


def test_a_reassignment_ends_when_all_new_replicas_are_in_sync():
    before = Partition((2, 0, 1), (0, 1), (), 0, adding=(2,), removing=(1,))
    assert complete_reassignment(before) is before
    after = complete_reassignment(before._replace(isr=(2, 0, 1)))
    assert (after.replicas, after.isr, after.leader, after.adding, after.removing) == ((2, 0), (2, 0), 0, (), ())
