"""When a system under load works again after a fault has ended."""

from simulator.reports.result import Result


def find_recovery_ns(result: Result, ended_ns: int) -> int | None:
    """The end of the last failure or long queue, and at least `ended_ns`.

    None unless the run then goes on without either for as long as the recovery took, and for a window at least.
    """
    if not (result.timeline and result.summary.get("stable")):
        return None
    episodes = [
        *result.timeline["bursts"],
        *result.timeline["stalls"],
        *(backlog for queue in result.queues for backlog in queue["backlogs"]),
    ]
    recovered_ns = max([ended_ns, *(episode["until_ns"] or result.end_ns for episode in episodes)])
    return recovered_ns if result.end_ns - recovered_ns >= max(recovered_ns - ended_ns, result.window_ns) else None
