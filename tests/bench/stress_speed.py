"""The CPU time of `stress` and `fix` on the sample, as commands and in a warm process, beside a release.

The two versions take turns, and each figure is the median of its rounds. Bytecode and kernels are cached on disk. Every warm round has
other seeds, so it reuses nothing that an earlier one has computed.
"""

import resource
import subprocess
import sys
from collections.abc import Callable
from functools import partial
from pathlib import Path
from statistics import median

from tests.bench import _release

ROUNDS = 3
SAMPLE = ("--proxy-config", "simulator/terminal/example/nginx.conf", "--recording", "simulator/terminal/example/access.log.gz")
WORKER = Path(__file__).with_name("_stress_worker.py")

Measure = Callable[[int], tuple[float, object]]
"""Takes the number of the round. Returns the CPU time, and a result that must be the same in both versions."""


def main() -> None:
    """Print a line for each kind of work."""
    with _release.unpacked(_release.LATEST) as released:
        if released is None:
            return
        folders = released, _release.CURRENT
        _compare("stress, cold command", 2, *(partial(_run_command, folder, ["stress"]) for folder in folders))
        _compare("stress --jobs 1, cold command", 2, *(partial(_run_command, folder, ["stress", "--jobs", "1"]) for folder in folders))
        _compare("fix, cold command", 1, *(partial(_run_command, folder, ["fix"]) for folder in folders))
        with _release.converse(released, WORKER) as old, _release.converse(_release.CURRENT, WORKER) as new:
            _compare("stress, warm, whole table", 2.3, *(partial(_run_warm, worker, "table", 1) for worker in (old, new)))
            _compare("stress, warm, own row", 2.3, *(partial(_run_warm, worker, "row", 1001) for worker in (old, new)))


def _run_warm(worker: _release.Worker, work: str, first_seed: int, turn: int) -> tuple[float, object]:
    return tuple(worker(work, first_seed + 10 * turn))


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
    print(f"{title:<32}{new_s:6.2f} CPU-s, {_release.LATEST[:7]}: {old_s:5.2f}; {ratio:.2f} times as fast (goal: {goal})", flush=True)


if __name__ == "__main__":
    main()
