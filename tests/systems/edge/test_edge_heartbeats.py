"""Computing the pings of a batch gives the same history as sending them all."""

from collections import defaultdict
from heapq import heappush
from random import Random
from unittest.mock import patch

import pytest

from simulator.engine.clock import MS
from simulator.engine.cluster import Cluster
from simulator.engine.nemesis import PALETTE
from simulator.engine.rows import WAITING
from simulator.scenarios.play import prepare
from simulator.systems.edge.mqtt import elision, pings
from tests.proof import fixed_soak_seeds, proof_seeds
from tests.systems.edge.running import document, laid

pytestmark = pytest.mark.slow

FAULTS = [fault for fault in PALETTE if fault != "crash_at"]
BATCHES = {
    "devices": {"count": 4, "nodes": 2},
    "sites": {"count": 1},
    "readings": {"every_s": 1000},
    "mqtt": {"keep_alive_s": 2},
    "reconnect": {"give_up_s": 1, "longest_pause_s": 2},
}
TOLERANCE_NS = MS // 10
"""A computed ping occupies no link, so a packet right behind it arrives 1.6 µs earlier."""


def resume_in_order_of_arrival(cluster, node, resume=Cluster.resume):
    """Events queued at a paused node are all due when it resumes, and the engine breaks that tie by when each timer was set.

    A computed timer is set later than the real one, so both runs break the tie by arrival order, a nanosecond apart.
    """
    waiting, node.inbox = node.inbox, []
    resume(cluster, node)
    for place, (event, what, m, handler) in enumerate(waiting):
        if cluster.fate(event) == WAITING:
            heappush(cluster.heap, (cluster.now_ns + place, event, what, m, handler))


def history(scenario, skipping):
    """(each client's packets on each link except pings, as (kind, fate when sent, time); the number of pings sent)."""
    packets, on_its_way = defaultdict(list), Cluster.on_its_way

    def noting(cluster, link, m, cause, *fate):
        packets[link.sender.id, link.node.id, getattr(m, "client", ""), type(m).__name__.startswith("Ping")].append(
            (type(m).__name__, fate, cluster.now_ns)
        )
        return on_its_way(cluster, link, m, cause, *fate)

    try_suspend = elision.try_suspend if skipping else lambda node, session: False
    with patch.multiple(Cluster, on_its_way=noting, resume=resume_in_order_of_arrival), patch.object(elision, "try_suspend", try_suspend):
        prepare(scenario, keep=False).rush()
    return {key: rows for key, rows in packets.items() if not key[3]}, sum(len(rows) for key, rows in packets.items() if key[3])


def differences(scenario):
    """(the links and clients whose histories differ, how many pings were saved)."""
    (computed, few), (sent, many) = history(scenario, True), history(scenario, False)

    def same(ours, theirs):
        return len(ours) == len(theirs) and all(
            a[:2] == b[:2] and abs(a[2] - b[2]) <= TOLERANCE_NS for a, b in zip(ours, theirs, strict=True)
        )

    return [key for key in computed | sent if not same(computed.get(key, []), sent.get(key, []))], many - few


def hunted(seed):
    """A slow link makes it likely that a fault hits a ping in flight."""
    pick = Random(seed).choice
    return document(
        laid(
            BATCHES,
            {
                "sites": {"count": pick([1, 2])},
                "readings": {"every_s": pick([1.7, 7.3, 1000]), "qos": pick([0, 1, 2])},
                "devices": {"move_every_s": pick([None, 15])},
                "network": {"local": {"delay_ms": pick([5, 93])}},
                "nemesis": {"rate_per_s": 0.4, "mean_duration_ms": 2500, "faults": FAULTS, "spare": "nobody"},
            },
        ),
        40,
        (),
        seed,
    )


@pytest.mark.parametrize("some", [*proof_seeds(15), *fixed_soak_seeds(300)])
def test_skipped_pings_give_the_same_history_under_a_nemesis(some):
    found = {seed: differences(hunted(seed)) for seed in some}
    assert [seed for seed, (different, _saved) in found.items() if different] == []
    assert sum(saved for _different, saved in found.values()) > 20 * len(some)


@pytest.mark.parametrize(
    ("config", "actions"),
    [
        ({}, [(10.3, "skew", "device-0", {"ms": -5000})]),
        ({}, [(10.3, "skew", "site-0", {"ms": -5000}), (10.5, "crash", "device-0")]),
        ({"network": {"local": {"delay_ms": 93}}}, [(10 + nth * 2.37, "reset", "site-0") for nth in range(8)]),
        (
            {"mqtt": {"keep_alive_s": 5}},
            [
                (10, "crash", "site-0"),
                (10, "slow", "site-0", {"handling_ms": 9000}),
                (10, "restart", "site-0"),
                (10.1, "slow", "site-0", {"handling_ms": 0}),
            ],
        ),
        ({"network": {"local": {"delay_ms": 2100}}, "reconnect": {"give_up_s": 5}}, []),
        ({"tasks": {"every_s": 30, "place": "edge", "data_kb": 15_000}}, []),
    ],
    ids=["client's clock", "broker's clock", "resets", "slow restart", "round trip above the keep-alive", "congested link"],
)
def test_skipped_pings_give_the_same_history_when_real_pings_are_late(config, actions):
    scenario = document(laid(BATCHES, config), 40, actions)
    assert differences(scenario)[0] == []
    assert any(kind == "Reset" for rows in history(scenario, False)[0].values() for kind, _fate, _at_ns in rows)


@pytest.mark.parametrize(
    ("owner", "name", "bug"),
    [
        (elision, "_restore_packet", lambda *_: None),
        (elision, "_delay_ns", lambda link: 0),
        (pings, "GRACE", 2),
        (pings, "PERIODIC_AFTER", 1),
    ],
)
def test_the_comparison_catches_a_planted_bug(monkeypatch, owner, name, bug):
    monkeypatch.setattr(owner, name, bug)
    assert any(differences(hunted(seed))[0] for seed in range(1, 40))
