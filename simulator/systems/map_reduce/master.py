"""The master: it hands out tasks, hears what became of them, and decides by the rules of rules.py."""

from collections.abc import Iterable
from typing import NamedTuple

from simulator.engine.actor import Node
from simulator.engine.clock import ns_from_s
from simulator.engine.log import Log
from simulator.engine.words import N_
from simulator.systems.map_reduce import attempts, heartbeats, quiet, rules, together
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

SEEN_AT_MOST = 2000
"""Tasks of a job up to which the master shows what became of each attempt."""


OVER = ("done", "failed")
"""Phases in which nothing is left to be done."""


KEPT = ("born_ns", "job")
"""What a master has beside its fields: since when it runs, and what it knows of the job that it is or was in charge of."""


class Ended(NamedTuple):
    """An attempt that is over. how: "done", "killed" (another one was first), "failed" or "lost" (with its worker, or on its way)."""

    attempt: str
    worker: str
    since_ns: int
    until_ns: int
    how: str


class Master(Node):
    """phase: "", "map", "reduce", "done" or "failed". lost: workers that were silent for too long. ended: attempts that are over.

    epoch: of the master in charge, as far as it knows; active: whether that is itself. number: of the job. _tally: counts for measures.
    """

    role = "master"
    durable = ("epoch", "number", "phase")
    __slots__ = KEPT
    born_ns: int
    job: Job

    def begin(self) -> None:
        """It is not in charge of anything."""
        self.active, self.epoch, self.number, self.phase = False, 0, 0, ""
        self.maps, self.reduces = self.options.splits, self.options.reducers
        self.maps_done, self.reduces_done, self.copies = 0, 0, 0
        self.lost: tuple[str, ...] = ()
        self.ended = Log() if self.options.splits + self.options.reducers <= SEEN_AT_MOST else None
        self._tally: dict[str, int] = {}
        self.born_ns = self.cluster.now_ns

    def on_restart(self) -> None:
        """If it was in charge when it died, it wants to be so again."""
        if self.epoch and self.phase not in OVER:
            self._take_charge(self.number)

    # Who is in charge

    def on_submit(self, m: Submit, src: str) -> None:
        """A job to be run, unless it is known."""
        if m.job == self.number and (self.active or self.phase in OVER):
            return self.send(src, self._standing())
        if m.job > self.number or (m.job == self.number and ("succession", None) not in self.timers):
            self._take_charge(m.job)

    def _take_charge(self, job: int) -> None:
        self.broadcast(TakeCharge(job, self.epoch, self.born_ns), self.roster["file_system"])
        self.set_timer("charge", ns_from_s(self.options.failures.heartbeat_s), job)

    def on_charge_timeout(self, job: int) -> None:
        """The file system has not answered."""
        self._take_charge(job)

    def on_in_charge(self, m: InCharge, src: str) -> None:
        """It is in charge, or somebody else is."""
        for job in [about for name, about in self.timers if name == "charge"]:
            self.cancel_timer("charge", job)
        if m.epoch < self.epoch or (self.active and m.epoch == self.epoch):
            return
        self._step_down(m.epoch)
        self._work_at(m.epoch, m.job)
        if m.outcome:
            self.over(m.outcome)
        elif m.ok:
            self._begin(m.outputs, m.parts)
        else:
            self._wait_for_succession()

    def _work_at(self, epoch: int, job: int) -> None:
        """Know who is in charge of which job; what was shown of an earlier one is forgotten."""
        if job != self.number and self.ended:
            self.ended = Log()
        self.epoch, self.number = epoch, job

    def _begin(self, outputs: Iterable[MapOutput], parts: Iterable[int]) -> None:
        """Go on where the last master was."""
        quiet.wake_workers(self.cluster)
        if hasattr(self, "job"):
            self.count("abandoned", sum(map(len, self.job.running.values())))
        now, self.active, self.phase, self.lost = self.cluster.now_ns, True, "map", ()
        self.persist()
        self.job = job = Job(plan(self.cluster), self.epoch, now)
        for worker in self.cluster.of("worker"):
            self._meet(worker.id)
        for task in (*job.maps, *job.reduces):
            job.wait(task)
        for output in outputs:
            attempts.keep(self, output, job.hosts.get(output.worker))
            job.finish(job.maps[output.map], now, 0)
        for part in parts:
            job.finish(job.reduces[part], now, 0)
        self.broadcast(Hello(self.epoch, self.number), [id for id in job.hosts if self.cluster.nodes[id].state != "removed"])
        self._watch()
        self._say()
        attempts.changed(self)

    def _say(self) -> None:
        """Tell clients and other masters that it is there, and how the job is."""
        self.broadcast(self._standing(), [*self.roster["client"], *(id for id in self.roster["master"] if id != self.id)])
        self.set_timer("alive", ns_from_s(self.options.failures.lost_master_s) // 4)

    def _standing(self) -> Alive:
        """How the job is."""
        return Alive(self.epoch, self.number, self.phase if self.phase in OVER else "running")

    def on_alive_timeout(self) -> None:
        """It is still there."""
        self._say()

    def on_alive(self, m: Alive, src: str) -> None:
        """Another master is in charge."""
        if m.epoch >= self.epoch:
            self._step_down(m.epoch)
            self._work_at(m.epoch, m.job)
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
        """The master in charge has been silent for too long: another one follows."""
        self.note(N_("times out waiting for the active master"))
        self._take_charge(self.number)

    def over(self, outcome: str) -> None:
        """The job has ended: what still runs for it stops."""
        for running in self.job.running.values() if self.active else ():
            for attempt in list(running.values()):
                attempts.end(self, attempt, "killed")
        self.phase = outcome
        self.cancel_timer("watch")
        self.persist()
        self._say()

    # Workers

    def on_heartbeat(self, m: Heartbeat, src: str) -> None:
        """What a worker does and has done, set against what is known of it."""
        if m.epoch > self.epoch:
            return self._step_down(m.epoch)
        if not self.active:
            return
        if m.epoch < self.epoch:
            return self.send(src, Hello(self.epoch, self.number))
        news = heartbeats.is_news(self, src, m)
        if news:
            quiet.wake_host(self, src)
        host = self.job.hosts.get(src) or self._meet(src)
        host.heard_ns = self.cluster.now_ns
        if host.lost:
            host.lost, self.lost = False, tuple(id for id in self.lost if id != src)
        if m.born_ns != host.born_ns:
            host.born_ns = m.born_ns
            attempts.lose_attempts(self, host)
            attempts.redo(self, [task for number, task in host.maps.items() if number not in [output.map for output in m.outputs]])
        self.job.see_room(host)
        attempts.compare(self, host, m)
        if news:
            attempts.changed(self)
        if ("watch", None) not in self.timers and self.phase not in OVER:
            self._watch()

    def _meet(self, id: str) -> Host:
        number = int(id.rpartition("-")[2])
        host = self.job.hosts[id] = Host(id, number, number % self.options.racks, self.cluster.now_ns)
        return host

    def _watch(self) -> None:
        self.set_timer("watch", ns_from_s(self.options.failures.lost_worker_s))

    def on_watch_timeout(self) -> None:
        """Workers that were silent for too long are lost; look again when the next one can be."""
        after_ns, now = ns_from_s(self.options.failures.lost_worker_s), self.cluster.now_ns
        heard = {host.id: quiet.last_heard_ns(self, host) for host in self.job.hosts.values() if not host.lost}
        for id, heard_ns in heard.items():
            if now - heard_ns >= after_ns:
                attempts.lose(self, self.job.hosts[id])
        due = [heard_ns + after_ns - now for heard_ns in heard.values() if now - after_ns < heard_ns]
        if due:
            self.set_timer("watch", min(due))
        if len(due) < len(heard):
            attempts.changed(self)

    # Attempts

    def running(self, id: str, src: str) -> Attempt | None:
        """An attempt that runs, as far as this master knows; another one is killed."""
        for running in self.job.running.values() if self.active else ():
            if id in running:
                return running[id]
        if self.active:
            self.send(src, Kill(id))
        return None

    def remember(self, attempt: Attempt, how: str) -> None:
        """What became of an attempt."""
        if self.ended is not None:
            self.ended = self.ended.plus([Ended(attempt.id, attempt.host.id, attempt.since_ns, self.cluster.now_ns, how)])

    def count(self, name: str, more: int = 1) -> None:
        """One more of something, for measures."""
        self._tally = {**self._tally, name: self._tally.get(name, 0) + more}
        totals = self.cluster.ghost.setdefault("tally", {})  # of all masters, and a crash does not reset it
        totals[name] = totals.get(name, 0) + more

    def on_assign_timeout(self) -> None:
        """Workers with room get tasks."""
        attempts.assign(self)

    def on_look_timeout(self) -> None:
        """Are there stragglers?"""
        attempts.look(self)

    def on_map_done(self, m: MapDone, src: str) -> None:
        """A map is finished."""
        host = self.job.hosts.get(src) if self.active else None
        if host is not None and not host.lost:
            attempts.mapped(self, m.output, host)
            attempts.changed(self)

    def on_task_failed(self, m: TaskFailed, src: str) -> None:
        """An attempt has crashed."""
        attempt = self.running(m.attempt, src)
        if attempt is not None:
            attempts.failed(self, attempt, m.record)
            attempts.changed(self)

    def on_get_map_outputs(self, m: GetMapOutputs, src: str) -> None:
        """A reducer wants to know of finished maps: now, or as soon as there are more."""
        if self.running(m.attempt, src) is None or self.job.askers.get(m.attempt) == (src, m.first):
            return
        quiet.wake_host(self, src)
        if together.is_worth_telling(self.job, m.first):
            attempts.answer(self, m.attempt, src, m.first)
        else:
            self.job.askers[m.attempt] = (src, m.first)

    def on_fetch_failed(self, m: FetchFailed, src: str) -> None:
        """A reducer cannot get the output of some maps."""
        attempt = self.running(m.attempt, src)
        if attempt is not None:
            attempts.complain(self, attempt, m.outputs)
            attempts.changed(self)

    def on_copied(self, m: Copied, src: str) -> None:
        """A reducer has all of its pieces: it does not need the workers that they came from any more."""
        attempt = self.running(m.attempt, src)
        if attempt is not None:
            attempt.copied = True

    def on_may_i_commit(self, m: MayICommit, src: str) -> None:
        """Rule 4: the first attempt that is done may rename its file."""
        attempt = self.running(m.attempt, src)
        if attempt is not None and rules.may_commit(attempt.task, attempt):
            attempt.task.committing = attempt.id
            self.send(src, Commit(attempt.id))

    def on_reduce_done(self, m: ReduceDone, src: str) -> None:
        """A part of the output is there."""
        attempt = self.running(m.attempt, src)
        if attempt is not None:
            attempts.reduced(self, attempt)
            attempts.changed(self)
