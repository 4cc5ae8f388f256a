"""Finds the Chromium that the browser tests drive; `python -m tests.tools.chromium` gets one where there is none."""

import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

NAMES = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "google-chrome-stable")
"""The headless shell comes first: it loads a page in half the CPU time."""

SENTENCE = "No Chromium starts here: install your distribution's package `chromium`, or set CHROMIUM=/path/to/it."

INSTALL = (sys.executable, "-m", "playwright", "install", "--only-shell", "chromium")

TIMEOUT_S = 180


def required() -> bool:
    """Whether a missing Chromium is a failure, as in `.ci/run`. Elsewhere the browser tests are skipped."""
    return bool(os.environ.get("REQUIRE_CHROMIUM"))


def find() -> str | None:
    """The path of a Chromium that has its libraries: CHROMIUM, one on the PATH, or Playwright's own."""
    return next((path for path in _list_candidates() if path and _succeeds(path, "--version")), None)


def _list_candidates() -> Iterator[str | None]:
    if os.environ.get("CHROMIUM"):
        yield os.environ["CHROMIUM"]
        return
    yield from map(shutil.which, NAMES)
    yield _playwrights()


def _succeeds(*command: str) -> bool:
    try:
        return subprocess.run(command, capture_output=True, timeout=TIMEOUT_S).returncode == 0
    except (OSError, subprocess.TimeoutExpired):
        return False


def _playwrights() -> str | None:
    """Its headless shell. Playwright's API names only the path of the full browser."""
    plan = subprocess.run([*INSTALL, "--dry-run"], capture_output=True, text=True, check=True).stdout
    folder = Path(re.search(r"Install location: +(.+)", plan)[1])
    return next(map(str, folder.glob("*/chrome-headless-shell")), None)


def get(system: bool) -> str | None:
    """Download Playwright's Chromium into the user's cache; its path, or None. system: root may fall back to apt-get."""
    print("Downloading Chromium for the browser tests ...", flush=True)
    if _succeeds(*INSTALL) and (path := find()):
        return path
    if system and os.geteuid() == 0 and shutil.which("apt-get"):
        print("Playwright could not install Chromium; trying apt-get ...", flush=True)
        subprocess.run(["apt-get", "update", "-qq"])
        for package in NAMES[:2]:
            if subprocess.run(["apt-get", "install", "-y", "-qq", "--no-install-recommends", package]).returncode == 0:
                break
    return find()


def main(system: bool) -> int:
    """Fail only if Chromium is required. Otherwise pytest's summary says what was skipped."""
    if find() or (not os.environ.get("CHROMIUM") and get(system)) or not required():
        return 0
    print(SENTENCE, file=sys.stderr)
    return 1


if __name__ == "__main__":
    sys.exit(main(system="--system" in sys.argv))
