"""Custom code that never returns is named in a warning, and again on Ctrl-C, in whichever process it runs."""

import os
import signal
import subprocess

import pytest

from tests.own_folder import example
from tests.terminal.processes import run, start

pytestmark = pytest.mark.proof

RING = (
    example("add-a-system.md")
    + """
import resource
from simulator.custom_systems import stalls
stalls.WARN_AFTER_S = 0.4
resource.setrlimit(resource.RLIMIT_CPU, (30, 30))  # without a warning the test fails instead of hanging
"""
)
PASS_ON = '        ring = self.roster["member"]\n'
LOOP = "while self.cluster.seed == 3: pass"
ONLY_SPAWNED = "\nfrom simulator.python_api import pool\npool._is_only_thread = lambda: False\n"


def with_line(line: str) -> str:
    return RING.replace(PASS_ON, f"        {line}\n{PASS_ON}")


def interrupted(folder, source: str, *words) -> tuple[str, str]:
    """The warning, and what follows it after Ctrl-C."""
    (folder / "token_ring.py").write_text(source)
    process = start([*words, "token-ring", "--systems", folder], subprocess.DEVNULL, subprocess.PIPE)
    try:
        warning = process.stderr.readline() + process.stderr.readline()
        os.killpg(process.pid, signal.SIGINT)
        rest = process.stderr.read()
        assert process.wait() == 130, warning + rest
    finally:
        process.kill()
        process.stderr.close()
    return warning.decode(), rest.decode()


@pytest.mark.parametrize(
    "words", [("simulate", "--seed", 3), ("hunt", "--jobs", 2, "--set", "nemesis.rate_per_s=0")], ids=["simulate", "hunt"]
)
def test_an_infinite_loop_is_located(tmp_path, words):
    source = with_line(LOOP)
    warning, rest = interrupted(tmp_path, source, *words)
    place = f"{tmp_path / 'token_ring.py'}, line {source.splitlines().index(f'        {LOOP}') + 1}: {LOOP}\n"
    assert warning.startswith("Warning: A call has not returned") and warning.endswith(place)
    assert rest.startswith("Interrupted.\nIt was running Member.on_work_timeout on member-0, with seed 3 at ") and rest.endswith(place)


@pytest.mark.soak
def test_a_loop_in_a_worker_that_was_not_forked_is_located(tmp_path):
    source = with_line("while __import__('multiprocessing').parent_process(): pass") + ONLY_SPAWNED
    warning, rest = interrupted(tmp_path, source, "hunt", "--jobs", 2, "--seeds", 10**7)
    assert "parent_process()" in warning and "parent_process()" in rest


def test_a_timer_without_delay_is_told_from_a_loop(tmp_path):
    warning, _rest = interrupted(tmp_path, with_line("return self.set_timer('work', 0)"), "simulate")
    assert warning.startswith("Warning: Simulated time has not advanced") and "Member.on_work_timeout on member-0" in warning


def test_a_busy_run_gets_no_warning_and_ctrl_c_names_its_handler(tmp_path):
    """The handlers together take longer than the warning's limit, but each returns."""
    (tmp_path / "token_ring.py").write_text(
        with_line("work()")
        + """
import signal, time
began_s = time.process_time()
def work():
    sum(range(500_000))
    if time.process_time() > began_s + 1:
        signal.raise_signal(signal.SIGINT)
"""
    )
    result = run("simulate", "token-ring", "--systems", tmp_path, "--set", "duration_s=600")
    assert result.code == 130 and result.err.startswith("Interrupted.\nIt was running Member.on_work_timeout on member-")
    assert result.err.endswith("signal.raise_signal(signal.SIGINT)\n")
