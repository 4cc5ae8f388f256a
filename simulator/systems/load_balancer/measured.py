"""The raw measurements of a replication, from either execution path, and their conversion to a Replication."""

from dataclasses import dataclass
from typing import Any

from numpy.typing import NDArray

from simulator.engine.clock import S
from simulator.engine.replication import Replication
from simulator.judges.objective import Account
from simulator.judges.stability import Stability
from simulator.judges.tail import Tail
from simulator.systems.load_balancer.layout import OK, OUTCOMES

HOUR_NS = 3600 * S
EXTRAS = ("attempts", "retries", "hedges")
"""Counters in addition to requests and first attempts, for configs that allow several attempts per request."""


@dataclass(frozen=True, slots=True)
class Measured:
    """Measurements of the time after the warm-up and of the requests sent in it. Only `events` covers the whole run.

    over: completed requests by outcome. finished: attempts that servers finished. several: the EXTRAS, if a request may have several
    attempts. present_ns: total server time. unanswered: requests that failed or are stuck. late: requests in `over` that succeeded during
    the graceful stop; they are excluded from all rates.
    """

    span_ns: int
    events: int
    sent: int
    over: list[int]
    finished: int
    several: list[int] | None
    utilisation: float
    present_ns: float
    unanswered: int
    latencies: Tail
    account: Account | None
    late: int = 0


def replication(found: Measured, stability: Stability, times: NDArray[Any], levels: NDArray[Any], warm: int) -> Replication:
    """Build the Replication. levels: requests in the system at each of `times`; `warm` is the first index after the warm-up."""
    return Replication(
        _scalars(found, times, levels, warm), dict(zip(OUTCOMES[2:], found.over[2:], strict=False)), _extras(found),
        stability.stable, stability.template, stability.params,
        found.latencies.rows, found.latencies.shortest, found.latencies.longest, times, levels)


def _scalars(found: Measured, times: NDArray[Any], levels: NDArray[Any], warm: int) -> dict[str, Any]:
    span_s, over, ok = found.span_ns / S, sum(found.over), found.over[OK]
    worst = warm + int(levels[warm:].argmax())
    scalars = {
        "sent": found.sent, "ok": ok, "failed": over - ok, "events": found.events, "span_s": span_s,
        "offered_per_s": found.sent / span_s, "goodput_per_s": (ok - found.late) / span_s, "throughput_per_s": found.finished / span_s,
        "utilisation": found.utilisation, "server_hours": found.present_ns / HOUR_NS,
        "worst_ns": int(times[worst]), "worst_in_system": int(levels[worst]), "unanswered": found.unanswered,
    }
    return scalars | {"asked": found.account.asked, "timely": found.account.timely} if found.account else scalars


def _extras(found: Measured) -> dict[str, float]:
    """Attempts, retries and hedges per request. Empty if each request has exactly one attempt."""
    if not found.sent or found.several is None:
        return {}
    attempts, retries, hedges = found.several
    made = attempts, min(retries, attempts - hedges), hedges  # the kernel also counts a retry whose request ends during its backoff
    each = {f"{name}_per_request": count / found.sent for name, count in zip(EXTRAS, made, strict=True)}
    return each | {"attempts_per_request": 1 + each["attempts_per_request"]}
