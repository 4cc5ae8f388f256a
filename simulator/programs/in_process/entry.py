"""The entry module of the sandboxed worker. It receives {"source", "flags", "seed"}, and posts:

{"is": "progress", "run": 1 or 2, "share"}                 the second run checks that the first is repeatable
{"is": "output", "lines", "total"}                         the newest log lines, and how many there have been
{"is": "recorded", "error", "printed", "difference"}       with the bytes of the recording
"""

import json
from collections import deque
from collections.abc import Callable, Iterable
from functools import partial
from time import monotonic

from simulator.engine.action import Action, ActionRefused
from simulator.engine.clock import S
from simulator.inputs.program_flags import deterministic_config
from simulator.maelstrom.config import Config
from simulator.programs.command import Command
from simulator.programs.host import Logging
from simulator.programs.in_process.host import InProcessHost
from simulator.programs.in_process.node import Program
from simulator.programs.runner import Trial, run_hosted
from simulator.programs.stderr_lines import LINE_LENGTH

NAME = "node.py"
MAX_LINES = 200
POST_INTERVAL_S = 0.2
Post = Callable[[str, bytes | None], None]

_posts: list[Post] = []
_requests: deque[str] = deque()


def connect(post: Post) -> None:
    """Set where messages go."""
    _posts[:] = [post]


def receive(text: str) -> None:
    """Queue a test."""
    _requests.append(text)


def step() -> bool:
    """Run a whole test. The page stops one by ending the worker."""
    if _requests:
        request = json.loads(_requests.popleft())
        _run(Program(NAME, request["source"]), deterministic_config(request["flags"]), request["seed"])
    return bool(_requests)


def _run(program: Program, config: Config, seed: int) -> None:
    output = _Output()
    trial = Trial(Command((), NAME), config, seed, logging=Logging(write=output.add, stderr=True))
    recorded = run_hosted(trial, partial(InProcessHost, program), (_Progress(1, config, output), _Progress(2, config, output)))
    output.flush()
    error = program.error._asdict() if program.error else None
    _post("recorded", recorded.recording.to_bytes(), error=error, printed=program.printed, difference=recorded.difference)


def _post(kind: str, data: bytes | None = None, **fields: object) -> None:
    _posts[0](json.dumps({"is": kind, **fields}), data)


class _Output:
    """The first lines are posted at once, so that they are visible even if an endless loop follows."""

    def __init__(self) -> None:
        self._lines: deque[str] = deque(maxlen=MAX_LINES)
        self._total, self._next_s = 0, 0.0

    def add(self, line: str) -> None:
        if line.partition(" ")[2].startswith("@state {"):
            return
        self._lines.append(line[:LINE_LENGTH])
        self._total += 1
        if self._total <= MAX_LINES or monotonic() > self._next_s:
            self.flush()

    def flush(self) -> None:
        if self._lines:
            _post("output", lines=[*self._lines], total=self._total)
            self._lines.clear()
            self._next_s = monotonic() + POST_INTERVAL_S


class _Progress:
    """An Observer."""

    def __init__(self, run: int, config: Config, output: _Output) -> None:
        self._run, self._load_ns, self._output, self._next_s = run, config.time_limit_s * S, output, 0.0

    def progress(self, now_ns: int, start_ns: int | None, phase: str) -> Iterable[Action]:
        if monotonic() > self._next_s:
            self._next_s = monotonic() + POST_INTERVAL_S
            self._output.flush()
            _post("progress", run=self._run, share=0 if start_ns is None else min(1, (now_ns - start_ns) / self._load_ns))
        return ()

    def recorded(self, line: bytes) -> None:
        pass

    def injected(self, action: Action, refusal: ActionRefused | None) -> None:
        pass
