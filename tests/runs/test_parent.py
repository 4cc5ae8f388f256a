"""Children end when their parent is killed. These tests need no /proc: a pipe closes when its last writer has ended."""

import os
import select
import signal
import subprocess
import sys

import pytest

from tests.stack import ROOT, STOP_S

PARENT = """
import os, signal, subprocess, sys
{before}
from distviz.parent import die_with_parent
subprocess.Popen(sys.argv[1:], start_new_session=True, preexec_fn={preexec})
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


def last_words(child, preexec="die_with_parent", before="", kill=os.kill):
    """Kill the parent of `child` once that is ready. Returns what its descendants print from then until all have ended."""
    command = [sys.executable, "-S", "-c", PARENT.format(before=before, preexec=preexec), *child]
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
    assert last_words(child, "lambda: die_with_parent(signal.SIGTERM)", before) == b"saved\n"


@pytest.mark.proof
def test_child_that_ignores_sigterm_is_killed():
    assert last_words(["sh", "-c", "trap '' TERM; echo ready; sleep 600"], "lambda: die_with_parent(signal.SIGTERM)") == b""


def test_child_without_a_pipe_notices_that_its_parent_died():
    assert last_words([sys.executable, "-S", "-c", POLLING_CHILD], "None") == b""
