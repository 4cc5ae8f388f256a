"""The worker: runs map and reduce attempts, stores map output on its local disk, and holds part of the input."""

from math import ceil
from typing import Any

from simulator.engine.actor import Node
from simulator.engine.clock import S
from simulator.systems.map_reduce import batched_shuffle, elision, heartbeats, measures, reading, serving, shuffle
from simulator.systems.map_reduce.file_system import number_of
from simulator.systems.map_reduce.messages import (
    Commit,
    Fetch,
    Heartbeat,
    Hello,
    Kill,
    MapDone,
    MapOutput,
    MapOutputs,
    MayICommit,
    Pieces,
    PiecesComing,
    ReadSplit,
    ReduceDone,
    Rename,
    Renamed,
    RunMap,
    RunReduce,
    SplitComes,
    SplitData,
    TaskFailed,
    WriteOutput,
    Written,
)
from simulator.systems.map_reduce.plan import plan
from simulator.systems.map_reduce.state import MAP, REDUCE
from simulator.systems.map_reduce.task_attempt import COMMIT, COPY, MAPS, READ, REDUCES, WRITE, Asked, Errand, Held, Running

SOON = 0.1
"""On a worker where all tasks fail, an attempt fails after this fraction of its duration."""


KEPT = ("born_ns", "check_ns", "errands", "fsync_ns", "number", "pace", "phase_ns", "rests", "transfers")
"""Working state, held in slots and not traced."""


