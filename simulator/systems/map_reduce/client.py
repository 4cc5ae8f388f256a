"""The client: submits jobs and follows their status."""

from simulator.engine.actor import Node
from simulator.engine.clock import S, ns_from_s
from simulator.parts.options import drawn
from simulator.systems.map_reduce.config import Config
from simulator.systems.map_reduce.messages import Alive, Submit

RESUBMIT_NS = 2 * S
"""Without a response in this time, the job is resubmitted to the next master."""


UNTRACED = ("submitted",)
"""Working state, held in slots and not traced."""


class Client(Node[Config]):
    """The client node. job: the latest job's number. outcome: "waiting", "running", "done" or "failed"; "" before the first job.

    submitted: the number of jobs so far. It survives every fault, so job numbers are never reused.
    """

    role = "client"
    __slots__ = UNTRACED
    submitted: int

    def begin(self) -> None:
        """Initialise the fields."""
        if not hasattr(self, "submitted"):
            self.submitted = 0
        self.job, self.outcome = self.submitted, ""
        self._operation: int | None = None
        self._turn = 0

    def on_start(self) -> None:
        """Submit the first job immediately."""
        self._next()

    def _next(self) -> None:
        self.submitted += 1
        self.job = self.submitted
        self.outcome = "waiting"
        self._operation = self.invoke("run", key=f"job-{self.job}")
        self._submit()

    def _submit(self) -> None:
        masters = self.roster["master"]
        self.send(masters[self._turn % len(masters)], Submit(self.job))
        self.set_timer("again", RESUBMIT_NS)

    def on_again_timeout(self) -> None:
        """Resubmit the job to the next master, because none has reported on it."""
        self._turn += 1
        self._submit()

    def on_alive(self, m: Alive, src: str) -> None:
        """Handle the master's heartbeat, which carries the job status."""
        if m.job != self.job or self._operation is None:
            return
        if m.outcome == "running":
            lost_ns = ns_from_s(self.options.failures.lost_master_s)
            self.outcome = m.outcome
            self.set_timer("again", lost_ns)
            self.set_timer("patience", (self.options.failures.masters + 1) * lost_ns)
            return
        self._finish_job(m.outcome)

    def on_patience_timeout(self) -> None:
        """Fail the job: the master is gone and no successor has taken over."""
        self._finish_job("failed")

    def _finish_job(self, outcome: str) -> None:
        operation, self._operation, self.outcome = self._operation, None, outcome
        assert operation is not None, "only a running job can end"
        self.cancel_timer("again")
        self.cancel_timer("patience")
        self.complete(operation, "ok" if outcome == "done" else "fail", outcome)
        if self.job < self.options.jobs:
            self.set_timer("next", drawn(self.options.pause)(self.uniform))

    def on_next_timeout(self) -> None:
        """Submit the next job."""
        if self._operation is None:
            self._next()

    def do_submit(self) -> dict[str, int]:
        """Action: submit another job, unless one is running."""
        if self._operation is None:
            self.cancel_timer("next")
            self._next()
        return {"job": self.job}
