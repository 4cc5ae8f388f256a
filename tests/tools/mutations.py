"""Checks that `make test` catches the one-line faults in tests/mutations.json.

    python -m tests.tools.mutations [PATH ...]     all mutations, or those in files below these paths

Each is applied to a copy of the project. The test that is known to catch it runs first, and all quick tests if that one does not.
"""

import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

import pytest

ROOT = Path(__file__).resolve().parents[2]
ALL_CORES = ("--numprocesses=logical", "--maxprocesses=4", "--dist=loadgroup", "--whole-files", "--no-loadscope-reorder")


class Mutation(NamedTuple):
    """A line of a file, its replacement, and a test that catches the change (None if none is known)."""

    file: str
    before: str
    after: str
    caught_by: str | None


def mutated(source: str, mutation: Mutation) -> str | None:
    """The source with the mutation; None unless it has that line exactly once."""
    lines = source.split("\n")
    if lines.count(mutation.before) != 1:
        return None
    lines[lines.index(mutation.before)] = mutation.after
    return "\n".join(lines)


def fails(copy: Path, *arguments: str) -> bool:
    """Whether one of the selected quick tests fails."""
    command = [sys.executable, "-m", "pytest", "--exitfirst", "-m", "not proof", *arguments]
    done = subprocess.run(command, cwd=copy, capture_output=True, check=False, env=os.environ | {"PYTHONDONTWRITEBYTECODE": "1"})
    return done.returncode in (pytest.ExitCode.TESTS_FAILED, pytest.ExitCode.INTERRUPTED)  # xdist interrupts at the first failure


def outcome(copy: Path, mutation: Mutation, test: str) -> str:
    """ "caught", "survived", or "outdated" if the line has changed since."""
    original = ROOT / mutation.file
    source = mutated(original.read_text(encoding="utf-8"), mutation) if original.is_file() else None
    if source is None:
        return "outdated"
    (copy / mutation.file).write_text(source, encoding="utf-8")
    caught = fails(copy, test) or fails(copy, *ALL_CORES)
    shutil.copy2(original, copy / mutation.file)
    return "caught" if caught else "survived"


def main(paths: list[str]) -> int:
    """Print the outcome of each mutation that a test is known to catch; 1 if one survives."""
    listed = [Mutation(**entry) for entry in json.loads((ROOT / "tests/mutations.json").read_text(encoding="utf-8"))]
    outcomes = []
    with tempfile.TemporaryDirectory() as folder:
        copy = Path(shutil.copytree(ROOT, Path(folder) / "distviz", ignore=shutil.ignore_patterns(".venv", ".git", "var", ".*_cache")))
        (copy.parent / "shared").symlink_to(ROOT.parent / "shared")  # public test files, if there are any
        for mutation in listed:
            if mutation.caught_by and mutation.file.startswith(tuple(paths) or ""):
                outcomes.append(outcome(copy, mutation, mutation.caught_by))
                print(f"{outcomes[-1]:9}{mutation.file}: {mutation.after.strip()}", flush=True)
    print(f"{outcomes.count('caught')} of {len(outcomes)} caught")
    return int("survived" in outcomes or not outcomes)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
