"""Helpers for consumer group runs: a small log with timeouts short enough for tests."""

import json

from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.engine.simulation import plan
from tests.systems.systems import SYSTEMS

CLASSIC, COOPERATIVE, NEW = (
    {"protocol": "classic", "assignor": "sticky"},
    {"protocol": "classic", "assignor": "cooperative_sticky"},
    {"protocol": "consumer"},
)
PROTOCOLS = {"classic": CLASSIC, "cooperative": COOPERATIVE, "new": NEW}


def constant(ms):
    return {"law": "constant", "delay_ms": ms}


def config(consumers, partitions=6, rate=60, **more):
    """`rate`: records per second across all partitions. The session timeout is 6 s."""
    return {
        "topics": {"partitions": partitions, "replication_factor": 3, "min_insync_replicas": 2},
        "producers": {"between": constant(1000 / rate), "partitioner": "round_robin", "linger_ms": 100},
        "consumers": {"count": 3, "reset": "earliest", "commit_s": 0, "session_s": 6, "heartbeat_s": 0.5, "work": constant(1), **consumers},
        "coordinators": {"first_wait_s": 0.5, "session_s": 6, "heartbeat_s": 0.5},
        **more,
    }


def built(options, seed=1, seconds=60):
    facts = SYSTEMS["replicated_log"]
    return facts.build(facts.config.model_validate_json(json.dumps(options)), seed, plan(seconds * S), {}, {}, False)


def go(run, until, *deeds):
    """Advances the run to `until`, applying the (at, kind, target, params) actions, which must be in time order. Times are in s."""
    for at, kind, target, *params in deeds:
        run.advance(round(at * S))
        run.apply(Action(round(at * S), kind, target, params[0] if params else {}))
    run.advance(round(until * S))
    return run


def measured(run):
    """The summary's metrics, by key."""
    return {row["key"]: row["value"] for row in run.summary()["metrics"]}


def consumers(run):
    return run.cluster.of("consumer")


def group(run):
    """The group's state at its coordinator."""
    (found,) = [broker.groups["group-0"] for broker in run.cluster.of("broker") if broker.state == "up" and "group-0" in broker.groups]
    return found


def place(run, partition):
    """The group's committed offset for a partition, at its coordinator."""
    (found,) = [
        hosted.offsets["group-0"]
        for broker in run.cluster.of("broker")
        if broker.state == "up"
        for hosted in broker.coordinators.values()
        if "group-0" in getattr(hosted, "offsets", {})
    ]
    return found[partition].offset
