"""Every record has exactly one outcome, from its producer to each group. The other nemesis runs of this folder check the same sums."""

import pytest

from tests.proof import fixed_soak_seeds, seeds
from tests.systems.replicated_log.logs import RESTLESS, SAFE, changed, metrics, played
from tests.systems.replicated_log.recounting import assert_conserved

pytestmark = pytest.mark.slow

CALM = {"between": {"law": "constant", "delay_ms": 100}}
SLOW = {"work": {"law": "constant", "delay_ms": 150}, "records_a_poll": 3}
COMPACTED = {"topics": {"cleanup": "compact", "segment_s": 0.3}, "brokers": {"cleaner_s": 0.3}, "producers": {"keys": 4}}
SETUPS = {
    "retention": {"topics": {"retention_s": 0.6, "segment_s": 0.2}, "brokers": {"cleanup_s": 0.2}, "consumers": SLOW},
    "compaction": COMPACTED | {"consumers": SLOW},
    "two groups": {
        "consumers": {"protocol": "consumer", "count": 3, "groups": 2, "commit": "before", "poll_limit_s": 0.4, **SLOW},
        "coordinators": {"session_s": 1, "heartbeat_s": 0.2},
    },
    "unclean": {
        "topics": {"min_insync_replicas": 1, "unclean_election": True},
        "producers": {"acks": "0"},
        "nemesis": {"spare": "nobody", "faults": ["crash", "restart_wiped", "isolate"], "mean_duration_ms": 1200},
    },
}


@pytest.mark.parametrize("tried", [*seeds(1, 0), *fixed_soak_seeds(10)])
@pytest.mark.parametrize("setup", SETUPS)
def test_the_summary_adds_up_under_a_nemesis(setup, tried):
    config = changed(changed(RESTLESS, {"producers": {"between": {"law": "exponential", "minimum_ms": 0, "mean_ms": 60}}}), SETUPS[setup])
    for seed in tried:
        figures = metrics(played(config, 5, seed=seed))
        assert_conserved(figures, config["consumers"].get("groups", 1))
        if setup in ("retention", "compaction"):
            assert figures["lost"] == figures["stored_twice"] == figures["passed_over"] == 0, seed
            assert figures["acknowledged"] <= figures["stored"] <= figures["written"] - figures["refused"], seed


def test_counters_survive_restart():
    actions = [(2.05, kind, node) for node in ("producer-0", "consumer-0") for kind in ("crash", "restart")]
    figures = metrics(played({"producers": CALM, "consumers": {"commit_s": 0}}, 3, actions))
    assert figures["written"] == figures["acknowledged"] == figures["read"] == figures["processed"] == 29


def test_compacted_records_are_not_lost():
    config = changed(COMPACTED, {"topics": {"partitions": 1}, "producers": CALM})
    figures = metrics(played(config, 6, [(1, "pause", "consumer-0"), (5, "resume", "consumer-0")]))
    assert_conserved(figures)
    assert figures["lost"] == figures["passed_over"] == 0 and figures["processed"] == figures["read"]
    assert figures["compacted_unread"] == figures["acknowledged"] - figures["read"] > 20


def test_acks_0_does_not_count_expired_or_in_flight_records_as_lost():
    config = {
        "topics": {"retention_s": 1, "segment_s": 0.5},
        "brokers": {"cleanup_s": 1},
        "producers": CALM | {"acks": "0"},
        "network": {"produce": {"law": "constant", "delay_ms": 400}},
    }
    figures = metrics(played(config, 5))
    assert figures["lost"] == 0 and figures["written"] - figures["stored"] == 4


@pytest.mark.parametrize(("kind", "lost"), [("crash", 0), ("remove", 10)])
def test_offline_partition_records_are_lost_only_if_on_no_disk(kind, lost):
    actions = [(1, "send", "producer-0", {"records": 10}), (2, kind, "broker-0")]
    figures = metrics(played({"topics": {"partitions": 1}, "producers": {"between": None}}, 12, actions))
    assert (figures["offline"], figures["lost"]) == (1, lost)


def test_without_a_group_lag_is_unknown():
    figures = metrics(played({"topics": SAFE, "consumers": {"count": 0}}, 1))
    assert {figures[key] for key in ("lag", "lag_max", "lag_peak", "lag_gone_in", "lag_worked_off", "deleted_unread")} == {None}
    assert figures["committed_lag"] is None
