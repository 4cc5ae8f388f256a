"""How the guided nemesis treats the clients of a replicated service."""

import pytest

from simulator.engine.fault_search.moments import Observer
from simulator.engine.fault_search.swarm import draw_mix
from simulator.scenarios import play
from simulator.scenarios.document import parse
from simulator.scenarios.library import builtin
from simulator.studies.hunt.search import hunted


def faults(clients, kind, seeds=4):
    """The actions of type `kind` after the first operation, in the first seeds whose mix treats clients in this way."""
    nemesis = {"rate_per_s": 30, "mean_duration_ms": 20, "faults": [kind]}
    document = hunted(
        parse(
            {"format": "distviz-scenario/1", "system": "raft", "duration_s": 1, "config": {"servers": 3, "clients": 2, "nemesis": nemesis}}
        )
    )
    # With a hub_chance of 0 no single fault is left to the uniform nemesis, which knows nothing of clients.
    chosen = [seed for seed in range(200) if (mix := draw_mix(seed, [kind])).clients == clients and not mix.uniform and not mix.hub_chance]
    for seed in chosen[:seeds]:
        playing = play.prepare(document, seed)
        rows = [row for segment in playing.segments() for row in segment.tables["actions"]]
        yield from (row for row in rows if row["kind"] == kind and row["at_ns"] > playing.told[0]["invoked_ns"])


def partitions_around_a_server(clients):
    groups = [row["params"]["groups"] for row in faults(clients, "partition")]
    return ["client" in text for text in groups if text.startswith("server")]


@pytest.mark.proof
def test_connected_clients_are_on_neither_side_of_a_partition():
    assert set(partitions_around_a_server("connected")) == {False}
    assert set(partitions_around_a_server("exposed")) == {True}


@pytest.mark.proof
@pytest.mark.parametrize("kind", ["pause", "lose"])
def test_spared_clients_are_hit_far_less_often(kind):
    hit = {clients: ["client" in row["target"] for row in faults(clients, kind)] for clients in ("spared", "connected")}
    assert len(hit["spared"]) > 40 and sum(hit["spared"]) < sum(hit["connected"]) / 3


@pytest.mark.parametrize(("key", "left_out"), [("raft-first-election", {"client"}), ("federated-old-answer", set())])
def test_a_coordinator_that_invokes_operations_is_not_a_client(key, left_out):
    playing = play.prepare(builtin()[key], keep=False)
    playing.rush(lambda: bool(playing.told))
    cluster = playing._simulation.cluster
    servers = Observer(cluster, lambda *_moment: None).servers(list(cluster.nodes))
    assert playing.told and {node.role for node in cluster.ordered if node.id not in servers} == left_out
