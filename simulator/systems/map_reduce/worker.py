"""The worker: runs map and reduce attempts, stores map output on its local disk, and holds part of the input."""

from math import ceil

from simulator.parts.records import without
from simulator.systems.map_reduce import batched_shuffle, data_flow, elision, heartbeats, measures, phases, reading, serving, shuffle
from simulator.systems.map_reduce.file_system import attempt_number
from simulator.systems.map_reduce.messages import (
    Commit,
    Fetch,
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
from simulator.systems.map_reduce.task_attempt import (
    COMMIT,
    COPY,
    MAPPING,
    READ,
    REDUCING,
    WRITE,
    StoredOutput,
    TaskAttempt,
)
from simulator.systems.map_reduce.worker_state import Suspension, WorkerState


class Worker(WorkerState):
    """A worker node."""

    def begin(self) -> None:
        """Also choose when heartbeats are due."""
        super().begin()
        self.period_ns = heartbeats.period_ns(self)
        self.phase_ns = heartbeats.draw_phase_ns(self)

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
        elision.resume(self)
        if m.epoch > self.epoch:
            for attempt in list(self.attempts.values()):
                self.drop(attempt)
            if m.job != self.job:
                self._store_outputs({})
                self._committed = ()
        self.epoch, self.job, self.master = m.epoch, m.job, src
        self.broadcast(self.heartbeat(), self.roster["master"])

    def on_heartbeat_timeout(self) -> None:
        """Send a heartbeat and repeat pending requests, or suspend them if they carry no news."""
        messages, steady = heartbeats.periodic(self)
        if steady and elision.may_suspend(self, messages):
            self.suspension = Suspension(self.cluster.now_ns, messages)
            return
        for item in messages:
            heartbeats.send(self, item)
        heartbeats.schedule(self)

    def on_report_timeout(self, id: str) -> None:
        """Send a progress report with the attempt's new expected end."""
        elision.resume(self)
        self.attempts[id].reported_ns = self.attempts[id].expected_end_ns()
        self.send(self.master, self.heartbeat())

    def on_kill(self, m: Kill, src: str) -> None:
        """Stop the attempt and discard its output."""
        if m.attempt in self.attempts:
            self.drop(self.attempts[m.attempt])
        self._store_outputs({number: held for number, held in self._held.items() if held.output.attempt != m.attempt})

    def drop(self, attempt: TaskAttempt) -> None:
        """Remove a running attempt and cancel its timers."""
        elision.resume(self)
        del self.attempts[attempt.id]
        for name in ("mapped", "reduced", "report"):
            self.cancel_timer(name, attempt.id)
        self.running = without(self.running, attempt.id)

    def _store_outputs(self, held: dict[int, StoredOutput]) -> None:
        if len(held) != len(self._held):
            elision.resume(self)
            self._held, self.outputs = held, tuple(sorted(held))
            self.persist("_held")

    # Timing

    def on_check_timeout(self) -> None:
        """Retry overdue transfers, and reschedule work if the disk's speed has changed."""
        for attempt in list(self.attempts.values()):
            phases.reschedule(self, attempt)
            if attempt.phase == COPY:
                shuffle.check_timeouts(self, attempt)
            elif attempt.phase == READ:
                reading.check_timeouts(self, attempt)
        serving.reschedule(self)

    def do_pace(self, factor: float) -> None:
        """Action: set the slowdown factor."""
        self.pace = self.slowness = factor
        for attempt in self.attempts.values():
            phases.reschedule(self, attempt)

    def do_ail(self, how: str) -> None:
        """Action: make all tasks on this worker fail, hang, or work again."""
        self.ailment = how if how != "work" else ""
        for attempt in list(self.attempts.values()):
            if how == "hang" and attempt.phase in (MAPPING, REDUCING):
                phases.hang(self, attempt)
            elif how == "fail" and attempt.phase in (MAPPING, REDUCING):
                self._fail(attempt, 0)

    # Map tasks

    def on_run_map(self, m: RunMap, src: str) -> None:
        """Start a map attempt, reading the split locally or from another worker."""
        if m.attempt in self.attempts or not self._is_current(m.attempt):
            return
        attempt = self.attempts[m.attempt] = TaskAttempt(m.attempt, MAP, m.split, self.cluster.now_ns, turn=m.turn, skip=m.skip)
        measures.record_attempt(self, attempt)
        measures.record_map_start(self, m.split)
        if self.number in plan(self.cluster).holders[m.split]:
            self._map(attempt, self.options.split_mb)
        else:
            reading.request(self, attempt)

    def _is_current(self, attempt: str) -> bool:
        """Whether the attempt was started by the latest master known to this worker. After a restart it knows of none."""
        return self.epoch > 0 and attempt_number(attempt) >= 1000 * (self.epoch - 1)

    def on_read_split(self, m: ReadSplit, src: str) -> None:
        """Serve a split to another worker. A slow disk here delays the reader too."""
        serving.begin(self, "read", (m.attempt, src), src, self.options.split_mb)

    def on_read_timeout(self, about: tuple[str, str]) -> None:
        """Finish sending a split."""
        self.transfers.pop(("read", about), None)
        self.send(about[1], SplitData(about[0]))

    def on_split_comes(self, m: SplitComes, src: str) -> None:
        """Extend the read timeout to the announced end of the transfer."""
        attempt = self.attempts.get(m.attempt)
        if attempt is not None and attempt.phase == READ and attempt.request is not None and attempt.request.dst == src:
            attempt.until_ns = m.until_ns
            reading.check_timeouts(self, attempt)
            phases.update_view(self, attempt)

    def on_split_data(self, m: SplitData, src: str) -> None:
        """Start mapping the split that has arrived."""
        attempt = self.attempts.get(m.attempt)
        if attempt is not None and attempt.phase == READ:
            attempt.request = None
            self._map(attempt, 0.0)

    def _map(self, attempt: TaskAttempt, read_mb: float) -> None:
        """Run the map function, and compute the time for reading, processing and writing."""
        job_plan, config = plan(self.cluster), self.options
        salt = self.id if job_plan.has_records and self.lacks("hash_differs_by_worker") else ""
        averages = config.job == "mean" and config.combiner and self.lacks("averages_averages")
        attempt.mapped = mapped = job_plan.run_map(attempt.number, attempt.skip, salt, averages)
        spills = ceil(mapped.mb / (config.shuffle.buffer_mb * config.shuffle.spill_share))
        share = 1.0
        if config.crashing_record and config.crashing_record not in attempt.skip:
            numbers = [record.number for record in job_plan.records(attempt.number)] if job_plan.has_records else []
            if config.crashing_record in numbers:
                attempt.crash, share = config.crashing_record, (numbers.index(config.crashing_record) + 1) / len(numbers)
        written_mb = mapped.mb * (1 if spills <= 1 else 3)  # multiple spills are read back and written again
        phases.start(self, attempt, MAPPING, share * (read_mb + written_mb), 0, share * job_plan.map_ns(attempt.number))

    def on_mapped_timeout(self, id: str) -> None:
        """Store the output on the local disk and notify the master, or fail if the attempt crashes."""
        attempt = self.attempts[id]
        data_flow.record_map(self, attempt)
        if attempt.crash >= 0:
            self._fail(attempt, attempt.crash)
            return
        mapped = attempt.mapped
        assert mapped is not None, "a map has run its function before it is done"
        self.drop(attempt)
        output = MapOutput(attempt.number, id, self.id, mapped.mb, mapped.pairs, mapped.records)
        self._store_outputs(without(self._held, attempt.number))
        self._store_outputs({**self._held, attempt.number: StoredOutput(output, mapped.partitions)})
        measures.record_map(self, attempt.number, mapped, len(attempt.skip))
        self.send(self.master, MapDone(output))

    def _fail(self, attempt: TaskAttempt, record: int) -> None:
        self.drop(attempt)
        self.send(self.master, TaskFailed(attempt.id, record))

    # Reduce tasks

    def on_run_reduce(self, m: RunReduce, src: str) -> None:
        """Start a reduce attempt with its shuffle phase."""
        if m.attempt in self.attempts or not self._is_current(m.attempt):
            return
        attempt = self.attempts[m.attempt] = TaskAttempt(
            m.attempt, REDUCE, m.part, self.cluster.now_ns, phase=COPY, from_ns=self.cluster.now_ns
        )
        measures.record_attempt(self, attempt)
        shuffle.poll_map_outputs(self, attempt)
        phases.update_view(self, attempt)

    def on_map_outputs(self, m: MapOutputs, src: str) -> None:
        """Handle the master's list of completed map tasks."""
        if m.attempt in self.attempts:
            (shuffle if m.outputs else batched_shuffle).on_map_outputs(self, self.attempts[m.attempt], m)

    def on_fetch(self, m: Fetch, src: str) -> None:
        """Read a reducer's partitions from the disk and send them."""
        response = serving.fetch_response(self, m)
        if response.mb:
            serving.begin(self, "sent", (src, m), src, response.mb)
        else:
            self.send(src, response)

    def on_sent_timeout(self, about: tuple[str, Fetch]) -> None:
        """Finish sending partitions."""
        self.transfers.pop(("sent", about), None)
        self.send(about[0], serving.fetch_response(self, about[1]))

    def on_pieces(self, m: Pieces, src: str) -> None:
        """Receive fetched partitions."""
        if m.attempt in self.attempts:
            shuffle.on_partitions(self, self.attempts[m.attempt], m, src)

    def on_pieces_coming(self, m: PiecesComing, src: str) -> None:
        """Extend the timeout of a long fetch."""
        if m.attempt in self.attempts:
            shuffle.on_transfer_started(self, self.attempts[m.attempt], m, src)

    def on_together_timeout(self, about: tuple[str, int, int]) -> None:
        """Finish a batched copy."""
        if about[0] in self.attempts:
            batched_shuffle.finish_batch(self, self.attempts[about[0]], about[1], about[2])

    def on_reduced_timeout(self, id: str) -> None:
        """Write the result to a temporary file."""
        attempt = self.attempts[id]
        if attempt.crash >= 0:
            self._fail(attempt, attempt.crash)
            return
        partitions = attempt.shuffle.partitions
        attempt.pairs = plan(self.cluster).run_reduce(partitions[number] for number in sorted(partitions, key=str))
        self._merged = (id, tuple(partitions))
        self._write(attempt)

    def _write(self, attempt: TaskAttempt) -> None:
        attempt.phase, attempt.from_ns, attempt.until_ns = WRITE, self.cluster.now_ns, 0
        phases.send_request(self, attempt, self.roster["file_system"][0], WriteOutput(attempt.id, attempt.number, attempt.pairs))
        phases.update_view(self, attempt)

    def on_written(self, m: Written, src: str) -> None:
        """Request permission to commit."""
        attempt = self.attempts.get(m.attempt)
        if attempt is not None and attempt.phase == WRITE:
            attempt.phase = COMMIT
            phases.send_request(self, attempt, self.master, MayICommit(attempt.id))
            phases.update_view(self, attempt)

    def on_commit(self, m: Commit, src: str) -> None:
        """Commit by renaming the temporary file."""
        attempt = self.attempts.get(m.attempt)
        if attempt is not None and attempt.phase == COMMIT:
            phases.send_request(self, attempt, self.roster["file_system"][0], Rename(attempt.id, attempt.number))

    def on_renamed(self, m: Renamed, src: str) -> None:
        """Report completion, or write the file again if it was missing."""
        attempt = self.attempts.get(m.attempt)
        if attempt is None or attempt.phase != COMMIT:
            return
        if not m.ok:
            self._write(attempt)
            return
        self.drop(attempt)
        self._committed = (*self._committed, attempt.id)
        self.send(self.master, ReduceDone(attempt.id))
