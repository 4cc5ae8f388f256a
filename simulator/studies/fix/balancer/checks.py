"""The conditions in which a fix must not be worse than the user's setup, although the search does not try to pass them.

Each is the scenario without a fault, changed by actions and options. Those of `ORDINARY` happen on working sites, whatever a log shows.
"""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from pydantic import JsonValue

from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.engine.round_numbers import round_count, round_up
from simulator.engine.words import N_
from simulator.scenarios.document import MAX_ACTIONS
from simulator.studies.stress.balancer.faults import SPIKE, Window, list_actions
from simulator.studies.stress.suite import PlannedTest, SuiteTest
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.config.workload import ATTACKS_AT_MOST
from simulator.systems.load_balancer.remedies.base import Scale
from simulator.systems.load_balancer.remedies.ejection import count_broken_burst
from simulator.systems.load_balancer.remedies.retries import SLOWER

STREAMS, BURST, BROKEN_URL, BROKEN_BURST = "streams", "burst", "broken_url", "broken_burst"
DEAD_HOST, BRIEF_ERRORS, SEVERAL_DOWN, BACKUP_ONLY = "dead_host", "brief_errors", "several_down", "backup_only"
LARGER_SPIKE, ALL_SLOW, ALL_ERRORS, LONGER_SERVICE = "larger_spike", "all_slow", "all_errors", "longer_service"
ORDINARY = (
    SuiteTest(STREAMS, N_("Open streams"), N_("WebSockets, event streams and slow uploads hold a connection, but no worker.")),
    SuiteTest(BURST, N_("Short burst"), N_("Queues absorb a burst, unless a limit or a health check turns it into errors.")),
    SuiteTest(BROKEN_URL, N_("Broken URL"), N_("One URL returns 500 on every server. Only the other requests are counted.")),
    SuiteTest(BROKEN_BURST, N_("Broken URL burst"), N_("Many requests to that URL arrive at once, as from a crawler.")),
    SuiteTest(DEAD_HOST, N_("Dead host"), N_("A host stays unreachable at half the load, and the balancer may keep trying it.")),
    SuiteTest(BRIEF_ERRORS, N_("Errors with POSTs"), N_("A server returns errors briefly, while some requests cannot be retried.")),
    SuiteTest(SEVERAL_DOWN, N_("Several down"), N_("Several servers crash at half the load, so one retry may not be enough.")),
    SuiteTest(BACKUP_ONLY, N_("Backup only"), N_("All other servers crash at a light load, so every request has to reach a backup.")),
)
HARSH = (
    SuiteTest(LARGER_SPIKE, N_("Larger spike"), N_("A spike beyond the capacity shows whether timeouts and retries make it last.")),
    SuiteTest(ALL_SLOW, N_("All slow"), N_("A shared dependency slows down, so no other server is better.")),
    SuiteTest(ALL_ERRORS, N_("All errors"), N_("A shared dependency fails some requests, so ejection can remove every server.")),
    SuiteTest(LONGER_SERVICE, N_("Longer service"), N_("The service times are only estimates, and grow with new releases.")),
)
CHECKS = {test.key: test for test in (*ORDINARY, *HARSH)}
OF_HTTP = (BROKEN_URL, BROKEN_BURST, BRIEF_ERRORS, ALL_ERRORS)

SPIKE_GROWTH, OVERLOAD, MAX_SPIKE = 4 / 3, 1.3, 10
"""The larger spike exceeds the tested one by the first factor, and the capacity by the second, unless that takes more than the third."""
SLOW_FACTOR, ERROR_SHARE = 2, 0.2
STREAMS_PER_WORKER, MIN_STREAMS, MAX_STREAMS, OPENING_S = 10, 40, 5000, 2
BURST_FACTOR, BURST_S = 3, 2
BROKEN_SHARE, MIN_BROKEN_PER_S, BROKEN_BURST_S, BROKEN_WORK = 0.05, 2, 0.25, 0.2
"""The broken URL gets this share of the usual rate, and needs this part of a usual request's work."""
DEAD_S, DEAD_FAULTS = 300, 10
"""A host is dead for five minutes, unless the load is so high that faults had to be shortened to less than a tenth of that."""
BRIEF = (STREAMS, BURST, BROKEN_BURST, BRIEF_ERRORS)
BRIEF_S, BRIEF_LIMITS = 15, 5
"""A long run would dilute a brief event, so it gets a fault window of only so many seconds, or late limits."""
POST_SHARE, LIGHT_LOAD = 0.2, 0.5


