"""The timeline of a run: the few series and episodes that its report needs, small enough to be stored with its summary.

Building a run's segments takes longer than simulating it, so a probe reads the simulation while it advances instead. Series have a value at
the end of each window. Episodes are as exact as the probe's step.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple, NotRequired, Protocol, TypedDict

BURST_GAP_WINDOWS = 2
"""Failures that are further apart than this belong to different bursts."""
MAX_FAILURE_TIMES = 60
BASELINE_SUCCESSES = 25
"""This many show what latency is usual."""


class Burst(TypedDict):
    """Failures in close succession. ok_before: the successes before the first of them."""

    from_ns: int
    until_ns: int
    failed: int
    ok_before: int


class Stall(TypedDict):
    """A period in which clients were active and none succeeded. pending_ns: for how much of it something was pending.

    last_ok_ns: when the last success before it was counted, or 0. Clients may have been idle in between.
    usual_ns: the mean latency before it, if enough requests had succeeded by then.
    is_idle: the clients that were being served only paused; those that waited or failed were failing before.
    """

    from_ns: int
    until_ns: int
    failed: int
    pending_ns: int
    ended: bool
    last_ok_ns: NotRequired[int]
    usual_ns: NotRequired[int]
    is_idle: NotRequired[bool]


class Backlog(TypedDict):
    """A period in which a queue was long. cause: [component, resource] of the bottleneck at the peak, where the system diagnoses one."""

    from_ns: int
    until_ns: int | None
    peak_ns: int
    peak: int
    cause: NotRequired[list[str]]


class IdleMembers(TypedDict):
    """`count` of the `of` running members of a group got no request in a period in which its queue was long."""

    count: int
    of: int
    from_ns: int
    until_ns: int


class Queue(TypedDict):
    """The queue at a server or component; with the name "", all queues together. long: the length from which it counts as long.

    sent, ok: the requests that a server has received and served so far. pauses: it stops by itself now and then.
    """

    name: str
    long: int
    lengths: list[int]
    backlogs: list[Backlog]
    holds_messages: NotRequired[bool]
    pauses: NotRequired[bool]
    idle: NotRequired[IdleMembers]
    sent: NotRequired[list[int]]
    ok: NotRequired[list[int]]


class Anomaly(TypedDict):
    """Operations of one kind that the history shows to be wrong."""

    count: int
    times_ns: list[int]


class Effect(TypedDict):
    """What a mechanism or a fault did to the node or component `name` in a period. Each system defines its own kinds.

    before: the same figure until the period began. other: a second node, or a request type.
    """

    kind: str
    name: str
    from_ns: int
    until_ns: int
    value: NotRequired[float]
    before: NotRequired[float]
    other: NotRequired[str]


class Timeline(TypedDict):
    """ok, failed: the totals so far. failure_times_ns: empty if there are many. outages: [node, from_ns, until_ns or null].

    operations: those that the other fields count. rejected: compare-and-sets that found another value, which count as ok.
    unknown: failed operations that may have taken effect. saturated: when each component first and last was the bottleneck.
    skipped: the actions that had no effect, by their index. late: see judges.lateness.count_late. late_limit_ms: this run's own limit.
    leaders: [at_ns, node] of each election that was won. scale_downs: [at_ns, component or "", instances before, after].
    hanging: a protocol's open operations that are older than a second, and than the latency of any success.
    """

    t_ns: list[int]
    ok: list[int]
    failed: list[int]
    pending: int
    bursts: list[Burst]
    failure_times_ns: list[int]
    stalls: list[Stall]
    skipped: NotRequired[list[int]]
    outages: NotRequired[list[tuple[str, int, int | None]]]
    scale_downs: NotRequired[list[tuple[int, str, int, int]]]
    effects: NotRequired[list[Effect]]
    leaders: NotRequired[list[tuple[int, str]]]
    queues: NotRequired[list[Queue]]
    gauges: NotRequired[dict[str, list[float | None]]]
    operations: NotRequired[int]
    rejected: NotRequired[int]
    unknown: NotRequired[int]
    saturated: NotRequired[dict[str, list[int]]]
    oldest_pending_ns: NotRequired[int]
    hanging: NotRequired[int]
    anomalies: NotRequired[dict[str, Anomaly]]
    late: NotRequired[list[tuple[float, int, int]]]
    late_limit_ms: NotRequired[float]


class Probe(Protocol):
    """Reads a simulation every `step_ns` and at its end, without changing it."""

    step_ns: int

    def read(self) -> None:
        """Take a reading now."""

    def timeline(self) -> Timeline:
        """The timeline so far."""


class Counts(NamedTuple):
    """The clients' requests up to a time. What changed since the previous counts happened after `after_ns`."""

    at_ns: int
    after_ns: int
    ok: int
    failed: int
    pending: int


