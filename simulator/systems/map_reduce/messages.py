"""Messages between clients, masters, workers and the shared file system.

Attempt IDs look like m3.0, the first attempt of map task 3. As in Hadoop, a second master numbers from 1000 and a third from 2000.
"""

from typing import NamedTuple

from simulator.systems.map_reduce.jobs import Pair


class MapOutput(NamedTuple):
    """The location and size of a completed map task's output. pairs: before the combiner. records: after it."""

    map: int
    attempt: str
    worker: str
    mb: float
    pairs: int
    records: int


class Progress(NamedTuple):
    """An attempt's progress. ends_ns: its expected end, 0 if unknown. moved_ns: when it began to hang, 0 if it has not."""

    attempt: str
    ends_ns: int
    moved_ns: int


class Submit(NamedTuple):
    """A client submits a job."""

    job: int


class Alive(NamedTuple):
    """Heartbeat from the active master, with the job status: "running", "done" or "failed"."""

    epoch: int
    job: int
    outcome: str


class TakeCharge(NamedTuple):
    """A master that started at `born_ns` requests to take over a job from the master of epoch `after`."""

    job: int
    after: int
    born_ns: int


class InCharge(NamedTuple):
    """The response to a takeover request. If it is granted, the requesting master becomes active and inherits the completed work. If
    not, another master is active or the job has ended."""

    epoch: int
    job: int
    ok: bool
    outcome: str
    outputs: tuple[MapOutput, ...]
    parts: tuple[int, ...]


class NoteMap(NamedTuple):
    """Records a completed map task so that the next master can recover it."""

    epoch: int
    output: MapOutput


class Hello(NamedTuple):
    """Announces the active master. Workers stop any task attempts that another master started."""

    epoch: int
    job: int


class Heartbeat(NamedTuple):
    """Heartbeat from a worker that started at `born_ns`, listing its running and completed attempts."""

    epoch: int
    born_ns: int
    running: tuple[Progress, ...]
    outputs: tuple[MapOutput, ...]
    committed: tuple[str, ...]


class RunMap(NamedTuple):
    """Assigns a map task to a worker. turn: which replica of the split to read; skip: records to skip."""

    attempt: str
    split: int
    turn: int
    skip: tuple[int, ...]


class RunReduce(NamedTuple):
    """Assigns a reduce task to a worker."""

    attempt: str
    part: int


class Kill(NamedTuple):
    """Kills an attempt that is no longer needed and discards its output."""

    attempt: str


class MapDone(NamedTuple):
    """A map task has completed."""

    output: MapOutput


class TaskFailed(NamedTuple):
    """A task attempt has crashed. The message includes the number of the record that caused the crash, or 0 if it is unknown."""

    attempt: str
    record: int


class GetMapOutputs(NamedTuple):
    """A reducer polls for completed map tasks, starting at output number `first`."""

    attempt: str
    first: int


class MapOutputs(NamedTuple):
    """The map outputs from number `first` up to but excluding `until`. Very large ranges are not listed individually."""

    attempt: str
    first: int
    until: int
    outputs: tuple[MapOutput, ...]


class ReadSplit(NamedTuple):
    """A worker reads a split that it does not store locally."""

    attempt: str
    split: int


class SplitComes(NamedTuple):
    """The data is in transit; the message states when the transfer will finish."""

    attempt: str
    until_ns: int


class SplitData(NamedTuple):
    """The complete split."""

    attempt: str


class Fetch(NamedTuple):
    """A reducer fetches its partition of the output of these map tasks."""

    attempt: str
    part: int
    maps: tuple[int, ...]


class Pieces(NamedTuple):
    """The requested partitions, each as (map, attempt, pairs), and their size. `missing` lists the map tasks whose output was not
    found."""

    attempt: str
    pieces: tuple[tuple[int, str, tuple[Pair, ...]], ...]
    mb: float
    missing: tuple[int, ...]


class PiecesComing(NamedTuple):
    """The partitions are in transit; the message states when the transfer will finish. The reducer's read timeout is suspended while
    data is flowing."""

    attempt: str
    until_ns: int


class FetchFailed(NamedTuple):
    """Fetch failure: a reducer cannot fetch the output of these attempts."""

    attempt: str
    outputs: tuple[str, ...]


class Copied(NamedTuple):
    """A reducer has fetched all of its input."""

    attempt: str


class WriteOutput(NamedTuple):
    """A reducer writes its output to a temporary file."""

    attempt: str
    part: int
    pairs: tuple[Pair, ...]


class Written(NamedTuple):
    """The file has been written."""

    attempt: str


class MayICommit(NamedTuple):
    """A reducer has finished and requests permission to commit by renaming its file."""

    attempt: str


class Commit(NamedTuple):
    """Permission to commit: no other attempt of this task will commit."""

    attempt: str


class Rename(NamedTuple):
    """Renames an attempt's temporary file to a final output file."""

    attempt: str
    part: int


class Renamed(NamedTuple):
    """The result of the rename: either the output file is in place, or the temporary file does not exist."""

    attempt: str
    ok: bool


class ReduceDone(NamedTuple):
    """A reduce task has committed its output file."""

    attempt: str


MESSAGES = (
    Submit,
    Alive,
    TakeCharge,
    InCharge,
    NoteMap,
    Hello,
    Heartbeat,
    RunMap,
    RunReduce,
    Kill,
    MapDone,
    TaskFailed,
    GetMapOutputs,
    MapOutputs,
    ReadSplit,
    SplitComes,
    SplitData,
    Fetch,
    Pieces,
    FetchFailed,
    Copied,
    WriteOutput,
    Written,
    MayICommit,
    Commit,
    Rename,
    Renamed,
    ReduceDone,
    PiecesComing,
)
