"""A worker: it runs map and reduce tasks, keeps the output of its maps on its own disk, and holds some of the input."""

from math import ceil
from typing import Any

from simulator.engine.actor import Node
from simulator.engine.clock import S
from simulator.systems.map_reduce import copying, heartbeats, measures, quiet, reading, serving, together
from simulator.systems.map_reduce.errand import COMMIT, COPY, MAPS, READ, REDUCES, WRITE, Asked, Errand, Held, Running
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

SOON = 0.1
"""The part of its time after which a task fails on a worker on which all tasks fail."""


KEPT = ("born_ns", "check_ns", "errands", "fsync_ns", "number", "pace", "phase_ns", "rests", "transfers")
"""What a worker has beside its fields."""


class Worker(Node):
    """running: attempt -> how far it is. outputs: maps whose output lies here. slowness: how many times as long as others it needs.

    ailment: "fail" or "hang", what all of its tasks do, or "". copied_mb: what its reducers have copied. _held: map -> Held, on the disk.
    errands: attempt -> Errand. transfers: see serving.py. rests: see quiet.py. pace: slowness, which outlives a crash.
    phase_ns: see heartbeats.py. check_ns: when the timer "check" is due.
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
    rests: quiet.Rest | None
    transfers: dict[tuple[str, Any], serving.Transfer]

    def begin(self) -> None:
        """Nothing runs; what is on the disk is found when it starts."""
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
        """A worker that restarts or joins registers at once; the first ones wait for a master."""
        self.outputs = tuple(sorted(self._held))
        if self.born_ns or self.id not in self.roster["worker"]:
            self.broadcast(self.heartbeat(), self.roster["master"])
        heartbeats.schedule(self)

    # The master

    def on_hello(self, m: Hello, src: str) -> None:
        """A master is in charge: what ran for another one stops; what is finished is kept for the same job."""
        if m.epoch < self.epoch:
            return
        quiet.wake(self)
        if m.epoch > self.epoch:
            for errand in list(self.errands.values()):
                self.drop(errand)
            if m.job != self.job:
                self._keep({})
                self._committed = ()
        self.epoch, self.job, self.master = m.epoch, m.job, src
        self.broadcast(self.heartbeat(), self.roster["master"])

    def heartbeat(self) -> Heartbeat:
        """What it is doing and what it has done."""
        running = tuple(errand.progress() for errand in self.errands.values())
        return Heartbeat(self.epoch, self.born_ns, running, tuple(held.output for held in self._held.values()), self._committed)

    def on_heartbeat_timeout(self) -> None:
        """Send a heartbeat and repeat open requests, unless that can be skipped."""
        messages, steady = heartbeats.periodic(self)
        if steady and quiet.may_rest(self, messages):
            self.rests = quiet.Rest(self.cluster.now_ns, messages)
            return
        for item in messages:
            heartbeats.send(self, item)
        heartbeats.schedule(self)

    def on_report_timeout(self, id: str) -> None:
        """A progress report: the attempt's expected end has changed."""
        quiet.wake(self)
        self.errands[id].reported_ns = self.errands[id].expected_end_ns()
        self.send(self.master, self.heartbeat())

    def ask(self, errand: Errand, dst: str, m: Any) -> None:
        """Ask, and remember to ask again if no answer comes."""
        quiet.wake(self)
        errand.asked = Asked(dst, m, self.cluster.now_ns)
        self.send(dst, m)

    def on_kill(self, m: Kill, src: str) -> None:
        """The attempt is not needed, nor is its output."""
        if m.attempt in self.errands:
            self.drop(self.errands[m.attempt])
        self._keep({number: held for number, held in self._held.items() if held.output.attempt != m.attempt})

    def drop(self, errand: Errand) -> None:
        """It does not run any more."""
        quiet.wake(self)
        del self.errands[errand.id]
        for name in ("mapped", "reduced", "report"):
            self.cancel_timer(name, errand.id)
        self.running = {id: running for id, running in self.running.items() if id != errand.id}

    def show(self, errand: Errand) -> None:
        """Bring the visible state up to date. A new expected end goes into the next progress report."""
        quiet.wake(self)
        self.running = {**self.running, errand.id: errand.shown()}
        if errand.expected_end_ns() != errand.reported_ns and ("report", errand.id) not in self.timers:
            every_ns = self.options.report_ns
            self.set_timer("report", every_ns and every_ns - (self.cluster.now_ns - errand.since_ns) % every_ns, errand.id)

    def _keep(self, held: dict[int, Held]) -> None:
        if len(held) != len(self._held):
            quiet.wake(self)
            self._held, self.outputs = held, tuple(sorted(held))
            self.persist("_held")

    # Time

    def check_at(self, due_ns: int) -> None:
        """Look for timeouts at this time, or earlier if that is planned already."""
        if ("check", None) not in self.timers or due_ns < self.check_ns:
            self.check_ns = due_ns
            self.set_timer("check", max(0, due_ns - self.cluster.now_ns))

    def on_check_timeout(self) -> None:
        """Data that is overdue is requested again, and work is rescheduled if the disk's speed has changed."""
        for errand in list(self.errands.values()):
            self._plan_anew(errand)
            if errand.phase == COPY:
                copying.look_after(self, errand)
            elif errand.phase == READ:
                reading.look_after(self, errand)
        serving.plan_anew(self)

    def mb_ns(self) -> float:
        """What its disk needs for each MB: on a slow one, the time of a forced write more."""
        return S / self.options.disk_mb_s + self.disk.fsync_ns

    def wire_ns(self, mb: float, other: str) -> int:
        """How long so much needs from or to another worker."""
        if other == self.id:
            return 0
        near = self.cluster.nodes[other].rack == self.rack
        return round(mb / (self.options.network_mb_s if near else min(self.options.network_mb_s, self.options.rack_mb_s)) * S)

    def spend(self, errand: Errand, phase: str, disk_mb: float, wire_ns: int, work_ns: float) -> None:
        """The next phase of an attempt, which ends after a time of its own."""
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
        """Where the worker has become slower or faster, the rest of the phase takes longer or less long."""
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
        """An Action: it needs so many times as long."""
        self.pace = self.slowness = factor
        for errand in self.errands.values():
            self._plan_anew(errand)

    def do_ail(self, how: str) -> None:
        """An Action: all of its tasks fail, or hang, or work again."""
        self.ailment = how if how != "work" else ""
        for errand in list(self.errands.values()):
            if how == "hang" and errand.phase in (MAPS, REDUCES):
                self._hang(errand)
            elif how == "fail" and errand.phase in (MAPS, REDUCES):
                self._fail(errand, 0)

    # Maps

    def on_run_map(self, m: RunMap, src: str) -> None:
        """Begin: with the split from its own disk, or from another worker's."""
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
        """Whether the master that began the attempt is still in charge, as far as this worker knows; since it restarted it has heard of
        none."""
        return self.epoch > 0 and number_of(attempt) >= 1000 * (self.epoch - 1)

    def on_read_split(self, m: ReadSplit, src: str) -> None:
        """Somebody else needs a split that lies here: a slow disk makes both wait."""
        serving.begin(self, "read", (m.attempt, src), src, self.options.split_mb)

    def on_read_timeout(self, about: tuple[str, str]) -> None:
        """All of the split is through."""
        self.transfers.pop(("read", about), None)
        self.send(about[1], SplitData(about[0]))

    def on_split_comes(self, m: SplitComes, src: str) -> None:
        """It will take so long."""
        errand = self.errands.get(m.attempt)
        if errand is not None and errand.phase == READ and errand.asked is not None and errand.asked.dst == src:
            errand.until_ns = m.until_ns
            reading.look_after(self, errand)
            self.show(errand)

    def on_split_data(self, m: SplitData, src: str) -> None:
        """Now it can map."""
        errand = self.errands.get(m.attempt)
        if errand is not None and errand.phase == READ:
            errand.asked = None
            self._map(errand, 0.0)

    def _map(self, errand: Errand, read_mb: float) -> None:
        """Run the map function, and reckon how long that takes: reading, working, and writing what comes of it."""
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
        written_mb = mapped.mb * (1 if spills <= 1 else 3)  # several spills are read again, and written once more
        self.spend(errand, MAPS, share * (read_mb + written_mb), 0, share * known.map_ns(errand.number))

    def on_mapped_timeout(self, id: str) -> None:
        """The output is on its own disk, and the master hears of it; or it has crashed."""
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

    # Reducers

    def on_run_reduce(self, m: RunReduce, src: str) -> None:
        """Begin to copy."""
        if m.attempt in self.errands or not self._is_current(m.attempt):
            return
        errand = self.errands[m.attempt] = Errand(m.attempt, REDUCE, m.part, self.cluster.now_ns, phase=COPY, from_ns=self.cluster.now_ns)
        measures.note_attempt(self, errand)
        copying.ask_for_maps(self, errand)
        self.show(errand)

    def on_map_outputs(self, m: MapOutputs, src: str) -> None:
        """These maps are finished."""
        if m.attempt in self.errands:
            (copying if m.outputs else together).told(self, self.errands[m.attempt], m)

    def on_fetch(self, m: Fetch, src: str) -> None:
        """A reducer wants its pieces: they are read from the disk and sent."""
        mb = serving.pieces(self, m).mb
        if mb:
            serving.begin(self, "sent", (src, m), src, mb)
        else:
            self.send(src, serving.pieces(self, m))

    def on_sent_timeout(self, about: tuple[str, Fetch]) -> None:
        """They are through."""
        self.transfers.pop(("sent", about), None)
        self.send(about[0], serving.pieces(self, about[1]))

    def held(self, number: int) -> Held | None:
        """The output of a map, if it lies here."""
        return self._held.get(number)

    def on_pieces(self, m: Pieces, src: str) -> None:
        """Pieces are there."""
        if m.attempt in self.errands:
            copying.arrived(self, self.errands[m.attempt], m, src)

    def on_pieces_coming(self, m: PiecesComing, src: str) -> None:
        """They will take long."""
        if m.attempt in self.errands:
            copying.coming(self, self.errands[m.attempt], m, src)

    def on_together_timeout(self, about: tuple[str, int, int]) -> None:
        """Many pieces are there at once."""
        if about[0] in self.errands:
            together.arrived(self, self.errands[about[0]], about[1], about[2])

    def on_reduced_timeout(self, id: str) -> None:
        """Write the result into a file of its own."""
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
        """Ask whether the file may become a part of the output."""
        errand = self.errands.get(m.attempt)
        if errand is not None and errand.phase == WRITE:
            errand.phase = COMMIT
            self.ask(errand, self.master, MayICommit(errand.id))
            self.show(errand)

    def on_commit(self, m: Commit, src: str) -> None:
        """It may."""
        errand = self.errands.get(m.attempt)
        if errand is not None and errand.phase == COMMIT:
            self.ask(errand, self.roster["file_system"][0], Rename(errand.id, errand.number))

    def on_renamed(self, m: Renamed, src: str) -> None:
        """The part is there: done."""
        errand = self.errands.get(m.attempt)
        if errand is None or errand.phase != COMMIT:
            return
        if not m.ok:
            return self._write(errand)
        self.drop(errand)
        self._committed = (*self._committed, errand.id)
        self.send(self.master, ReduceDone(errand.id))
