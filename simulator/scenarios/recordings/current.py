"""What the user or a proxy configuration says about the setup that wrote a log."""

from dataclasses import dataclass

MAX_WORKERS = 1000


@dataclass(frozen=True)
class CurrentSetup:
    """Everything is optional, and the log takes precedence where it contradicts a value.

    servers: the number of servers.
    workers: how many requests one server processes concurrently.
    strategy: the name of a load balancing strategy.
    weights: the weight of each server, in the order of `addresses`.
    addresses: the configured servers as a log names them. They are never stored.
    hash: the value for Mapping.hash, applied if the log has the column that it needs.
    """

    servers: int | None = None
    workers: int | None = None
    strategy: str | None = None
    weights: tuple[float, ...] = ()
    addresses: tuple[str, ...] = ()
    hash: str | None = None
