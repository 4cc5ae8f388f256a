"""Checks whether a load was served: all queues are stable and enough requests succeeded.

Latency alone is misleading: a run that rejects three of four requests, or all of them, has short queues and fast responses.
"""

from dataclasses import dataclass, field
from math import ceil, floor
from typing import NamedTuple

from simulator.engine.words import N_

MAX_ERROR_RATE = 0.001
"""The default limit on the error rate."""

HANG_FACTOR = 2
"""A request *hangs* once it has been in the system this many times as long as the slowest response took."""

MIN_HANGING = 12
"""Fewer hanging requests may be random. Whether the slowest request has finished is a coin toss even with a heavy tail, and likewise for
the next slowest, so fewer than one healthy run in 2^12 has this many.
"""

SERVED = N_("Load sustained: {share} % of {count} requests succeeded, and all queues are stable.")
ALL = N_("Load sustained: all {count} requests succeeded, and all queues are stable.")
TOO_SHORT = N_(
    "Load sustained so far: {share} % of {count} requests succeeded. The run is too short to determine whether the queues are stable."
)
IN_FLIGHT = N_(
    "Load sustained: {count} requests succeeded, none failed, and all queues are stable. Still in flight at the end: {unfinished}."
)
SERVED_IN_FLIGHT = N_(
    "Load sustained: {share} % of {count} finished requests succeeded, and all queues are stable. Still in flight at the end: {unfinished}."
)
TOO_SHORT_IN_FLIGHT = N_(
    "Load sustained so far: {share} % of {count} finished requests succeeded. Still in flight at the end: "
    "{unfinished}. The run is too short to determine whether the queues are stable."
)
NOTHING = N_("Nothing was measured: no legitimate request was sent after the warm-up.")
NONE_SUCCEEDED = N_("Load not sustained: no request succeeded. Unsuccessful requests: {count}.")
FAILED = N_("Error limit exceeded: {failed} of {count} requests ({share} %) failed; the limit is {most} %.")
FAILED_OR_HANGING = N_(
    "Error limit exceeded: {failed} of {count} requests ({share} %) failed or hang, {hanging} of them still without a response; "
    "the limit is {most} %."
)
GROWS = N_("Load not sustained: a queue keeps growing.")
HANGING = N_("Load not sustained: {hanging} of {users} users are stuck waiting for a response and have stopped sending requests.")
STORED = N_("Load not sustained: a queue keeps growing, so queueing delay keeps rising.")
STORED_NOTHING = N_("No load: no requests were sent.")
"""Templates that stored summaries may contain."""


@dataclass(frozen=True, slots=True)
class LoadVerdict:
    """The verdict on a load: a translatable `template` and the values of its placeholders."""

    served: bool
    template: str
    params: dict[str, str] = field(default_factory=dict)

    @property
    def sentence(self) -> str:
        """The verdict in English."""
        return self.template.format(**self.params)


class Users(NamedTuple):
    """The users of a closed loop: those with a hanging request, and the total."""

    hanging: int
    users: int


def stuck(users: Users, max_error_rate: float) -> LoadVerdict | None:
    """Detect stuck users. In a closed loop they send nothing more, so an outage costs only a few requests."""
    if users.hanging <= max_error_rate * users.users:
        return None
    return LoadVerdict(False, HANGING, {"hanging": f"{users.hanging:,}", "users": f"{users.users:,}"})


def with_users(requests: LoadVerdict, users: Users, max_error_rate: float) -> LoadVerdict:
    """The verdict on the requests, overridden if it is "served" but more than the fraction `max_error_rate` of the users hang."""
    return (stuck(users, max_error_rate) if requests.served else None) or requests


def unanswered(ok: int, failed: int, hanging: int) -> int:
    """The number of unsuccessful requests: failures, plus hanging requests if there are enough of them to be significant."""
    return failed + (hanging if hanging >= MIN_HANGING or not ok else 0)


def judge(
    stable: bool,
    succeeded: int,
    failed: int,
    max_error_rate: float = MAX_ERROR_RATE,
    too_short: bool = False,
    unfinished: int = 0,
    hanging: int = 0,
) -> LoadVerdict:
    """Check whether a load was sustained, given how many of its requests succeeded and failed.

    max_error_rate: the limit on the error rate.
    too_short: the run is too short to determine stability.
    unfinished: requests still in flight that are not counted in `failed`.
    hanging: requests still in flight that are counted in `failed`.
    """
    count = succeeded + failed
    if not count:
        return LoadVerdict(stable, NOTHING if stable else GROWS)
    if not succeeded:
        return LoadVerdict(False, NONE_SUCCEEDED, {"count": f"{count:,}"})
    if failed > max_error_rate * count:
        share, most = percent_ceil(failed / count), f"{100 * max_error_rate:.6g}"
        values = {"failed": f"{failed:,}", "count": f"{count:,}", "share": share, "most": most}
        if hanging:
            return LoadVerdict(False, FAILED_OR_HANGING, values | {"hanging": f"{hanging:,}"})
        return LoadVerdict(False, FAILED, values)
    if not stable:
        return LoadVerdict(False, GROWS)
    if unfinished > 0:
        template = TOO_SHORT_IN_FLIGHT if too_short else SERVED_IN_FLIGHT if failed else IN_FLIGHT
        return LoadVerdict(
            True, template, {"share": percent_floor(succeeded / count), "count": f"{count:,}", "unfinished": f"{unfinished:,}"}
        )
    if not failed and not too_short:
        return LoadVerdict(True, ALL, {"count": f"{count:,}"})
    return LoadVerdict(True, TOO_SHORT if too_short else SERVED, {"share": percent_floor(succeeded / count), "count": f"{count:,}"})


def percent_floor(share: float) -> str:
    """`share` as a percentage, rounded down, so that 99.9996 % does not appear as 100 %."""
    digits = 3 if share > 0.99 else 1
    return f"{floor(100 * share * 10**digits + 1e-6) / 10**digits:.6g}"


def percent_ceil(share: float) -> str:
    """`share` as a percentage, rounded up, so that a value above a limit never appears equal to it."""
    digits = 2 if share >= 0.01 else 4
    return f"{ceil(100 * share * 10**digits - 1e-6) / 10**digits:.6g}"
