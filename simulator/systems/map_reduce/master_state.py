"""The state of a master."""

from typing import NamedTuple

from simulator.engine.actor import Node
from simulator.engine.clock import ns_from_s
from simulator.engine.log import Log
from simulator.parts.run_totals import run_totals
from simulator.systems.map_reduce.config import Config
from simulator.systems.map_reduce.messages import Alive
from simulator.systems.map_reduce.state import Attempt, Job

MAX_TRACED_TASKS = 2000
"""The master traces the outcome of every attempt only for jobs with at most this many tasks."""


TERMINAL = ("done", "failed")
"""The terminal phases of a job."""


UNTRACED = ("born_ns", "job")
"""Untraced state: the master's start time, and the job that it runs or last ran."""


class Ended(NamedTuple):
    """A finished attempt. how: "done", "killed" (another attempt won), "failed" or "lost" (with its worker or a message)."""

    attempt: str
    worker: str
    since_ns: int
    until_ns: int
    how: str


class MasterState(Node[Config]):
    """The fields of a master.

    phase: "", "map", "reduce", "done" or "failed". lost: workers whose heartbeats have timed out. ended: finished attempts.
    epoch: the latest known epoch of the active master. active: whether this is the active master. number: the job number.
    _tally: counters for the coverage checks.
    """

    role = "master"
    durable = ("epoch", "number", "phase")
    __slots__ = UNTRACED
    born_ns: int
    job: Job

    def begin(self) -> None:
        """Start as a standby."""
        self.active = False
        self.epoch = self.number = 0
        self.phase = ""
        self.maps, self.reduces = self.options.splits, self.options.reducers
        self.maps_done, self.reduces_done, self.copies = 0, 0, 0
        self.lost: tuple[str, ...] = ()
        self.ended = Log() if self.options.splits + self.options.reducers <= MAX_TRACED_TASKS else None
        self._tally: dict[str, int] = {}
        self.born_ns = self.cluster.now_ns

    def announce(self) -> None:
        """Send a heartbeat with the job status to clients and other masters."""
        self.broadcast(self.job_status(), [*self.roster["client"], *(id for id in self.roster["master"] if id != self.id)])
        self.set_timer("alive", ns_from_s(self.options.failures.lost_master_s) // 4)

    def job_status(self) -> Alive:
        """The job status as a message."""
        return Alive(self.epoch, self.number, self.phase if self.phase in TERMINAL else "running")

    def record_end(self, attempt: Attempt, how: str) -> None:
        """Append an attempt's outcome to `ended`."""
        if self.ended is not None:
            self.ended = self.ended.plus([Ended(attempt.id, attempt.host.id, attempt.since_ns, self.cluster.now_ns, how)])

    def count(self, name: str, more: int = 1) -> None:
        """Increment a counter for the metrics."""
        self._tally = {**self._tally, name: self._tally.get(name, 0) + more}
        run_totals(self.cluster)[name] += more
