"""The shared file system: the job's output, the reducers' temporary files, and the identity of the active master.

The node represents a replicated file system such as GFS: a crash or a disk wipe loses no stored data, only unprocessed requests.
"""

from dataclasses import dataclass, field

from simulator.engine.actor import Node
from simulator.systems.map_reduce import data_flow
from simulator.systems.map_reduce.config import Config
from simulator.systems.map_reduce.jobs import Pair
from simulator.systems.map_reduce.messages import InCharge, MapOutput, NoteMap, Rename, Renamed, TakeCharge, WriteOutput, Written
from simulator.systems.map_reduce.rules import may_start_master


@dataclass(slots=True)
class Files:
    """The stored data.

    files: attempt -> (part, pairs), the temporary files. output: part -> pairs, the final files. finished: map task -> its output.
    epoch, job, holder: the active master's epoch, job, and (ID, start time). starts: the number of masters that the job has had.
    """

    epoch: int = 0
    job: int = 0
    holder: tuple[str, int] = ("", 0)
    starts: int = 0
    outcome: str = ""
    finished: dict[int, MapOutput] = field(default_factory=dict)
    files: dict[str, tuple[int, tuple[Pair, ...]]] = field(default_factory=dict)
    output: dict[int, tuple[Pair, ...]] = field(default_factory=dict)


UNTRACED = ("store",)
"""State held in slots: not traced, and unaffected by any fault."""


class FileSystem(Node[Config]):
    """The file system node.

    parts: the committed output files. writing: attempts with a temporary file. changed: (part, attempt, records) of the latest write.
    """

    role = "file_system"
    durable = ("parts",)
    __slots__ = UNTRACED
    store: Files

    def begin(self) -> None:
        """Initialise the fields from the stored data."""
        if not hasattr(self, "store"):
            self.store = Files()
            data_flow.begin_job(self.cluster, 1)
        self.epoch = self.store.epoch
        self.changed: tuple[int, str, int] | None = None
        self._update_view()

    def _update_view(self) -> None:
        self.parts: tuple[int, ...] = tuple(sorted(self.store.output))
        self.writing: tuple[str, ...] = tuple(self.store.files)

    def on_take_charge(self, m: TakeCharge, src: str) -> None:
        """Rule 7: allow one active master at a time and a limited number per job. A new master receives all completed work."""
        store, ok = self.store, True
        if m.job > store.job:
            self.store = store = Files(store.epoch + 1, m.job, (src, m.born_ns), 1)
            data_flow.begin_job(self.cluster, m.job)
        elif m.job < store.job or store.holder != (src, m.born_ns):
            gone = src == store.holder[0] or m.after == store.epoch
            ok = m.job == store.job and gone and not store.outcome and may_start_master(store.starts, self.options)
            if ok:
                store.epoch, store.holder, store.starts = store.epoch + 1, (src, m.born_ns), store.starts + 1
            elif gone and m.job == store.job:
                store.outcome = "failed"
        self.epoch = store.epoch
        self._update_view()
        self.persist()
        finished = tuple(store.finished.values()) if ok else ()
        self.send(src, InCharge(store.epoch, store.job, ok, store.outcome, finished, self.parts if ok else ()))

    def on_note_map(self, m: NoteMap, src: str) -> None:
        """Record the location of a completed map task's output, if the sender is the active master."""
        if m.epoch == self.store.epoch:
            self.store.finished[m.output.map] = m.output

    def on_write_output(self, m: WriteOutput, src: str) -> None:
        """Write an attempt's temporary file."""
        if self._is_obsolete(m.attempt):
            return
        if self.lacks("output_is_not_renamed"):
            self._change(m.part, m.attempt, (*self.store.output.get(m.part, ()), *m.pairs))
        self.store.files[m.attempt] = (m.part, m.pairs)
        self._update_view()
        self.persist()
        self.send(src, Written(m.attempt))

    def on_rename(self, m: Rename, src: str) -> None:
        """Rename a temporary file atomically. An existing output file is left unchanged."""
        part, pairs = self.store.files.pop(m.attempt, (m.part, None))
        if part not in self.store.output and pairs is not None:
            self._change(part, m.attempt, pairs)
        self._update_view()
        self.persist()
        self.send(src, Renamed(m.attempt, part in self.store.output))

    def _change(self, part: int, attempt: str, pairs: tuple[Pair, ...]) -> None:
        self.store.output[part] = pairs
        self.changed = (part, attempt, len(pairs))
        data_flow.record_output(self.cluster, part, pairs)

    def _is_obsolete(self, attempt: str) -> bool:
        """Whether the attempt belongs to an earlier job."""
        return attempt_number(attempt) < 1000 * (self.store.epoch - self.store.starts)


def attempt_number(attempt: str) -> int:
    """The number in an attempt ID: "m3.1002" -> 1002."""
    return int(attempt.rpartition(".")[2])
