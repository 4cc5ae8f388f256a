"""The process pool: order, real parallelism, custom systems in workers, errors, and no process left behind."""

import os
import threading

import psutil
import pytest

from simulator.engine.system import registered
from simulator.python_api import pool
from simulator.python_api.pool import Pool
from tests.own_folder import example, opened

pytestmark = pytest.mark.proof

WAIT_S = 120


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


def test_results_are_in_order_and_workers_have_the_folder_and_end(fifo, tmp_path_factory):
    with opened(tmp_path_factory.mktemp("systems")) as folder, Pool(2) as two:
        folder.save("token_ring.py", example("add-a-system.md"))
        results = list(two.map(meet, ((fifo, number, os.getpid()) for number in range(20))))
    assert [number for number, _, _ in results] == list(range(20))
    (_, caller, _), (_, worker, has_system) = results[:2]
    assert caller == os.getpid() != worker and has_system and not psutil.pid_exists(worker)


def test_an_error_is_raised_in_the_caller_with_its_own_traceback(fifo):
    with Pool(2) as two, pytest.raises(ZeroDivisionError, match="in the caller") as raised:
        list(two.map(meet, [(fifo, number, os.getpid(), "both") for number in range(3)]))
    assert raised.traceback[-1].name == "meet"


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
