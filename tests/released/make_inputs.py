"""The scenarios, uploads and challenge of a small copy. All of it is invented, and as short as will still exercise a system."""

import json


def scenario(system: str, duration_s: float, **config) -> dict:
    return {
        "format": "distviz-scenario/1",
        "system": system,
        "title": f"A short run of {system}",
        "duration_s": duration_s,
        "seed": 7,
        "config": config,
    }


# Each lasts just over 50 windows of a round length, the minimum number that a run is split into.
TRAFFIC = scenario(
    "load_balancer",
    1.02,
    arrivals={"law": "poisson", "rate_per_s": 20},
    service={"law": "exponential", "mean_ms": 20},
    servers=[{"count": 2}],
)
PAXOS = scenario("paxos", 0.51, nemesis={"rate_per_s": 20, "mean_duration_ms": 50, "faults": ["crash", "cut", "partition"]})
SYSTEMS = {
    document["system"]: document
    for document in (
        TRAFFIC,
        PAXOS,
        scenario("architecture", 0.255),
        scenario("edge", 1.02),
        scenario("federated_learning", 0.51),
        scenario("map_reduce", 2.55),
        scenario("multi_paxos", 0.51),
        scenario("raft", 0.51),
        scenario("replicated_log", 0.255),
        scenario("replicated_store", 0.255),
        scenario("sharded_files", 0.51),
        scenario("two_phase_commit", 0.255),
    )
}

DIAGRAM = scenario(
    "architecture",
    1.02,
    parts=[
        {"kind": "clients", "name": "users", "arrivals": {"law": "poisson", "rate_per_s": 10}, "asks": [{"part": "web"}]},
        {"kind": "service", "name": "web", "instances": 3, "endpoints": [{"steps": [{"do": "work"}, {"do": "call", "part": "db"}]}]},
        {"kind": "store", "name": "db"},
    ],
    links=[{"source": "web", "target": "db", "timeout_ms": 250, "tries": 2}],
) | {"title": "A small diagram", "positions": {"users": [32, 96], "web": [256, 48], "db": [480, 160]}}

EXPERIMENTS = {
    "grid": {
        "document": TRAFFIC,
        "axes": [{"path": "strategy", "values": [{"name": "random"}, {"name": "least_connections"}]}],
        "seeds": 2,
    },
    "metrics": {"document": SYSTEMS["map_reduce"], "duration_s": 60, "axes": [{"path": "backups.on", "values": [False, True]}], "seeds": 2},
    "sizing": {
        "document": TRAFFIC,
        "kind": "sizing",
        "duration_s": 20,
        "seeds": 3,
        "sizing": {"low": 1, "high": 4, "percentile": 0.9, "below_ms": 400},
    },
}

ISOLATE = {"kind": "isolate", "target": "server-0", "params": {}}
ISOLATE_AT_NS = 500_000_000
CHALLENGE = {
    "format": "distviz-challenge/1",
    "title": {"en": "Two leaders", "zh-hans": "两个领导者"},
    "level": 1,
    "scenario": scenario("raft", 1.02) | {"seed": 2},
    "rules": {"actions": ["isolate", "heal"], "faults": 1},
    "goals": [{"kind": "gauge", "gauge": "leaders", "at_least": 2}],
    "solution": {"journal": [{"at_ns": ISOLATE_AT_NS, **ISOLATE}]},
}


def _span(trace: int, number: int, service: str, kind: str, start_us: int, duration_us: int) -> dict:
    parent = {"parentId": f"{trace * 10 + number - 1:016x}"} if number > 1 else {}
    return {
        "traceId": f"{trace:032x}",
        "id": f"{trace * 10 + number:016x}",
        **parent,
        "name": "get /stock" if parent else "get /cart",
        "kind": kind,
        "timestamp": 1_790_000_000_000_000 + trace * 500_000 + start_us,
        "duration": duration_us + 100 * trace,
        "localEndpoint": {"serviceName": service},
    }


FILES = {
    "log.csv": b"time,work\n" + b"".join(b"%.2f,%d\n" % (number / 20, 1 + number % 3) for number in range(20)),
    "compose.yaml": b'services:\n  web: {build: ., ports: ["80:80"], deploy: {replicas: 2}, depends_on: [db]}\n  db: {image: postgres}\n',
    "nginx.conf": b"http { upstream web { least_conn; server web-1 weight=2; server web-2; } "
    b"server { location / { proxy_pass http://web; } } }\n",
    "haproxy.cfg": b"defaults\n  mode http\n  timeout connect 2s\n  timeout server 10s\n  option redispatch\n"
    b"backend web\n  balance roundrobin\n  server a 192.0.2.1:8080 check\n  server b 192.0.2.2:8080 check\n",
    "traces.json": json.dumps(
        [
            span
            for trace in range(1, 21)
            for span in (
                _span(trace, 1, "web", "SERVER", 0, 7000),
                _span(trace, 2, "web", "CLIENT", 1000, 4000),
                _span(trace, 3, "stock", "SERVER", 1250, 3500),
            )
        ]
    ).encode(),
    "history.edn": b"".join(
        b"{:process %d :type :%s :f :%s :value %s}\n" % entry
        for entry in (
            (0, b"invoke", b"write", b"1"),
            (0, b"ok", b"write", b"1"),
            (0, b"invoke", b"write", b"2"),
            (0, b"ok", b"write", b"2"),
            (1, b"invoke", b"read", b"nil"),
            (1, b"ok", b"read", b"1"),
        )
    ),
}
