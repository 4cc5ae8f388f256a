"""Unpacks an earlier commit from the git history and runs Python in it, so that a benchmark can measure it beside the current code."""

import json
import os
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from io import BytesIO
from pathlib import Path

CURRENT = Path(__file__).resolve().parents[2]
RELEASE = "fccde2f"
LATEST = "942635201"
ONE_BACKEND = {"DISTVIZ_BACKEND": "wasm"}
"""The default. A process that keeps working would switch to Numba if its kernel happened to be cached."""
SOURCES = ("distviz", "simulator", "templates", "static", "manage.py", "pyproject.toml")

Worker = Callable[..., list | dict]


@contextmanager
def unpacked(commit: str = RELEASE) -> Iterator[Path | None]:
    """A temporary folder with the product as of `commit`. None, after printing why, if the history does not have that commit."""
    try:
        archive = subprocess.run(["git", "archive", commit, *SOURCES], cwd=CURRENT, check=True, capture_output=True).stdout
    except (OSError, subprocess.CalledProcessError):
        archive = None
    if archive is None:
        print(f"skipped: commit {commit} is not in this copy's git history. In a shallow clone, run `git fetch --unshallow`.")
        yield None
        return
    with tempfile.TemporaryDirectory(prefix=f"distviz-{commit}-") as folder:
        with tarfile.open(fileobj=BytesIO(archive)) as files:
            files.extraction_filter = getattr(tarfile, "data_filter", None)  # missing before Python 3.11.4
            files.extractall(folder)
        yield Path(folder)


def environment(folder: Path, extra: Mapping[str, str] | None = None) -> dict[str, str]:
    """The environment of a process that imports the product from `folder`. It writes .pyc files, so only the first start compiles."""
    inherited = {name: value for name, value in os.environ.items() if name != "PYTHONDONTWRITEBYTECODE"}
    return {**inherited, "PYTHONPATH": str(folder), **(extra or {})}


def run(folder: Path, *arguments: str, extra: Mapping[str, str] | None = None) -> str:
    """Run `python ARGUMENTS` with the product of `folder`, which may be CURRENT, and return its output. extra: environment variables."""
    return subprocess.run(
        [sys.executable, *arguments], cwd=folder, env=environment(folder, extra), check=True, stdout=subprocess.PIPE, text=True
    ).stdout


def start(folder: Path, *arguments: str, extra: Mapping[str, str] | None = None) -> subprocess.Popen[str]:
    """Like `run`, but return the running process, with pipes to its standard input and output."""
    return subprocess.Popen(
        [sys.executable, *arguments], cwd=folder, env=environment(folder, extra), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    )


@contextmanager
def converse(folder: Path, *command: str | Path, extra: Mapping[str, str] = ONE_BACKEND) -> Iterator[Worker]:
    """Like `start`, but yield a function that sends its arguments as a line of JSON, and returns the JSON of the next line."""

    def call(*arguments: object) -> list | dict:
        print(json.dumps(arguments), file=process.stdin, flush=True)
        return json.loads(process.stdout.readline())

    with start(folder, *map(str, command), extra=extra) as process:
        yield call
