"""The request accounting that all systems under load share: unanswered requests, whether the load is served, and the SLO account.

A system provides a `Load`. Only measured requests are in it: not those of the warm-up, nor those of hostile clients.
"""

from typing import Protocol

from simulator.engine.clock import MS
from simulator.judges import service
from simulator.judges.objective import Objective, RequestCounts
from simulator.judges.service import LoadVerdict
from simulator.judges.stability import Stability
from simulator.judges.tail import Tail


class Load(Protocol):
    """The measured requests of a run at one moment."""

    ok: int  # requests that have succeeded
    failed: int

    def longest_latency_ns(self) -> int:
        """The highest latency of a successful request; 0 if there is none."""

    def latencies(self) -> Tail:
        """The latency histogram of the successful requests."""

    def open_longer_than(self, ns: int) -> int:
        """The number of open requests that have waited for a response for longer than this."""


def unanswered(load: Load) -> int:
    """The number of requests that have failed or that hang."""
    return service.unanswered(load.ok, load.failed, load.open_longer_than(service.HANG_FACTOR * load.longest_latency_ns()))


def allowed_failure_share(objective: Objective | None) -> float:
    """The share of the requests that may stay unanswered."""
    return objective.failure_share if objective else service.MAX_ERROR_RATE


def served(load: Load, objective: Objective | None, stability: Stability, missed: int, sent: int) -> LoadVerdict:
    """Whether enough requests succeeded. missed: the unanswered ones. sent: all, including those still in flight."""
    too_short, in_flight = stability.code == "too_short", sent - load.ok - missed
    return service.judge(stability.stable, load.ok, missed, allowed_failure_share(objective), too_short, in_flight, missed - load.failed)


def account(load: Load, objective: Objective, missed: int, latencies: Tail | None = None) -> RequestCounts:
    """The SLO account so far, with `missed` unanswered requests. An open request counts as soon as it is late.

    latencies: the result of load.latencies(), if the caller already has it.
    """
    if objective.below_ms is None:
        return RequestCounts(load.ok + missed, load.ok, missed)
    limit_ns = round(objective.below_ms * MS)
    late = load.failed + load.open_longer_than(limit_ns)
    return RequestCounts(load.ok + max(missed, late), (latencies or load.latencies()).within(limit_ns), missed)


def interim_account(load: Load, objective: Objective) -> RequestCounts:
    """The SLO account during a run, which shows how the error budget was spent. Only failed requests count as unanswered."""
    return account(load, objective, load.failed)
