"""The process pool: order, real parallelism, custom systems in workers, errors, and no process left behind."""

import os
import signal
import subprocess
import sys
import threading

import loky
import psutil
import pytest

from simulator.engine.system import registered
from simulator.python_api import cores, pool
from simulator.python_api.pool import Pool
from tests.own_folder import example, opened
from tests.test_tidy import ROOT

WAIT_S = 120
FORKING = """
import os, signal, sys, threading, warnings
import psutil
from simulator.python_api.pool import Pool, allow_forking

CALLER, (READ, WRITE) = os.getpid(), os.pipe()

def meet(number, fail=lambda: None):
    if number == 0 or (number == 1 and os.getpid() != CALLER):  # task 0 runs in the caller, and cannot end until task 1 has begun
        os.write(WRITE, b"x") if number else os.read(READ, 1)
    if number == 1:
        fail()
    return number, os.getpid()

def divide():
    1 / 0

def die():
    if os.getpid() != CALLER:
        os.kill(os.getpid(), signal.SIGKILL)

def block():
    os.write(1, b"busy\\n")
    threading.Event().wait()
"""
needs_linux = pytest.mark.skipif(sys.platform != "linux", reason="workers are forked only on Linux")


@pytest.fixture(autouse=True)
def at_once(monkeypatch):
    monkeypatch.setattr(pool, "START_AFTER_S", 0)


def meet(fifo: str, number: int, caller: int, fail_in: str = ""):
    """Task 0 runs in the caller and cannot end until task 1 has begun, which is therefore in another process."""
    in_worker = os.getpid() != caller
    if number == 0 or (number == 1 and in_worker):
        with open(fifo, "w" if number else "r") as file:
            file.write("here") if number else file.read()
    if number == 1 and (fail_in == "both" or (fail_in == "worker" and in_worker)):
        raise ZeroDivisionError(f"in {'a worker' if in_worker else 'the caller'}")
    return number, os.getpid(), number == 1 and "token_ring" in registered()


@pytest.fixture
def fifo(tmp_path):
    os.mkfifo(path := tmp_path / "fifo")
    release = threading.Timer(WAIT_S, lambda: path.write_text(""))  # a broken pool fails the test instead of hanging it
    release.start()
    yield str(path)
    release.cancel()


@pytest.mark.proof
def test_results_are_in_order_and_workers_have_the_folder_and_end(fifo, tmp_path_factory):
    with opened(tmp_path_factory.mktemp("systems")) as folder, Pool(2) as two:
        folder.save("token_ring.py", example("add-a-system.md"))
        results = list(two.map(meet, ((fifo, number, os.getpid()) for number in range(20))))
    assert [number for number, _, _ in results] == list(range(20))
    (_, caller, _), (_, worker, has_system) = results[:2]
    assert caller == os.getpid() != worker and has_system and not psutil.pid_exists(worker)


@pytest.mark.proof
def test_an_error_is_raised_in_the_caller_with_its_own_traceback(fifo):
    with Pool(2) as two, pytest.raises(ZeroDivisionError, match="in the caller") as raised:
        list(two.map(meet, [(fifo, number, os.getpid(), "both") for number in range(3)]))
    assert raised.traceback[-1].name == "meet"


@pytest.mark.proof
def test_work_continues_with_a_warning_if_only_the_worker_fails(fifo):
    with Pool(2) as two, pytest.warns(RuntimeWarning, match="continues on one core.*in a worker"):
        results = list(two.map(meet, [(fifo, number, os.getpid(), "worker") for number in range(6)]))
    assert [number for number, _, _ in results] == list(range(6))


