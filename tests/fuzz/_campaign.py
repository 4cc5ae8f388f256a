"""The fuzzing loop: mutate an input of the corpus, keep it if it reaches new branches, and save it if it fails."""

import random
import signal
import sys
import time
import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from types import FrameType, ModuleType

from tests.fuzz._mutations import mutated_bytes

SLOW_SECONDS = 2.0
MAX_INPUT_BYTES = 64 << 10
Edge = tuple[str, int, int]
Tracer = Callable[[FrameType, str, object], "Tracer | None"]


class TooSlow(BaseException):
    """An input used up its CPU time. Not an Exception, so that no reader catches it."""


@contextmanager
def cpu_limit(seconds: float) -> Iterator[None]:
    """Raise TooSlow in the block after the given CPU time."""

    def expired(_signal: int, _frame: FrameType | None) -> None:
        raise TooSlow(f"more than {seconds:g} CPU-seconds")

    before = signal.signal(signal.SIGPROF, expired)
    signal.setitimer(signal.ITIMER_PROF, seconds)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_PROF, 0)
        signal.signal(signal.SIGPROF, before)


class Campaign:
    """traced: prefixes of the files whose jumps from line to line count as coverage. findings: the saved input of each failure."""

    def __init__(self, target: ModuleType, folder: Path, seed: int, traced: tuple[str, ...], slow_seconds: float = SLOW_SECONDS):
        self.target, self.folder, self.traced, self.slow_seconds = target, folder, traced, slow_seconds
        self.rng = random.Random(seed)
        self.corpus: list[bytes] = list(target.SEEDS)
        self.edges: set[Edge] = set()
        self.findings: dict[str, Path] = {}
        self.executions, self.seconds = 0, 0.0

    def run(self, seconds: float) -> None:
        """Fuzz for the given CPU time, or until interrupted."""
        began = time.process_time()
        try:
            for seed in self.target.SEEDS:
                self.execute(seed)
            while time.process_time() - began < seconds:
                self.step()
        except KeyboardInterrupt:
            print("interrupted", flush=True)
        self.seconds += time.process_time() - began

    def step(self) -> None:
        """Try one new input. Shorter parents are preferred, because they run faster."""
        data = min(self.rng.choices(self.corpus, k=2), key=len)
        for _mutation in range(self.rng.choice((1, 1, 2, 4))):
            if hasattr(self.target, "mutate") and self.rng.random() < 0.7:
                data = self.target.mutate(data, self.rng)
            else:
                data = mutated_bytes(data, self.rng, self.target.TOKENS, self.corpus)
            data = data[:MAX_INPUT_BYTES]
        if self.execute(data):
            self.corpus.append(data)

    def execute(self, data: bytes) -> bool:
        """Read `data`; returns whether it reached new branches without failing."""
        known = len(self.edges)
        self.executions += 1
        failure = self._failure(data, self._trace)
        if isinstance(failure, TooSlow):  # tracing may be what made it slow
            failure = self._failure(data, None)
        if failure is not None:
            self._report(data, failure)
        return failure is None and len(self.edges) > known

    def summary(self) -> str:
        return (
            f"{self.executions:,} executions, {self.seconds:,.0f} CPU-seconds, {len(self.edges):,} edges, "
            f"{len(self.findings)} distinct findings"
        )

    def _failure(self, data: bytes, tracer: Tracer | None) -> BaseException | None:
        before = sys.gettrace()
        try:
            with cpu_limit(self.slow_seconds):
                sys.settrace(tracer)
                self.target.read(data)
        except (Exception, TooSlow) as failure:
            return failure
        finally:
            sys.settrace(before)
        return None

    def _trace(self, frame: FrameType, _event: str, _argument: object) -> Tracer | None:
        file = frame.f_code.co_filename
        if not file.startswith(self.traced):
            return None
        previous, add = 0, self.edges.add

        def line(frame: FrameType, _event: str, _argument: object) -> Tracer:
            nonlocal previous
            add((file, previous, frame.f_lineno))
            previous = frame.f_lineno
            return line

        return line

    def _report(self, data: bytes, failure: BaseException) -> None:
        """Failures are the same if they have the same type and the same innermost line of traced code (for slow inputs: function)."""
        frames = [frame for frame in traceback.extract_tb(failure.__traceback__) if frame.filename != __file__]
        own = [frame for frame in frames if frame.filename.startswith(self.traced)] or frames
        place = f"{Path(own[-1].filename).name}:{own[-1].name if isinstance(failure, TooSlow) else own[-1].lineno}" if own else "?"
        key = f"{type(failure).__name__} at {place}"
        if key not in self.findings:
            self.folder.mkdir(parents=True, exist_ok=True)
            path = self.findings[key] = self.folder / f"finding-{len(self.findings) + 1}"
            path.write_bytes(data)
            print(f"{key}: {str(failure)[:300]!a} ({len(data):,} bytes, saved as {path})", flush=True)
