"""The master's scheduling rules, one function each. They read the job and do not modify it.

Dean and Ghemawat, MapReduce, OSDI 2004, sections 3.1 to 3.6 and 4.6; Hadoop's JobImpl, TaskImpl and DefaultSpeculator.
"""

from collections.abc import Sequence
from typing import NamedTuple

from simulator.systems.map_reduce.config import Config
from simulator.systems.map_reduce.state import MAP, REDUCE, Attempt, Host, Job, Task

MAX_BLACKLISTED = 1 / 3
"""Beyond this fraction of workers, failures are blamed on the job (yarn.app.mapreduce.am.job.node-blacklisting.ignore-threshold)."""


def next_task(job: Job, kind: str, host: Host) -> Task | None:
    """Rule 1: the next task for a free worker. Map tasks are chosen node-local first, then rack-local, then any."""
    if kind == REDUCE:
        return job.first(REDUCE)
    return job.first(host.number) or job.first(("rack", host.rack)) or job.first(MAP)


def lost_maps(job: Job, host: Host) -> list[Task]:
    """Rule 2: the completed map tasks to re-execute for a lost worker: all of them, unless every reducer has fetched its input."""
    return list(host.maps.values()) if any(needs_map_output(task) for task in job.reduces) else []


def needs_map_output(task: Task) -> bool:
    """Whether a reduce task still needs map output."""
    return not task.done and not any(attempt.copied for attempt in task.running)


def reducers_may_start(job: Job) -> bool:
    """Rule 3: reducers start fetching when enough map tasks are done. They start reducing when they have fetched from all."""
    return job.done[MAP] >= job.plan.config.shuffle.slow_start * len(job.maps)


def may_commit(task: Task, attempt: Attempt) -> bool:
    """Rule 4: the first attempt to request a commit may rename its file, and no other may while that attempt runs."""
    return not task.done and task.committing in ("", attempt.id)


class StragglerCheck(NamedTuple):
    """The result of a straggler check: the attempt to speculate on, or the next time at which there could be one without other events."""

    straggler: Attempt | None
    again_ns: int | None


def straggler(job: Job, kind: str, now_ns: int) -> StragglerCheck:
    """Rule 5: the task that would gain most from a speculative attempt started now, if any.

    Speculation requires that no task of this kind is waiting; it is limited to one extra attempt per task and to a total.
    Before an attempt's first report, its remaining time is taken to equal the elapsed time.
    """
    mean_ns, config = job.mean_ns(kind), job.plan.config.backups
    if job.waiting[kind] or mean_ns is None or (kind == REDUCE and not job.mapped_ns):
        return StragglerCheck(None, None)
    found, again_ns = None, None
    best_gain_ns, copies = 0.0, 0
    for attempt in job.running[kind].values():
        if len(attempt.task.running) > 1:
            copies += attempt is not attempt.task.running[0]
            continue
        since_ns, known_ns = max(attempt.since_ns, job.mapped_ns if kind == REDUCE else 0), attempt.ends_ns
        gain_ns = (known_ns or 2 * now_ns - since_ns) - now_ns - mean_ns
        if gain_ns > best_gain_ns:
            found, best_gain_ns = attempt, gain_ns
        if not known_ns:
            due = [due_ns for due_ns in (since_ns + job.plan.config.report_ns, since_ns + round(mean_ns) + 1) if due_ns > now_ns]
            again_ns = min([*due, *([again_ns] if again_ns is not None else [])], default=None)
    allowed = max(config.at_least, config.share_of_all * len(job.tasks(kind)), config.share_of_running * len(job.running[kind]))
    return StragglerCheck(found if copies < allowed else None, again_ns)


def host_for_speculation(job: Job, attempt: Attempt) -> Host | None:
    """The worker for a speculative attempt: not the original's, and close to the split if possible."""
    task, candidates = attempt.task, [host for host in job.free[attempt.task.kind].values() if host is not attempt.host]
    holders = job.plan.holders[task.number] if task.kind == MAP else ()
    racks = [holder % job.plan.config.racks for holder in holders]
    return min(candidates, key=lambda host: (host.number not in holders, host.rack not in racks, host.number), default=None)


def is_unfetchable(job: Job, fetch_failures: Sequence[str]) -> bool:
    """Rule 6: re-execute a map task after enough fetch failure reports, relative to the number of reducers that are shuffling.

    Hadoop's JobImpl counts every report, and each reduce task once; the other setting counts the distinct attempts that have reported.
    """
    shuffling = [attempt for attempt in job.running[REDUCE].values() if not attempt.copied]
    failures = job.plan.config.failures
    if failures.fetching_counts == "reports":
        counted, reducers = len(fetch_failures), len({attempt.task.number for attempt in shuffling})
    else:
        counted, reducers = len(set(fetch_failures)), len(shuffling)
    return len(fetch_failures) >= failures.fetches and counted >= failures.fetching_share * reducers


def may_start_master(starts: int, config: Config) -> bool:
    """Rule 7: whether a failed master may have a successor, which inherits the completed work."""
    return starts < config.failures.masters


def skipped(task: Task, config: Config) -> tuple[int, ...]:
    """The records that the next attempt skips, if skipping is enabled: those on which more than one attempt crashed (section 4.6)."""
    return tuple(record for record, count in task.crashes.items() if count > 1) if config.failures.skip_records else ()


def should_blacklist(job: Job, host: Host) -> bool:
    """Whether to blacklist a worker for this job because too many attempts have failed on it."""
    blacklisted = sum(other.blacklisted for other in job.hosts.values() if other is not host)
    return host.failures >= job.plan.config.failures.on_a_worker and blacklisted + 1 <= MAX_BLACKLISTED * len(job.hosts)
