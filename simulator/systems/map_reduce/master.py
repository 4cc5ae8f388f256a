"""The master: assigns tasks and tracks their attempts, following rules.py."""

from collections.abc import Iterable

from simulator.engine.clock import ns_from_s
from simulator.engine.log import Log
from simulator.engine.words import N_
from simulator.systems.map_reduce import attempts, batched_shuffle, elision, heartbeats, rules
from simulator.systems.map_reduce.master_state import TERMINAL, MasterState
from simulator.systems.map_reduce.messages import (
    Alive,
    Commit,
    Copied,
    FetchFailed,
    GetMapOutputs,
    Heartbeat,
    Hello,
    InCharge,
    Kill,
    MapDone,
    MapOutput,
    MayICommit,
    ReduceDone,
    Submit,
    TakeCharge,
    TaskFailed,
)
from simulator.systems.map_reduce.plan import plan
from simulator.systems.map_reduce.state import Attempt, Host, Job


class Master(MasterState):
    """A master node."""

    def on_restart(self) -> None:
        """Request to take over again if a job was in progress at the crash."""
        if self.epoch and self.phase not in TERMINAL:
            self._request_takeover(self.number)

    # Master election

    def on_submit(self, m: Submit, src: str) -> None:
        """Report the status of a known job, or request to run a new one."""
        if m.job == self.number and (self.active or self.phase in TERMINAL):
            self.send(src, self.job_status())
            return
        if m.job > self.number or (m.job == self.number and ("succession", None) not in self.timers):
            self._request_takeover(m.job)

    def _request_takeover(self, job: int) -> None:
        self.broadcast(TakeCharge(job, self.epoch, self.born_ns), self.roster["file_system"])
        self.set_timer("charge", ns_from_s(self.options.failures.heartbeat_s), job)

    def on_charge_timeout(self, job: int) -> None:
        """Repeat the takeover request, to which the file system has not responded."""
        self._request_takeover(job)

    def on_in_charge(self, m: InCharge, src: str) -> None:
        """Become the active master, or a standby if the request was rejected."""
        for job in [key[1] for key in self.timers if key[0] == "charge"]:
            self.cancel_timer("charge", job)
        if m.epoch < self.epoch or (self.active and m.epoch == self.epoch):
            return
        self._step_down(m.epoch)
        self._set_epoch(m.epoch, m.job)
        if m.outcome:
            attempts.finish_job(self, m.outcome)
        elif m.ok:
            self._begin(m.outputs, m.parts)
        else:
            self._wait_for_succession()

    def _set_epoch(self, epoch: int, job: int) -> None:
        """Adopt this epoch and job, and clear the attempts shown for an earlier job."""
        if job != self.number and self.ended:
            self.ended = Log()
        self.epoch, self.number = epoch, job

    def _begin(self, outputs: Iterable[MapOutput], parts: Iterable[int]) -> None:
        """Become active, resuming from the work completed under the previous master."""
        elision.resume_workers(self.cluster)
        if hasattr(self, "job"):
            self.count("abandoned", sum(map(len, self.job.running.values())))
        now = self.cluster.now_ns
        self.active, self.phase, self.lost = True, "map", ()
        self.persist()
        self.job = job = Job(plan(self.cluster), self.epoch)
        for worker in self.cluster.of("worker"):
            self._register(worker.id)
        for task in (*job.maps, *job.reduces):
            job.wait(task)
        for output in outputs:
            attempts.record_output(self, output, job.hosts.get(output.worker))
            job.finish(job.maps[output.map], now, 0)
        for part in parts:
            job.finish(job.reduces[part], now, 0)
        self.broadcast(Hello(self.epoch, self.number), [id for id in job.hosts if self.cluster.nodes[id].engine_state != "removed"])
        self._watch()
        self.announce()
        attempts.update_progress(self)

    def on_alive_timeout(self) -> None:
        """Send the next master heartbeat."""
        self.announce()

    def on_alive(self, m: Alive, src: str) -> None:
        """Follow the active master's heartbeat."""
        if m.epoch >= self.epoch:
            self._step_down(m.epoch)
            self._set_epoch(m.epoch, m.job)
            self.phase = m.outcome if m.outcome != "running" else ""
            if m.outcome == "running":
                self._wait_for_succession()
            else:
                self.cancel_timer("succession")

    def _step_down(self, epoch: int) -> None:
        self.epoch = epoch
        if self.active:
            self.active, self.phase = False, ""
            for name in ("alive", "watch", "look", "assign"):
                self.cancel_timer(name)

    def _wait_for_succession(self) -> None:
        self.set_timer("succession", ns_from_s(self.options.failures.lost_master_s))

    def on_succession_timeout(self) -> None:
        """Request to take over, because the active master's heartbeat has timed out."""
        self.note(N_("times out waiting for the active master"))
        self._request_takeover(self.number)

    # Workers

    def on_heartbeat(self, m: Heartbeat, src: str) -> None:
        """Reconcile a worker's running and completed attempts with the master's view."""
        if m.epoch > self.epoch:
            self._step_down(m.epoch)
            return
        if not self.active:
            return
        if m.epoch < self.epoch:
            self.send(src, Hello(self.epoch, self.number))
            return
        news = heartbeats.is_news(self, src, m)
        if news:
            elision.resume_host(self, src)
        host = self.job.hosts.get(src) or self._register(src)
        host.heartbeat_ns = self.cluster.now_ns
        if host.lost:
            host.lost, self.lost = False, tuple(id for id in self.lost if id != src)
        if m.born_ns != host.born_ns:
            host.born_ns = m.born_ns
            attempts.lose_attempts(self, host)
            attempts.reexecute(self, [task for number, task in host.maps.items() if number not in [output.map for output in m.outputs]])
        self.job.update_free_slots(host)
        attempts.reconcile(self, host, m)
        if news:
            attempts.update_progress(self)
        if ("watch", None) not in self.timers and self.phase not in TERMINAL:
            self._watch()

    def _register(self, id: str) -> Host:
        number = int(id.rpartition("-")[2])
        host = self.job.hosts[id] = Host(id, number, number % self.options.racks, self.cluster.now_ns)
        return host

    def _watch(self) -> None:
        self.set_timer("watch", ns_from_s(self.options.failures.lost_worker_s))

    def on_watch_timeout(self) -> None:
        """Mark workers whose heartbeats have timed out as lost, and set the timer for the next possible timeout."""
        after_ns, now = ns_from_s(self.options.failures.lost_worker_s), self.cluster.now_ns
        heartbeats_ns = {host.id: elision.last_heartbeat_ns(self, host) for host in self.job.hosts.values() if not host.lost}
        for id, heartbeat_ns in heartbeats_ns.items():
            if now - heartbeat_ns >= after_ns:
                attempts.lose_worker(self, self.job.hosts[id])
        due = [heartbeat_ns + after_ns - now for heartbeat_ns in heartbeats_ns.values() if now - after_ns < heartbeat_ns]
        if due:
            self.set_timer("watch", min(due))
        if len(due) < len(heartbeats_ns):
            attempts.update_progress(self)

    # Attempts

    def running_attempt(self, id: str, src: str) -> Attempt | None:
        """Look up a running attempt. The active master kills an attempt that it does not know."""
        for running in self.job.running.values() if self.active else ():
            if id in running:
                return running[id]
        if self.active:
            self.send(src, Kill(id))
        return None

    def on_assign_timeout(self) -> None:
        """Assign tasks to workers with free slots."""
        attempts.assign(self)

    def on_look_timeout(self) -> None:
        """Check for stragglers."""
        attempts.speculate(self)

    def on_map_done(self, m: MapDone, src: str) -> None:
        """Complete a map task."""
        host = self.job.hosts.get(src) if self.active else None
        if host is not None and not host.lost:
            attempts.complete_map(self, m.output, host)
            attempts.update_progress(self)

    def on_task_failed(self, m: TaskFailed, src: str) -> None:
        """Handle a crashed attempt."""
        attempt = self.running_attempt(m.attempt, src)
        if attempt is not None:
            attempts.fail(self, attempt, m.record)
            attempts.update_progress(self)

    def on_get_map_outputs(self, m: GetMapOutputs, src: str) -> None:
        """Respond to a reducer's poll now, or as soon as more map tasks have completed."""
        if self.running_attempt(m.attempt, src) is None or self.job.pollers.get(m.attempt) == (src, m.first):
            return
        elision.resume_host(self, src)
        if batched_shuffle.has_enough_outputs(self.job, m.first):
            attempts.send_map_outputs(self, m.attempt, src, m.first)
        else:
            self.job.pollers[m.attempt] = (src, m.first)

    def on_fetch_failed(self, m: FetchFailed, src: str) -> None:
        """Record a reducer's fetch failures."""
        attempt = self.running_attempt(m.attempt, src)
        if attempt is not None:
            attempts.record_fetch_failures(self, attempt, m.outputs)
            attempts.update_progress(self)

    def on_copied(self, m: Copied, src: str) -> None:
        """Record that a reducer has fetched all its input and no longer depends on the map output."""
        attempt = self.running_attempt(m.attempt, src)
        if attempt is not None:
            attempt.copied = True

    def on_may_i_commit(self, m: MayICommit, src: str) -> None:
        """Rule 4: allow the first attempt that finishes to commit."""
        attempt = self.running_attempt(m.attempt, src)
        if attempt is not None and rules.may_commit(attempt.task, attempt):
            attempt.task.committing = attempt.id
            self.send(src, Commit(attempt.id))

    def on_reduce_done(self, m: ReduceDone, src: str) -> None:
        """Complete a reduce task."""
        attempt = self.running_attempt(m.attempt, src)
        if attempt is not None:
            attempts.complete_reduce(self, attempt)
            attempts.update_progress(self)
