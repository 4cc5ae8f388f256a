"""Draws of the load balancer's kernel, read from the requests of a run. Times are in ms."""

import numpy as np

from simulator.engine.clock import MS, S
from simulator.engine.simulation import Plan
from simulator.systems.load_balancer import build
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.layout import ROW

IDLE = {"arrivals": {"law": "poisson", "rate_per_s": 100}, "servers": [{"count": 4, "slots": 100}], "strategy": {"name": "random"}}
"""No request is ever queued."""


def started(options, seconds, seed=1):
    duration_ns = round(seconds * S)
    return build(Config.model_validate(IDLE | options), seed, Plan(duration_ns, duration_ns, duration_ns), {}, {}, True)


def attempts(options, count, seed=1):
    """Column name -> values, by request and attempt, of a run in which about `count` requests arrive at 100 a second."""
    run, blocks = started(options, count / 100, seed), []
    run.trace.watch("requests", lambda rows: blocks.append(rows.copy()))
    run.advance(run.cut.duration_ns)
    run.drain_rows()
    rows = np.concatenate(blocks)
    rows = rows[rows[:, 1] < 0.99 * run.cut.duration_ns]  # among the last requests, only the fast ones have finished
    return dict(zip(ROW, rows[np.lexsort((rows[:, 10], rows[:, 0]))].T, strict=True))


def between(rows, earlier, later):
    return (rows[later] - rows[earlier]) / MS


def gaps(options, count):
    return np.diff(attempts(options, count)["sent"]) / MS


def demands(service, count):
    return between(attempts({"service": service}, count), "start", "depart")


def delays(delay, count):
    return between(attempts({"server_delay": delay}, count), "at_balancer", "at_server")


def think_times(arrivals, count):
    rows = attempts({"arrivals": arrivals | {"clients": 1}, "service": {"law": "deterministic", "mean_ms": 0.001}}, count)
    return (rows["sent"][1:] - rows["done"][:-1]) / MS


def back_offs(count):
    """[requests, 3]: the backoff delays before the three retries of requests whose attempts all time out after 1 ms."""
    rows = attempts(
        {"service": {"law": "deterministic", "mean_ms": 2}, "retries": {"retries": 3, "try_timeout_ms": 1, "backoff_most_ms": 100}}, count
    )
    sent = rows["sent"][np.bincount(rows["k"])[rows["k"]] == 4]
    return np.diff(sent.reshape(-1, 4)) / MS - 1


def periods(group, field, usual, count):
    """(lengths of the periods in which `field` of a server is not `usual`, lengths of those between); a pair takes about 200 ms."""
    run = started({"arrivals": {"law": "poisson", "rate_per_s": 0.001}, "servers": [group]}, count / 5)
    run.advance(run.cut.duration_ns)
    changes = run.tables()["changes"]
    assert all((row[field] == usual) == bool(number % 2) for number, row in enumerate(changes))
    lengths = np.diff([row["at_ns"] for row in changes]) / MS
    return lengths[::2], lengths[1::2]
