"""One entry of a recording as a line of JSON. A recording may come from anyone, so reading validates everything."""

from collections.abc import Iterable

from simulator.engine.clock import MAX_NS
from simulator.engine.words import N_
from simulator.maelstrom.config import Config
from simulator.maelstrom.endpoints import cast
from simulator.maelstrom.outputs import Entry, Log, Output, Problem, Send, State, Timer
from simulator.maelstrom.problems import is_complete
from simulator.maelstrom.values import EXACT_IN_JAVASCRIPT, MAX_NESTING, Json, dumps, loads, nesting

DAMAGED = N_("The program's recording is damaged or incomplete.")
MAX_LOG_LINE = 1000
MAX_TIMER_NAME = 100
MAX_PROBLEM_TEXT = 5000
MIN_TIMER_NS = 100_000
"""A shorter timer takes this long, so that time advances."""


class RecordingError(ValueError):
    """A run has no usable recording. `template` is the sentence, and `field` names the option."""

    field = "config.recording"

    def __init__(self, template: str = DAMAGED) -> None:
        super().__init__(template)
        self.template = template
        self.values: dict[str, str] = {}


def entry_line(entry: Entry) -> bytes:
    """`entry` as a line, with its newline."""
    return dumps([entry.when, entry.node, [*map(_written, entry.outputs)]]) + b"\n"


def is_timer_name(name: object) -> bool:
    """Whether a program may call a timer that."""
    return (type(name) is int and abs(name) <= EXACT_IN_JAVASCRIPT) or (type(name) is str and len(name) <= MAX_TIMER_NAME)


class EntryReader:
    """Reads the lines of one recording, in order."""

    def __init__(self, config: Config) -> None:
        self._addresses, self._count, self._when = cast(config), len(config.nodes), 0

    def read(self, line: bytes) -> Entry:
        """The next entry. Raises RecordingError."""
        try:
            parsed = loads(line)
        except (ValueError, RecursionError):
            parsed = None
        if line.count(b"[") + line.count(b"{") > MAX_NESTING and nesting(parsed, MAX_NESTING + 3) > MAX_NESTING + 3:
            parsed = None
        match parsed:
            case [int(when), int(node), list(outputs)] if self._when < when <= MAX_NS and 0 <= node < self._count:
                self._when = when
                return Entry(when, node, [*self._outputs(outputs)])
        raise RecordingError

    def _outputs(self, outputs: list[Json]) -> Iterable[Output]:
        for output in outputs:
            match output:
                case ["send", str(src), str(dest), body] if src in self._addresses and dest in self._addresses:
                    yield Send(src, dest, body)
                case ["log", str(text)] if len(text) <= MAX_LOG_LINE:
                    yield Log(text)
                case ["state", dict(fields)]:
                    yield State(fields)
                case ["timer", int() | str() as name, int() | None as after_ns] if is_timer_name(name) and (
                    after_ns is None or MIN_TIMER_NS <= after_ns <= MAX_NS
                ):
                    yield Timer(name, after_ns)
                case ["problem", str(kind), dict(values)] if is_complete(kind, values):
                    yield Problem(kind, {name: str(value)[:MAX_PROBLEM_TEXT] for name, value in values.items()})
                case _:
                    raise RecordingError


def _written(output: Output) -> list[object]:
    if isinstance(output, Send):
        return ["send", output.src, output.dest, output.body]
    return [type(output).__name__.lower(), *output]