def test_an_error_in_the_arguments_is_raised_after_the_earlier_results():
    results = []
    with Pool(2) as two, pytest.raises(ZeroDivisionError):
        results.extend(two.map(abs, ((6 // number,) for number in (3, 2, 0, 1))))
    assert results == [2, 3]


def test_short_work_starts_no_process(monkeypatch):
    monkeypatch.setattr(pool, "START_AFTER_S", WAIT_S)
    with Pool(4) as four:
        assert set(four.map(os.getpid, [()] * 50)) == {os.getpid()} and list(four.map(os.getpid, [])) == []


def forking(program: str) -> subprocess.Popen[str]:
    """pytest's own process has threads, so it cannot fork."""
    return subprocess.Popen([sys.executable, "-c", FORKING + program], cwd=ROOT, text=True, stdout=subprocess.PIPE, stderr=subprocess.PIPE)


def passes(program: str) -> None:
    with forking(program) as process:
        try:
            assert (process.communicate(timeout=WAIT_S)[1], process.returncode) == ("", 0)
        finally:
            process.kill()


@pytest.mark.proof
@needs_linux
def test_forked_workers_run_together_keep_the_order_and_end():
    passes("""
with allow_forking(), Pool(3) as three:
    assert list(three.map(os.getpid, [()])) == [CALLER] and not psutil.Process().children()
    numbers, pids = zip(*three.map(meet, ((number,) for number in range(30))))
    assert numbers == tuple(range(30)) and CALLER == pids[0] != pids[1] and len(set(pids)) <= 3
    assert next(three.map(abs, [(-1,), (-2,), (-3,)])) == 1  # its other results must not appear in the next map
    assert list(three.map(abs, [(-4,), (-5,), (-6,)])) == [4, 5, 6]
assert not psutil.Process().children() and "loky" not in sys.modules
""")


@pytest.mark.proof
@needs_linux
def test_a_forked_workers_error_is_raised_in_its_turn_and_its_death_is_survived():
    passes("""
import traceback
results = []
try:
    with allow_forking(), Pool(2) as two:
        results.extend(number for number, _ in two.map(meet, [(number, divide) for number in range(9)]))
except ZeroDivisionError as error:
    results.append(traceback.extract_tb(error.__traceback__)[-1].name)
assert results == [0, "divide"]
with allow_forking(), Pool(2) as two, warnings.catch_warnings(record=True) as caught:
    assert [number for number, _ in two.map(meet, [(number, die) for number in range(9)])] == list(range(9))
assert ["continues on one core" in str(warning.message) for warning in caught] == [True] and not psutil.Process().children()
""")


@pytest.mark.proof
@needs_linux
def test_closing_does_not_wait_for_a_task_or_a_result_that_is_half_sent():
    passes("""
for _ in range(10):
    with allow_forking(), Pool(2) as two:
        executor = two.fork()
        futures = [executor.submit(bytes, bytes(5_000_000)) for _ in range(20)]
        futures[0].result()
assert not psutil.Process().children()
""")


@pytest.mark.proof
@needs_linux
def test_nothing_is_forked_without_permission_or_beside_a_thread():
    passes("""
assert not Pool(2).fork()
with allow_forking():
    assert not Pool(1).fork()
    threading.Thread(target=threading.Event().wait, daemon=True).start()
    assert not Pool(2).fork() and list(Pool(2).map(abs, [(-1,), (-2,)])) == [1, 2]
""")


@pytest.mark.proof
@needs_linux
@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGKILL], ids=lambda number: number.name)
def test_busy_forked_workers_end_with_the_caller(number):
    with forking("with allow_forking(), Pool(2) as two: list(two.map(block, [(), ()]))") as process:
        try:
            assert process.stdout.readline() and process.stdout.readline()
            process.send_signal(number)
            process.communicate(timeout=WAIT_S)  # it returns once no worker has the pipes open
        finally:
            process.kill()
    assert process.returncode == -number


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        ({}, 8),
        ({"cpu.max": "max 100000"}, 8),
        ({"cpu.max": "250000 100000"}, 3),
        ({"cpu.max": "1600000 100000"}, 8),
        ({"cpu/cpu.cfs_quota_us": "-1", "cpu/cpu.cfs_period_us": "100000"}, 8),
        ({"cpu/cpu.cfs_quota_us": "50000", "cpu/cpu.cfs_period_us": "100000"}, 1),
    ],
)
def test_cores_are_limited_by_a_containers_quota(files, expected, tmp_path, monkeypatch):
    monkeypatch.delenv("LOKY_MAX_CPU_COUNT", raising=False)
    assert cores.usable_cores() == loky.cpu_count()
    (tmp_path / "cpu").mkdir()
    for name, text in files.items():
        (tmp_path / name).write_text(f"{text}\n")
    monkeypatch.setattr(cores, "CGROUP", tmp_path)
    monkeypatch.setattr(os, "sched_getaffinity", lambda _pid: set(range(8)), raising=False)
    assert cores.usable_cores() == expected
    monkeypatch.setenv("LOKY_MAX_CPU_COUNT", "2")
    assert cores.usable_cores() == min(2, expected)
