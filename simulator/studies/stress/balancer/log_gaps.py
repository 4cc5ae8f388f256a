"""Finds what a replayed log lacks for a verdict: the durations of its requests, or the whole load of exactly one pool."""

from collections.abc import Mapping
from typing import Literal, TypedDict

from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.recordings.logged_setup import groups_of, guess_service_ms
from simulator.scenarios.recordings.recording import Recording
from simulator.scenarios.recordings.wrong_load import WrongLoad, find_wrong_load
from simulator.studies.stress.balancer.options import get_balancer
from simulator.systems.load_balancer.config import Config

_PRODUCT_OF_FORMAT = {"combined": "nginx", "nginx": "nginx", "nginx_json": "nginx", "envoy_json": "envoy", "traefik_json": "traefik"}


class LogGap(TypedDict):
    """product: the key of the proxy that wrote the log. It is empty, or the key of a log format, if that is not known."""

    kind: Literal["no_durations", "zero_durations"] | WrongLoad
    product: str


def find_log_gap(document: ScenarioDocument, inputs: Mapping[str, Recording], product: str) -> LogGap | None:
    """None if the scenario replays no log, or states itself what the log lacks. product: the key of the user's proxy, or ""."""
    config = get_balancer(document)
    if config.arrivals.law != "recorded":
        return None
    log = inputs[config.arrivals.recording]
    log_format = log.reading.format if log.reading else ""
    product = product or _PRODUCT_OF_FORMAT.get(log_format, log_format)
    if log.demand_ns is None and _has_guessed_service(config, log):
        return LogGap(kind="zero_durations" if _has_durations(log) else "no_durations", product=product)
    if kind := find_wrong_load(log, config.arrivals.growth):
        return LogGap(kind=kind, product=product)
    return None


def _has_durations(log: Recording) -> bool:
    return log.duration_ns is not None and bool(log.duration_ns.max() >= 0)


def _has_guessed_service(config: Config, log: Recording) -> bool:
    """Whether the service time is still the import's guess, for the servers of the log or for those of the scenario."""
    if config.service.law != "exponential":
        return False
    active = [group for group in config.servers if not (group.backup or group.disabled)]
    capacities = (
        sum(group.count * group.workers * group.speed for group in groups_of(log)),
        sum(group.count * group.slots * group.speed for group in active),
    )
    return any(config.service.mean_ms == guess_service_ms(log, capacity) for capacity in capacities)
