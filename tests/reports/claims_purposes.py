"""Checks sentences about what became of a protocol's purpose: its leader, and its transactions."""

from itertools import pairwise

from tests.reports.claims_systems import leaderships
from tests.reports.claims_text import Shown, claim, require, seconds
from tests.reports.claims_trace import Reading, Trace

FAULTS = {"crashed": "crash", "was paused": "pause", "was isolated": "isolate"}


def elections(trace: Trace) -> list[tuple[float, str]]:
    """(time, node) whenever a node's field says that it has begun to lead. A primary that only regains its lease does not count."""
    field, leading = {"raft": ("standing", "leader"), "multi_paxos": ("phase", "leading")}.get(trace.system, ("leading", True))
    found = [(row["at_ns"], row["node"]) for row in trace.field(field) if row["value"] == leading]
    if trace.system != "replicated_store":
        return found
    return [now for before, now in pairwise([(0, ""), *found]) if before[1] != now[1]]


def takeovers(trace: Trace) -> list[tuple[str, str, float]]:
    """(old, new, time) of each change of leader."""
    return [(old, new, at_ns) for (_since_ns, old), (at_ns, new) in pairwise(elections(trace)) if old != new]


@claim("{NAME} took over {T} after {NAME} {TEXT}")
def took_over(reading: Reading, new: str, span: Shown, old: str, fault: str) -> None:
    """From a fault of the previous leader. A partition is "the network was partitioned"."""
    trace = reading.trace
    if (old, fault) == ("the", "network was partitioned"):
        old, faults_ns = "", [row["at_ns"] for row in trace.actions if row["kind"] == "partition"]
    elif fault == "crashed":
        faults_ns = [start for start, _stop in trace.while_node(old, lambda row: row["state"] == "down")]
    else:
        faults_ns = [row["at_ns"] for row in trace.actions if (row["kind"], row["target"]) == (FAULTS.get(fault), old)]
    times_ns = [at_ns for before, after, at_ns in takeovers(trace) if after == new and old in ("", before)]
    spans = [at_ns - fault_ns for at_ns in times_ns for fault_ns in faults_ns]
    require(any(map(span.fits, spans)), f"it took over after {[seconds(actual) for actual in spans]}")


@claim("{NAME} took over from {NAME} at {T}")
def replaced(reading: Reading, new: str, old: str, moment: Shown) -> None:
    """Whatever the reason."""
    found = takeovers(reading.trace)
    require(any((before, after) == (old, new) and moment.fits(at_ns) for before, after, at_ns in found), f"the takeovers are {found}")


@claim("{NAME} became the leader at {T}")
def first_leader(reading: Reading, node: str, moment: Shown) -> None:
    """And no other node ever did."""
    found = elections(reading.trace)
    require({name for _at_ns, name in found} == {node} and moment.fits(found[0][0]), f"the elections are {found}")


@claim("The leader changed {N} times in all")
def changes(reading: Reading, count: int) -> None:
    """A re-election is no change."""
    require(count == len(takeovers(reading.trace)), f"it changed {len(takeovers(reading.trace))} times")


@claim("leadership kept changing: {N} elections were won in {T}")
def unstable(reading: Reading, count: int, span: Shown) -> None:
    """In the whole run."""
    actual = len(elections(reading.trace))
    require(count == actual and span.fits(reading.trace.end_ns), f"{actual} were won")


@claim("without the master there is no primary, so {N} running replicas? serves? nothing")
def no_primary(reading: Reading, count: int) -> None:
    """By the nodes' states and fields, and the operations of the last window."""
    trace = reading.trace
    running = [node.partition("-")[0] for node, rows in trace.health.items() if rows[-1]["state"] == "up"]
    require(running.count("replica") == count and "master" not in running, f"running: {running}")
    require(all(stop <= trace.end_ns for _start, stop in leaderships(trace)), "a replica is the primary")
    require(not trace.requests.ok.ended(trace.end_ns - trace.window_ns + 1, trace.end_ns), "an operation succeeded in the last window")


@claim("{N} transactions? committed(?: and {N} aborted)?", "no transaction committed")
def decisions(reading: Reading, committed: int = 0, aborted: int | None = None) -> None:
    """A client may not have heard of a decision, so each count lies between what clients know and what they leave open."""
    trace, requests = reading.trace, reading.trace.requests
    unsure = len(requests.having("info", ""))
    for key, count, known in (("committed", committed, len(requests.ok)), ("aborted", aborted or 0, len(requests.having("fail")))):
        if committed or key == "committed":
            require(count == trace.metrics[key]["value"] and count <= known + unsure, f"{known} {key}, and {unsure} are open")
    require(committed >= len(requests.ok), f"{len(requests.ok)} succeeded")
