"""Children end when their parent is killed. These tests need no /proc: a pipe closes when its last writer has ended."""

import os
import select
import shutil
import signal
import subprocess
import sys

import pytest

from distviz import preparing
from tests.stack import ROOT, STOP_S

pytestmark = pytest.mark.slow

PARENT = """
import os, signal, subprocess, sys
{before}
from distviz.parent import die_with_parent, start_watchdog
subprocess.Popen(sys.argv[1:], start_new_session={session}, preexec_fn={preexec})
signal.pause()
"""
POLLING_CHILD = """
import os, time
from distviz import parent
parent.CHECK_S = 0.01
parent.terminate_with_parent(os.getppid())
print("ready", flush=True)
time.sleep(600)
"""
RUNNING_CHILD = """
import os, time
from distviz.parent import die_with_parent
die_with_parent(parent=os.getppid())
print("ready", flush=True)
time.sleep(600)
"""


def last_words(child, preexec="start_watchdog", before="", kill=os.kill, session=True):
    """Kill the parent of `child` once that is ready. Returns what its descendants print from then until all have ended."""
    command = [sys.executable, "-S", "-c", PARENT.format(before=before, preexec=preexec, session=session), *child]
    with subprocess.Popen(command, cwd=ROOT, stdout=subprocess.PIPE, bufsize=0, start_new_session=True) as parent:

        def line():
            assert select.select([parent.stdout], [], [], STOP_S)[0], "a descendant is still alive"
            return parent.stdout.readline()

        try:
            assert line() == b"ready\n"
        finally:
            kill(parent.pid, signal.SIGKILL)
        return b"".join(iter(line, b""))


@pytest.mark.parametrize("kill", [os.kill, os.killpg])
def test_stopped_child_and_its_children_are_killed(kill):
    assert last_words(["sh", "-c", "sleep 600 & echo ready; kill -STOP $$"], kill=kill) == b""


@pytest.mark.parametrize("before", ["", "os.close(0)"])
def test_child_can_shut_down_cleanly(before):
    child = ["sh", "-c", "trap 'echo saved; exit' TERM; sleep 600 & echo ready; wait"]
    assert last_words(child, "lambda: start_watchdog(signal.SIGTERM)", before) == b"saved\n"


def test_child_that_ignores_sigterm_is_killed():
    assert last_words(["sh", "-c", "trap '' TERM; echo ready; sleep 600"], "lambda: start_watchdog(signal.SIGTERM)") == b""


def test_child_without_a_pipe_notices_that_its_parent_died():
    assert last_words([sys.executable, "-S", "-c", POLLING_CHILD], "None") == b""


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux has the parent-death signal")
def test_die_with_parent_needs_no_session_and_works_in_a_running_process():
    assert last_words(["sh", "-c", "echo ready; exec sleep 600"], "die_with_parent", session=False) == b""
    assert last_words([sys.executable, "-S", "-c", RUNNING_CHILD], "None", session=False) == b""


def test_no_watchdog_is_left_after_prepare(tmp_path, monkeypatch):
    reading, writing = os.pipe()
    monkeypatch.setattr("distviz.parent._LIFELINE", reading)
    monkeypatch.setattr(sys, "executable", shutil.which("true"))
    try:
        assert preparing.prepare(tmp_path, tmp_path, {}) == ""
        os.close(reading)
        poll = select.poll()
        poll.register(writing, select.POLLHUP)
        assert poll.poll(STOP_S * 1000), "the watchdog still reads the pipe"
    finally:
        os.close(writing)
