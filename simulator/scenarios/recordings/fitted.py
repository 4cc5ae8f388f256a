"""The result of fitting a log: the setup that wrote it, and how uncertain the service times are. It is stored with the recording."""

from typing import Literal

from pydantic import BaseModel, ConfigDict

Origin = Literal["given", "log", "guessed"]
"""Where a value comes from: the user or a configuration, evidence in the log, or the best of several fits."""

WORKERS_IN_SERVICE_TIMES = ("fitted", "reconstructed")
"""These sources of service times subtract the queueing at an assumed number of workers, so that number cannot change alone."""


class _Stored(BaseModel):
    model_config = ConfigDict(frozen=True)


class Group(_Stored):
    """Consecutive identical servers."""

    count: int
    workers: int = 1
    speed: float = 1.0
    weight: float = 1.0


class Explanation(_Stored):
    """Another setup that fits the log about as well. `work` and `workers` are factors on the fitted values.

    differs: what it assumes differently. "queueing" means that the logged durations include time in a server's queue.
    """

    differs: Literal["strategy", "workers", "queueing"]
    work: float
    workers: float = 1.0
    strategy: str | None = None


class Fitted(_Stored):
    """The setup that wrote a log, and the uncertainty of the fit.

    groups: the servers. A count of 0 means that their number is unknown.
    named: whether the log names the server of each request.
    total_workers: the number that the user gave as servers, if it turned out to be the workers of all servers.
    max_connections: the limit per server beyond which requests waited in the proxy, if they did.
    overhead_ms: the part of a logged duration that is neither queueing nor service.
    work_error: the standard error of the mean service time, as a fraction of it; 0 if service times were not estimated.
    unsure: how little is known about which request had which service time, from 0 (exact) to 1 (only the distribution).
    verdict: that of the calibration; None without one.
    disturbed: the log contains failures, retries or requests without a server, which a replay does not reproduce.
    coarse: arrival times were sampled within the ticks of a coarse clock.
    foreign: the number of servers that the log names and the configuration does not.
    transfer_ms: equally likely times that slow clients add to a request; empty if they are negligible.
    logged_ms: p50, p99 and the mean of the log's successful requests. Only an export has them, in place of each request's duration.
    """

    groups: tuple[Group, ...] = ()
    strategy: str | None = None
    servers_from: Origin = "guessed"
    workers_from: Origin = "guessed"
    strategy_from: Origin = "guessed"
    named: bool = False
    total_workers: int | None = None
    max_connections: int | None = None
    overhead_ms: float = 0.0
    work_error: float = 0.0
    unsure: float = 0.0
    explanations: tuple[Explanation, ...] = ()
    verdict: str | None = None
    disturbed: bool = False
    coarse: bool = False
    foreign: int = 0
    transfer_ms: tuple[float, ...] = ()
    logged_ms: tuple[float, ...] = ()

    @property
    def servers(self) -> int:
        """The number of servers; 0 if it is unknown."""
        return sum(group.count for group in self.groups)

    @property
    def usual(self) -> Group:
        """The largest group."""
        return max(self.groups, key=lambda group: group.count, default=Group(count=0))

    def document(self) -> dict[str, object]:
        """The fit as JSON, with the number of servers and the workers of most of them."""
        fields = self.model_dump(mode="json", exclude={"transfer_ms", "logged_ms"})
        return {"servers": self.servers or None, "workers": self.usual.workers if self.groups else None} | fields
