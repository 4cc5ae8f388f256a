"""What a report must not leave out (rules 1, 3 and 4). Only clear cases are listed, so that any sensible threshold passes."""

from collections.abc import Iterator
from math import inf

from simulator.engine.clock import S
from tests.reports.claims_clients import oldest_pending_ns
from tests.reports.claims_counts import stale_reads
from tests.reports.claims_queues import growing_queues
from tests.reports.claims_systems import chosen_ns, doubts, has_no_running
from tests.reports.claims_text import seconds
from tests.reports.claims_trace import Trace

Fact = tuple[str, str]
"""(what the trace shows, a pattern that some finding about the run must contain)."""

LONG_OPERATIONS = ("map_reduce", "federated_learning", "sharded_files")
OUTAGE = "no \\w+ succeeded|outage"
GAUGES = {
    "edge": {"dropped": "dropped reading", "lost": "lost in transit"},
    "replicated_log": {"offline": "offline partition", "deleted_unread": "retention|deleted"},
    "replicated_store": {"stale": "stale read"},
    "sharded_files": {"lost": "reported missing|unavailable"},
}
"""Gauges that must be reported if they end above 0."""


def important_facts(trace: Trace) -> Iterator[Fact]:
    """The facts of a run that a user must be told."""
    for row in trace.rows("breaches"):
        yield f"{row['property']} was violated", "violat"
    yield from _client_facts(trace)
    yield from _load_facts(trace) if trace.under_load else _protocol_facts(trace)


def _client_facts(trace: Trace) -> Iterator[Fact]:
    requests = trace.requests
    if trace.system == "paxos":  # only the choice counts, whichever proposer hears of it
        return
    if len(requests.failed) >= max(5, len(requests) / 100):
        yield f"{len(requests.failed)} of {len(requests)} failed", "failed|crash cost|crashes cost"
    if requests and not requests.ok and requests.sent.min() < trace.end_ns / 2:
        yield f"none of {len(requests)} succeeded", f"{OUTAGE}|failed|pending|did not complete|no value|no chosen"
    if trace.system in LONG_OPERATIONS or not requests.ok:
        return
    long_ns = max(trace.end_ns / 5, 20 * requests.latency_ns("p50"))
    for start, stop in trace.outages:
        if min(stop, trace.end_ns) - start > long_ns:
            affected = requests.where((requests.done > start) & (requests.sent < stop))
            if affected.done.max(initial=0) - start <= long_ns:  # the clients stopped sending
                continue
            delayed = affected.where(affected.done.clip(max=trace.end_ns) - affected.sent > long_ns)
            if len(affected.failed) == len(delayed.failed) == len(delayed) == 1:  # one timeout is not evidence of an outage
                yield f"an operation failed after a long wait, at {seconds(delayed.done[0])}", f"{OUTAGE}|failed"
            elif len(affected.failed) >= 5 or delayed:
                yield f"clients waited and nothing succeeded from {seconds(start, stop)}", f"{OUTAGE}|pending"
    if (age_ns := oldest_pending_ns(trace)) > long_ns:
        yield (
            f"an operation has been pending for {seconds(age_ns)}",
            f"{OUTAGE}|pending|overdue|unanswered|too long|queue|backlog|keeps? up",
        )


def _load_facts(trace: Trace) -> Iterator[Fact]:
    for name in growing_queues(trace):
        yield f"the queue at {name} keeps growing, to {trace.queues[name].final}", "grow|still queued|at the end|No lane keeps up"
    for name, queue in trace.queues.items():
        for start, stop in queue.above(200):
            if trace.end_ns / 10 < stop - start < inf:
                yield f"over 200 were queued at {name} from {seconds(start, stop)}", "overloaded|backlog|grow"
    if trace.system == "architecture" and (dead := trace.figure("dead_letters")[-1].sum()) >= 5:
        yield f"there are {dead} dead letters", "dead.letter"


def _protocol_facts(trace: Trace) -> Iterator[Fact]:
    for gauge, pattern in GAUGES.get(trace.system, {}).items():
        if trace.gauge(gauge).final > 0:
            yield f"the gauge {gauge} ends at {trace.gauge(gauge).final}", pattern
    if trace.system in ("raft", "multi_paxos") and (reads := stale_reads(trace)) and reads[0]:
        yield f"{len(reads[0])} reads were stale", "stale read"
    if trace.system == "sharded_files" and (has_no_running(trace, "NameNode") or has_no_running(trace, "master")):
        yield "no metadata server is running at the end", "running"
    if trace.system == "paxos" and chosen_ns(trace) is None:
        yield "no value was chosen", "no value|no chosen"
    if trace.system == "map_reduce" and trace.requests and trace.requests.outcome[-1] != "ok":
        yield "the last job did not complete", "did not complete|pending|failed"
    if trace.system == "two_phase_commit" and any(min(stop, trace.end_ns) - start > trace.end_ns / 4 for start, stop in doubts(trace)):
        yield "a transaction was in doubt for a quarter of the run", "blocked"
    every_s = trace.document.config.get("readings", {}).get("every_s", 0)  # a reading is not stale before the next is well overdue
    for system, gauge, pattern in (("replicated_log", "lag_age", "consumer lag|behind"), ("edge", "oldest", " old")):
        if trace.system == system and trace.gauge(gauge).final > max(5, 1.5 * every_s, trace.end_ns / S / 3):
            yield f"the gauge {gauge} ends at {trace.gauge(gauge).final:.3g} s", pattern
