"""The supervisor: everything comes up, comes back when it dies, and goes away together."""

import os
import signal
import socket
import subprocess
import sys
import urllib.request

import pytest

from tests.stack import ROOT, alive, wait_until

pytestmark = [pytest.mark.proof, pytest.mark.stack]


@pytest.fixture
def own(stack):
    """The product, to be broken. An earlier test may have ended it."""
    return stack if stack.runs() else stack.start()


def page(stack) -> int:
    """The status of the first page; 0 where nobody answers."""
    try:
        with urllib.request.urlopen(stack.url + "/", timeout=60) as answer:
            return answer.status
    except OSError:
        return 0


def test_the_first_page_answers_when_the_address_is_told(own):
    assert page(own) == 200


def test_the_administrators_password_is_told_once(own):
    assert sum("with the password" in line for line in [*own.past, *own.lines]) == 1
    assert not any("with the password" in path.read_text(errors="replace")
                   for path in own.var.rglob("*") if path.is_file() and path.suffix in (".log", ".json", ""))


def test_secrets_are_readable_by_their_owner_alone(own):
    assert (own.var / "secret_key").stat().st_mode & 0o077 == 0


def kill_and_await_restart(own, name: str) -> None:
    """Kill a child; it comes back, with a line in the log."""
    wait_until(lambda: own.pids().get(name), what=f"{name} to run")
    before = own.pids()[name]
    os.kill(before, signal.SIGKILL)
    wait_until(lambda: own.pids()[name] not in (None, before), what=f"{name} to come back")
    wait_until(lambda: own.said(f"{name} stopped (signal 9)"), what="the line in the log")


@pytest.mark.parametrize("name", ["web", "reconciler"])
def test_a_child_that_dies_is_started_again_with_a_line_in_the_log(own, name):
    kill_and_await_restart(own, name)
    wait_until(lambda: page(own) == 200, what="the first page")


def test_a_worker_that_dies_takes_its_pool_along_and_is_started_again(own):
    wait_until(lambda: len(own.pool()) == 3, what="three pool children")
    orphans = own.pool()
    kill_and_await_restart(own, "worker")
    wait_until(lambda: not any(map(alive, orphans)), what="the pool children to end")
    wait_until(lambda: len(own.pool()) == 3, what="a new pool")


def test_a_second_one_in_the_same_folder_is_refused(own):
    answer = subprocess.run([sys.executable, "-m", "distviz.supervisor"], cwd=ROOT, env=own.environment,
                            capture_output=True, text=True, timeout=300)
    assert answer.returncode == 1
    assert "already running" in answer.stderr and answer.stderr.count("\n") == 1


def test_a_port_that_is_taken_is_said_in_one_sentence(tmp_path):
    with socket.socket() as other:
        other.bind(("127.0.0.1", 0))
        other.listen()
        port = str(other.getsockname()[1])
        environment = {**os.environ, "PORT": port, "DISTVIZ_VAR": str(tmp_path)}
        answer = subprocess.run([sys.executable, "-m", "distviz.supervisor"], cwd=ROOT, env=environment,
                                capture_output=True, text=True, timeout=300)
    assert answer.returncode == 1
    assert f"port {port} is already in use" in answer.stderr and answer.stderr.count("\n") == 1
