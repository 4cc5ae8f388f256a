"""The contract between a kernel and everything above it, and the loop that cuts a Run into Segments."""

from collections.abc import Callable, Generator, Iterable, Iterator
from dataclasses import dataclass
from typing import Protocol

from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.engine.trace import Trace

WINDOWS_AT_MOST = 100
SAMPLES_A_WINDOW = 20
SMALL_WINDOW_EVENTS = 20_000
URGENT_SEGMENTS = 2
"""The first Segments are never held back for a batch, because a viewer waits for them."""

BatchedTables = Callable[[bool], Iterable[dict]]
"""A Simulation's optional `batched_tables(may_hold)`. It ends a window like `tables`, and returns the tables of all windows that it has
held back, including this one. With `may_hold` it can return none, to evaluate several windows together."""


class Simulation(Protocol):
    """A system that runs. All three kernels keep this contract."""

    now_ns: int
    trace: Trace

    def advance(self, until_ns: int) -> None:
        """Run every event with time <= until_ns; then now_ns == until_ns."""

    def apply(self, action: Action) -> None:
        """Do `action` at now_ns (action.at_ns == now_ns). ActionRefused where it makes no sense."""

    def actions(self) -> list[tuple[str, str, str]]:
        """(kind, target, reason) of everything that can be asked now; reason "" where it would do something."""

    def keyframe(self) -> dict:
        """The visible state, complete, as JSON."""

    def tables(self, wanted: bool = True) -> dict[str, dict]:
        """What happened since the last call, by table and column, for the viewer; what comes of it counts only where it is wanted."""

    def columns(self, table: str, rows) -> dict[str, list]:
        """Rows that a block of the Trace held, as named columns of JSON values for other tools."""

    def unfinished(self, table: str):
        """Rows of `table` that are in no block yet, for they are not over."""

    def summary(self) -> dict:
        """The Run's numbers so far, as JSON."""

    @property
    def events(self) -> int:
        """Events run so far; what budgets count."""


class Measuring(Protocol):
    """What a Simulation can do besides, where a Branch is to show what its Action changed."""

    checks_stability: bool  # whether `since` has the verdict "stable"

    def open_and_failed(self) -> tuple[int, int]:
        """(who waits for an answer, how many had none so far)."""

    def mark(self) -> object:
        """How things stand, for `since`."""

    def since(self, before: object) -> dict:
        """The numbers of what has happened since then, named as in the summary."""


@dataclass(frozen=True, slots=True)
class Plan:
    """How a Run is cut: windows (one Segment each) and samples within them. All in ns."""

    duration_ns: int
    window_ns: int
    sample_ns: int

    @property
    def count(self) -> int:
        """The number of windows."""
        return -(-self.duration_ns // self.window_ns)

    def step_ns(self, expected_events: float) -> int:
        """How far a compiled kernel may run between two heartbeats: a whole window if that takes only milliseconds."""
        return self.window_ns if expected_events <= SMALL_WINDOW_EVENTS * self.count else self.sample_ns

    def windows(self) -> list[tuple[int, int]]:
        """(from_ns, until_ns) of every Segment, in order; the last may be shorter."""
        starts = range(0, self.duration_ns, self.window_ns)
        return [(start, min(start + self.window_ns, self.duration_ns)) for start in starts]


def plan(duration_ns: int) -> Plan:
    """At most 100 windows of a round length (1, 2 or 5 times a power of ten), 20 samples each."""
    window = next(w for w in _round_lengths() if w * WINDOWS_AT_MOST >= duration_ns)
    return Plan(duration_ns, window, window // SAMPLES_A_WINDOW)


def _round_lengths() -> Iterator[int]:
    power = S // 1_000_000
    while True:
        yield from (power, 2 * power, 5 * power)
        power *= 10


@dataclass(frozen=True, slots=True)
class Segment:
    """A self-contained window of a Trace: events with from_ns < time <= until_ns (and time 0 in the first).

    `tables`: table -> column -> numpy array, or table -> list of rows.
    """

    number: int
    from_ns: int
    until_ns: int
    keyframe: dict
    tables: dict


def record(simulation: Simulation, actions: Iterable[Action], cut: Plan, first: int = 0,
           lived: Callable[[], None] | None = lambda: None) -> Iterator[Segment]:
    """Run `simulation` through the whole Plan and yield Segments from number `first` on.

    An Action at a window's very start belongs to that window. Segments before `first` are
    computed (the past must be lived through) but neither built nor yielded. lived() is called after each sample: a window may
    take long, and who waits for it wants to know that somebody is at work. None: nobody does.
    A Simulation with `step_ns` sets that interval itself.
    """
    step_ns = getattr(simulation, "step_ns", None) or cut.sample_ns
    for segment in record_steps(simulation, actions, cut, first, step_ns if lived else None):
        if segment:
            yield segment
        elif lived:
            lived()


def record_steps(simulation: Simulation, actions: Iterable[Action], cut: Plan, first: int, step_ns: int | None) -> Iterator[Segment | None]:
    """Like `record`, but also yields None at each multiple of `step_ns`, so that the caller can pause."""
    waiting = sorted(actions, key=lambda action: action.at_ns)  # stable: ties as they were given
    batched_tables: BatchedTables = getattr(simulation, "batched_tables", None) or (lambda _may_hold: [simulation.tables(True)])
    now_ns, held = 0, []
    for number, (from_ns, until_ns) in _windows(simulation, cut, first):
        keyframe = simulation.keyframe() if number >= first else None
        while waiting and waiting[0].at_ns < until_ns:
            action = waiting.pop(0)
            now_ns = yield from _advance(simulation, now_ns, action.at_ns, step_ns)
            simulation.apply(action)
        now_ns = yield from _advance(simulation, now_ns, until_ns, step_ns)
        if number < first:
            simulation.tables(False)
            continue
        held.append((number, from_ns, until_ns, keyframe))
        may_end = until_ns == cut.duration_ns or (waiting and waiting[0].at_ns < until_ns + cut.window_ns)  # an Action can be refused
        for tables in batched_tables(number >= first + URGENT_SEGMENTS and not may_end):
            yield Segment(*held.pop(0), tables)


def _windows(simulation: Simulation, cut: Plan, first: int) -> list[tuple[int, tuple[int, int]]]:
    """The numbered windows. Those before `first` are merged into one if the Simulation can `pass_over` any length of time."""
    pass_over = getattr(simulation, "pass_over", None)
    if not first or pass_over is None or not pass_over(to_the_end=first >= cut.count):
        return list(enumerate(cut.windows()))
    wanted = list(enumerate(cut.windows()))[first:] if first < cut.count else []
    return [(first - 1, (0, min(first * cut.window_ns, cut.duration_ns))), *wanted]


def _advance(simulation: Simulation, now_ns: int, until_ns: int, step_ns: int | None) -> Generator[None, None, int]:
    """Sample by sample where somebody wants to know; until_ns."""
    if step_ns is None:
        simulation.advance(until_ns)
        return until_ns
    while True:
        now_ns = min(until_ns, (now_ns // step_ns + 1) * step_ns)
        simulation.advance(now_ns)
        yield
        if now_ns == until_ns:
            return until_ns
