"""The task life cycle at the active master, from assignment to completion. Applies the decisions of rules.py.

These functions modify the master's `job`; the handlers in master.py call them.
"""

from __future__ import annotations

from operator import attrgetter

from simulator.engine.clock import MS, ns_from_s
from simulator.engine.words import N_
from simulator.parts.occurrences import record_occurrence
from simulator.systems.map_reduce import batched_shuffle, elision, heartbeats, rules
from simulator.systems.map_reduce.master_state import MasterState
from simulator.systems.map_reduce.messages import Heartbeat, Kill, MapOutput, MapOutputs, NoteMap, RunMap, RunReduce
from simulator.systems.map_reduce.state import KINDS, REDUCE, Attempt, Host, Task


def update_progress(master: MasterState) -> None:
    """Update the progress fields, and schedule task assignment after all other events of this instant."""
    job = master.job
    master.maps_done, master.reduces_done = job.maps_done, job.done[REDUCE]
    if master.phase in ("done", "failed"):
        return
    master.phase = "reduce" if job.mapped_ns else "map"
    if job.done[REDUCE] == len(job.reduces):
        finish_job(master, "done")
    elif ("assign", None) not in master.timers:
        master.set_timer("assign", 0)


def assign(master: MasterState) -> None:
    """Rules 1 and 3: give a task to each worker with a free slot, lowest-numbered worker first."""
    job = master.job
    for kind in KINDS:
        if kind == REDUCE and not rules.reducers_may_start(job):
            continue
        while job.waiting[kind] and job.free[kind]:
            for host in sorted(job.free[kind].values(), key=attrgetter("number")):
                task = rules.next_task(job, kind, host)
                if task is not None:
                    launch(master, task, host)
    schedule_straggler_check(master, ns_from_s(master.options.backups.every_s))


def launch(master: MasterState, task: Task, host: Host) -> None:
    """Start an attempt of the task on the worker."""
    job = master.job
    elision.resume_host(master, host.id)
    attempt = job.begin(task, host, master.cluster.now_ns)
    master.count("attempts")
    if task.output_lost:
        task.output_lost = False
        master.count("again")
        master.cluster.ghost.setdefault("to_redo", {})[task.number] = True
    if task.kind == REDUCE:
        master.send(host.id, RunReduce(attempt.id, task.number))
        return
    holders = job.plan.holders[task.number]
    near = [holder % master.options.racks for holder in holders]
    master.count("local" if host.number in holders else "rack" if host.rack in near else "remote")
    master.send(host.id, RunMap(attempt.id, task.number, task.attempts_started - 1, task.skip))


def end(master: MasterState, attempt: Attempt, how: str) -> None:
    """End an attempt. Its task is queued again unless it is done or has another running attempt."""
    task = attempt.task
    elision.resume_host(master, attempt.host.id)
    master.job.end(attempt)
    master.count(how)
    master.record_end(attempt, how)
    if how == "killed":
        master.send(attempt.host.id, Kill(attempt.id))
    if task.committing == attempt.id:
        task.committing = ""
    if how in ("lost", "failed"):
        if not task.running:
            master.job.wait(task)
        if attempt.copied:  # the next attempt needs all map output again
            for host in [host for host in master.job.hosts.values() if host.lost]:
                reexecute(master, rules.lost_maps(master.job, host))


def complete_map(master: MasterState, output: MapOutput, host: Host) -> None:
    """Rule 4 for map tasks: the first attempt to finish wins, and the others are killed."""
    job, task = master.job, master.job.maps[output.map]
    if task.done or output.attempt in job.obsolete:
        if task.output is None or task.output.attempt != output.attempt:
            master.send(host.id, Kill(output.attempt))
        return
    winner = next((attempt for attempt in task.running if attempt.id == output.attempt), None)
    _end_attempts(master, task, winner)
    job.finish(task, master.cluster.now_ns, winner.since_ns if winner is not None else 0)
    if job.mapped_ns:
        master.cluster.ghost.setdefault("mapped_ns", {})[master.number] = job.mapped_ns
    record_output(master, output, host)
    master.broadcast(NoteMap(job.epoch, output), master.roster["file_system"])
    notify_reducers(master)


def _end_attempts(master: MasterState, task: Task, winner: Attempt | None) -> None:
    if winner is not None and winner is not task.running[0]:
        master.count("won")
    for attempt in list(task.running):
        end(master, attempt, "done" if attempt is winner else "killed")


def record_output(master: MasterState, output: MapOutput, host: Host | None) -> None:
    """Record the location of a completed map task's output."""
    task = master.job.maps[output.map]
    task.output = output
    master.job.map_outputs.append(output)
    if host is not None:
        host.maps[task.number] = task


def complete_reduce(master: MasterState, attempt: Attempt) -> None:
    """Complete a reduce task whose output file has been committed."""
    job, task = master.job, attempt.task
    _end_attempts(master, task, attempt)
    job.finish(task, master.cluster.now_ns, max(attempt.since_ns, job.mapped_ns))


def fail(master: MasterState, attempt: Attempt, record: int) -> None:
    """Handle an attempt that crashed or timed out. The job fails when a task reaches its limit of failed attempts."""
    job, task, host = master.job, attempt.task, attempt.host
    task.failures, host.failures = task.failures + 1, host.failures + 1
    if record:
        record_occurrence(master.cluster, "bad_record", attempt.id)
        task.crashes[record] = task.crashes.get(record, 0) + 1
        task.skip = rules.skipped(task, master.options)
    host.blacklisted = rules.should_blacklist(job, host)
    end(master, attempt, "failed")
    if task.failures >= master.options.failures.attempts:
        master.note(N_("aborts the job: {task} has failed too many times"), task=f"{task.kind[0]}{task.number}")
        finish_job(master, "failed")


