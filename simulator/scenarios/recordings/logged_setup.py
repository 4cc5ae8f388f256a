"""The load balancer options that replay a recording on the setup that wrote its log."""

from math import ceil

from pydantic import JsonValue

from simulator.engine.clock import MAX_NS, S
from simulator.scenarios.recordings.columns import Column
from simulator.scenarios.recordings.fitted import Fitted, Group
from simulator.scenarios.recordings.methods import round_share
from simulator.scenarios.recordings.recording import Recording
from simulator.systems.load_balancer.config import SERVERS_AT_MOST, SLOTS_AT_MOST

LOAD = 0.7
"""The mean load that the number of servers is chosen for."""

GRACEFUL_STOP_S = 3600
"""How long the requests that are in flight at the end of the recording get to finish."""

DEFAULT_STRATEGY = "power_of_two"
_LAW_SERVERS = 10
_MAX_GUESS_MS = 10_000
"""A sparse log would otherwise get service times of hours."""
_WEIGHTED: dict[str, dict[str, JsonValue]] = {
    "round_robin": {"name": "smooth_weighted_round_robin"},
    "least_connections": {"name": "weighted_least_connections"},
    "random": {"name": "power_of_two", "choices": 1},
}


def replay_duration_s(recording: Recording) -> int:
    """The length of the recording, rounded up to whole seconds."""
    return min(recording.span_ns // S + 1, MAX_NS // S)


def replay_options(recording: Recording, groups: tuple[Group, ...]) -> dict[str, JsonValue]:
    """The options for the recorded requests on `groups`, with today's strategy, connection limit and overhead."""
    fitted = recording.fitted or Fitted()
    limit = {"max_connections": fitted.max_connections} if fitted.max_connections else {}
    options: dict[str, JsonValue] = {
        "strategy": _strategy(fitted.strategy or DEFAULT_STRATEGY, len({group.weight for group in groups}) > 1),
        "arrivals": {"law": "recorded", "recording": recording.key, "speed_up": 1},
        "service": {"law": "recorded"},
        "servers": [{**_server_options(group, len(groups) > 1), **limit} for group in groups],
        "graceful_stop_s": GRACEFUL_STOP_S,
    }
    if fitted.strategy and recording.hashed is not None:
        options["recorded_sources"] = True
    if recording.non_idempotent_share:
        options["non_idempotent_share"] = round_share(recording.non_idempotent_share)
    if fitted.max_connections:
        options["queue"] = {"on": True}
    if fitted.overhead_ms:
        options["client_delay"] = {"law": "constant", "delay_ms": min(fitted.overhead_ms / 2, 3_600_000)}
    return options


def groups_of(recording: Recording, servers: int | None = None) -> tuple[Group, ...]:
    """Today's servers, or another number of the most common kind."""
    fitted = recording.fitted or Fitted()
    if fitted.servers and servers in (None, fitted.servers, fitted.total_workers):
        groups = fitted.groups
    else:
        usual = fitted.usual
        count = servers or servers_for(recording.arrival_ns, recording.demand_ns, usual.workers * usual.speed)
        groups = (usual.model_copy(update={"count": count}),)
    most = SLOTS_AT_MOST // sum(group.count for group in groups)
    return tuple(group.model_copy(update={"workers": min(group.workers, most)}) for group in groups)


def guess_service_ms(recording: Recording, capacity: float) -> float:
    """For a log without durations: the mean service time at which `capacity` workers have a load of LOAD."""
    rate_per_s = recording.rows / max(recording.span_ns / S, 1e-3)
    mean_ms = LOAD * capacity / rate_per_s * 1000
    return min(max(float(f"{mean_ms:.3g}"), 0.0001), _MAX_GUESS_MS)


def busy_workers(start_ns: Column, work_ns: Column) -> float:
    """The mean number of requests in service."""
    return float(work_ns.sum(dtype=float)) / S / max(int(start_ns[-1]) / S, 1e-3)


def servers_for(start_ns: Column, work_ns: Column | None, capacity: float) -> int:
    """How many servers have a mean load of LOAD, if each does the work of `capacity` workers."""
    if work_ns is None:
        return _LAW_SERVERS
    return min(max(ceil(busy_workers(start_ns, work_ns) / capacity / LOAD), 1), SERVERS_AT_MOST)


def _server_options(group: Group, differ: bool) -> dict[str, float]:
    """Servers that differ get their weight, because the default would tell the balancer their speed."""
    options = {"count": group.count, "slots": group.workers, "speed": group.speed}
    if differ:
        return options | {"weight": group.weight}
    return {name: value for name, value in options.items() if value != 1 or name == "count"}


def is_guessed_strategy(recording: Recording, name: str) -> bool:
    """Whether this is the strategy that the log's setup has although nobody gave one."""
    fitted = recording.fitted or Fitted()
    is_weighted = len({group.weight for group in fitted.groups}) > 1
    return fitted.strategy_from == "guessed" and _strategy(fitted.strategy or DEFAULT_STRATEGY, is_weighted)["name"] == name


def _strategy(name: str, weighted: bool) -> dict[str, JsonValue]:
    """The options for a strategy, in its weighted form if the weights differ."""
    return dict(_WEIGHTED[name]) if weighted and name in _WEIGHTED else {"name": name}
