"""Acknowledgements, data loss and latency, checked against independently computed values."""

from math import sqrt
from statistics import mean, stdev

import pytest

from tests.systems.replicated_log.logs import SAFE, metrics, partition, played, world

pytestmark = pytest.mark.slow

ALONE = {"producers": {"between": None}, "consumers": {"count": 0}}
CUTS = [(10, "cut", f"broker-{a}->broker-{b}") for a, b in ((0, 1), (1, 0), (0, 2), (2, 0))]
STORY = [
    (5, "send", "producer-0", {"records": 100}),
    *CUTS,
    (12, "send", "producer-0", {"records": 40}),
    (70, "send", "producer-0", {"records": 60}),
    (200, "crash", "broker-0"),
]


@pytest.mark.parametrize(
    ("acks", "least", "more", "acknowledged", "lost", "leads"),
    [
        ("1", 1, {}, 200, 0, False),
        ("all", 1, {}, 200, 0, False),
        ("1", 1, {"unclean_election": True}, 200, 100, True),
        ("all", 1, {"unclean_election": True}, 200, 100, True),
        ("1", 2, {}, 200, 100, True),
        ("all", 2, {}, 100, 0, True),
    ],
)
def test_isolated_leader_loses_unreplicated_acked_writes(acks, least, more, acknowledged, lost, leads):
    topics = {"partitions": 1, "replication_factor": 3, "min_insync_replicas": least, **more}
    ended = played({**ALONE, "topics": topics, "producers": {"between": None, "acks": acks}}, 220, STORY)
    found = metrics(ended)
    assert (found["acknowledged"], found["lost"]) == (acknowledged, lost)
    assert (found["unanswered"], found["refused"]) == ((40, 60) if acknowledged == 100 else (0, 0))
    assert (partition(ended).leader is not None) == leads


def test_without_eligible_replicas_the_partition_stays_offline_and_nothing_is_lost():
    ended = played({**ALONE, "topics": {**SAFE, "partitions": 1}, "brokers": {"eligible_leader_replicas": False}}, 220, STORY)
    assert partition(ended).leader is None and metrics(ended)["lost"] == 0


@pytest.mark.parametrize(("delay_ms", "linger_ms"), [(2, 5), (7, 0)])
def test_ack_latency_is_four_delays_plus_linger(delay_ms, linger_ms):
    config = {
        "topics": {**SAFE, "partitions": 1},
        "producers": {"between": {"law": "constant", "delay_ms": 100}, "linger_ms": linger_ms},
        "network": {"delay": {"law": "constant", "delay_ms": delay_ms}},
    }
    latency = played(config, 5)._simulation.summary()["latency_ms"]
    assert latency["count"] > 40 and latency["p50"] == latency["max"] == 4 * delay_ms + linger_ms


def waits_ms(followers: int, seed: int, duration_s: float) -> dict:
    """Acknowledgement latency when the only delay is the followers' round trips, which are exponential with mean 1 ms."""
    config = {
        "topics": {"partitions": 1, "replication_factor": followers + 1},
        "brokers": {"count": followers + 1},
        "consumers": {"count": 0},
        "producers": {"between": {"law": "constant", "delay_ms": 50}, "linger_ms": 0},
        "network": {"delay": {"law": "constant", "delay_ms": 0}, "records": {"law": "exponential", "minimum_ms": 0, "mean_ms": 1}},
    }
    return played(config, duration_s, seed=seed)._simulation.summary()["latency_ms"]


@pytest.mark.proof
@pytest.mark.soak_except("2-1.5")
@pytest.mark.parametrize(("followers", "expected"), [(2, 1.5), (4, 25 / 12)])
def test_an_acknowledgement_waits_for_the_slowest_follower(followers, expected):
    means = [waits_ms(followers, seed, 20)["mean"] for seed in range(10)]
    half = 2.262 * stdev(means) / sqrt(10)
    assert half < 0.1 and abs(mean(means) - expected) <= max(1.5 * half, 0.005 * expected), (mean(means), half, expected)


@pytest.mark.soak
@pytest.mark.parametrize(("followers", "expected"), [(2, 5.296), (4, 5.988)])
def test_ack_p99_matches_slowest_follower(followers, expected):
    tails = [waits_ms(followers, seed, 300)["p99"] for seed in range(10)]
    half = 2.262 * stdev(tails) / sqrt(10)
    assert half < 0.2 and abs(mean(tails) - expected) <= max(1.5 * half, 0.005 * expected), (mean(tails), half, expected)


def test_silent_follower_leaves_isr_after_30_to_45_s():
    config = {"topics": {**SAFE, "partitions": 1}, "producers": {"between": {"law": "constant", "delay_ms": 250}}}
    for cut_s in (5, 12):
        cuts = [(cut_s, "cut", "broker-0->broker-2"), (cut_s, "cut", "broker-2->broker-0")]
        assert len(partition(played(config, cut_s + 29.5, cuts)).isr) == 3
        assert len(partition(played(config, cut_s + 46, cuts)).isr) == 2


def test_committed_metadata_reaches_every_node():
    ended = world(played({"topics": SAFE}, 5))
    assert {len(node.records) for node in ended.of("controller")} == {node.committed for node in ended.of("controller")} == {2}
    assert {node.image.end for node in ended.of("broker")} == {2}
