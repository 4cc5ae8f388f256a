"""However `distviz run` or a deployed worker is killed, no process is left, also without Linux's parent-death signal."""

import os
import signal
import sqlite3
import subprocess
import sys
from contextlib import closing, suppress
from functools import partial
from pathlib import Path

import pytest

from tests.runs.jobs.watching import responds
from tests.runs.test_kills import MEASURED
from tests.stack import ROOT, STOP_S, Stack, Visitor, alive, children, command_of, family, procfs, wait_until

pytestmark = [pytest.mark.stack, pytest.mark.proof]

NO_PRCTL = "billiard.util"
"""Where Celery asks for the signal. distviz does not ask for it for its own processes."""
MACOS = f"{NO_PRCTL},billiard.context,simulator.,distviz."
LONG = MEASURED | {"duration_s": 10_000}


def as_macos(modules):
    return {"PYTHONPATH": str(Path(__file__).with_name("as_macos")), "AS_MACOS": modules}


def descendants(pid, mark):
    """Those of `pid`, and those that have been reparented but still have `mark` in their environment."""
    found = family(pid)
    for path in procfs().glob("[0-9]*/environ"):
        with suppress(OSError):
            if mark.encode() in path.read_bytes().split(b"\0"):
                found.add(int(path.parent.name))
    return found


def running(pid, words):
    """Wait for descendants with `words` in their command line."""
    return wait_until(lambda: [one for one in family(pid) if words in command_of(one)], what=words, every_s=0.2)


def assert_all_end(pids):
    try:
        wait_until(lambda: not any(map(alive, pids)), STOP_S, "the end of all processes")
    finally:
        for pid in filter(alive, pids):
            print("left:", command_of(pid))
            os.kill(pid, signal.SIGKILL)


def start_long_run(stack):
    """Returns a function that cancels it."""
    visitor = Visitor(stack)
    run = visitor.post("/api/runs/", {"document": LONG})["id"]
    wait_until(lambda: visitor.json(f"/api/runs/{run}/")["state"] == "running", what="the run", every_s=0.1)
    return partial(visitor.post, f"/api/runs/{run}/cancel/", {})


def create_stack(var):
    return Stack(var, DISTVIZ_WORKERS="1", DISTVIZ_LEASE_S="120", **as_macos(MACOS))


@pytest.fixture(scope="module")
def installed(tmp_path_factory):
    stack = create_stack(tmp_path_factory.mktemp("var"))
    yield stack
    stack.stop()


@pytest.fixture
def own(installed):
    """Started again if an earlier test has ended it."""
    yield installed if installed.runs() else installed.start()
    if installed.runs():
        installed.process.send_signal(signal.SIGCONT)


def test_sigkill_during_preparation(tmp_path):
    own = create_stack(tmp_path)
    with subprocess.Popen(own.command, cwd=ROOT, env=own.environment) as supervisor:
        try:
            os.kill(running(supervisor.pid, "distviz prepare")[0], signal.SIGSTOP)  # so that it cannot just finish
            everybody = descendants(supervisor.pid, f"DISTVIZ_VAR={own.var}")
        finally:
            supervisor.kill()
    assert_all_end(everybody)


def stop_outside_a_write(stack, pid):
    """If it kept SQLite's write lock, its parent would wait for that before it noticed anything."""
    with closing(sqlite3.connect(stack.var / "db.sqlite3", timeout=STOP_S, isolation_level=None)) as database:
        database.execute("BEGIN IMMEDIATE")
        os.kill(pid, signal.SIGSTOP)
        wait_until(lambda: "\nState:\tT" in (procfs() / f"{pid}/status").read_text(), what="the job to stop")


@pytest.mark.soak_except("forked")
@pytest.mark.parametrize("modules", [NO_PRCTL, MACOS], ids=["forked", "spawned"])
def test_sigkill_of_a_deployed_worker(own, modules):
    wait_until(lambda: (pid := own.pids()["worker"]) and alive(pid), what="a worker")
    own.process.send_signal(signal.SIGSTOP)  # so that it does not replace its own worker
    os.killpg(own.pids()["worker"], signal.SIGKILL)
    command = [sys.executable, "-m", "celery", "--quiet", "--app", "distviz", "worker", "--pool", "prefork", "--concurrency", "1"]
    environment = own.environment | as_macos(modules) | {"REDIS_URL": own.redis_url(), "DEPLOYED": str(own.var)}
    with subprocess.Popen(command, cwd=ROOT, env=environment) as worker:
        try:
            cancel = start_long_run(own)
            (job,) = (pid for parent in children(worker.pid) for pid in children(parent))
            stop_outside_a_write(own, job)  # like compiled code, it now runs no Python signal handler
            everybody = descendants(worker.pid, f"DEPLOYED={own.var}")
        finally:
            worker.kill()
    assert_all_end(everybody)
    cancel()


def test_sigkill_under_load_then_immediate_restart_then_hangup(own):
    web = own.pids()["web"]
    os.kill(web, signal.SIGKILL)
    wait_until(lambda: own.pids()["web"] not in (None, web), what="another web server")
    wait_until(lambda: responds(own), what="the home page", every_s=0.1)
    cancel = start_long_run(own)
    for words in ("billiard.spawn", "jobs.start", "reconcile"):
        running(own.process.pid, words)
    everybody = descendants(own.process.pid, f"DISTVIZ_VAR={own.var}")
    own.process.kill()
    own.process.wait()
    try:
        own.start()
    finally:
        assert_all_end(everybody)
    assert not own.said("with the password")
    cancel()
    everybody = descendants(own.process.pid, f"DISTVIZ_VAR={own.var}")
    own.process.send_signal(signal.SIGHUP)
    assert_all_end(everybody)
