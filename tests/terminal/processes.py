"""Runs the command line in a process of its own, through pipes or a pseudo-terminal."""

import os
import pty
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

from tests.terminal.screens import ESCAPE, Result

ROOT = Path(__file__).parents[2]
ENVIRONMENT = {"TERM": "xterm", "COLUMNS": "100", "NO_COLOR": "", "PYTHONUTF8": "1"}


def start(words, stdout, stderr, python=(), **environment) -> subprocess.Popen:
    return subprocess.Popen(
        [sys.executable, *python, "-m", "distviz", *map(str, words)],
        cwd=ROOT,
        stdin=subprocess.DEVNULL,
        stdout=stdout,
        stderr=stderr,
        env=os.environ | ENVIRONMENT | environment,
        start_new_session=True,
    )


def run(*words, terminal: bool = False, python=(), **environment) -> Result:
    """On a terminal, both streams end up in `out`, without their colours."""
    if not terminal:
        process = start(words, subprocess.PIPE, subprocess.PIPE, python, **environment)
        out, err = process.communicate()
        return Result(process.returncode, out.decode(), err.decode())
    reading, writing = pty.openpty()
    process = start(words, writing, writing, python, **environment)
    os.close(writing)
    out = read(reading)
    os.close(reading)
    return Result(process.wait(), ESCAPE.sub("", out.decode()).replace("\r\n", "\n"), "")


def read(terminal: int, until=lambda _data: False) -> bytes:
    """Read until every process has closed the terminal, or `until` accepts what was read."""
    data = b""
    with suppress(OSError):  # the end of the output on Linux
        while not until(data) and (more := os.read(terminal, 65536)):
            data += more
    return data