class Worker(Node):
    """A worker node.

    running: attempt ID -> progress. outputs: the map tasks whose output it stores; `_held` has the data, on disk.
    slowness: its slowdown factor; `pace` preserves it across crashes. ailment: "fail" or "hang" for all its tasks, or "".
    copied_mb: the data that its reducers have fetched. check_ns: when the timer "check" is due.
    transfers: see serving.py. suspension: see elision.py. phase_ns: see heartbeats.py.
    """

    role = "worker"
    durable = ("_held",)
    __slots__ = KEPT
    born_ns: int
    check_ns: int
    errands: dict[str, Errand]
    fsync_ns: int
    number: int
    pace: float
    phase_ns: int
    rests: elision.Rest | None
    transfers: dict[tuple[str, Any], serving.Transfer]

    def begin(self) -> None:
        """Initialise the fields. Stored map output is recovered in `on_start`."""
        if not hasattr(self, "pace"):
            self.number = int(self.id.rpartition("-")[2])
            self.pace = self.options.slowness if self.number < self.options.slow_workers else 1.0
        self.rack, self.slowness, self.epoch, self.job, self.master = self.number % self.options.racks, self.pace, 0, 0, ""
        self.running: dict[str, Running] = {}
        self.outputs: tuple[int, ...] = ()
        self.ailment, self.copied_mb = "", 0.0
        self._held: dict[int, Held] = {}
        self._committed: tuple[str, ...] = ()
        self._merged: tuple[str, tuple[Any, ...]] | None = None
        self.errands, self.transfers = {}, {}
        self.rests, self.born_ns, self.fsync_ns = None, self.cluster.now_ns, self.disk.fsync_ns
        self.phase_ns, self.check_ns = heartbeats.draw_phase_ns(self), 0

    def on_start(self) -> None:
        """A worker that restarts or joins registers immediately; the initial workers wait for a master."""
        self.outputs = tuple(sorted(self._held))
        if self.born_ns or self.id not in self.roster["worker"]:
            self.broadcast(self.heartbeat(), self.roster["master"])
        heartbeats.schedule(self)

    # Communication with the master

    def on_hello(self, m: Hello, src: str) -> None:
        """Follow a new master: stop the previous master's attempts, and keep completed work if the job is the same."""
        if m.epoch < self.epoch:
            return
        elision.wake(self)
        if m.epoch > self.epoch:
            for errand in list(self.errands.values()):
                self.drop(errand)
            if m.job != self.job:
                self._keep({})
                self._committed = ()
        self.epoch, self.job, self.master = m.epoch, m.job, src
        self.broadcast(self.heartbeat(), self.roster["master"])

    def heartbeat(self) -> Heartbeat:
        """A heartbeat that lists the running and completed attempts."""
        running = tuple(errand.progress() for errand in self.errands.values())
        return Heartbeat(self.epoch, self.born_ns, running, tuple(held.output for held in self._held.values()), self._committed)

    def on_heartbeat_timeout(self) -> None:
        """Send a heartbeat and repeat pending requests, or suspend them if they carry no news."""
        messages, steady = heartbeats.periodic(self)
        if steady and elision.may_rest(self, messages):
            self.rests = elision.Rest(self.cluster.now_ns, messages)
            return
        for item in messages:
            heartbeats.send(self, item)
        heartbeats.schedule(self)

    def on_report_timeout(self, id: str) -> None:
        """Send a progress report with the attempt's new expected end."""
        elision.wake(self)
        self.errands[id].reported_ns = self.errands[id].expected_end_ns()
        self.send(self.master, self.heartbeat())

    def ask(self, errand: Errand, dst: str, m: Any) -> None:
        """Send a request, and keep it for retries until the response arrives."""
        elision.wake(self)
        errand.asked = Asked(dst, m, self.cluster.now_ns)
        self.send(dst, m)

    def on_kill(self, m: Kill, src: str) -> None:
        """Stop the attempt and discard its output."""
        if m.attempt in self.errands:
            self.drop(self.errands[m.attempt])
        self._keep({number: held for number, held in self._held.items() if held.output.attempt != m.attempt})

    def drop(self, errand: Errand) -> None:
        """Remove a running attempt and cancel its timers."""
        elision.wake(self)
        del self.errands[errand.id]
        for name in ("mapped", "reduced", "report"):
            self.cancel_timer(name, errand.id)
        self.running = {id: running for id, running in self.running.items() if id != errand.id}

    def show(self, errand: Errand) -> None:
        """Update the attempt in `running`. A new expected end goes into the next progress report."""
        elision.wake(self)
        self.running = {**self.running, errand.id: errand.shown()}
        if errand.expected_end_ns() != errand.reported_ns and ("report", errand.id) not in self.timers:
            every_ns = self.options.report_ns
            self.set_timer("report", every_ns and every_ns - (self.cluster.now_ns - errand.since_ns) % every_ns, errand.id)

    def _keep(self, held: dict[int, Held]) -> None:
        if len(held) != len(self._held):
            elision.wake(self)
            self._held, self.outputs = held, tuple(sorted(held))
            self.persist("_held")

    # Timing

    def check_at(self, due_ns: int) -> None:
        """Check for timeouts at this time, unless an earlier check is scheduled."""
        if ("check", None) not in self.timers or due_ns < self.check_ns:
            self.check_ns = due_ns
            self.set_timer("check", max(0, due_ns - self.cluster.now_ns))

    def on_check_timeout(self) -> None:
        """Retry overdue transfers, and reschedule work if the disk's speed has changed."""
        for errand in list(self.errands.values()):
            self._plan_anew(errand)
            if errand.phase == COPY:
                shuffle.look_after(self, errand)
            elif errand.phase == READ:
                reading.look_after(self, errand)
        serving.plan_anew(self)

    def mb_ns(self) -> float:
        """The disk time per MB. A slow disk adds its fsync latency."""
        return S / self.options.disk_mb_s + self.disk.fsync_ns

    def wire_ns(self, mb: float, other: str) -> int:
        """The network time to transfer `mb` to or from another worker."""
        if other == self.id:
            return 0
        near = self.cluster.nodes[other].rack == self.rack
        return round(mb / (self.options.network_mb_s if near else min(self.options.network_mb_s, self.options.rack_mb_s)) * S)

    def spend(self, errand: Errand, phase: str, disk_mb: float, wire_ns: int, work_ns: float) -> None:
        """Start the next phase of an attempt, and set a timer for its end."""
        now, errand.phase = self.cluster.now_ns, phase
        errand.disk_mb, errand.wire_ns, errand.work_ns = disk_mb, wire_ns, work_ns
        errand.cost_ns = self._cost_ns(errand)
        errand.from_ns, errand.until_ns = now, now + errand.cost_ns
        if self.ailment == "fail":
            errand.crash, errand.until_ns = 0, now + round(SOON * errand.cost_ns)
        self._arm(errand)
        if self.ailment == "hang":
            self._hang(errand)

    def _cost_ns(self, errand: Errand) -> int:
        return round(errand.disk_mb * self.mb_ns() + errand.wire_ns + errand.work_ns * self.pace)

    def _arm(self, errand: Errand) -> None:
        self.set_timer("mapped" if errand.is_map else "reduced", errand.until_ns - self.cluster.now_ns, errand.id)
        self.show(errand)

    def _plan_anew(self, errand: Errand) -> None:
        """Reschedule the remainder of the phase after a change in the worker's speed."""
        now, cost_ns = self.cluster.now_ns, self._cost_ns(errand)
        if errand.phase in (MAPS, REDUCES) and cost_ns != errand.cost_ns and errand.until_ns > now:
            left = (errand.until_ns - now) / errand.cost_ns
            errand.from_ns, errand.until_ns = now - round((1 - left) * cost_ns), now + round(left * cost_ns)
            errand.cost_ns = cost_ns
            self._arm(errand)

    def _hang(self, errand: Errand) -> None:
        self.cancel_timer("mapped" if errand.is_map else "reduced", errand.id)
        errand.stuck_ns, errand.until_ns = self.cluster.now_ns, 0
        self.show(errand)

    def do_pace(self, factor: float) -> None:
        """Action: set the slowdown factor."""
        self.pace = self.slowness = factor
        for errand in self.errands.values():
            self._plan_anew(errand)

    def do_ail(self, how: str) -> None:
        """Action: make all tasks on this worker fail, hang, or work again."""
        self.ailment = how if how != "work" else ""
        for errand in list(self.errands.values()):
            if how == "hang" and errand.phase in (MAPS, REDUCES):
                self._hang(errand)
            elif how == "fail" and errand.phase in (MAPS, REDUCES):
                self._fail(errand, 0)

    # Map tasks

    def on_run_map(self, m: RunMap, src: str) -> None:
        """Start a map attempt, reading the split locally or from another worker."""
        if m.attempt in self.errands or not self._is_current(m.attempt):
            return
        errand = self.errands[m.attempt] = Errand(m.attempt, MAP, m.split, self.cluster.now_ns, turn=m.turn, skip=m.skip)
        measures.note_attempt(self, errand)
        measures.note_map_start(self, m.split)
        if self.number in plan(self.cluster).holders[m.split]:
            self._map(errand, self.options.split_mb)
        else:
            reading.request(self, errand)

    def _is_current(self, attempt: str) -> bool:
        """Whether the attempt was started by the latest master known to this worker. After a restart it knows of none."""
        return self.epoch > 0 and number_of(attempt) >= 1000 * (self.epoch - 1)

    def on_read_split(self, m: ReadSplit, src: str) -> None:
        """Serve a split to another worker. A slow disk here delays the reader too."""
        serving.begin(self, "read", (m.attempt, src), src, self.options.split_mb)

    def on_read_timeout(self, about: tuple[str, str]) -> None:
        """Finish sending a split."""
        self.transfers.pop(("read", about), None)
        self.send(about[1], SplitData(about[0]))

    def on_split_comes(self, m: SplitComes, src: str) -> None:
        """Extend the read timeout to the announced end of the transfer."""
        errand = self.errands.get(m.attempt)
        if errand is not None and errand.phase == READ and errand.asked is not None and errand.asked.dst == src:
            errand.until_ns = m.until_ns
            reading.look_after(self, errand)
            self.show(errand)

    def on_split_data(self, m: SplitData, src: str) -> None:
        """Start mapping the split that has arrived."""
        errand = self.errands.get(m.attempt)
        if errand is not None and errand.phase == READ:
            errand.asked = None
            self._map(errand, 0.0)

    def _map(self, errand: Errand, read_mb: float) -> None:
        """Run the map function, and compute the time for reading, processing and writing."""
        known, config = plan(self.cluster), self.options
        salt = self.id if known.has_records and self.lacks("hash_differs_by_worker") else ""
        averages = config.job == "mean" and config.combiner and self.lacks("averages_averages")
        errand.mapped = mapped = known.mapped(errand.number, errand.skip, salt, averages)
        spills = ceil(mapped.mb / (config.shuffle.buffer_mb * config.shuffle.spill_share))
        share = 1.0
        if config.crashing_record and config.crashing_record not in errand.skip:
            numbers = [record.number for record in known.records(errand.number)] if known.has_records else []
            if config.crashing_record in numbers:
                errand.crash, share = config.crashing_record, (numbers.index(config.crashing_record) + 1) / len(numbers)
        written_mb = mapped.mb * (1 if spills <= 1 else 3)  # multiple spills are read back and written again
        self.spend(errand, MAPS, share * (read_mb + written_mb), 0, share * known.map_ns(errand.number))

    def on_mapped_timeout(self, id: str) -> None:
        """Store the output on the local disk and notify the master, or fail if the attempt crashes."""
        errand = self.errands[id]
        if errand.crash >= 0:
            return self._fail(errand, errand.crash)
        mapped = errand.mapped
        assert mapped is not None, "a map has run its function before it is done"
        self.drop(errand)
        output = MapOutput(errand.number, id, self.id, mapped.mb, mapped.pairs, mapped.records)
        self._keep({number: held for number, held in self._held.items() if number != errand.number})
        self._keep({**self._held, errand.number: Held(output, mapped.pieces)})
        measures.note_map(self, errand.number, mapped, len(errand.skip))
        self.send(self.master, MapDone(output))

    def _fail(self, errand: Errand, record: int) -> None:
        self.drop(errand)
        self.send(self.master, TaskFailed(errand.id, record))

    # Reduce tasks

    def on_run_reduce(self, m: RunReduce, src: str) -> None:
        """Start a reduce attempt with its shuffle phase."""
        if m.attempt in self.errands or not self._is_current(m.attempt):
            return
        errand = self.errands[m.attempt] = Errand(m.attempt, REDUCE, m.part, self.cluster.now_ns, phase=COPY, from_ns=self.cluster.now_ns)
        measures.note_attempt(self, errand)
        shuffle.ask_for_maps(self, errand)
        self.show(errand)

    def on_map_outputs(self, m: MapOutputs, src: str) -> None:
        """Handle the master's list of completed map tasks."""
        if m.attempt in self.errands:
            (shuffle if m.outputs else batched_shuffle).told(self, self.errands[m.attempt], m)

    def on_fetch(self, m: Fetch, src: str) -> None:
        """Read a reducer's partitions from the disk and send them."""
        mb = serving.pieces(self, m).mb
        if mb:
            serving.begin(self, "sent", (src, m), src, mb)
        else:
            self.send(src, serving.pieces(self, m))

    def on_sent_timeout(self, about: tuple[str, Fetch]) -> None:
        """Finish sending partitions."""
        self.transfers.pop(("sent", about), None)
        self.send(about[0], serving.pieces(self, about[1]))

    def held(self, number: int) -> Held | None:
        """A map task's output, if this worker stores it."""
        return self._held.get(number)

    def on_pieces(self, m: Pieces, src: str) -> None:
        """Receive fetched partitions."""
        if m.attempt in self.errands:
            shuffle.arrived(self, self.errands[m.attempt], m, src)

    def on_pieces_coming(self, m: PiecesComing, src: str) -> None:
        """Extend the timeout of a long fetch."""
        if m.attempt in self.errands:
            shuffle.coming(self, self.errands[m.attempt], m, src)

    def on_together_timeout(self, about: tuple[str, int, int]) -> None:
        """Finish a batched copy."""
        if about[0] in self.errands:
            batched_shuffle.arrived(self, self.errands[about[0]], about[1], about[2])

    def on_reduced_timeout(self, id: str) -> None:
        """Write the result to a temporary file."""
        errand = self.errands[id]
        if errand.crash >= 0:
            return self._fail(errand, errand.crash)
        pieces = errand.copying.pieces
        errand.pairs = plan(self.cluster).reduced(pieces[number] for number in sorted(pieces, key=str))
        self._merged = (id, tuple(pieces))
        self._write(errand)

    def _write(self, errand: Errand) -> None:
        errand.phase, errand.from_ns, errand.until_ns = WRITE, self.cluster.now_ns, 0
        self.ask(errand, self.roster["file_system"][0], WriteOutput(errand.id, errand.number, errand.pairs))
        self.show(errand)

    def on_written(self, m: Written, src: str) -> None:
        """Request permission to commit."""
        errand = self.errands.get(m.attempt)
        if errand is not None and errand.phase == WRITE:
            errand.phase = COMMIT
            self.ask(errand, self.master, MayICommit(errand.id))
            self.show(errand)

    def on_commit(self, m: Commit, src: str) -> None:
        """Commit by renaming the temporary file."""
        errand = self.errands.get(m.attempt)
        if errand is not None and errand.phase == COMMIT:
            self.ask(errand, self.roster["file_system"][0], Rename(errand.id, errand.number))

    def on_renamed(self, m: Renamed, src: str) -> None:
        """Report completion, or write the file again if it was missing."""
        errand = self.errands.get(m.attempt)
        if errand is None or errand.phase != COMMIT:
            return
        if not m.ok:
            return self._write(errand)
        self.drop(errand)
        self._committed = (*self._committed, errand.id)
        self.send(self.master, ReduceDone(errand.id))
