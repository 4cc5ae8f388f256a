"""What a program can write, and the interface between a simulation and the source of that output."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple, Protocol, TypeAlias

from simulator.maelstrom.messages import Message
from simulator.maelstrom.values import Body, Json

STARVED_S, STARVED_SHARE = 0.5, 0.2


class Send(NamedTuple):
    """A message. Between nodes a large `body` is shortened, and only a host has the whole envelope, in `wire`."""

    src: str
    dest: str
    body: Json
    wire: bytes = b""


class Log(NamedTuple):
    """A line on standard error."""

    text: str


class State(NamedTuple):
    """Fields for the node's card."""

    fields: Body


class Timer(NamedTuple):
    """Sets a timer of the deterministic extension. Without `after_ns` it cancels it."""

    timer: int | str
    after_ns: int | None


class Problem(NamedTuple):
    """A reason to end the test: a key of `problems.SENTENCES`, and the values for its sentence."""

    kind: str
    values: Mapping[str, str]


Output: TypeAlias = Send | Log | State | Timer | Problem


class Entry(NamedTuple):
    """What a node wrote. `when` is the time in ns; in a deterministic run, the number of the input that it answers, counted from 1."""

    when: int
    node: int
    outputs: Sequence[Output]


class Lag(NamedTuple):
    """By how much a real-time host delivered messages later than they were due."""

    mean_ms: float
    p99_ms: float
    max_ms: float


class CoreWait(NamedTuple):
    """For how much of its lifetime a node's process was ready to run, but had no core."""

    node: str
    waited_s: float
    lifetime_s: float

    @property
    def is_long(self) -> bool:
        """Whether it may explain timeouts."""
        return self.waited_s >= max(STARVED_S, STARVED_SHARE * self.lifetime_s)


class Provenance(NamedTuple):
    """What is known only after a run. `repeatable`: whether a second deterministic run agreed, or None if there was none.

    `diagnosis` explains missing replies, such as output that appeared only when the program exited.
    `module`: the SHA-256 of a WebAssembly program. `changed_files`: some of the user's files whose copies the nodes changed.
    Only recordings of 0.4.0 and 0.5.0 have `shared_directory` (the nodes could not run in their own directories) and `hidden_files`
    (they ran without these).
    """

    lag: Lag | None = None
    repeatable: bool | None = None
    diagnosis: Problem | None = None
    starved: CoreWait | None = None
    shared_directory: bool = False
    module: str | None = None
    hidden_files: tuple[str, ...] = ()
    changed_files: tuple[str, ...] = ()


class Programs(Protocol):
    """The programs of one run, by the index of their node."""

    @property
    def provenance(self) -> Provenance:
        """See Provenance."""

    def start(self, node: int) -> None:
        """Start a new process."""

    def set_state(self, node: int, state: str) -> None:
        """Kill ("down"), pause ("paused") or resume ("up") the process."""

    def deliver(self, node: int, message: Message, event: int, now_ns: int, clock_ns: int) -> Sequence[Output]:
        """Hand over an input. In a deterministic run this returns the program's output; in real time it returns nothing."""

    def next_entry(self, until_ns: int) -> Entry | None:
        """The next output of a real-time run, if it was written by `until_ns`."""

    def stop(self) -> None:
        """The test is over. May be called again."""
