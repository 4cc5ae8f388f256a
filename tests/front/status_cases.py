"""Small scenarios, with and without failures, each with the expected status line at one point in time."""

from tests.front.status_line import S


def scenario(system, duration_s, config, *actions):
    """A document; an action is (time in s, kind, target) and optionally its params."""
    return {
        "format": "distviz-scenario/1",
        "title": "A case",
        "system": system,
        "duration_s": duration_s,
        "warm_up_s": 0,
        "seed": 1,
        "config": config,
        "actions": [
            {"at_ns": int(at_s * S), "kind": kind, "target": target, "params": params[0] if params else {}}
            for at_s, kind, target, *params in actions
        ],
    }


def diagram(duration_s, rate, parts, *actions):
    """Clients called users in front of a chain of components, without delays or timeouts."""
    chain = [{"kind": "clients", "name": "users", "arrivals": {"law": "poisson", "rate_per_s": rate}}, *parts]
    links = [
        {"source": chain[place]["name"], "target": part["name"], "delay": {"law": "none"}, "timeout_ms": None}
        for place, part in enumerate(parts)
    ]
    return scenario("architecture", duration_s, {"parts": chain, "links": links}, *actions)


def service(name, *steps, errors=0.0, **options):
    """A service with one endpoint."""
    return {"kind": "service", "name": name, "endpoints": [{"name": "get", "steps": list(steps), "errors": errors}], **options}


def work(mean_ms, law="exponential"):
    """A step that uses a core."""
    return {"do": "work", "time": {"law": law, "mean_ms": mean_ms}}


def log(duration_s, consumers, *actions, topics=None, **more):
    """A replicated log scenario in which a record is produced every 200 ms."""
    return scenario(
        "replicated_log",
        duration_s,
        {
            "topics": {"partitions": 2} | (topics or {}),
            "producers": {"between": {"law": "constant", "delay_ms": 200}, "partitioner": "round_robin"},
            "consumers": {"count": 1, "protocol": "classic"} | consumers,
            **more,
        },
        *actions,
    )


def crash(at_s, *nodes):
    """Actions that crash `nodes` at the same time."""
    return [(at_s, "crash", node) for node in nodes]


CALL_DB = {"do": "call", "part": "db"}
DB, JOBS = {"kind": "store", "name": "db"}, {"kind": "queue", "name": "jobs", "target": "worker", "tries": 3}
FUNCTION = {
    "kind": "function",
    "name": "resize",
    "steps": [work(200, "deterministic")],
    "limit": 5,
    "start": {"law": "deterministic", "mean_ms": 1},
}
SLOW = {"work": {"law": "constant", "delay_ms": 400}, "records_a_poll": 5}
BALANCER = {"servers": [{"count": 2}], "arrivals": {"law": "poisson", "rate_per_s": 40}}
FLEET = {"devices": {"count": 2}, "sites": {"count": 2}, "readings": {"every_s": 1}}
WAIT = {"do": "pause", "time": {"law": "deterministic", "mean_ms": 2000}}
TIMING_OUT = diagram(10, 100, [service("app", {"do": "call", "part": "ext"}, threads=10), service("ext", WAIT)])
TIMING_OUT["config"]["links"][1]["timeout_ms"] = 200
N = r"[\d,.]+"

