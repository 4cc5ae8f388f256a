"""Runs pytest, with the given arguments, on the operating system's Python: `make system-python`.

Distributions stay on an early patch release, such as Debian 12 on 3.11.2, with bugs that a developer's Python no longer has.
It gets an environment of its own in var/system-python, because the locked packages depend even on the patch release.
"""

import os
import subprocess
import sys
from pathlib import Path

from distviz.install import SUPPORTED, WHEELS, passes
from tests.tools.lock import ROOT, RUNTIME, TESTS, uv

SYSTEM_PYTHON = "/usr/bin/python3"
FOLDER = ROOT / "var" / "system-python"


def main(arguments: list[str]) -> int:
    """pytest's exit code, or 0 if there is no other Python to test."""
    if not passes(SYSTEM_PYTHON, SUPPORTED):
        print(f"Skipped: {SYSTEM_PYTHON} is not a supported Python.")
        return 0
    if Path(SYSTEM_PYTHON).samefile(sys.executable):
        print(f"Skipped: all tests already run on {SYSTEM_PYTHON}.")
        return 0
    variables = dict(os.environ)
    variables.pop("DJANGO_SETTINGS_MODULE", None)  # importing distviz sets it, and it would override the settings of the tests
    return subprocess.run([_install(), "-m", "pytest", *arguments], cwd=ROOT, env=variables, check=False).returncode


def _install() -> Path:
    """Create or update the environment, and return its Python."""
    python = FOLDER / "bin" / "python"
    subprocess.run([SYSTEM_PYTHON, "-m", "venv", "--without-pip", FOLDER], check=True)
    uv("install", "--requirements", RUNTIME, "--requirements", TESTS, *WHEELS, "--python", python)
    return python


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
