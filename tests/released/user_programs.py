"""Runs a user's programs in processes of their own, with this checkout as the installed distviz."""

import json
import os
import shlex
import subprocess
import sys
from pathlib import Path

from tests.released.release import HERE

TIMEOUT_S = 1800
"""A first run may have to compile the kernels."""


def run(words: list[str], folder: Path, scratch: Path) -> str:
    """The output of a command that must succeed in `folder`. Its temporary files and data go into `scratch`."""
    commands = scratch / "bin"
    commands.mkdir(parents=True, exist_ok=True)
    for name, arguments in (("distviz", "-m distviz "), ("python3", "")):
        (commands / name).write_text(f'#!/bin/sh\nexec {shlex.quote(sys.executable)} {arguments}"$@"\n', encoding="utf-8")
        (commands / name).chmod(0o755)
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("DISTVIZ_", "DJANGO_"))} | {
        "PATH": f"{commands}{os.pathsep}{os.environ['PATH']}",
        "PYTHONPATH": str(HERE.parents[1]),
        "DISTVIZ_VAR": str(scratch / "var"),
        "TMPDIR": str(scratch),
    }
    done = subprocess.run(words, cwd=folder, env=environment, capture_output=True, encoding="utf-8", timeout=TIMEOUT_S, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def python_api(folder: Path, scratch: Path, name: str = "python_api") -> dict:
    """The JSON that a Python program of the copy in `folder` prints."""
    return json.loads(run(["python3", f"programs/{name}.py"], folder, scratch))


def commands(folder: Path, scratch: Path, script: str) -> tuple[str, dict[str, str]]:
    """The exit codes that `script`, the text of commands.sh, prints, and the output of each command by file name."""
    codes = run(["sh", "-c", script, "commands.sh", str(scratch / "output")], folder, scratch)
    return codes, {file.name: file.read_text(encoding="utf-8") for file in sorted((scratch / "output").iterdir())}
