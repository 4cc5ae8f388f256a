"""Reports custom code that keeps a command from making progress, in the command's own process and in its workers.

A timer samples the stack by CPU time, so the engine's loop is unchanged and a busy machine raises no alarm. Nothing is interrupted,
because a slow handler may still return. Processes share their findings as files in a temporary folder, which also
lets them show each warning about a custom node only once.
"""

import os
import signal
import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from hashlib import sha256
from linecache import getline
from pathlib import Path
from tempfile import TemporaryDirectory
from traceback import walk_stack, walk_tb
from types import FrameType
from typing import NamedTuple

from simulator.custom_systems import folder
from simulator.custom_systems.files import is_inside
from simulator.engine.actor import Node
from simulator.engine.clock import text_s
from simulator.engine.cluster import Cluster
from simulator.engine.custom import node_warnings

SAMPLE_S = 0.1
RECORD_AFTER_S = 0.3
"""After this much CPU time without progress, Ctrl-C names the code even if it runs in a worker."""
WARN_AFTER_S = 5.0


class Sample(NamedTuple):
    """The custom function that the engine has called, and the innermost line of custom code. The run is known only for a protocol."""

    call: FrameType
    file: str
    line: int
    node: str
    cluster: Cluster[object] | None
    now_ns: int

    def __str__(self) -> str:
        function = self.call.f_code.co_qualname.rpartition("<locals>.")[2]
        node = f" on {self.node}" if self.node else ""
        run = f", with seed {self.cluster.seed} at {text_s(self.now_ns)}" if self.cluster else ""
        return f"{function}{node}{run}: {self.file}, line {self.line}: {getline(self.file, self.line).strip()}"


class _Watch:
    """The signal handler of one process."""

    def __init__(self, findings: Path) -> None:
        self.findings, self._file = findings, findings / f"{os.getpid()}.txt"
        self._last: Sample | None = None
        self._since_s, self._is_recorded = 0.0, False

    def __call__(self, _number: int, frame: FrameType | None) -> None:
        sample = _sample(walk_stack(frame)) if frame else None
        if sample is None:
            return
        last, self._last = self._last, sample
        with suppress(OSError):  # it must not surface in the interrupted code
            if last and _is_same_instant(last, sample):
                self._report(sample, time.process_time() - self._since_s, sample.call is last.call)
            else:
                self._since_s, was_recorded, self._is_recorded = time.process_time(), self._is_recorded, False
                if was_recorded:
                    self._file.unlink()

    def warn(self, text: str) -> None:
        """Show a warning about a custom node, unless another process has."""
        with suppress(OSError):
            (self.findings / sha256(text.encode()).hexdigest()).touch(exist_ok=False)
            os.write(2, ("\n" * os.isatty(2) + f"Warning: {text}\n").encode())

    def _report(self, sample: Sample, stalled_s: float, is_same_call: bool) -> None:
        if stalled_s >= RECORD_AFTER_S and not self._is_recorded:
            self._is_recorded = True
            self._file.write_text(str(sample), encoding="utf-8")
        if stalled_s >= WARN_AFTER_S:
            (self.findings / "warned").touch(exist_ok=False)  # raises in all processes but the first
            what, advice = (
                ("A call has not returned", "Check for an infinite loop")
                if is_same_call
                else ("Simulated time has not advanced", "Check for a timer or message that repeats with no delay")
            )
            warning = f"Warning: {what} for {WARN_AFTER_S:g} s of CPU time. {advice}; Ctrl-C stops the command.\n  {sample}\n"
            os.write(2, ("\n" * os.isatty(2) + warning).encode())  # the interrupted code may be inside sys.stderr


@contextmanager
def watching() -> Iterator[None]:
    """Warn once about a stall in this block, and note on a KeyboardInterrupt which custom code was running. Needs the main thread."""
    with TemporaryDirectory(prefix="distviz-", ignore_cleanup_errors=True) as findings:
        before = signal.getsignal(signal.SIGVTALRM)
        watch(Path(findings))
        try:
            yield
        except KeyboardInterrupt as interrupt:
            stalled = [file.read_text(encoding="utf-8") for file in sorted(Path(findings).glob("*.txt"))]
            if running := next(filter(None, stalled), None) or _sample(reversed(list(walk_tb(interrupt.__traceback__)))):
                interrupt.add_note(f"It was running {running}")
            raise
        finally:
            signal.setitimer(signal.ITIMER_VIRTUAL, 0)
            signal.signal(signal.SIGVTALRM, before)
            node_warnings.printers.clear()


def watched() -> Path | None:
    """What a worker process passes to `watch`, or None outside `watching`. A forked worker can also ask this itself."""
    handler = signal.getsignal(signal.SIGVTALRM)
    return handler.findings if isinstance(handler, _Watch) else None


def watch(findings: Path | None) -> None:
    """Start sampling this process, if `findings` is a folder."""
    if findings:
        handler = _Watch(findings)
        node_warnings.printers[:] = [handler.warn]
        signal.signal(signal.SIGVTALRM, handler)
        signal.setitimer(signal.ITIMER_VIRTUAL, SAMPLE_S, SAMPLE_S)


def _sample(stack: Iterable[tuple[FrameType, int]]) -> Sample | None:
    """None if no custom code is in `stack`, which begins with the innermost frame."""
    loaded, frames = folder.current(), list(stack)
    custom = [(frame, line) for frame, line in frames if loaded and is_inside(frame.f_code.co_filename, loaded.path)]
    if not custom:
        return None
    (innermost, line), (call, _line) = custom[0], custom[-1]
    node = _first_argument(call)
    owners = (_first_argument(frame) for frame, _line in frames)
    clusters = (getattr(owner, "cluster", None) if isinstance(owner, Node) else owner for owner in owners)
    cluster = next((each for each in clusters if isinstance(each, Cluster) and hasattr(each, "now_ns")), None)
    return Sample(
        call,
        innermost.f_code.co_filename,
        line or innermost.f_code.co_firstlineno,
        getattr(node, "id", "") if isinstance(node, Node) else "",
        cluster,
        cluster.now_ns if cluster else 0,
    )


def _first_argument(frame: FrameType) -> object:
    return frame.f_locals.get(frame.f_code.co_varnames[0]) if frame.f_code.co_argcount else None


def _is_same_instant(earlier: Sample, later: Sample) -> bool:
    return (earlier.cluster is later.cluster and earlier.now_ns == later.now_ns) if earlier.cluster else earlier.call is later.call
