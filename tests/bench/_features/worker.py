"""The process that measures one interface of the product in the current folder. It answers each line [feature, path] with JSON."""

import json
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

from tests.bench._features.catalogue import FEATURES, Feature, Job
from tests.bench._meter import cpu_s
from tests.stack import Stack, Visitor, family, forget_peak, peak_mb

Measure = Callable[[Feature, Path], dict[str, float]]

LAUNCHER = """
import os, sys, time
began_s = time.monotonic()
child = os.posix_spawn(sys.executable, [sys.executable, *sys.argv[1:]], os.environ)
_child, status, used = os.wait4(child, 0)
print(f"\\n{time.monotonic() - began_s} {used.ru_utime + used.ru_stime} {used.ru_maxrss / 1024} {os.waitstatus_to_exitcode(status)}")
"""
"""A child inherits the peak memory of its parent, so a command is started by a small process."""
VERDICT_COMMANDS = ("stress", "fix", "ask", "judge")
"""Their exit code 1 is a result."""


def measure_command(feature: Feature, path: Path) -> dict[str, float]:
    arguments = [word.replace("{}", str(path)) for word in feature.command.split()]
    ended = subprocess.run([sys.executable, "-S", "-c", LAUNCHER, "-m", "distviz", *arguments], capture_output=True, text=True, check=True)
    *printed, figures = ended.stdout.splitlines()
    wait_s, spent_s, memory_mb, code = map(float, figures.split())
    assert code == 0 or (code == 1 and arguments[0] in VERDICT_COMMANDS and any(printed)), ended.stderr
    return {"wait_s": wait_s, "cpu_s": spent_s, "memory_mb": memory_mb}


def measure_job(job: Job) -> dict[str, float]:
    """The CPU time is that of all processes, and the memory that of the largest: this one, unless it is only their client."""
    _for_each_process(forget_peak)
    before_s, began_s = cpu_s(), time.monotonic()
    job()
    return {"wait_s": time.monotonic() - began_s, "cpu_s": cpu_s() - before_s, "memory_mb": max(_for_each_process(peak_mb))}


def _for_each_process(read: Callable[[int], float]) -> list[float]:
    found = []
    for pid in family(os.getpid()) - {os.getpid()} or {os.getpid()}:
        with suppress(OSError, IndexError):  # it has ended
            found.append(read(pid))
    return found


@contextmanager
def open_interface(name: str) -> Iterator[Measure]:
    if name == "floor":
        from tests.bench._features.floors import Floors

        floors = Floors()
        yield lambda feature, path: {"floor_s": floors.measure(feature, path)}
    elif name == "command":
        yield measure_command
    elif name == "python":
        yield lambda feature, path: measure_job(feature.python(path))
    else:
        with ExitStack() as resources:
            client = _connect(name, resources)
            yield lambda feature, path: measure_job(client.prepare(feature, path))


def _connect(name: str, resources: ExitStack) -> object:
    from tests.bench._browser import _page
    from tests.bench._features.clients import Pages, Rest, Site, Worker

    if name == "site":
        return Site(resources.enter_context(Worker()))
    stack = Stack(Path(resources.enter_context(tempfile.TemporaryDirectory())) / "var", DISTVIZ_LEASE_S="60")
    stack.folder = Path.cwd()
    resources.callback(stack.start().stop)
    rest = Rest(Visitor(stack))
    return rest if name == "rest" else Pages(resources.enter_context(_page(base_url=stack.url, reduced_motion="reduce")), rest)


def serve(interface: str) -> None:
    with open_interface(interface) as measure:
        for line in sys.stdin:
            name, path = json.loads(line)
            try:
                found = measure(FEATURES[name], Path(path))
            except Exception as error:  # an earlier commit may lack the feature
                found = {"error": f"{error!r} {error.read() if hasattr(error, 'read') else ''}"[:300]}
            print(json.dumps(found), flush=True)


if __name__ == "__main__":
    serve(sys.argv[1])
