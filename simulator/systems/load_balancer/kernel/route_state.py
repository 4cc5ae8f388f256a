"""The kernel's record of each route's timeouts and retry policy."""

import numpy as np
from numpy.typing import NDArray

from simulator.parts.balancing.outcomes import CONNECT_TIMEOUT, CRASHED, ERROR, OUTCOMES, REFUSED, REJECTED, RESET
from simulator.parts.jit.records import record
from simulator.systems.load_balancer.config import Config, Retries
from simulator.systems.load_balancer.kernel.proxy_state import ANY_SERVER, TARGETS, to_ns
from simulator.systems.load_balancer.kernel.server_health import status_bits

ROUTE = record(
    "timeout try_timeout connect_timeout tries retry_on retry_statuses idempotent_only failures "
    "backoff backoff_most wait wait_always within target redispatch_every"
)
"""Constants of a run; times in ns, -1 for no limit. tries: attempts at most. retry_on: a bit for each outcome that is retried.
retry_statuses: a bit for each status, from FIRST_STATUS. failures: a bit for each outcome that counts towards max_fails."""

PASSIVE_FAILURES = 1 << CRASHED | 1 << REFUSED | 1 << RESET | 1 << ERROR | 1 << CONNECT_TIMEOUT


def new_routes(config: Config) -> NDArray[np.void]:
    """ROUTE[r] of a Config. The main route is first."""
    routes = np.zeros(1 + len(config.routes), ROUTE)
    for route, options in zip(routes, config.list_routes(), strict=True):
        retries = options.retries
        route["timeout"] = to_ns(options.timeout_ms)
        route["try_timeout"], route["connect_timeout"] = to_ns(retries.try_timeout_ms), to_ns(retries.connect_timeout_ms)
        route["tries"], route["idempotent_only"] = 1 + retries.retries, retries.idempotent_only
        route["retry_on"], route["retry_statuses"] = _encode_retried_outcomes(retries, config), status_bits([*retries.statuses])
        route["failures"] = PASSIVE_FAILURES | ("rejected" in retries.retry_on) << REJECTED
        route["backoff"], route["backoff_most"] = to_ns(retries.backoff_ms), to_ns(retries.backoff_most_ms)
        route["wait"], route["wait_always"] = to_ns(retries.wait_ms or 0.0), retries.wait_always
        route["within"], route["redispatch_every"] = to_ns(retries.within_ms), retries.redispatch_every
        route["target"] = TARGETS.index(retries.target) if config.retries.retrier == "balancer" else ANY_SERVER
    return routes


def _encode_retried_outcomes(retries: Retries, config: Config) -> int:
    outcomes = {OUTCOMES.index(outcome) for outcome in retries.retry_on}
    if "crashed" in retries.retry_on:
        outcomes.add(RESET)
    # To NGINX a connect timeout is a timeout. To the other proxies it is a failure to connect.
    is_nginx = retries.target == "untried" and config.passive.on
    if "timeout" in retries.retry_on or ("refused" in retries.retry_on and not is_nginx):
        outcomes.add(CONNECT_TIMEOUT)
    return sum(1 << outcome for outcome in sorted(outcomes))
