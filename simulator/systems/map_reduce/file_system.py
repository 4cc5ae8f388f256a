"""The shared file system: the job's output, the reducers' temporary files, and the identity of the active master.

The node represents a replicated file system such as GFS: a crash or a disk wipe loses no stored data, only unprocessed requests.
"""

from dataclasses import dataclass, field
from typing import Any

from simulator.engine.actor import Node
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
    files: dict[str, tuple[int, tuple[Any, ...]]] = field(default_factory=dict)
    output: dict[int, tuple[Any, ...]] = field(default_factory=dict)


KEPT = ("kept",)
"""State held in slots: not traced, and unaffected by any fault."""


class FileSystem(Node):
    """The file system node.

    parts: the committed output files. writing: attempts with a temporary file. changed: (part, attempt, records) of the latest write.
    """

    role = "file_system"
    durable = ("parts",)
    __slots__ = KEPT
    kept: Files

    def begin(self) -> None:
        """Initialise the fields from the stored data."""
        if not hasattr(self, "kept"):
            self.kept = Files()
        self.epoch = self.kept.epoch
        self.changed: tuple[int, str, int] | None = None
        self._show()

    def _show(self) -> None:
        self.parts: tuple[int, ...] = tuple(sorted(self.kept.output))
        self.writing: tuple[str, ...] = tuple(self.kept.files)

    def on_take_charge(self, m: TakeCharge, src: str) -> None:
        """Rule 7: allow one active master at a time and a limited number per job. A new master receives all completed work."""
        kept, ok = self.kept, True
        if m.job > kept.job:
            self.kept = kept = Files(kept.epoch + 1, m.job, (src, m.born_ns), 1)
        elif m.job < kept.job or kept.holder != (src, m.born_ns):
            gone = src == kept.holder[0] or m.after == kept.epoch
            ok = m.job == kept.job and gone and not kept.outcome and may_start_master(kept.starts, self.options)
            if ok:
                kept.epoch, kept.holder, kept.starts = kept.epoch + 1, (src, m.born_ns), kept.starts + 1
            elif gone and m.job == kept.job:
                kept.outcome = "failed"
        self.epoch = kept.epoch
        self._show()
        self.persist()
        finished = tuple(kept.finished.values()) if ok else ()
        self.send(src, InCharge(kept.epoch, kept.job, ok, kept.outcome, finished, self.parts if ok else ()))

    def on_note_map(self, m: NoteMap, src: str) -> None:
        """Record the location of a completed map task's output, if the sender is the active master."""
        if m.epoch == self.kept.epoch:
            self.kept.finished[m.output.map] = m.output

    def on_write_output(self, m: WriteOutput, src: str) -> None:
        """Write an attempt's temporary file."""
        if self._is_over(m.attempt):
            return
        if self.lacks("output_is_not_renamed"):
            self._change(m.part, m.attempt, (*self.kept.output.get(m.part, ()), *m.pairs))
        self.kept.files[m.attempt] = (m.part, m.pairs)
        self._show()
        self.persist()
        self.send(src, Written(m.attempt))

    def on_rename(self, m: Rename, src: str) -> None:
        """Rename a temporary file atomically. An existing output file is left unchanged."""
        part, pairs = self.kept.files.pop(m.attempt, (m.part, None))
        if part not in self.kept.output and pairs is not None:
            self._change(part, m.attempt, pairs)
        self._show()
        self.persist()
        self.send(src, Renamed(m.attempt, part in self.kept.output))

    def _change(self, part: int, attempt: str, pairs: tuple[Any, ...]) -> None:
        self.kept.output[part] = pairs
        self.changed = (part, attempt, len(pairs))

    def _is_over(self, attempt: str) -> bool:
        """Whether the attempt belongs to an earlier job."""
        return number_of(attempt) < 1000 * (self.kept.epoch - self.kept.starts)


def number_of(attempt: str) -> int:
    """The number in an attempt ID: "m3.1002" -> 1002."""
    return int(attempt.rpartition(".")[2])
