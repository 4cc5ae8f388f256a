"""Checks direct observations: idle members, a scale-down, a default timeout and extra attempts."""

from math import inf

import numpy as np

from simulator.engine.clock import S
from tests.reports.claims_queues import REFUSALS
from tests.reports.claims_text import Shown, claim, require
from tests.reports.claims_trace import EVERYWHERE, Reading, Trace


def count_idle(trace: Trace, role: str, from_ns: float, until_ns: float) -> tuple[int, int]:
    """Of the members that were up throughout a period, those that were sent no request in it, and all."""
    table, idle, running = trace.branch.exported, 0, 0
    receivers = table["server" if trace.system == "load_balancer" else "instance"].astype(str)
    busy = set(receivers[(table["sent_ns"] > from_ns) & (table["done_ns"] < until_ns) & np.isin(table["outcome"], ("ok", "timeout"))])
    for node in (node for node in trace.health if node.rpartition("-")[0] == role):
        if any(start <= from_ns and until_ns <= stop for start, stop in trace.while_node(node, lambda row: row["state"] == "up")):
            running += 1
            idle += not {node, node.rpartition("-")[2]} & busy
    return idle, running


@claim("{N} of {N} (?:servers|instances of {NAME}) (?:was|were) idle while others were overloaded")
def idle_members(reading: Reading, count: int, of: int, name: str | None) -> None:
    """In some window with a queue. The next sentence gives the whole period."""
    trace = reading.trace
    reading.place, reading.subject = name or "server", f"{count}/{of}"
    queue = trace.queues[name or EVERYWHERE]
    ends = [at_ns for at_ns in range(trace.window_ns, trace.end_ns + 1, trace.window_ns) if queue.between(at_ns, at_ns).max() >= 5]
    found = (count_idle(trace, reading.place, at_ns - trace.window_ns, at_ns) for at_ns in ends)
    require(count < of and any(idle >= count and running >= of for idle, running in found), "not so many were idle beside a queue")


@claim("That lasted at least from {T} to {T}")
def idle_period(reading: Reading, start: Shown, stop: Shown) -> None:
    """Backups and members that are not ready are up too, and timeouts hide what a slow one served, so these are upper bounds."""
    require(start.low < stop.high <= reading.trace.end_ns + stop.rounding, "that is no period of the run")
    count, of = map(int, reading.subject.split("/"))
    idle, running = count_idle(reading.trace, reading.place, start.high, stop.low)
    require(count <= idle < running and of <= running, f"{idle} of {running} were idle")


@claim("{N} of {N} consumers had no partition at {T}, while others were behind")
def idle_consumers(reading: Reading, count: int, of: int, moment: Shown) -> None:
    """By the consumers' fields, and the gauge of the lag."""
    trace = reading.trace
    owned = {row["node"]: row["value"] for row in trace.field("owned") if row["at_ns"] <= moment.value}
    states = {node: [row["state"] for row in rows if row["at_ns"] <= moment.value] for node, rows in trace.health.items()}
    running = [node for node, seen in states.items() if node.startswith("consumer-") and seen[-1:] == ["up"]]
    actual = sum(not owned.get(node) for node in running), len(running)
    require((count, of) == actual and moment.low <= trace.end_ns, f"{actual} had none")
    require(np.nanmax(trace.gauge("lag").near(moment, 0)) > 0, "there was no lag")


@claim("during the failures, the autoscaler scaled {NAME} down from {N} to {N} at {T}")
def scaled_down(reading: Reading, name: str, before: int, after: int, moment: Shown) -> None:
    """An instance takes some seconds to stop."""
    trace, failures = reading.trace, reading.trace.requests.failed
    require(failures.ended(0, moment.high) and failures.ended(moment.low, inf), "requests did not fail both before and after")
    lives = [trace.while_node(node, lambda row: row["state"] != "off") for node in trace.health if node.rpartition("-")[0] == name]
    stops = [stop for spans in lives for start, stop in spans if start <= moment.high and stop >= moment.low]
    soon = sum(min(stop, trace.end_ns) <= moment.high + 60 * S for stop in stops)
    require(after < before <= len(stops) and soon >= before - after, f"{len(stops)} ran, of which {soon} stopped soon after")


@claim("during the failures, the autoscaler scaled down from {N} servers to {N} at {T}")
def scaled_servers_down(reading: Reading, before: int, after: int, moment: Shown) -> None:
    """By the servers' states: those that it removes drain first."""
    trace, failures = reading.trace, reading.trace.requests.failed
    require(failures.ended(0, moment.high) and failures.ended(moment.low, inf), "requests did not fail both before and after")
    servers = [rows for node, rows in trace.health.items() if node.startswith("server-")]
    states = [[row["state"] for row in rows if row["at_ns"] < moment.low][-1:] for rows in servers]
    present = sum(state not in ([], ["draining"], ["removed"]) for state in states)
    drained = sum(any(row["state"] == "draining" and moment.fits(row["at_ns"]) for row in rows) for rows in servers)
    require((before, after) == (present, present - drained), f"{drained} of {present} began to drain")


@claim("calls to {NAME} have the default link timeout of {T}")
def default_timeout(reading: Reading, name: str, timeout: Shown) -> None:
    """No link says otherwise."""
    trace = reading.trace
    require(name in trace.parts and all(link["target"] != name for link in trace.document.config["links"]), "a link leads to it")
    require(timeout.fits(S), "the default is 1 s")


@claim("The servers were sent {N} attempts for {N} requests")
def attempts(reading: Reading, count: int, requests: int) -> None:
    """Each attempt is a row. One that the balancer has refused or still holds has no server."""
    trace, table = reading.trace, reading.trace.branch.exported
    rows = int((table["sent_ns"] >= trace.document.warm_up_ns).sum())
    require(requests == len(trace.requests) and requests < count <= rows, f"{rows} attempts for {len(trace.requests)} requests")


@claim("That share is measured from {T} on")
def share_window(reading: Reading, start: Shown) -> None:
    """Of the calls that the component has ended since. The previous sentence gave the share."""
    trace, calls = reading.trace, reading.trace.branch.exported
    require(0 < start.low < trace.end_ns, "that is not within the run")
    if reading.amount:
        left_ns = np.minimum(calls["left_ns"], calls["done_ns"])
        ended = (trace.callees == reading.place) & (calls["arrived_ns"] < inf) & (start.value <= left_ns) & (left_ns < inf)
        actual = np.isin(calls["outcome"][ended], REFUSALS).mean()
        require(reading.amount.fits(actual, 0.01), f"it refused {actual:.1%} since then")


@claim("{NAME} is too slow: {P} of the calls to {NAME} time out")
def too_slow(reading: Reading, name: str, share: Shown, callee: str) -> None:
    """An upper bound: in some last part of the run, that share of the calls to it failed or was retried."""
    trace, calls = reading.trace, reading.trace.branch.exported
    require({name, callee} <= set(trace.parts), "there is no such component")
    ended = (trace.callees == callee) & (calls["done_ns"] < inf)
    missed = (calls["outcome"] != "ok") | ~np.isin(calls["request"], trace.all_requests.ok.number) | (calls["attempt"] > 1)
    tails = (ended & (calls["sent_ns"] >= from_ns) for from_ns in np.linspace(0, trace.end_ns, 20, endpoint=False))
    require(any(share.low <= missed[tail].mean() for tail in tails if tail.any()), "fewer calls were in trouble")
