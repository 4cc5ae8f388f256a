"""The master's view of a job: tasks, attempts and workers. rules.py makes the decisions based on it.

A job is mutable and lives in one master's memory; it is not a traced field.
"""

from dataclasses import dataclass, field
from heapq import heappop, heappush

from simulator.systems.map_reduce.messages import MapOutput
from simulator.systems.map_reduce.plan import Plan

MAP, REDUCE = "map", "reduce"
KINDS = (MAP, REDUCE)
QueueKey = str | int | tuple[str, int]
"""Identifies a queue of waiting tasks; see `Job.first`."""


@dataclass(slots=True, eq=False)
class Attempt:
    """One attempt of a task. ends_ns: the end expected from its latest report, 0 without one. missed: heartbeats that omitted it."""

    id: str
    task: "Task"
    host: "Host"
    since_ns: int
    ends_ns: int = 0
    missed: int = 0
    copied: bool = False


@dataclass(slots=True, eq=False)
class Task:
    """A map or reduce task: waiting, running or done.

    output: of a completed map task. committing: the attempt that may rename its file.
    crashes: record -> the number of attempts that crashed on it. fetch_failures: the reporting reducer of each fetch failure.
    output_lost: its output is gone, and no new attempt has started yet.
    """

    kind: str
    number: int
    waiting: bool = False
    done: bool = False
    running: list[Attempt] = field(default_factory=list)
    output: MapOutput | None = None
    committing: str = ""
    attempts_started: int = 0
    output_lost: bool = False
    failures: int = 0
    crashes: dict[int, int] = field(default_factory=dict)
    skip: tuple[int, ...] = ()
    fetch_failures: list[str] = field(default_factory=list)


@dataclass(slots=True, eq=False)
class Host:
    """The master's view of a worker. born_ns: -1 until its first heartbeat. maps: the completed tasks whose output it stores."""

    id: str
    number: int
    rack: int
    heartbeat_ns: int
    born_ns: int = -1
    lost: bool = False
    blacklisted: bool = False
    failures: int = 0
    attempts: dict[str, Attempt] = field(default_factory=dict)
    maps: dict[int, Task] = field(default_factory=dict)
    busy: dict[str, int] = field(default_factory=lambda: dict.fromkeys(KINDS, 0))


class Job:
    """The state of one job.

    maps, reduces: the tasks. hosts: workers by ID. Per task kind: free, the workers with a free slot; running, the attempts; waiting and
    done, task counts; durations, (count, total ns) of completed tasks.
    map_outputs: in order of completion. pollers: the reducers waiting for more of them. obsolete: attempts whose output is ignored.
    mapped_ns: when all map tasks were done, 0 while they are not. check_ns: the next straggler check. cooldown_ns: its earliest time.
    """

    def __init__(self, plan: Plan, epoch: int):
        config = plan.config
        self.plan, self.epoch = plan, epoch
        self.slots = {MAP: config.map_slots, REDUCE: config.reduce_slots}
        self.maps = [Task(MAP, number) for number in range(config.splits)]
        self.reduces = [Task(REDUCE, number) for number in range(config.reducers)]
        self.hosts: dict[str, Host] = {}
        self.free: dict[str, dict[str, Host]] = {kind: {} for kind in KINDS}
        self.running: dict[str, dict[str, Attempt]] = {kind: {} for kind in KINDS}
        self.waiting, self.done = dict.fromkeys(KINDS, 0), dict.fromkeys(KINDS, 0)
        self.durations = {kind: (0, 0) for kind in KINDS}
        self.map_outputs: list[MapOutput] = []
        self.pollers: dict[str, tuple[str, int]] = {}
        self.obsolete: dict[str, None] = {}
        self.mapped_ns = self.check_ns = self.cooldown_ns = 0
        self._queues: dict[QueueKey, list[int]] = {}

    def tasks(self, kind: str) -> list[Task]:
        """All tasks of this kind."""
        return self.maps if kind == MAP else self.reduces

    # Queues of waiting tasks, lowest number first: global, per rack and per worker

    def wait(self, task: Task) -> None:
        """Queue the task for assignment."""
        if task.waiting or task.done:
            return
        task.waiting = True
        self.waiting[task.kind] += 1
        for place in self._places(task):
            heappush(self._queues.setdefault(place, []), task.number)

    def _places(self, task: Task) -> list[QueueKey]:
        if task.kind == REDUCE:
            return [REDUCE]
        holders, racks = self.plan.holders[task.number], self.plan.config.racks
        return [MAP, *holders, *dict.fromkeys(("rack", holder % racks) for holder in holders)]

    def first(self, place: QueueKey) -> Task | None:
        """The first waiting task in a queue: MAP, REDUCE, the number of a worker that stores the split, or ("rack", number)."""
        queue, tasks = self._queues.get(place), self.reduces if place == REDUCE else self.maps
        while queue and not tasks[queue[0]].waiting:
            heappop(queue)  # already assigned through another queue
        return tasks[queue[0]] if queue else None

    # Attempts

    def begin(self, task: Task, host: Host, now_ns: int) -> Attempt:
        """Start an attempt."""
        if task.waiting:
            task.waiting = False
            self.waiting[task.kind] -= 1
        attempt = Attempt(f"{task.kind[0]}{task.number}.{1000 * (self.epoch - 1) + task.attempts_started}", task, host, now_ns)
        task.attempts_started += 1
        task.running.append(attempt)
        host.attempts[attempt.id] = self.running[task.kind][attempt.id] = attempt
        host.busy[task.kind] += 1
        self.update_free_slots(host)
        return attempt

    def end(self, attempt: Attempt) -> None:
        """Remove an attempt, whatever its outcome."""
        task, host = attempt.task, attempt.host
        task.running.remove(attempt)
        del host.attempts[attempt.id], self.running[task.kind][attempt.id]
        self.pollers.pop(attempt.id, None)
        host.busy[task.kind] -= 1
        self.update_free_slots(host)

    def update_free_slots(self, host: Host) -> None:
        """Update whether the worker has a free slot of each kind."""
        usable = host.born_ns >= 0 and not host.lost and not host.blacklisted
        for kind, free in self.free.items():
            if usable and host.busy[kind] < self.slots[kind]:
                free[host.id] = host
            else:
                free.pop(host.id, None)

    def finish(self, task: Task, now_ns: int, since_ns: int) -> None:
        """Mark a task as done."""
        if task.waiting:
            task.waiting = False
            self.waiting[task.kind] -= 1
        task.done, task.output_lost = True, False
        self.done[task.kind] += 1
        if since_ns:
            count, spent_ns = self.durations[task.kind]
            self.durations[task.kind] = count + 1, spent_ns + now_ns - since_ns
        if self.done[MAP] == len(self.maps) and not self.mapped_ns:
            self.mapped_ns = now_ns

    def reexecute(self, task: Task) -> None:
        """Queue a completed map task again because its output is lost."""
        assert task.output is not None, "only a finished map is redone"
        host = self.hosts.get(task.output.worker)
        if host is not None:
            host.maps.pop(task.number, None)
        task.done, task.output = False, None
        task.fetch_failures, task.output_lost = [], True
        self.done[MAP] -= 1
        self.mapped_ns = 0
        self.wait(task)

    @property
    def maps_done(self) -> int:
        """Completed map tasks. Once all reducers are done this is all of them, even if some output was lost after being fetched."""
        return len(self.maps) if self.done[REDUCE] == len(self.reduces) else self.done[MAP]

    def mean_ns(self, kind: str) -> float | None:
        """The mean duration of successful attempts; None before the first."""
        count, spent_ns = self.durations[kind]
        return spent_ns / count if count else None
