"""The advertised maximum of every option that sets a system's size, with the simulated duration to measure it for."""

from typing import NamedTuple

from simulator.scenarios.document import FORMAT
from tests.extremes import diagrams
from tests.extremes.options import Json


class Maximum(NamedTuple):
    system: str
    label: str
    config: Json
    duration_s: float = 60

    def document(self) -> Json:
        return {"format": FORMAT, "system": self.system, "config": self.config, "duration_s": self.duration_s}


_CACHED = [
    diagrams.clients(100, people=1_000_000, things=100_000),
    diagrams.service("shop", diagrams.call("cache"), instances=997),
    {"kind": "cache", "name": "cache", "target": "store"},
    {"kind": "store", "name": "store"},
]

MAXIMA = (
    Maximum("edge", "20,000 devices, 200 nodes, 50 sites", {"devices": {"count": 20_000, "nodes": 200}, "sites": {"count": 50}}),
    Maximum("replicated_log", "150 producers", {"producers": {"count": 150}}),
    Maximum("replicated_log", "1,000 partitions", {"topics": {"partitions": 1000}}),
    Maximum("replicated_log", "100 topics", {"topics": {"count": 100}}),
    Maximum("replicated_log", "200 brokers, 9 controllers", {"brokers": {"count": 200}, "controllers": {"count": 9}}),
    Maximum("replicated_log", "1,000 consumers, 100 groups", {"consumers": {"count": 1000, "groups": 100}}),
    Maximum("sharded_files", "500,000 files", {"files": 500_000}),
    Maximum("sharded_files", "1,000 racks", {"racks": 1000}),
    Maximum("sharded_files", "1,000 nodes in a rack", {"nodes_per_rack": 1000}),
    Maximum("sharded_files", "500 clients", {"clients": 500}),
    Maximum("sharded_files", "10,000 shards", {"design": {"name": "hashed", "shards": 10_000}}),
    Maximum(
        "load_balancer",
        "1,000 servers, 64 balancers, 1,000,000 sources",
        {"servers": [{"count": 1000}], "balancers": {"count": 64}, "sources": {"population": 1_000_000}},
    ),
    Maximum("load_balancer", "100,000 closed-loop clients", {"arrivals": {"law": "closed", "clients": 100_000}}),
    Maximum(
        "load_balancer",
        "fan-out of 2,000 on 1,000 servers",
        {"fan_out": 2000, "servers": [{"count": 1000}], "arrivals": {"law": "poisson", "rate_per_s": 20}},
    ),
    Maximum("load_balancer", "ring of 8,388,608 points", {"strategy": {"name": "ring_hash", "minimum_ring": 8_388_608}}),
    Maximum("load_balancer", "Maglev table of 5,000,011", {"strategy": {"name": "maglev", "table_size": 5_000_011}}),
    Maximum("architecture", "100 components", diagrams.chain(99, lambda following: [diagrams.call(following)])),
    Maximum("architecture", "1,000 instances, 1,000,000 users, 100,000 keys", {"parts": _CACHED}),
    Maximum("map_reduce", "10,000 workers", {"workers": 10_000}),
    Maximum("map_reduce", "100,000 splits", {"splits": 100_000}, 600),
    Maximum("map_reduce", "10,000 reducers", {"reducers": 10_000}),
    Maximum("map_reduce", "100,000 records in a split", {"input": {"name": "drawn", "records": 100_000}}),
    Maximum("two_phase_commit", "200 clients", {"clients": {"law": "closed", "clients": 200}}, 20),
    Maximum("two_phase_commit", "50 participants, 100,000 keys", {"participants": 50, "keys": 100_000}, 10),
    Maximum("federated_learning", "200 clients", {"clients": 200}),
    Maximum("federated_learning", "100 clients with secure aggregation", {"clients": 100, "secure": {"enabled": True}}),
    Maximum("raft", "25 servers, 50 clients", {"servers": 25, "clients": 50}, 10),
    Maximum("multi_paxos", "9 servers, 20 clients", {"servers": 9, "clients": 20}, 10),
    Maximum("paxos", "15 acceptors, 15 learners, 5 proposers", {"acceptors": 15, "learners": 15, "proposers": 5}),
    Maximum("replicated_store", "15 replicas, 50 clients, 1,000 keys", {"replicas": 15, "clients": 50, "keys": 1000}, 10),
    Maximum("federated_learning", "500 rounds", {"rounds": 500}, 3600),
)
