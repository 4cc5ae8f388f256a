"""Draws the options of each seed (swarm testing): a race needs a burst of requests, a failover needs time, and no one test has both."""

from collections import Counter
from collections.abc import Collection
from dataclasses import dataclass, replace
from math import ceil
from typing import Literal, NamedTuple, TypeAlias

from simulator.engine.clock import MAX_NS, S
from simulator.inputs.recorded_run import RecordedRun
from simulator.maelstrom.config import MAX_CLIENTS, Config, Targets
from simulator.programs.replay import replay
from simulator.programs.search.draws import Draws
from simulator.programs.search.traffic import has_leader

Style: TypeAlias = Literal["burst", "mixed", "timeouts", "outage", "failover"]

PLAIN_EVERY, PLAIN_EVERY_WITH_TARGETS = 10, 2
MAX_LATENCY_MS, MAX_CONSENSUS_LATENCY_MS = 100, 25
"""Gossip Glomers runs at up to 100 ms. Raft's customary election timeout of 150 ms needs far less."""
MAX_INPUTS, MAX_GROWTH = 100_000, 10
"""A varied test is stopped at this many messages and timers, plus a multiple of the plain test's: a retry storm could take minutes."""
MAX_STARTUP_S = 5
KEYED_WORKLOADS = ("lin-kv", "kafka", "txn-list-append", "txn-rw-register")
"""Only these may need a leader."""
UPDATES = ("write", "send", "txn")


class Size(NamedTuple):
    """The ranges of a style."""

    seconds: tuple[float, float]
    operations: tuple[float, float]


SIZES: dict[Style, Size] = {
    "burst": Size((0.3, 3), (60, 500)),
    "mixed": Size((2, 12), (20, 400)),
    "timeouts": Size((10, 30), (150, 600)),
    "outage": Size((20, 60), (20, 120)),
    "failover": Size((15, 30), (120, 350)),
}
"""Faults are short in the first two styles, last seconds with "timeouts", and most of the test with "outage"."""


class Variant(NamedTuple):
    """The test of one seed. Its nemesis options are those that the guided nemesis may use."""

    config: Config
    style: Style


@dataclass(frozen=True)
class Space:
    """`varied` has the flags that the user has not set, such as "time_limit". `startup_s`: a first election takes about so long."""

    varied: Collection[str]
    has_leader: bool = False
    max_inputs: int = MAX_INPUTS
    startup_s: float = 0.0

    def fitted(self, plain: RecordedRun) -> "Space":
        """With what a run of the plain test shows of the program."""
        header = plain.recording.header
        limited = replace(self, max_inputs=MAX_INPUTS + MAX_GROWTH * header.entries)
        if header.config.workload not in KEYED_WORKLOADS:
            return limited
        history = replay(plain, with_trace=False).history
        updates_ns = (row["completed_ns"] for row in history if row["f"] in UPDATES and row["outcome"] == "ok")
        first_ns = next((at_ns for at_ns in updates_ns if at_ns is not None), MAX_NS)
        startup_s = float(min(MAX_STARTUP_S, ceil(first_ns / S)))
        return replace(limited, has_leader=has_leader(header.config.nodes, plain.recording.entries()), startup_s=startup_s)

    def extends_recovery(self, config: Config, seed: int) -> bool:
        """A recovery time that the user has set is a target, and so binds only the plain test."""
        return "recovery_time" in self.varied or self.variant(config, seed) is not None

    def plain(self, config: Config) -> Config:
        """The test as Maelstrom would run it, to which alone targets and availability apply."""
        return with_faults(config, ("partition",)) if "nemesis" in self.varied else config

    def variant(self, config: Config, seed: int) -> Variant | None:
        """None if the seed runs the plain test."""
        if seed % (PLAIN_EVERY_WITH_TARGETS if has_targets(config) else PLAIN_EVERY) == 1:
            return None
        draw = Draws(seed, "hunt/options")
        weights: dict[Style, int] = {"burst": 3, "mixed": 3}
        if config.nemesis.faults:
            weights |= {"timeouts": 3, "outage": 1 if config.workload in KEYED_WORKLOADS else 2, "failover": 7 * self.has_leader}
        style = draw.one_of([*Counter(weights).elements()])
        changes = self._load(config, SIZES[style], draw) | self._clients(config, style, draw)
        changes["warm_up_s"] = self.startup_s if style != "mixed" or draw.happens(0.8) else 0.0
        changes |= {"network": config.network.model_copy(update=self._network(config, draw)), "availability": None, "targets": Targets()}
        return Variant(config.model_copy(update=changes), style)

    def _load(self, config: Config, size: Size, draw: Draws) -> dict[str, object]:
        seconds, operations = draw.between(*size.seconds), draw.between(*size.operations)
        if "rate" not in self.varied:
            enough_s = round(min(config.time_limit_s, max(seconds, operations / (config.rate_per_s or 1))), 1)
            return {"time_limit_s": enough_s} if "time_limit" in self.varied else {}
        seconds = seconds if "time_limit" in self.varied else config.time_limit_s
        return {"time_limit_s": seconds, "rate_per_s": float(f"{min(1000, max(1, operations / seconds)):.2g}")}

    def _clients(self, config: Config, style: Style, draw: Draws) -> dict[str, object]:
        changes: dict[str, object] = {}
        if "concurrency" in self.varied:
            changes["concurrency"] = min(MAX_CLIENTS, len(config.nodes) * draw.one_of((4, 8) if style == "failover" else (2, 4, 6)))
        if config.workload in ("lin-kv", "kafka"):
            changes["adaptive"] = draw.happens(0.9)
        if "key_count" in self.varied and config.workload in KEYED_WORKLOADS:
            changes["key_count"] = draw.one_of((2, 3, 6) if style == "failover" else (1, 2, 3, 6))
        if "max_writes_per_key" in self.varied and config.workload.startswith("txn"):  # nobody reads a late write to a retired key
            changes["max_writes_per_key"] = draw.one_of((16, 100))
        if config.workload == "lin-kv":  # a reply that comes after a failover is seen only by a client that still waits
            changes["client_timeout_s"] = draw.one_of((None, max(5.0, config.timeout_ns / 1e9)))
        elif "kill" in config.nemesis.faults:  # a restarted node gets no request while its clients wait for the old process
            changes["client_timeout_s"] = draw.one_of((None, 0.5, 1.0))
        return changes

    def _network(self, config: Config, draw: Draws) -> dict[str, object]:
        changes: dict[str, object] = {}
        if "latency" in self.varied:
            most_ms = MAX_CONSENSUS_LATENCY_MS if config.workload == "lin-kv" else MAX_LATENCY_MS
            changes["latency_ms"] = draw.between(2, most_ms) if draw.happens(0.9) else 0.0
        if "latency_dist" in self.varied:
            changes["distribution"] = draw.one_of(("constant", "uniform", "uniform", "exponential", "exponential", "exponential"))
        return changes


def has_targets(config: Config) -> bool:
    """Whether the user requires an availability, a latency or a number of messages."""
    return config.availability is not None or config.targets != Targets()


def with_faults(config: Config, faults: tuple[str, ...]) -> Config:
    """`config` with other kinds of random faults."""
    return config.model_copy(update={"nemesis": config.nemesis.model_copy(update={"faults": faults})})
