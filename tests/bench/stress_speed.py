"""The CPU time of `stress` and `fix` on the sample, as commands and in a warm process, beside a release.

The two versions take turns, and each figure is the median of its rounds. Bytecode and kernels are cached on disk. Every warm round has
other seeds, so it reuses nothing that an earlier one has computed.
"""

import json
import resource
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from statistics import median

from tests.bench import _release

RELEASE = "942635201"
ROUNDS = 3
SAMPLE = ("--proxy-config", "simulator/terminal/example/nginx.conf", "--recording", "simulator/terminal/example/access.log.gz")
WORKER = str(Path(__file__).with_name("_stress_worker.py"))
ONE_BACKEND = {"DISTVIZ_BACKEND": "wasm"}
"""A process that keeps working would switch to Numba if its kernel happened to be cached."""

Measure = Callable[[int], tuple[float, object]]
"""Takes the number of the round. Returns the CPU time, and a result that must be the same in both versions."""


def main() -> None:
    """Print a line for each kind of work."""
    with _release.unpacked(RELEASE) as released:
        if released is None:
            return
        folders = released, _release.CURRENT
        _compare("stress, cold command", 2, *(partial(_run_command, folder, ["stress"]) for folder in folders))
        _compare("stress --jobs 1, cold command", 2, *(partial(_run_command, folder, ["stress", "--jobs", "1"]) for folder in folders))
        _compare("fix, cold command", 1, *(partial(_run_command, folder, ["fix"]) for folder in folders))
        with start_worker(released) as old, start_worker(_release.CURRENT) as new:
            _compare("stress, warm, whole table", 2.3, partial(old, "table"), partial(new, "table"))
            _compare("stress, warm, own row", 2.3, partial(old, "row"), partial(new, "row"))


@contextmanager
def start_worker(folder: Path) -> Iterator[Callable[[str, int], tuple[float, object]]]:
    """A function that measures "table" or "row" in one process with the product of `folder`. Its first call warms that process."""
    first_seeds = {"table": 1, "row": 1001}

    def measure(work: str, turn: int) -> tuple[float, object]:
        print(work, first_seeds[work] + 10 * turn, file=process.stdin, flush=True)
        return tuple(json.loads(process.stdout.readline()))

    with _release.start(folder, WORKER, extra=ONE_BACKEND) as process:
        yield measure


def _run_command(folder: Path, arguments: list[str], _turn: int) -> tuple[float, object]:
    """The result is the exit code."""
    before_s, command = _read_children_s(), [sys.executable, "-m", "distviz", *arguments, *SAMPLE]
    ended = subprocess.run(command, cwd=folder, env=_release.environment(folder), capture_output=True, text=True, check=False)
    assert ended.returncode in (0, 1) and ended.stdout, ended.stderr
    return _read_children_s() - before_s, ended.returncode


def _read_children_s() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def _compare(title: str, goal: float, old: Measure, new: Measure) -> None:
    """Round 0 fills the caches, and does not count."""
    rounds = [(old(turn), new(turn)) for turn in range(1 + ROUNDS)][1:]
    assert all(before[1] == after[1] for before, after in rounds), f"{title}: the results differ"
    old_s, new_s = (median(spent_s for spent_s, _result in version) for version in zip(*rounds, strict=True))
    ratio = median(before[0] / after[0] for before, after in rounds)
    print(f"{title:<32}{new_s:6.2f} CPU-s, {RELEASE[:7]}: {old_s:5.2f}; {ratio:.2f} times as fast (goal: {goal})", flush=True)


if __name__ == "__main__":
    main()
