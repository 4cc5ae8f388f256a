"""Checks that the tests named in tests/mutations.json are no proofs and catch their one-line faults.

python -m tests.tools.mutations [PATH ...]     all mutations, or those in files below these paths
"""

import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

import pytest

ROOT = Path(__file__).resolve().parents[2]
QUICK = ("-m", "not proof and not lint")


class Mutation(NamedTuple):
    """A line of a file, its replacement, and a test that catches the change, or the reason why no test can."""

    file: str
    before: str
    after: str
    caught_by: str | None = None
    equivalent: str | None = None


def listed() -> list[Mutation]:
    """The mutations of tests/mutations.json."""
    return [Mutation(**entry) for entry in json.loads((ROOT / "tests/mutations.json").read_text(encoding="utf-8"))]


def mutated(mutation: Mutation) -> str | None:
    """The source with the mutation; None unless its file has that line exactly once."""
    lines = (ROOT / mutation.file).read_text(encoding="utf-8").split("\n") if (ROOT / mutation.file).is_file() else []
    if lines.count(mutation.before) != 1:
        return None
    lines[lines.index(mutation.before)] = mutation.after
    return "\n".join(lines)


@contextmanager
def mutant(mutation: Mutation) -> Iterator[Path]:
    """A temporary copy of the project with the mutation. Each gets its own, because a mutated kernel changes the compiler's cache."""
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        copy = Path(shutil.copytree(ROOT, Path(folder) / "distviz", ignore=shutil.ignore_patterns(".venv", ".git", "var", ".*_cache")))
        (copy.parent / "shared").symlink_to(ROOT.parent / "shared")  # public test files, if there are any
        (copy / mutation.file).write_text(mutated(mutation), encoding="utf-8")
        yield copy


def first_failure(copy: Path, arguments: list[str], timeout_s: float) -> str | None:
    """The first of the selected quick and slow tests that fails or does not end, or None."""
    command = [sys.executable, "-u", "-m", "pytest", "--exitfirst", "--verbose", "--tb=no", "-rN", *QUICK, *arguments]
    with subprocess.Popen(command, cwd=copy, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, start_new_session=True) as run:
        try:
            output = run.communicate(timeout=timeout_s)[0]
        except subprocess.TimeoutExpired:
            os.killpg(run.pid, signal.SIGKILL)
            output = run.communicate()[0]
    if run.returncode in (pytest.ExitCode.OK, pytest.ExitCode.NO_TESTS_COLLECTED):
        return None
    begun = re.findall(r"^(tests/\S+::.*?) (?:PASSED|FAILED|ERROR|SKIPPED|$)", output, re.MULTILINE)
    if not begun and run.returncode == pytest.ExitCode.USAGE_ERROR and "not found" in output:
        return None
    return begun[-1] if begun else arguments[0]  # the mutation may break an import


def outcome(mutation: Mutation) -> str:
    """Whether the mutation is caught or survived, or outdated because its line has changed since."""
    if mutated(mutation) is None:
        return "outdated"
    with mutant(mutation) as copy:
        return "caught" if mutation.caught_by and first_failure(copy, [mutation.caught_by], timeout_s=600) else "survived"


def main(paths: list[str]) -> int:
    """Print the outcome of each mutation that changes behaviour; 1 unless all are caught."""
    outcomes = []
    for mutation in listed():
        if not mutation.equivalent and mutation.file.startswith(tuple(paths) or ""):
            outcomes.append(outcome(mutation))
            print(f"{outcomes[-1]:9}{mutation.file}: {mutation.after.strip()}", flush=True)
    print(f"{outcomes.count('caught')} of {len(outcomes)} caught")
    return int(set(outcomes) != {"caught"})


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
