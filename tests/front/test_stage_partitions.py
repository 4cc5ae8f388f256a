"""The stage of a replicated log: partitions with their replicas, records, high watermarks and consumers."""

import pytest

from tests.front.blank_page import open_blank
from tests.front.module_calls import ASK

pytestmark = pytest.mark.slow

ENTRY = "systems/replicated_log/replicated_log.js"
BATCH = {"epoch": 0, "records": 2, "kind": ""}
STATE = {"replicas": [0, 1, 2], "isr": [0, 1], "elr": [2], "leader": 0, "leader_epoch": 3}


@pytest.fixture
def ask(page, site):
    """Calls a function of a module in the browser."""
    open_blank(page, site)
    return lambda *given: page.evaluate(ASK, list(given))


def nodes(position=1, **state):
    """A controller, a leader with four records, of which three are readable, and a consumer."""
    log = {"t0-0": [{**BATCH, "base": 0}, {**BATCH, "base": 2}]}
    return [
        {
            "id": "controller-0",
            "role": "controller",
            "state": "up",
            "fields": {"epoch": 1, "standing": "leader", "partitions": {"t0-0": STATE | state, "__transaction_state-1": STATE}},
        },
        {"id": "broker-0", "role": "broker", "state": "up", "fields": {"logs": log, "high_watermarks": {"t0-0": 3}}},
        {"id": "consumer-4", "role": "consumer", "state": "up", "fields": {"positions": {"t0-0": position}}},
    ]


def test_partition_state_comes_from_leader_and_consumers(ask):
    (partition,) = ask("systems/replicated_log/partitions.js", "partitionsOf", nodes())
    assert (partition["leader"], partition["mark"], partition["end"], partition["lag"]) == (0, 3, 4, 2)
    assert [(group["readers"][0]["id"], group["position"]) for group in partition["groups"]] == [("consumer-4", 1)]


@pytest.mark.parametrize(("committed", "lag", "backlog"), [({}, 2, 2), ({"t0-0": 0}, 3, 2), ({"t0-0": 2}, 1, 1), ({"t0-0": 4}, 0, 0)])
def test_lag_starts_at_the_committed_offset_or_else_the_position(ask, committed, lag, backlog):
    there = nodes()
    there[2]["fields"]["committed"] = committed
    (partition,) = ask("systems/replicated_log/partitions.js", "partitionsOf", there)
    assert (partition["lag"], partition["backlog"], partition["groups"][0]["unprocessed"]) == (lag, backlog, 2)


@pytest.mark.parametrize(("members", "owner"), [({"consumer-4.1": ["t0-0"]}, "consumer-4"), ({}, None)])
def test_crashed_consumer_owns_its_partition_until_the_coordinator_removes_it(ask, members, owner):
    there = nodes()
    there[1]["fields"] |= {"offsets": {}, "groups": {"group-0": {"members": members}}}
    there[2] |= {"state": "down", "fields": {"group": "group-0", "member": "consumer-4.1", "owned": ["t0-0"]}}
    (partition,) = ask("systems/replicated_log/partitions.js", "partitionsOf", there, {"consumers": {"protocol": "classic", "groups": 1}})
    assert (partition["groups"][0]["owner"] or {}).get("id") == owner


def test_leaderless_partition_shows_longest_remaining_log(ask):
    (partition,) = ask("systems/replicated_log/partitions.js", "partitionsOf", nodes(leader=None, isr=[]))
    assert partition["leader"] is None and partition["end"] == 4
    assert "no leader" in ask("systems/replicated_log/picture/partition_line.js", "partitionText", partition)


def test_fully_expired_log_keeps_its_end_offset(ask):
    there = nodes(position=3, replicas=[3, 0, 1], adding=[3], removing=[0, 1])
    there[1]["fields"]["logs"]["t0-0"] = []
    (partition,) = ask("systems/replicated_log/partitions.js", "partitionsOf", there)
    assert (partition["end"], partition["lag"]) == (3, 0)


@pytest.mark.proof
def test_the_headline_shows_the_gauges_and_leaves_out_unknown_ones(ask):
    rows = ask(ENTRY, "headline", {"nodes": nodes(), "gauges": {"offline": None, "under_replicated": 1, "committed_lag": 5, "lag": 2}})
    assert {row["key"]: row["value"] for row in rows} == {"under_replicated": "1", "committed_lag": "5"}