START = Counts(0, 0, 0, 0, 0)


def from_counts(counts: Sequence[Counts], window_ns: int) -> Timeline:
    """The part of a timeline that every system has. `counts` go from START to the end of the run, in order of time."""
    last, end_ns = counts[-1], counts[-1].at_ns
    times = [*range(window_ns, end_ns, window_ns), end_ns]
    at_windows, index = [], 0
    for at_ns in times:
        while index + 1 < len(counts) and counts[index + 1].at_ns <= at_ns:
            index += 1
        at_windows.append(counts[index])
    steps = pairwise(counts) if last.failed <= MAX_FAILURE_TIMES else ()
    stalls = [stall for stall in _stalls(counts) if stall["until_ns"] > stall["from_ns"]]
    longest = sorted(stalls, key=lambda stall: stall["from_ns"] - stall["until_ns"])[:3]
    return {
        "t_ns": times,
        "ok": [row.ok for row in at_windows],
        "failed": [row.failed for row in at_windows],
        "pending": last.pending,
        "bursts": _bursts(counts, BURST_GAP_WINDOWS * window_ns),
        "failure_times_ns": [now.at_ns for before, now in steps for _ in range(now.failed - before.failed)],
        "stalls": [stall for stall in stalls if not stall["ended"] or stall in longest],
    }


def list_effects(timeline: Timeline | None, kind: str) -> list[Effect]:
    """Those of one kind. An earlier release stored none."""
    return [effect for effect in timeline.get("effects", ()) if effect["kind"] == kind] if timeline else []


def _bursts(counts: Sequence[Counts], gap_ns: int) -> list[Burst]:
    bursts: list[Burst] = []
    start = START
    for before, now in pairwise(counts):
        if now.failed == before.failed:
            continue
        if not bursts or now.at_ns - bursts[-1]["until_ns"] > gap_ns:
            start = before
            bursts.append(Burst(from_ns=now.after_ns, until_ns=0, failed=0, ok_before=before.ok))
        bursts[-1].update({"until_ns": now.at_ns, "failed": now.failed - start.failed})
    return bursts


def _stalls(counts: Sequence[Counts]) -> Iterator[Stall]:
    stall: Stall | None = None
    last_ok_ns = waited_ns = usual_ns = 0
    for before, now in pairwise(counts):
        waited_ns += before.pending * (now.at_ns - before.at_ns)
        if now.ok > before.ok:
            if before.pending and now.after_ns > before.at_ns:
                stall = _extended(stall, before, now._replace(at_ns=now.after_ns, failed=before.failed))
            if stall:
                yield _completed(stall, last_ok_ns, usual_ns) | {"ended": True}
            stall, last_ok_ns = None, now.at_ns
            usual_ns = max(1, waited_ns // (now.ok + now.failed)) if now.ok >= BASELINE_SUCCESSES else 0  # by Little's law
        elif before.pending or now.failed > before.failed:
            stall = _extended(stall, before, now)
    if stall:
        yield _completed(stall, last_ok_ns, usual_ns)


def _completed(stall: Stall, last_ok_ns: int, usual_ns: int) -> Stall:
    stall["last_ok_ns"] = last_ok_ns
    if usual_ns:
        stall["usual_ns"] = usual_ns
    return stall


def _extended(stall: Stall | None, before: Counts, now: Counts) -> Stall:
    stall = stall or Stall(from_ns=before.at_ns if before.pending else now.after_ns, until_ns=0, failed=0, pending_ns=0, ended=False)
    stall["until_ns"] = now.at_ns
    stall["failed"] += now.failed - before.failed
    stall["pending_ns"] += now.at_ns - before.at_ns if before.pending else 0
    return stall