class Frame(NamedTuple):
    """The run that a check changes. fault_s: half of its duration. load: a factor for the load."""

    fault_s: float
    load: float = 1.0


class Condition(NamedTuple):
    """options: those that differ from the scenario's; each replaces a whole top-level option."""

    actions: Sequence[Action] = ()
    options: Mapping[str, JsonValue] = {}


def plan_checks(config: Config, scale: Scale, load: float, spike_factor: float, fault_s: float) -> list[PlannedTest]:
    """Those that apply. load: the usual one. fault_s: that of the stress test."""
    active = config.active_counts()
    servers, workers = sum(active.values()), sum(config.servers[index].slots * count for index, count in active.items())
    backup_workers = sum(group.slots * group.count for group in config.servers if group.backup and not group.disabled)
    backup_load = LIGHT_LOAD * min(1, backup_workers / max(1, workers))
    has_rate, has_room = config.arrivals.law != "closed", len(config.attacks) < ATTACKS_AT_MOST
    spike = round_up(max(SPIKE_GROWTH * spike_factor, min(MAX_SPIKE, OVERLOAD / load if load else MAX_SPIKE)))
    planned: list[tuple[str, bool, dict[str, float]]] = [
        (STREAMS, has_room, {"count": _count_streams(config, workers)}),
        (BURST, has_rate, {"factor": BURST_FACTOR, "seconds": BURST_S}),
        (BROKEN_URL, has_room, {"rate": round_count(max(MIN_BROKEN_PER_S, BROKEN_SHARE * scale.usual_rate_per_s))}),
        (BROKEN_BURST, has_room, {"count": count_broken_burst(scale)}),
        (DEAD_HOST, servers > 1 and scale.can_lose_host, {"seconds": min(DEAD_S, DEAD_FAULTS * fault_s)}),
        (BRIEF_ERRORS, servers > 1, {"share": max(POST_SHARE, config.non_idempotent_share)}),
        (SEVERAL_DOWN, servers > 2, {"servers": max(2, servers // 3)}),
        (BACKUP_ONLY, backup_workers > 0 and servers <= MAX_ACTIONS // 2, {"servers": servers, "load": backup_load}),
        (LARGER_SPIKE, has_rate, {"factor": spike}),
        (ALL_SLOW, True, {"factor": SLOW_FACTOR}),
        (ALL_ERRORS, True, {"share": ERROR_SHARE}),
        (LONGER_SERVICE, True, {"factor": SLOWER}),
    ]
    return [PlannedTest(key=key, params=params, title="", actions=[]) for key, applies, params in planned if applies]


def is_check(test: PlannedTest) -> bool:
    """A user's custom test may have the same key."""
    return test["key"] in CHECKS and not test["actions"]


def choose_frame(test: PlannedTest, fault_s: float, late_ms: float, is_confirming: bool) -> Frame:
    """fault_s: that of the other tests in this phase."""
    key = test["key"]
    if key in BRIEF:
        return Frame(min(fault_s, max(BRIEF_S, BRIEF_LIMITS * late_ms / 1000)))
    if key == DEAD_HOST:
        whole_s = test["params"]["seconds"] / 2
        return Frame(whole_s if is_confirming else min(whole_s, fault_s / LIGHT_LOAD), LIGHT_LOAD)
    if key == BACKUP_ONLY:
        return Frame(fault_s, test["params"]["load"])
    return Frame(fault_s, LIGHT_LOAD if key == SEVERAL_DOWN else 1.0)


def build_condition(test: PlannedTest, config: Config, victims: Sequence[int], window: Window) -> Condition:
    """victims: servers, the one whose loss hurts most first."""
    key, params = test["key"], test["params"]
    if key in (STREAMS, BROKEN_URL, BROKEN_BURST):
        attacks = [attack.model_dump(mode="json") for attack in config.attacks]
        return Condition(options={"attacks": [*attacks, _describe_extra_traffic(key, params, window)]})
    if key == BURST:
        return _build_burst(params, config, window)
    if key == DEAD_HOST:
        return Condition([Action(0, "unreachable", f"server-{victims[0]}", {})])
    if key == BRIEF_ERRORS:
        errors = list_actions("errors", {"servers": 1, "share": 1}, config, victims, window)
        return Condition(errors, _raise_non_idempotent_shares(config, params["share"]))
    if key == SEVERAL_DOWN:
        return Condition(list_actions("crash", params, config, victims, window))
    if key == BACKUP_ONLY:
        return Condition(list_actions("crash", {"servers": params["servers"]}, config, _list_active(config), window))
    return Condition(_list_harsh_actions(key, params, config, window))


def _raise_non_idempotent_shares(config: Config, share: float) -> dict[str, JsonValue]:
    """A class with a share of its own would not follow that of all requests."""
    classes: list[JsonValue] = []
    for request_class in config.classes:
        own = request_class.non_idempotent_share
        classes.append(request_class.model_dump(mode="json") | ({} if own is None else {"non_idempotent_share": max(own, POST_SHARE)}))
    return {"non_idempotent_share": share, "classes": classes}


def _list_active(config: Config) -> list[int]:
    active = config.active_counts()
    groups = [index for index, group in enumerate(config.servers) for _server in range(group.count)]
    return [server for server, group in enumerate(groups) if group in active]


def _count_streams(config: Config, workers: int) -> int:
    """Enough to fill any limit that is derived from the workers. Beyond the proxy's own limit, both setups would fail alike."""
    most = min(MAX_STREAMS, (config.breakers.max_requests or 2 * MAX_STREAMS) * config.balancers.count // 2)
    return max(1, min(most, round_count(max(MIN_STREAMS, STREAMS_PER_WORKER * workers))))


def _describe_extra_traffic(key: str, params: Mapping[str, float], window: Window) -> dict[str, JsonValue]:
    start_s, fault_s = window.from_ns / S, (window.until_ns - window.from_ns) / S
    many_clients: dict[str, JsonValue] = {"name": key, "start_s": start_s, "sources": 1000}
    if key == STREAMS:
        opening_s = min(OPENING_S, fault_s / 3)
        return many_clients | {"length_s": opening_s, "rate_per_s": params["count"] / opening_s, "stream_s": fault_s}
    broken = many_clients | {"fails": True, "demand": BROKEN_WORK}
    if key == BROKEN_URL:
        return broken | {"length_s": 1.5 * fault_s, "rate_per_s": params["rate"]}
    return broken | {"length_s": BROKEN_BURST_S, "rate_per_s": params["count"] / BROKEN_BURST_S}


def _build_burst(params: Mapping[str, float], config: Config, window: Window) -> Condition:
    """No file shows whether a health endpoint needs a worker, so here it does."""
    until_ns = min(window.until_ns, window.from_ns + round(params["seconds"] * S))
    actions = [Action(window.from_ns, "rate", "", {"factor": params["factor"]}), Action(until_ns, "rate", "", {"factor": 1})]
    return Condition(actions, {"health": config.health.model_dump(mode="json") | {"queued": True}})


def _list_harsh_actions(key: str, params: Mapping[str, float], config: Config, window: Window) -> list[Action]:
    """A scenario's limit of actions bounds the number of servers that a check hits."""
    if key == LARGER_SPIKE:
        return list_actions(SPIKE, params, config, (), window)
    servers = range(min(sum(group.count for group in config.servers), MAX_ACTIONS // 2))
    if key == LONGER_SERVICE:
        return [Action(0, "slow", f"server-{server}", dict(params)) for server in servers]
    return list_actions("slow" if key == ALL_SLOW else "errors", {**params, "servers": len(servers)}, config, servers, window)
