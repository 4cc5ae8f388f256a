"""The requests of a load balancer by route and method: when each is late, how many were harmed, and whether that misses the SLO."""

from collections.abc import Mapping, Sequence
from typing import TypedDict

from simulator.engine.clock import MS
from simulator.judges.lateness import default_limit_ms, round_up_limit_ms
from simulator.judges.objective import Objective
from simulator.judges.parts_of_traffic import clearly_exceeds
from simulator.judges.tail import together
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.config.workload import group_classes
from simulator.systems.load_balancer.slowest import ClassTimes, list_class_times
from simulator.systems.load_balancer.totals import Totals

PERCENTILE, IDLE_MARGIN = 0.99, 1.5
"""Of the default SLO. With a log, its limit is at least this multiple of that percentile at an idle server."""


class PlannedRoute(TypedDict):
    """A route and method. route: as in a request class. classes: their indices. late_ms: its own late limit."""

    route: int
    method: str
    classes: list[int]
    late_ms: float


class RouteTotals(TypedDict):
    """For each seed: the requests with a known outcome, those that failed or were late, and those that failed."""

    counted: list[int]
    harmed: list[int]
    failed: list[int]
    p99_ms: float | None


def plan_routes(config: Config, inputs: Mapping[str, object], given_ms: float | None) -> list[PlannedRoute]:
    """The busiest first; empty if all requests have the same route and method. given_ms: the threshold of the user's SLO.

    The busiest sets the default limit. No other gets a shorter one, because it queues behind those requests however quick it is itself.
    A threshold that the user gave applies to each that can meet it at an idle server.
    """
    members = group_classes(config.classes)
    if len(members) < 2:
        return []
    by_class = list_class_times(config, inputs, PERCENTILE)
    times = {key: _merge([by_class[index] for index in classes]) for key, classes in members.items()}
    keys = sorted(members, key=lambda key: -times[key].requests)
    least_ms = given_ms or _choose_limit_ms(config, times[keys[0]])
    planned = []
    for route, method in keys:
        own = times[route, method]
        late_ms = given_ms if given_ms and own.slowest_ms <= given_ms else max(least_ms, _choose_limit_ms(config, own))
        planned.append(PlannedRoute(route=route, method=method, classes=members[route, method], late_ms=late_ms))
    return planned


def list_class_limits_ns(routes: Sequence[PlannedRoute]) -> tuple[int, ...]:
    """The late limit of each request class."""
    limits_ns = {index: round(route["late_ms"] * MS) for route in routes for index in route["classes"]}
    return tuple(limits_ns[index] for index in sorted(limits_ns))


def add_up_route(route: PlannedRoute, runs: Sequence[Totals]) -> RouteTotals:
    """An open request counts as soon as it is late."""
    late_ns = round(route["late_ms"] * MS)
    totals = RouteTotals(counted=[], harmed=[], failed=[], p99_ms=None)
    for run in runs:
        classes = [run.classes[index] for index in route["classes"]]
        failed = sum(part.failed for part in classes)
        counted = failed + sum(part.latencies.count + int((part.ages_ns > late_ns).sum()) for part in classes)
        totals["counted"].append(counted)
        totals["harmed"].append(counted - sum(part.latencies.within(late_ns) for part in classes))
        totals["failed"].append(failed)
    p99_ns = together(run.classes[index].latencies for run in runs if run.is_stable for index in route["classes"]).quantile(0.99)
    totals["p99_ms"] = None if p99_ns is None else p99_ns / MS
    return totals


def list_missed(routes: Sequence[RouteTotals], objective: Objective) -> list[int]:
    """The indices of those that clearly miss the SLO, the largest share of harmed requests first."""
    missed = [index for index, route in enumerate(routes) if _clearly_misses(route, objective)]
    return sorted(missed, key=lambda index: -sum(routes[index]["harmed"]) / sum(routes[index]["counted"]))


def _clearly_misses(route: RouteTotals, objective: Objective) -> bool:
    is_late = objective.below_ms is not None and clearly_exceeds(route["harmed"], route["counted"], objective.error_budget)
    return is_late or clearly_exceeds(route["failed"], route["counted"], objective.failure_share)


def _merge(classes: Sequence[ClassTimes]) -> ClassTimes:
    requests = sum(times.requests for times in classes)
    mean_ms = sum(times.requests * times.mean_ms for times in classes) / requests if requests else 0.0
    slowest_ms = max(times.slowest_ms for times in classes)
    return ClassTimes(requests, round(mean_ms, 6), round(slowest_ms, 6))  # a rounding error must not reach the next step of the limit


def _choose_limit_ms(config: Config, times: ClassTimes) -> float:
    """By the rule for a pool without routes."""
    idle_ms = round_up_limit_ms(IDLE_MARGIN * times.slowest_ms) if config.arrivals.law == "recorded" else 0
    return max(default_limit_ms(times.mean_ms), idle_ms)