def lose_worker(master: MasterState, host: Host) -> None:
    """Rule 2: re-execute the running attempts of a lost worker, and the map tasks whose output it holds."""
    master.note(N_("marks {worker} as lost"), worker=host.id)
    elision.resume_host(master, host.id)
    host.lost, master.lost = True, (*master.lost, host.id)
    master.job.update_free_slots(host)
    lose_attempts(master, host)
    reexecute(master, rules.lost_maps(master.job, host))


def lose_attempts(master: MasterState, host: Host) -> None:
    """Mark all attempts on the worker as lost."""
    for attempt in list(host.attempts.values()):
        end(master, attempt, "lost")


def reexecute(master: MasterState, tasks: list[Task], invalidate: bool = False) -> None:
    """Re-execute completed map tasks. With `invalidate`, their old output is ignored even if it reappears."""
    if not tasks or master.phase in ("done", "failed") or master.lacks("map_output_survives"):
        return
    for task in tasks:
        assert task.output is not None, "only a finished map is redone"
        elision.resume_host(master, task.output.worker)
        if invalidate:
            master.job.obsolete[task.output.attempt] = None
        master.job.reexecute(task)


def record_fetch_failures(master: MasterState, reducer: Attempt, outputs: tuple[str, ...]) -> None:
    """Rule 6: record that a reducer cannot fetch these outputs."""
    master.count("unfetched", len(outputs))
    for output in outputs:
        task = master.job.maps[int(output[1:].partition(".")[0])]
        if task.output is not None and task.output.attempt == output:
            task.fetch_failures.append(reducer.id)
            if rules.is_unfetchable(master.job, task.fetch_failures):
                reexecute(master, [task], invalidate=True)


def reconcile(master: MasterState, host: Host, m: Heartbeat) -> None:
    """Reconcile the master's view of a worker with its heartbeat, which makes up for lost messages."""
    for output in m.outputs:
        complete_map(master, output, host)
    now, failures = master.cluster.now_ns, master.options.failures
    running = {progress.attempt: progress for progress in m.running}
    for attempt in list(host.attempts.values()):
        if attempt.id not in host.attempts:
            continue  # the job has just failed
        progress = running.get(attempt.id)
        if attempt.id in m.committed:
            complete_reduce(master, attempt)
        elif progress is None:
            attempt.missed += 1
            if attempt.missed > 1 and now - attempt.since_ns >= ns_from_s(failures.heartbeat_s) + heartbeats.round_trip_ns(master.cluster):
                end(master, attempt, "lost")
        else:
            attempt.missed, attempt.ends_ns = 0, progress.ends_ns
            if progress.moved_ns and now - progress.moved_ns >= ns_from_s(failures.silent_task_s):
                master.send(host.id, Kill(attempt.id))
                fail(master, attempt, 0)
    finished = [task.output.attempt for task in host.maps.values() if task.output is not None]
    for id in running:
        if id not in host.attempts and id not in finished:  # MapDone can overtake a heartbeat
            master.send(host.id, Kill(id))


def notify_reducers(master: MasterState) -> None:
    """Respond to the reducers that are waiting for more completed map tasks."""
    job = master.job
    if len(job.map_outputs) % batched_shuffle.batch_size(master.options) and not job.mapped_ns:
        return
    for attempt, (src, first) in list(job.pollers.items()):
        if batched_shuffle.has_enough_outputs(job, first):
            elision.resume_host(master, src)
            del job.pollers[attempt]
            send_map_outputs(master, attempt, src, first)


def send_map_outputs(master: MasterState, attempt: str, src: str, first: int) -> None:
    """Send a reducer the map outputs from index `first` on."""
    map_outputs = master.job.map_outputs
    outputs = () if batched_shuffle.is_large(master.options) else tuple(map_outputs[first:])
    master.send(src, tuple.__new__(MapOutputs, (attempt, first, len(map_outputs), outputs)))


def schedule_straggler_check(master: MasterState, after_ns: int) -> None:
    """Check for stragglers after this delay, unless an earlier check is scheduled, and never during the cooldown."""
    job, now = master.job, master.cluster.now_ns
    if not master.options.backups.on or not any(job.running.values()):
        return
    due_ns = max(now + after_ns, job.cooldown_ns)
    if ("look", None) not in master.timers or due_ns < job.check_ns:
        job.check_ns = due_ns
        master.set_timer("look", due_ns - now)


def speculate(master: MasterState) -> None:
    """Rule 5: start speculative attempts for stragglers, at most one per task kind in each check."""
    job, now = master.job, master.cluster.now_ns
    found = False
    again: list[int] = []
    for kind in KINDS:
        seen = rules.straggler(job, kind, now)
        host = rules.host_for_speculation(job, seen.straggler) if seen.straggler is not None else None
        if seen.straggler is not None and host is not None:
            launch(master, seen.straggler.task, host)
            master.copies += 1
            master.count("copies")
            found = True
        if seen.again_ns is not None:
            again.append(seen.again_ns)
    every_ns = ns_from_s(master.options.backups.every_s)
    if found:
        job.cooldown_ns = now + ns_from_s(master.options.backups.pause_s)
        schedule_straggler_check(master, every_ns)
    elif again:
        schedule_straggler_check(master, max(every_ns, min(again) - now, MS))


def finish_job(master: MasterState, outcome: str) -> None:
    """End the job and kill its running attempts."""
    for running in master.job.running.values() if master.active else ():
        for attempt in list(running.values()):
            end(master, attempt, "killed")
    master.phase = outcome
    master.cancel_timer("watch")
    master.persist()
    master.announce()
