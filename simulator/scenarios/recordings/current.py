"""What the user or a proxy configuration says about the setup that wrote a log."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field

from simulator.scenarios.recordings.placement import Routing

MAX_WORKERS = 1000

_IP_AND_PORT = re.compile(r"(\d+\.\d+\.\d+\.\d+|\[[0-9a-f:]+\]):\d+")


@dataclass(frozen=True)
class CurrentSetup:
    """Everything is optional, and the log takes precedence where it contradicts a value.

    servers: the number of servers.
    workers: how many requests one server processes concurrently.
    strategy: the name of a load balancing strategy.
    weights: the weight of each server, in the order of `addresses`.
    addresses: the configured servers as a log names them. They are never stored.
    hash: the value for Mapping.hash, applied if the log has the column that it needs.
    log_formats: the configuration's format strings, one of which may describe the log.
    routing: that of the whole configuration, which finds this pool's requests in the log. pool: its name there, which is never stored.
    """

    servers: int | None = None
    workers: int | None = None
    strategy: str | None = None
    weights: tuple[float, ...] = ()
    addresses: tuple[str, ...] = ()
    hash: str | None = None
    log_formats: tuple[str, ...] = ()
    routing: Routing | None = field(default=None, repr=False, compare=False)
    pool: str = ""

    def foreign(self, logged: Sequence[str]) -> int:
        """How many of the logged servers are not configured. 0 if that is unknown, as for host names that a log shows resolved."""
        configured = set(self.addresses)
        comparable = configured <= set(logged) or all(map(_IP_AND_PORT.fullmatch, [*configured, *logged]))
        return len(set(logged) - configured) if configured and comparable else 0
