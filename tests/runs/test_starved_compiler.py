"""With the event loops in the cache, no work waits for a compiler process that gets no CPU time."""

import inspect
import os
import shutil
import signal
from pathlib import Path

import pytest
from numba.core.caching import UserProvidedCacheLocator

from simulator.parts.jit import compilation
from simulator.runs import kernel_cache, warm
from tests.runs.test_experiments import DOCUMENT, WANTED
from tests.runs.test_kills import FINAL, MEASURED
from tests.runs.test_orphans import running
from tests.stack import COMPILE_S, Stack, Visitor, alive, wait_until

pytestmark = [pytest.mark.stack, pytest.mark.proof]


def copy_event_loops(cache):
    """Fill `cache` with the event loops only, so that every job lacks at least its strategy."""
    if not kernel_cache.has_event_loops():
        warm.warm()
    assert kernel_cache.has_event_loops()
    for unit in compilation._seen:
        if unit.function.__name__ == "run":
            folder = cache / UserProvidedCacheLocator.get_suitable_cache_subpath(inspect.getfile(unit.function))
            folder.mkdir(exist_ok=True)
            for file in Path(compilation._Cache(unit).cache_path).glob("*loop.run-*.nb?"):
                shutil.copy(file, folder)


@pytest.fixture(scope="module")
def visitor(tmp_path_factory):
    cache = tmp_path_factory.mktemp("numba")
    copy_event_loops(cache)
    stack = Stack(tmp_path_factory.mktemp("starved"), NUMBA_CACHE_DIR=str(cache)).start()
    try:
        (compiler,) = running(stack.process.pid, "distviz.compiler")
        os.kill(compiler, signal.SIGSTOP)
        yield Visitor(stack)
        assert alive(compiler)
    finally:
        stack.stop()
        print(*stack.lines, sep="\n")


@pytest.mark.parametrize(
    ("path", "body"),
    [
        ("/api/questions/", {"scenario": "architecture-retry-storm", "question": "size", "component": "checkout"}),
        ("/api/experiments/", {"document": DOCUMENT, **WANTED}),
        ("/api/runs/", {"document": MEASURED | {"duration_s": 200}}),
    ],
    ids=["question", "experiment", "large run"],
)
def test_work_finishes(visitor, path, body):
    address = f"{path}{visitor.post(path, body)['id']}/"
    wait_until(lambda: visitor.json(address)["state"] in FINAL, COMPILE_S, what=address, every_s=0.5)
    assert visitor.json(address)["state"] == "done"
