"""Findings about the leader of a protocol: it is missing, it was replaced, it keeps changing, or it had to send a snapshot."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import NamedTuple

from simulator.engine.findings import Duration, FinishedRun, Observation, Text
from simulator.engine.words import N_
from simulator.parts.occurrences import observe_occurrences

UNSTABLE_ELECTIONS = 3
"""Leadership is unstable from this many elections on that followed no fault or other action."""
LEADER_FAULTS = {
    "crash": N_("{new} took over {time} after {old} crashed"),
    "pause": N_("{new} took over {time} after {old} was paused"),
    "isolate": N_("{new} took over {time} after {old} was isolated"),
}
PARTITIONED = N_("{new} took over {time} after the network was partitioned")
SNAPSHOTS = (
    N_("a lagging replica installed {count} snapshot because the log was compacted"),
    N_("lagging replicas installed {count} snapshots because the log was compacted"),
)


class Takeover(NamedTuple):
    """fault_ns: when the fault began that `template` names; None if there was none."""

    old: str
    new: str
    at_ns: int
    fault_ns: int | None
    template: str


def observe_leadership(run: FinishedRun[object], timeout_ns: float) -> Iterator[Observation]:
    """For a system with a gauge `leaders`. timeout_ns: after how long a follower starts an election at the latest."""
    since_ns = max((at_ns for at_ns, leaders in run.gauge("leaders") if leaders), default=0)
    if run.timeline and is_overdue(run, since_ns, timeout_ns):
        yield replace(observe_missing_leader(run, since_ns), metric="leaders", gauge="leaders")
    yield from observe_elections(run)


def observe_missing_leader(run: FinishedRun[object], since_ns: int) -> Observation:
    """No leader has been seen since this time; 0 if there never was one."""
    claim, label = Text(N_("the run ended without a leader")), Text(N_("a missing leader at the end"))
    details = [Text(N_("The last leader was seen at {time}."), time=Duration(since_ns))] if since_ns else []
    return Observation("no_leader", "failure", claim, details, label, window=(since_ns, run.end_ns))


def observe_snapshots(run: FinishedRun[object], lag_gauge: str) -> Iterator[Observation]:
    """For a system that records each installed snapshot as an occurrence of "snapshot"."""
    return observe_occurrences(run, "snapshot", "ok", SNAPSHOTS, lag_gauge, extends_headline=False)


def order_by_interest(leadership: Iterable[Observation], others: Iterable[Observation]) -> list[Observation]:
    """A takeover after a fault says more than the protocol's other findings, and any other election less."""
    found = list(leadership)
    after_fault = [seen for seen in found if seen.evidence.get("after_ns") is not None]
    return [*after_fault, *others, *(seen for seen in found if seen not in after_fault)]


def is_overdue(run: FinishedRun[object], seen_ns: int, timeout_ns: float) -> bool:
    """Whether two timeouts have passed since a leader was last seen: the first attempt to replace it may fail."""
    return run.end_ns - seen_ns - run.window_ns >= 2 * timeout_ns


def observe_elections(run: FinishedRun[object]) -> Iterator[Observation]:
    """Unstable leadership, or else the slowest takeover, or else the only leader."""
    leaders = run.timeline.get("leaders", []) if run.timeline else []
    takeovers = [_find_takeover(run, *pair) for pair in pairwise(leaders) if pair[0][1] != pair[1][1]]
    if _count_unprovoked(run, leaders) >= UNSTABLE_ELECTIONS:
        claim = Text(N_("leadership kept changing: {count} elections were won in {time}"), count=len(leaders), time=Duration(run.end_ns))
        label, window = Text(N_("unstable leadership")), (leaders[1][0], leaders[-1][0])
        yield Observation("unstable_leader", "warning", claim, (), label, len(leaders), evidence={"elections": len(leaders)}, window=window)
    elif takeovers:
        yield _observe_takeover(takeovers)
    elif leaders:
        at_ns, node = leaders[0]
        claim = Text(N_("{node} became the leader at {time}"), node=node, time=Duration(at_ns))
        yield Observation("leader", "ok", claim, evidence={"leader": node}, at_ns=at_ns)


def _count_unprovoked(run: FinishedRun[object], leaders: Sequence[tuple[int, str]]) -> int:
    outages = run.timeline.get("outages", []) if run.timeline else []
    faults_ns = [*(action.at_ns for action in run.actions), *(from_ns for _node, from_ns, _until_ns in outages)]
    return sum(not any(since_ns <= at_ns <= until_ns for at_ns in faults_ns) for (since_ns, _old), (until_ns, _new) in pairwise(leaders))


def _find_takeover(run: FinishedRun[object], before: tuple[int, str], after: tuple[int, str]) -> Takeover:
    """With the latest fault of the old leader during its term, or else the latest partition."""
    (since_ns, old), (at_ns, new) = before, after
    outages = run.timeline.get("outages", []) if run.timeline else []
    own = [(from_ns, LEADER_FAULTS["crash"]) for node, from_ns, _until_ns in outages if node == old]
    own += [(fault.at_ns, LEADER_FAULTS[fault.kind]) for fault in run.actions if fault.target == old and fault.kind in LEADER_FAULTS]
    partitions = [(fault.at_ns, PARTITIONED) for fault in run.actions if fault.kind == "partition"]
    for faults in (own, partitions):
        if during := [fault for fault in faults if since_ns <= fault[0] <= at_ns]:
            return Takeover(old, new, at_ns, *max(during))
    return Takeover(old, new, at_ns, None, N_("{new} took over from {old} at {time}"))


def _observe_takeover(takeovers: Sequence[Takeover]) -> Observation:
    old, new, at_ns, fault_ns, template = max(takeovers, key=lambda found: -1 if found.fault_ns is None else found.at_ns - found.fault_ns)
    time = Duration(at_ns - (fault_ns or 0))
    return Observation(
        "failover",
        "ok",
        Text(template, old=old, new=new, time=time),
        [Text(N_("The leader changed {count} times in all."), count=len(takeovers))] if takeovers[1:] else [],
        Text(N_("a change of leader")),
        evidence={"leader": new, "changes": len(takeovers), "after_ns": None if fault_ns is None else time.ns},
        window=(at_ns if fault_ns is None else fault_ns, at_ns),
    )
