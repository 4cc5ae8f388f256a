"""Remedies that bridge a restart of the only server: a request whose connection is refused waits in the proxy, and is sent again."""

from collections.abc import Iterator

from simulator.engine.remedy import name_time
from simulator.engine.words import N_
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.remedies.base import BalancerRemedy, Scale

WAITS_MS = {"bridge_restart": 5000, "bridge_long_restart": 10_000}
"""Requests pile up for this long in any outage, and then arrive at once. So the shorter wait comes first."""
RETRIES = 10
"""The most that can be simulated."""
TRAEFIK_RETRIES = 4
CONCURRENT_RETRIES = 1024
"""Envoy's default limit of open requests. By default it lets only three of them wait for a retry."""


def list_remedies(config: Config, scale: Scale) -> Iterator[BalancerRemedy]:
    """See the package. NGINX never waits between attempts, and does not try a server twice."""
    if sum(group.count for group in config.servers if not group.disabled) > 1 or config.fan_out > 1 or scale.product == "nginx":
        return
    if _repeats_work(config, scale):
        return
    for key, wait_ms in WAITS_MS.items():
        if _measure_wait_ms(config) >= wait_ms:
            continue
        retries, option = _describe_retries(config, scale.product, wait_ms)
        limits = {"breakers": {"max_retries": CONCURRENT_RETRIES}} if config.breakers.max_retries is not None else {}
        yield BalancerRemedy(
            key,
            N_("Let a request wait about {time} for the server to restart"),
            {"retries": retries, **limits},
            name_time(wait_ms),
            kind="retries",
            setting="retries",
            companions=("connect_timeout",),
            option=f"retries.{option}",
        )


def _repeats_work(config: Config, scale: Scale) -> bool:
    """Whether more retries would also send a failing or slow request to the server many times. Caddy's deadline prevents that."""
    retries = config.retries
    is_timeout_retried = "timeout" in retries.retry_on and scale.product != "caddy"
    return bool(retries.retries and (retries.statuses or is_timeout_retried))


def _measure_wait_ms(config: Config) -> float:
    """For how long the setup already retries a refused connection, at least."""
    retries = config.retries
    return retries.retries * (retries.wait_ms or 0) if "refused" in retries.retry_on else 0


def _describe_retries(config: Config, product: str, wait_ms: float) -> tuple[dict[str, object], str]:
    """The options as each proxy has them, and the one without which it does not wait."""
    now, step_ms = config.retries, wait_ms / RETRIES
    failures = [*dict.fromkeys([*(now.retry_on if now.retries else ()), "refused"])]
    retries: dict[str, object] = {"retries": RETRIES, "retry_on": failures}
    if product == "caddy":
        return {"retries": RETRIES, "within_ms": wait_ms, "wait_ms": step_ms}, "within_ms"
    if product == "haproxy":  # its wait follows the connect timeout, up to a second
        return retries | {"retries": min(RETRIES, round(wait_ms / (now.wait_ms or 1000)))}, "retries"
    if product == "traefik":  # it has no deadline, so each attempt can add a connect timeout; its waits grow to twice the first
        first_ms = wait_ms / (TRAEFIK_RETRIES + 1)
        waits = {"wait_ms": first_ms / 2, "backoff_ms": first_ms, "backoff_most_ms": 2 * first_ms}
        return retries | waits | {"retries": TRAEFIK_RETRIES}, "backoff_ms"
    return retries | {"backoff_ms": step_ms, "backoff_most_ms": 2 * step_ms}, "backoff_ms"
