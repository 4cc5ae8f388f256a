"""The commands as processes: a real terminal, Ctrl-C, closed pipes, --open, and what they import."""

import os
import pty
import re
import signal
import subprocess
import sys
import tempfile
import webbrowser
from pathlib import Path

import psutil
import pytest

from tests.terminal import screens
from tests.terminal.processes import read, run, start

pytestmark = pytest.mark.proof


def test_a_pipe_needs_no_rich_and_list_needs_no_system():
    piped = run("simulate", "paxos-duel", python=["-X", "importtime"])
    assert piped.out.startswith("metrics.") and " simulator.terminal.screen\n" in piped.err and " rich" not in piped.err
    listed = run("list", python=["-X", "importtime"])
    assert "paxos-duel" in listed.out and not re.search(r" (numpy|pydantic|simulator\.systems\.\w+)\n", listed.err)


@pytest.mark.soak_except("terminal")
@pytest.mark.parametrize(
    ("words", "terminal"),
    [
        (["--seed", "3", "paxos-duel", "--set", "faulty=accepts_below_promise", "--set=duration_s=2"], True),
        (["simulator/scenarios/builtin/paxos/paxos-bug.json"], False),
        (["paxos", "--json"], False),
    ],
    ids=["terminal", "file", "json"],
)
def test_simulate_without_django_prints_what_the_management_command_prints(words, terminal):
    direct = run("simulate", *words, terminal=terminal, python=["-X", "importtime"])
    managed = run("simulate", *words, "--settings", "tests.settings", terminal=terminal)
    assert " simulator.scenarios.play\n" in direct.out + direct.err and " django\n" not in direct.out + direct.err
    bar = re.compile(r"\x1b\[\?25l.*\x1b\[\?25h(?:\r|\x1b\[\d*[AK])*", re.DOTALL)  # appears only on a busy machine, and is erased
    assert (direct.code, bar.sub("", re.sub(r"import time:.*\n", "", direct.out))) == (0, bar.sub("", managed.out))


def test_an_unknown_key_gets_a_suggestion_and_only_a_pipe_gets_all_keys():
    on_terminal, piped = run("simulate", "paxos-dual", terminal=True), run("simulate", "paxos-dual")
    assert on_terminal.code == piped.code == 1
    assert "Did you mean paxos-duel?" in on_terminal.out and "distviz list" in on_terminal.out and "raft" not in on_terminal.out
    assert "raft-first-election" in piped.err
    assert r"a\x1b[2Jb" in run("simulate", "paxos-duel", "--set", "a\x1b[2Jb=1", terminal=True).out


def test_ctrl_c_ends_a_hunt_with_its_workers_and_its_progress_bar():
    reading, writing = pty.openpty()
    process = start(["hunt", "paxos-bug", "--seeds", "10000000", "--jobs", "2"], subprocess.PIPE, writing)
    os.close(writing)
    try:
        before = read(reading, lambda data: b" of 10,000,000 seeds" in data and psutil.Process(process.pid).children())
        children = psutil.Process(process.pid).children(recursive=True)
        are_forked = [child.cmdline() == psutil.Process(process.pid).cmdline() for child in children]
        os.killpg(process.pid, signal.SIGINT)
        after = read(reading)  # it ends once no process has the terminal open
        assert process.communicate()[0] == b"" and process.returncode == 130
    finally:
        process.kill()
        os.close(reading)
    assert children and b"Searching" in before
    assert sys.platform != "linux" or are_forked == [True], "the bar's thread does not prevent forking"
    assert b"Traceback" not in after and b"Warning" not in after and b"Interrupted." in after
    assert b"\x1b[?25h" in after, "the cursor is visible again"


def test_a_closed_pipe_gives_no_traceback():
    reading, writing = os.pipe()
    os.close(reading)
    process = start(["list"], writing, subprocess.PIPE)
    os.close(writing)
    assert process.communicate()[1] == b"" and process.returncode == 141


def test_open_gives_the_browser_a_file_and_leaves_the_output_alone(tmp_path):
    words = ("simulate", "paxos-duel")
    browser = tmp_path / "browser"
    browser.write_text(f"#!{sys.executable}\nimport sys\nopen({str(tmp_path / 'opened')!r}, 'w').write(sys.argv[1])\n")
    browser.chmod(0o700)
    result = run(*words, "--open", BROWSER=str(browser), TMPDIR=str(tmp_path))
    assert result.code == 0, result.err
    page = Path(re.fullmatch(r"Opening (.*) in the browser\.\n", result.err)[1])
    assert (tmp_path / "opened").read_text() == page.as_uri() and page.read_text(encoding="utf-8").lstrip().lower().startswith("<!doctype")
    assert result.out == screens.piped(*words)


@pytest.mark.parametrize(
    "words",
    [
        ("hunt", "paxos-bug", "--seeds", "40", "--jobs", "1"),
        ("compare", "paxos-duel"),
        ("experiment", "mapreduce-word-count", "--vary", "network.loss=0,0.01", "--seeds", "2", "--jobs", "1"),
        ("stress", "calm", "--tests", "none", "--seeds", "2", "--fault-duration", "3", "--jobs", "1"),
        ("fix", "calm", "--tests", "none", "--seeds", "2", "--fault-duration", "3", "--jobs", "1"),
    ],
    ids=lambda words: words[0],
)
def test_every_other_command_opens_a_file_too(tmp_path, monkeypatch, words):
    opened = []
    monkeypatch.setattr(webbrowser, "open", opened.append)
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    assert screens.piped(*words, "--open") == screens.piped(*words)
    (page,) = tmp_path.rglob("*.html")
    assert opened == [page.as_uri()] and page.read_text(encoding="utf-8").lstrip().lower().startswith("<!doctype")
