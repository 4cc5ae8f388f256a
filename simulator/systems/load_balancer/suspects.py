"""The mechanisms of a load balancer that may cause a run's problem."""

from collections.abc import Iterator

from simulator.engine.clock import MS, text_s
from simulator.engine.suspect import Suspect
from simulator.engine.words import N_
from simulator.parts.balancing.strategies import named
from simulator.systems.load_balancer.config import Config

AFFINITY_FAMILY = "Client affinity"
LEAST_CONNECTIONS = "least_connections"
LONGER, MORE_OFTEN = 10, 4
"""The factors by which a timeout and the rate of health checks are raised."""
MAX_TIMEOUT_MS, MAX_DETECTION_MS = 86_400_000, 3_600_000
EJECTION_SHARE = 0.5
"""The default of 10 % lets a small cluster eject nothing."""


def list_suspects(config: Config) -> Iterator[Suspect]:
    """The usual causes come first, because the number of runs is limited."""
    if config.retries.retries:
        yield Suspect("no_retries", N_("Without retries"), {"retries": {"retries": 0}})
    yield from _list_strategies(config)
    if config.scaling.maximum:
        yield Suspect("no_autoscaler", N_("Without the autoscaler"), {"scaling": {"maximum": None}})
    yield from _list_timeouts(config)
    yield from _list_health_checks(config)
    yield from _list_ejection(config)
    if config.hedging.after_ms is not None:
        yield Suspect("no_hedging", N_("Without hedged requests"), {"hedging": {"after_ms": None}})
    if not config.retries.retries and config.fan_out == 1:
        yield Suspect("retries", N_("With one retry"), {"retries": {"retries": 1}})


def _list_strategies(config: Config) -> Iterator[Suspect]:
    change = {"strategy": {"name": LEAST_CONNECTIONS}}
    if named(config.strategy.name).family == AFFINITY_FAMILY:
        yield Suspect("no_affinity", N_("With least connections instead of affinity"), change)
    elif config.strategy.name != LEAST_CONNECTIONS:
        yield Suspect("strategy", N_("With least connections"), change)


def _list_timeouts(config: Config) -> Iterator[Suspect]:
    if config.retries.try_timeout_ms:
        longer_ms = min(LONGER * config.retries.try_timeout_ms, MAX_TIMEOUT_MS)
        change = {"retries": {"try_timeout_ms": longer_ms}}
        yield Suspect("attempt_timeout", N_("With a per-attempt timeout of {time}"), change, _name_time(longer_ms))
    if config.timeout_ms:
        longer_ms = min(LONGER * config.timeout_ms, MAX_TIMEOUT_MS)
        yield Suspect("client_timeout", N_("With a client timeout of {time}"), {"timeout_ms": longer_ms}, _name_time(longer_ms))


def _list_health_checks(config: Config) -> Iterator[Suspect]:
    if config.passive.on:
        yield Suspect("no_passive_checks", N_("Without passive health checks"), {"passive": {"on": False}})
    if not config.health.on:
        yield Suspect("health_checks", N_("With health checks"), {"health": {"on": True}})
        return
    interval_ms = max(config.health.interval_ms / MORE_OFTEN, 1)
    change = {"health": {"interval_ms": interval_ms, "timeout_ms": min(config.health.timeout_ms, interval_ms)}}
    yield Suspect("health_interval", N_("With a health check every {time}"), change, _name_time(interval_ms))
    # The fixed detection time would otherwise stand in for the checks, and may be quicker than they are.
    yield Suspect("no_health_checks", N_("Without health checks"), {"health": {"on": False}, "detection_ms": MAX_DETECTION_MS})


def _list_ejection(config: Config) -> Iterator[Suspect]:
    if config.outliers.on:
        yield Suspect("no_ejection", N_("Without outlier ejection"), {"outliers": {"on": False}})
    if not config.outliers.on or config.outliers.max_ejection_share < EJECTION_SHARE:
        change = {"outliers": {"on": True, "max_ejection_share": EJECTION_SHARE}}
        yield Suspect("ejection", N_("With outlier ejection of up to half of the servers"), change)


def _name_time(ms: float) -> dict[str, str]:
    return {"time": text_s(round(ms * MS))}
