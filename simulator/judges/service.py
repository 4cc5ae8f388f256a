"""Was the load served? No queue keeps growing, and enough of the requests were answered.

A run that refuses three of four requests has short queues and fast answers. So has one in which nobody is answered at all.
"""

from dataclasses import dataclass, field
from math import ceil, floor
from typing import NamedTuple

from simulator.engine.words import N_

FAILURES_AT_MOST = 0.001
"""The share of the requests that may stay without an answer, where nobody has said another one."""

PATIENCE = 2
"""Who has been in the system for so many times as long as any answer took *hangs*: nobody can say that an answer will come."""

HANGING_AT_LEAST = 12
"""Fewer that hang are chance. Whether the slowest request of all is over or not is a toss-up, even where the tail is heavy, and
so it is for the next one: fewer than one right run in 2^12 has as many."""

SERVED = N_("Load served: {share} % of {count} requests succeeded, and all queues are stable.")
ALL = N_("Load served: all {count} requests succeeded, and all queues are stable.")
TOO_SHORT = N_("Load served so far: {share} % of {count} requests succeeded. The run is too short to determine whether the queues are "
               "stable.")
IN_FLIGHT = N_("Load served: {count} requests succeeded, none failed, and all queues are stable. Still in flight at the end: {unfinished}.")
SERVED_IN_FLIGHT = N_("Load served: {share} % of {count} finished requests succeeded, and all queues are stable. Still in flight at the "
                      "end: {unfinished}.")
TOO_SHORT_IN_FLIGHT = N_("Load served so far: {share} % of {count} finished requests succeeded. Still in flight at the end: "
                         "{unfinished}. The run is too short to determine whether the queues are stable.")
NOTHING = N_("Nothing was measured: no legitimate request was sent after the warm-up.")
NOBODY = N_("Load not served: no request succeeded. Unsuccessful requests: {count}.")
FAILED = N_("Load not served: {failed} of {count} requests ({share} %) failed; the limit is {most} %.")
GROWS = N_("Load not served: a queue keeps growing.")
HANGING = N_("Load not served: {hanging} of {users} users are stuck waiting for a response and have stopped sending requests.")
STORED = N_("Load not served: a queue keeps growing, so queueing delay keeps rising.")
STORED_NOTHING = N_("No load: no requests were sent.")
"""Stored summaries hold these."""


@dataclass(frozen=True, slots=True)
class Service:
    """The verdict. `template` is marked for translation, `params` stand in its places."""

    served: bool
    template: str
    params: dict[str, str] = field(default_factory=dict)

    @property
    def sentence(self) -> str:
        """The verdict in English."""
        return self.template.format(**self.params)


class Users(NamedTuple):
    """Of a closed loop: those whose request hangs, and all."""

    hanging: int
    users: int


def stuck(users: Users, most: float) -> Service | None:
    """In a closed loop a user whose request hangs sends no other, so an outage costs only a few requests."""
    if users.hanging <= most * users.users:
        return None
    return Service(False, HANGING, {"hanging": f"{users.hanging:,}", "users": f"{users.users:,}"})


def with_users(requests: Service, users: Users, most: float) -> Service:
    """The verdict on the requests, unless that is "served" while more than the share `most` of the users hang."""
    return (stuck(users, most) if requests.served else None) or requests


def unanswered(ok: int, failed: int, hanging: int) -> int:
    """How many requests stayed without an answer; `hanging`: those that hang, as PATIENCE says."""
    return failed + (hanging if hanging >= HANGING_AT_LEAST or not ok else 0)


def judge(stable: bool, answered: int, missed: int, most: float = FAILURES_AT_MOST, too_short: bool = False,
          unfinished: int = 0) -> Service:
    """Judge a load of which so many requests were answered and so many `missed` their answer; `most`: the share that may.

    too_short: whether nobody can say yet that it is stable. unfinished: requests still in flight that are not among the `missed`.
    """
    count = answered + missed
    if not count:
        return Service(stable, NOTHING if stable else GROWS)
    if not answered:
        return Service(False, NOBODY, {"count": f"{count:,}"})
    if missed > most * count:
        return Service(False, FAILED, {"failed": f"{missed:,}", "count": f"{count:,}", "share": more_than(missed / count),
                                       "most": f"{100 * most:.6g}"})
    if not stable:
        return Service(False, GROWS)
    if unfinished > 0:
        template = TOO_SHORT_IN_FLIGHT if too_short else SERVED_IN_FLIGHT if missed else IN_FLIGHT
        return Service(True, template, {"share": less_than(answered / count), "count": f"{count:,}", "unfinished": f"{unfinished:,}"})
    if not missed and not too_short:
        return Service(True, ALL, {"count": f"{count:,}"})
    return Service(True, TOO_SHORT if too_short else SERVED, {"share": less_than(answered / count), "count": f"{count:,}"})


def less_than(share: float) -> str:
    """`share` in per cent, rounded down: 99.9996 % is not all."""
    digits = 3 if share > 0.99 else 1
    return f"{floor(100 * share * 10**digits + 1e-6) / 10**digits:.6g}"


def more_than(share: float) -> str:
    """`share` in per cent, rounded up, so that what is too much never reads like the most that may be."""
    digits = 2 if share >= 0.01 else 4
    return f"{ceil(100 * share * 10**digits - 1e-6) / 10**digits:.6g}"
