"""The kernel's state for per-request server selection: the policy of NGINX or HAProxy, and the queues in the proxy."""

from collections.abc import Mapping

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import MS
from simulator.parts.balancing.proxy_hashes import RECORDED
from simulator.parts.balancing.strategies import named
from simulator.parts.jit.records import record
from simulator.parts.load import laws
from simulator.systems.load_balancer.config import Config

POLICY = record("queues queue_limit queue_timeout max_in_flight when_full first_backup passive skips_full has_backups disabled")
"""Constants of a run; times in ns, -1 for no limit. skips_full: full servers are no candidates. disabled: the number of such servers."""

LINE = record("head tail length freed")
"""A FIFO queue of attempts in a balancer, linked by `next`. freed: its server may have a free connection and has not looked for work."""

ACCEPT, SHARED, PER_SERVER = 0, 1, 2
"""A balancer's lines: requests that it has not accepted yet, requests for any server, then one line per server."""

WHEN_FULL = ("skip", "wait", "queue")
SKIP_FULL, WAIT_FOR_SERVER, WAIT_FOR_ANY = range(3)
TARGETS = ("any", "untried", "same", "redispatch")
ANY_SERVER, UNTRIED, SAME_SERVER, REDISPATCH = range(4)

NO_SOURCES = np.zeros((2, 0), np.int64)


def selects_per_request(config: Config) -> bool:
    """Whether the servers that may be chosen can differ between requests, or anything else of this package's policy applies."""
    policies = [route.retries for route in config.list_taken_routes()]
    servers = any(group.backup or group.disabled or group.max_connections is not None for group in config.servers)
    retried = any(retries.target != "any" or retries.wait_ms is not None or retries.within_ms is not None for retries in policies)
    return servers or retried or config.passive.on or config.queue.max_in_flight is not None or config.recorded_sources


def new_policy(config: Config) -> NDArray[np.void]:
    """POLICY[1] of a Config."""
    policy, queue = np.zeros(1, POLICY), config.queue
    policy["queues"], policy["queue_timeout"] = queue.on, to_ns(queue.timeout_ms)
    policy["queue_limit"] = -1 if queue.limit is None else queue.limit
    policy["max_in_flight"] = -1 if queue.max_in_flight is None else queue.max_in_flight
    policy["when_full"] = WHEN_FULL.index(named(config.strategy.name).when_full)
    policy["first_backup"], policy["passive"] = config.first_backup_only, config.passive.on
    has_limits = any(group.max_connections for group in config.servers)
    policy["skips_full"] = has_limits and (not queue.on or policy["when_full"][0] == SKIP_FULL)
    policy["has_backups"] = any(group.backup for group in config.servers)
    policy["disabled"] = sum(group.count for group in config.servers if group.disabled)
    return policy


def empty_lines(balancers: int, count: int) -> NDArray[np.void]:
    """LINE[balancers, count]."""
    lines = np.zeros((balancers, count), LINE)
    lines["head"] = -1
    return lines


def recorded_sources(config: Config, inputs: Mapping[str, object]) -> NDArray[np.int64]:
    """int64[2, m]: the source of each recorded request, numbered from 0, and the value that strategies hash.

    The two differ where the recording has the proxy's own hashes, which can reveal a client's address and so appear in no result.
    """
    if not config.recorded_sources or config.arrivals.law != "recorded":
        return NO_SOURCES
    recording = inputs.get(config.arrivals.recording)
    hashes, paths = getattr(recording, "hashed", None), getattr(recording, "asked", None)
    if hashes is None and paths is None:
        return NO_SOURCES
    keys = np.asarray(paths if hashes is None else hashes, np.int64)
    numbers = np.unique(keys, return_inverse=True)[1].astype(np.int64)
    return np.stack([numbers, numbers if hashes is None else RECORDED + keys])


def to_ns(ms: float | None) -> int:
    """A time limit as the kernel stores it: -1 if there is none."""
    return -1 if ms is None else int(laws.whole(ms * MS))
