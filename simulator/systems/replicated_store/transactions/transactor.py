"""The transaction client: it gets a timestamp, reads key by key, and submits its writes to a coordinator."""

from simulator.engine.clock import S, ns_from_ms
from simulator.systems.replicated_store.client import Client
from simulator.systems.replicated_store.messages import NEVER_WRITTEN, Answer, Tag, Version
from simulator.systems.replicated_store.transactions.messages import AskTime, Decide, Peek, Peeked, Submit, Time, Txn, Written
from simulator.systems.replicated_store.transactions.options import Options
from simulator.systems.replicated_store.transactions.workloads import APPEND, READ, WORKLOADS, WRITE, Step, Workload, index_of


def owner(key: str, replicas: tuple[str, ...]) -> str:
    """The replica that stores the key."""
    return replicas[index_of(key) % len(replicas)]


class Transactor(Client):
    """A client that runs transactions.

    phase: "time", "read", then "commit". tries: the number of failed attempts of the current transaction.
    _txn, _at: the current transaction and its snapshot timestamp.
    _saw: key -> the Version read. _writes: the submitted writes. _committed: their tag.
    """

    options: Options

    def begin(self) -> None:
        """Start with no transaction."""
        super().begin()
        self.phase, self.tries, self._at = "", 0, 0
        self._txn: Txn | None = None
        self._saw: dict[str, Version] = {}
        self._writes: tuple[Written, ...] = ()
        self._committed = NEVER_WRITTEN
        self._steps: tuple[Step, ...] = ()
        self._planned: tuple[tuple[str, str, str | None], ...] = ()
        self._age: int | None = None

    @property
    def workload(self) -> Workload:
        """The configured workload."""
        return WORKLOADS[self.options.replication.workload]

    def on_think_timeout(self) -> None:
        """Start the next transaction. After `write_until_s` it is read-only."""
        if self.current is not None:
            return
        steps, until_s = self.workload.draw(self, self.options), self.options.write_until_s
        if until_s is not None and self.cluster.now_ns >= until_s * S:
            steps = tuple(Step(READ, key) for key in dict.fromkeys(step.key for step in steps))
        self.tries, self._age = 0, None
        self._attempt(steps)

    def on_retry_timeout(self) -> None:
        """Retry the transaction with new values. It keeps its age, so it eventually becomes the oldest."""
        if self.current is None:
            self._attempt(self._steps)

    def _attempt(self, steps: tuple[Step, ...]) -> None:
        self._steps = steps
        mark = f"{self.id.rpartition('-')[2]}.{self._serial()}"
        self._planned = tuple((f, key, None if f == READ else f"{value} {mark}".strip()) for f, key, value in steps)
        super().ask("txn", None, self._planned)

    def ask(self, f: str, key: str | None, value: str | None) -> None:
        """Run a manual read or write as a transaction of its own."""
        self.cancel_timer("retry")
        self.tries, self._age = 0, None
        self._attempt((Step(READ if f == "read" else APPEND if self.workload.lists else WRITE, key or "", value or ""),))

    @property
    def number(self) -> int:
        """The number of the current transaction; -1 if there is none."""
        return -1 if self.current is None else self.current.number

    # Timestamp and reads

    def carry_out(self) -> None:
        """Request the start timestamp."""
        self.phase = "time"
        self._txn = None
        self._saw = {}
        self._writes = ()
        self._committed = NEVER_WRITTEN
        self.send("oracle-0", AskTime(self.number))

    def on_time(self, m: Time, src: str) -> None:
        """Begin the read phase."""
        if m.number != self.number or self.phase != "time":
            return
        self._age = m.at if self._age is None else self._age
        self.phase, self._txn, self._at = "read", Txn(self._age, m.number, self.id), m.at
        self._advance()

    def _advance(self) -> None:
        """Send the next read, or request the commit."""
        if self._txn is None:
            return
        for step in self._steps:
            if step.f == READ and step.key not in self._saw:
                self.send(owner(step.key, self.roster["replica"]), Peek(self._txn, step.key, self._at))
                return
        self._writes = self._allowed_writes()
        if not self._writes and self.options.replication.isolation != "serializable":
            self._succeed(NEVER_WRITTEN)  # no shard holds locks for it
            return
        self.phase = "commit"
        self.send(self.home, Submit(self._txn, self._at, tuple((key, version.tag) for key, version in self._saw.items()), self._writes))

    def _allowed_writes(self) -> tuple[Written, ...]:
        """The planned writes that the values read allow. A manual write is always included."""
        values = {key: version.value for key, version in self._saw.items()}
        done = self.workload.writes(self._steps, values) if values else self._steps
        return tuple(
            Written(f, key, value)
            for step, (f, key, value) in zip(self._steps, self._planned, strict=True)
            if value is not None and step.f != READ and step in done
        )

    def on_peeked(self, m: Peeked, src: str) -> None:
        """Record the value read, or abort after a conflict."""
        if m.number != self.number or self.phase != "read" or m.key in self._saw:
            return
        if not m.ok:
            self._abort()
            return
        self._saw = {**self._saw, m.key: m.version}
        self._advance()

    # Completion

    def on_answer(self, m: Answer, src: str) -> None:
        """Finish a committed transaction, or retry an aborted one."""
        if m.number != self.number or self.phase != "commit":
            return
        if m.ok:
            self._succeed(m.tag or NEVER_WRITTEN)
        else:
            self._fail()

    def _succeed(self, tag: Tag) -> None:
        self._committed, self.tries = tag, 0
        reads = [(READ, key, version.value) for key, version in self._saw.items()]
        self.finish("ok", (*reads, *map(tuple, self._writes)))

    def on_give_up_timeout(self) -> None:
        """Handle the client timeout. If the commit was already requested, the outcome is unknown."""
        if self.current is not None and self.phase != "commit":
            self._abort()
        elif self.current is not None:
            self.tries = 0
            self.finish("info")

    def _abort(self) -> None:
        """Abort the transaction, release its locks and retry."""
        if self._txn is not None:
            keys = [step.key for step in self._steps if step.f == READ]
            self.broadcast(Decide(self._txn, None), dict.fromkeys(owner(key, self.roster["replica"]) for key in keys))
        self._fail()

    def _fail(self) -> None:
        self.tries += 1
        self.finish("fail")

    def finish(self, outcome: str, result: object = None, tag: Tag | None = None, epoch: int | None = None, copies: int = 1) -> None:
        """End the current attempt."""
        self.phase = ""
        super().finish(outcome, result, tag, epoch, copies)

    def think(self) -> None:
        """Schedule a retry after an abort, up to the retry limit; otherwise the next transaction."""
        if 0 < self.tries <= self.options.replication.retries and not self.waiting:
            self.set_timer("retry", int(self.exponential(ns_from_ms(self.options.replication.retry_ms))))
        else:
            super().think()
