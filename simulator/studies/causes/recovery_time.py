"""When a system under load works again after a fault has ended."""

from operator import itemgetter

from simulator.reports.result import Result


def find_recovery_ns(result: Result, ended_ns: int) -> int | None:
    """The end of the last failure and of the stalls and long queues that had begun by then, and at least `ended_ns`.

    None unless the run then goes on without failures for as long as the recovery took, and for a window at least.
    """
    if not (result.timeline and result.summary.get("stable")):
        return None
    recovered_ns = max([ended_ns, *(burst["until_ns"] for burst in result.timeline["bursts"])])
    backlogs = (backlog for queue in result.queues for backlog in queue["backlogs"])
    for wait in sorted([*result.timeline["stalls"], *backlogs], key=itemgetter("from_ns")):
        if wait["from_ns"] <= recovered_ns:  # a later one is the load's usual variation
            recovered_ns = max(recovered_ns, wait["until_ns"] or result.end_ns)
    return recovered_ns if result.end_ns - recovered_ns >= max(recovered_ns - ended_ns, result.window_ns) else None