CASES = {
    "hung database": (
        diagram(20, 50, [service("app", CALL_DB), DB], (5, "pause", "db-0")),
        15,
        "failed",
        rf"Outage: no request has succeeded for {N} s\. db-0 is paused; {N} requests are queued at db\.",
    ),
    "dead letters": (
        diagram(10, 50, [JOBS, service("worker", work(4), errors=1)]),
        8,
        "failed",
        rf"Dead letters: {N} messages from jobs have been dead-lettered\. Calls fail at worker\.",
    ),
    "database behind threads": (
        diagram(20, 100, [service("app", work(1), CALL_DB, threads=10, cores=4), DB | {"cores": 1, "read": work(15)["time"]}]),
        18,
        "failed",
        rf"Overload: {N} requests are queued at app\. The bottleneck is db: demand {N} req/s, capacity {N} req/s\.",
    ),
    "slow worker": (
        diagram(20, 50, [JOBS, service("worker", work(40))]),
        18,
        "failed",
        rf"Overload: {N} messages are queued in jobs\. The bottleneck is worker: demand {N} req/s, capacity {N} req/s\.",
    ),
    "slow dependency": (
        TIMING_OUT,
        8,
        "failed",
        rf"Outage: no request has succeeded yet\. ext is too slow, so calls time out; {N} requests are queued at app\.",
    ),
    "worker down": (
        diagram(20, 50, [JOBS, service("worker", work(4))], (2, "crash", "worker-0")),
        15,
        "failed",
        r".*\. worker-0 is down\.",
    ),
    "function at its limit": (
        diagram(10, 100, [FUNCTION]),
        8,
        "failed",
        rf"Partial outage: {N} % of requests failed in the last 1 s\. resize is at its concurrency limit and is throttling calls\.",
    ),
    "errors": (
        diagram(10, 100, [service("app", work(1), errors=0.2)]),
        8,
        "unknown",
        rf"Degraded: {N} % of requests failed in the last 1 s\. Calls fail at app\.",
    ),
    "lost requests": (
        diagram(20, 50, [service("app", work(1))], (1, "lose", "users-0->app-0", {"share": 0.3})),
        18,
        "failed",
        rf"Growing backlog: {N} requests to app are hanging\. 1 link is slow or lossy\.",
    ),
    "slow link": (
        diagram(20, 50, [service("app", work(1))], (2, "delay_link", "users-0->app-0", {"ms": 3000})),
        18,
        "unknown",
        rf"Degraded: {N} requests are waiting for a response\. 1 link is slow or lossy\.",
    ),
    "rare errors": (diagram(10, 500, [service("app", work(0.1), errors=0.0003)]), 9, "ok", "Healthy: .*"),
    "idle": (diagram(10, 0.01, [service("app", work(1))]), 9, "ok", r"Healthy: no invariant violated\."),
    "dead servers": (
        scenario("load_balancer", 10, BALANCER, *crash(3, "server-0", "server-1")),
        8,
        "failed",
        rf"Outage: no server is running; no request has succeeded for {N} s; server-0 and server-1 are down.*",
    ),
    "crash empties the long queue": (
        scenario(
            "load_balancer",
            6,
            BALANCER | {"servers": [{"count": 1}, {"count": 1, "speed": 0.01}], "timeout_ms": None},
            *crash(5, "server-1"),
        ),
        5,
        "unknown",
        rf"Degraded: server-1 is down but still in rotation; {N} requests/s \(1 s average\), 0 queued\.",
    ),
    "dead balancer": (
        scenario("load_balancer", 10, BALANCER, *crash(3, "balancer-0")),
        8,
        "failed",
        "Outage: no load balancer is running.*",
    ),
    "first election": (scenario("raft", 2, {}), 0.02, "ok", "Starting: the first leader has not been elected yet.*"),
    "no quorum": (
        scenario("raft", 4, {"servers": 3}, *crash(1, "server-0", "server-1")),
        3.5,
        "failed",
        r"Outage: no quorum \(1 of 3 reachable, 2 needed\); .*server-0 and server-1 are down\.",
    ),
    "two leaders": (
        scenario("raft", 3, {"servers": 3, "check_quorum": False}, (0.02, "stand", "server-0"), (1, "isolate", "server-0")),
        2.5,
        "unknown",
        r"Two leaders: (server-\d) \(term \d\) and server-0 \(term 1\) each claim to be leader, "
        r"but only \1 can reach a quorum; .*partition\.",
    ),
    "livelock": ("paxos-duel", 5, "failed", "Livelock: proposer-0 and proposer-1 keep preempting each other.*"),
    "no Multi-Paxos leader": ("multi-paxos-gap", 3.2, "failed", r"Outage: there is no leader; server-2 is down\."),
    "blocked": (
        "commit-crash-all-voted-yes",
        4,
        "failed",
        r"Blocked: 3 participants are in doubt and hold their locks; coordinator-0 is down\.",
    ),
    "in doubt": (
        "commit-crash-all-voted-yes",
        2.75,
        "unknown",
        r"Degraded: 3 participants are in doubt and hold their locks; coordinator-0 is down\.",
    ),
    "last consumer": (
        log(30, {}, *crash(8, "consumer-0")),
        25,
        "failed",
        rf"Outage: group-0 has no running consumer; consumer lag is {N} and growing; consumer-0 is down\.",
    ),
    "one consumer": (
        log(30, {"count": 2}, *crash(8, "consumer-1")),
        25,
        "unknown",
        rf"Degraded: consumer lag is {N} and growing; consumer-1 is down\.",
    ),
    "slow consumer": (log(40, SLOW), 38, "unknown", rf"Degraded: consumer lag is {N}( and growing)?\."),
    "retention": (
        log(40, SLOW, topics={"partitions": 1, "retention_s": 5, "segment_s": 2}, brokers={"cleanup_s": 2}),
        38,
        "failed",
        rf"Data loss: retention deleted {N} records before they were consumed.*",
    ),
    "offline partition": (
        log(25, {}, *crash(5, "broker-0"), topics={"partitions": 1, "replication_factor": 1, "min_insync_replicas": 1}),
        22,
        "failed",
        r".*utage: .*broker-0 is down\.",
    ),
    "store without replicas": (
        scenario("replicated_store", 8, {"replicas": 3}, *crash(1, "replica-0", "replica-1", "replica-2")),
        7,
        "failed",
        rf"Outage: no operation has succeeded for {N} s; replica-0, replica-1 and replica-2 are down\.",
    ),
    "straggler": ("mapreduce-slow-disk", 33, "unknown", r"Straggler: reduce task r3 on worker-3 .*; worker-3 has a slow disk.*"),
    "failed job": (
        "mapreduce-crashing-record",
        30,
        "failed",
        r"Job failed: the master has aborted the job; \d task attempts have failed\.",
    ),
    "missing blocks": ("copysets", 390, "failed", rf"Missing blocks: {N} blocks? (is|are) reported to have no live replica.*"),
    "not learning": (
        "federated-price-of-distrust",
        9,
        "failed",
        r"Not learning: accuracy is \d+ % after round \d, close to random guessing.*",
    ),
    "no rounds": (
        scenario("federated_learning", 20, {"clients": 2}, *crash(0.1, "client-0", "client-1")),
        19,
        "failed",
        r"No progress: the server cannot reach any client; client-0 and client-1 are down\.",
    ),
    "all DataNodes down": (
        scenario(
            "sharded_files", 20, {"racks": 1, "nodes_per_rack": 3, "clients": 1}, *crash(5, "data_node-0", "data_node-1", "data_node-2")
        ),
        15,
        "failed",
        "Outage: no storage node is running; .*",
    ),
    "missing block not yet reported": (
        scenario(
            "sharded_files", 20, {"racks": 1, "nodes_per_rack": 4, "clients": 1}, *crash(10, "data_node-0", "data_node-1", "data_node-2")
        ),
        11,
        "failed",
        rf"Unavailable blocks: {N} blocks? (has|have) no live replica; .*",
    ),
    "DataNode back but not registered": (
        scenario(
            "sharded_files",
            120,
            {"clients": 1, "design": {"name": "hdfs", "recheck_s": 0}},
            *crash(1, "data_node-0"),
            (100, "restart", "data_node-0"),
        ),
        100.0001,
        "unknown",
        r"Degraded: .*data_node-0 is running but declared dead\.",
    ),
    "site cut off": (
        scenario("edge", 20, FLEET, (5, "cut_uplink", "site-1")),
        15,
        "unknown",
        r"Degraded: data from 1 of 2 devices is stale, up to \d+ s old; the uplink of site-1 is down.*",
    ),
    "all sites cut off": (
        scenario("edge", 20, FLEET, (5, "isolate", "region-0")),
        15,
        "failed",
        "Outage: no readings are reaching the region.*",
    ),
    "absent subscriber": (
        scenario("edge", 40, FLEET | {"cloud": {"readings": True}, "mqtt": {"queue": 10}}, (5, "isolate", "cloud-0")),
        38,
        "failed",
        rf"Data loss: the region's queue of messages for the cloud has overflowed; {N} readings have been dropped; "
        r"the uplink of cloud-0 is down.*",
    ),
    "retry storm": (
        "architecture-retry-storm",
        35,
        "failed",
        rf"Outage: no request has succeeded for {N} s\. The bottleneck is checkout: demand {N} req/s, capacity {N} req/s; "
        rf"{N} requests are queued at checkout\.",
    ),
    "SYN flood": (
        "architecture-half-open",
        40,
        "failed",
        rf"Outage: no customer request has succeeded for {N} s\. A SYN flood fills the backlog of front_door \(25\d of 256\)\.",
    ),
    "rush on functions": (
        "architecture-cold-starts",
        26,
        "unknown",
        rf"Degraded: {N} % of requests failed in the last 2 s\. thumbnails .*throttl.*",
    ),
}
"""By name: (a built-in scenario or a document, time in s, tone, pattern of the whole line)."""
